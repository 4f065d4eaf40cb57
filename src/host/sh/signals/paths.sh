# Sets `$data` and `$wal`, and replaces the settings in `"$@"` with the member's TLS and config files. The
# directory inputs are optional in a health check, so the paths of the process, or else of its unit, take
# precedence.

data='' wal='' files='' config=''
newline='
'
take_settings() {
  flag=''
  for word; do
    case $word in -*) ;; *) word=$flag$word ;; esac
    flag=''
    case $word in --*) word=${word#-} ;; esac
    case $word in
      -data-dir=?* | ETCD_DATA_DIR=?*) data=${word#*=} ;;
      -wal-dir=?* | ETCD_WAL_DIR=?*) wal=${word#*=} ;;
      -config-file=?* | ETCD_CONFIG_FILE=?*) config=${word#*=} ;;
      -cert-file=* | -key-file=* | -trusted-ca-file=* | -peer-cert-file=* | -peer-key-file=* | -peer-trusted-ca-file=* | \
        ETCD_CERT_FILE=* | ETCD_KEY_FILE=* | ETCD_TRUSTED_CA_FILE=* | ETCD_PEER_CERT_FILE=* | ETCD_PEER_KEY_FILE=* | \
        ETCD_PEER_TRUSTED_CA_FILE=*) files=$files$newline${word#*=} ;;
      -*=*) ;;
      -*) flag=$word= ;;
    esac
  done
}

set -f
take_settings "$@"
# shellcheck disable=SC2046,SC2086 # one word for each argument
if [ "$pid" -eq 0 ]; then
  # For a stopped member, take only the directories from its unit. systemd shows the arguments unquoted and
  # unexpanded, so the other paths are too unreliable to report as missing.
  case $command in *\$*) ;; *) take_settings $command ;; esac
  files=''
else
  IFS=$newline wal=''
  take_settings $(cat "/proc/$pid/environ" "/proc/$pid/cmdline" 2>/dev/null | tr '\0' '\n')
  # With a config file, etcd ignores flags and variables, so fall back to the settings passed to this script.
  [ -z "$config" ] || { wal='' files=$config; take_settings "$@"; }
fi
# shellcheck disable=SC2086 # one word for each line
set -- $files
unset IFS
