# Prints `newer-ca PATH written|changed` for each of `$ca_files` whose content or only whose inode has changed
# since the process `$pid` started at `$start_epoch`. The content may be the same as before, so the rows of
# compare_with_recorded_checksums follow. Part of inspect/host-signals.sh.

state_dir=$state_root/$service
. lib/recorded-checksums.sh
previous_ca='' has_newer_ca=''
# shellcheck disable=SC2329 # each_line calls it
check_ca_file() {
  [ "$1" != "$previous_ca" ] || return 0
  previous_ca=$1
  case $1 in /*) resolved=/proc/$pid/root$1 ;; *) resolved=/proc/$pid/cwd/$1 ;; esac
  file_times=$(stat -L -c '%Y %Z' -- "$resolved" 2>/dev/null) || return 0
  # The two seconds are CLOCK_GRAIN_S in src/cluster/facts/file-changes.ts.
  [ "${file_times#* }" -gt $((start_epoch + 2)) ] || return 0
  has_newer_ca=yes
  if [ "${file_times% *}" -gt $((start_epoch + 2)) ]; then print_row newer-ca "$1" written; else print_row newer-ca "$1" changed; fi
}
[ "$pid" -eq 0 ] || [ -z "${start_epoch-}" ] || each_line "$ca_files" check_ca_file
[ -z "$has_newer_ca" ] || compare_with_recorded_checksums
