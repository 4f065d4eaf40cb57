# Finds the paths that a member uses, for inspect/host-signals.sh. Takes the flags from etcd-deploy's inputs
# in "$@". Those inputs are optional in a health check, so the settings of the process `$pid`, or else of its
# unit, take precedence. Sets `$data_dir`, `$wal_dir`, `$log_outputs` and `$ca_files` (one on each line), and
# replaces "$@" with the TLS and config files.
# `$exec_start` is the unit's ExecStart property, as `systemctl show` prints it.

data_dir='' wal_dir='' files='' ca_files='' config='' log_outputs=''
newline='
'
# Accepts `--NAME=VALUE`, `--NAME VALUE`, the same with one dash, and `ETCD_NAME=VALUE`.
parse_settings() {
  pending_flag=''
  for argument; do
    case $argument in -*) ;; *) argument=$pending_flag$argument ;; esac
    pending_flag=''
    case $argument in --*) argument=${argument#-} ;; esac
    case $argument in
      -data-dir=?* | ETCD_DATA_DIR=?*) data_dir=${argument#*=} ;;
      -wal-dir=?* | ETCD_WAL_DIR=?*) wal_dir=${argument#*=} ;;
      -log-outputs=* | ETCD_LOG_OUTPUTS=*) log_outputs=${argument#*=} ;;
      -config-file=?* | ETCD_CONFIG_FILE=?*) config=${argument#*=} ;;
      -trusted-ca-file=* | -peer-trusted-ca-file=* | ETCD_TRUSTED_CA_FILE=* | ETCD_PEER_TRUSTED_CA_FILE=*)
        files=$files$newline${argument#*=} ca_files=$ca_files$newline${argument#*=} ;;
      -cert-file=* | -key-file=* | -peer-cert-file=* | -peer-key-file=* | \
        ETCD_CERT_FILE=* | ETCD_KEY_FILE=* | ETCD_PEER_CERT_FILE=* | ETCD_PEER_KEY_FILE=*) files=$files$newline${argument#*=} ;;
      -*=*) ;;
      -*) pending_flag=$argument= ;;
    esac
  done
}

set -f
saved_ifs=$IFS
parse_settings "$@"
# shellcheck disable=SC2046,SC2086 # one word for each argument
if [ "$pid" -eq 0 ]; then
  # For a stopped member, take only the directories from its unit. systemd shows the arguments unquoted and
  # unexpanded, so the other paths are too unreliable to report as missing.
  case $exec_start in *\$*) ;; *) parse_settings $exec_start ;; esac
  files=''
else
  IFS=$newline wal_dir=''
  parse_settings $(cat "/proc/$pid/environ" "/proc/$pid/cmdline" 2>/dev/null | tr '\0' '\n')
  # With a config file, etcd ignores flags and variables, so fall back to the settings passed to this script.
  [ -z "$config" ] || { wal_dir='' log_outputs='' ca_files='' files=$config; parse_settings "$@"; }
fi
# shellcheck disable=SC2086 # one word for each line
set -- $files
IFS=$saved_ifs
