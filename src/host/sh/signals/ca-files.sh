# Prints `newer-ca PATH written|changed` for each of `$ca_files` whose content or only whose inode has changed
# since the process `$pid` loaded it (lib/load-time.sh). The content may be the same as before, so the rows of
# compare_with_recorded_checksums follow. Part of inspect/host-signals.sh.

state_dir=$state_root/$service
. lib/recorded-checksums.sh
. lib/after-load.sh
previous_ca='' has_newer_ca=''
# shellcheck disable=SC2329 # each_line calls it
check_ca_file() {
  [ "$1" != "$previous_ca" ] || return 0
  previous_ca=$1
  case $1 in /*) resolved=/proc/$pid/root$1 ;; *) resolved=/proc/$pid/cwd/$1 ;; esac
  file_times=$(stat -L -c '%.9Y %.9Z' -- "$resolved" 2>/dev/null) || return 0
  if is_after_load "${file_times% *}"; then
    print_row newer-ca "$1" written
  elif is_after_load "${file_times#* }"; then
    print_row newer-ca "$1" changed
  else
    return 0
  fi
  has_newer_ca=yes
}
if [ "$pid" -ne 0 ] && [ -n "${start_epoch-}" ]; then
  . lib/load-time.sh
  each_line "$ca_files" check_ca_file
fi
[ -z "$has_newer_ca" ] || compare_with_recorded_checksums
