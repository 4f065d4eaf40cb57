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
  # The load time costs a request to systemd, and matters only for a file that is not older than the process.
  written=${file_times% *} changed=${file_times#* }
  [ "${written%.*}" -ge "$start_epoch" ] || [ "${changed%.*}" -ge "$start_epoch" ] || return 0
  if [ -z "${loaded_by-}" ]; then
    . lib/load-time.sh
  fi
  if is_after_load "$written"; then
    print_row newer-ca "$1" written
  elif is_after_load "$changed"; then
    print_row newer-ca "$1" changed
  else
    return 0
  fi
  has_newer_ca=yes
}
[ "$pid" -eq 0 ] || [ -z "${start_epoch-}" ] || each_line "$ca_files" check_ca_file
[ -z "$has_newer_ca" ] || compare_with_recorded_checksums
