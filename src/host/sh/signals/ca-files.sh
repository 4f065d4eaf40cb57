# Prints `newer-ca PATH written|changed` for each of `$ca_files` whose content or only whose inode has changed
# since the process `$pid` started at `$start_epoch`. The content may be the same as before, so the rows of
# compare_with_recorded_checksums follow. Part of inspect/host-signals.sh.

state_dir=$state_root/$service
. lib/recorded-checksums.sh
previous_ca='' has_newer_ca=''
# Succeeds if a file was written after etcd reported that it was ready, by when it has loaded its CA. Only a
# unit of Type=notify has that time, and old releases of systemd cannot print it precisely.
# shellcheck disable=SC2329 # check_ca_file calls it
was_written_after_ready() {
  [ "${file_times% *}" -ge "$start_epoch" ] || return 1
  ready=$(run_with_timeout systemctl show --timestamp=us+utc -p Type,ActiveEnterTimestamp -- "$service.service")
  case $ready in *Type=notify*) ready=${ready#*Timestamp=* } ;; *) return 1 ;; esac
  case $ready in *.*\ UTC*) ready=${ready%% UTC*} ;; *) return 1 ;; esac
  [ "$(date -r "$1" +%s%N)" -gt "$(date -u -d "$ready" +%s%N)" ]
} 2>/dev/null
# shellcheck disable=SC2329 # each_line calls it
check_ca_file() {
  [ "$1" != "$previous_ca" ] || return 0
  previous_ca=$1
  case $1 in /*) resolved=/proc/$pid/root$1 ;; *) resolved=/proc/$pid/cwd/$1 ;; esac
  file_times=$(stat -L -c '%Y %Z' -- "$resolved" 2>/dev/null) || return 0
  # The two seconds are CLOCK_GRAIN_S in src/cluster/facts/file-changes.ts.
  if [ "${file_times% *}" -gt $((start_epoch + 2)) ] || was_written_after_ready "$resolved"; then
    print_row newer-ca "$1" written
  elif [ "${file_times#* }" -gt $((start_epoch + 2)) ]; then
    print_row newer-ca "$1" changed
  else
    return 0
  fi
  has_newer_ca=yes
}
[ "$pid" -eq 0 ] || [ -z "${start_epoch-}" ] || each_line "$ca_files" check_ca_file
[ -z "$has_newer_ca" ] || compare_with_recorded_checksums
