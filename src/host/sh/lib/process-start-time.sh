# Prints the row `born SECONDS` with the start time of the process `$pid` since the epoch, and sets
# `$start_epoch`. Overwrites "$@". The kernel counts in hundredths of a second since boot (proc(5)).
# If the clock is set back, the result moves back too, and older files would look newer than the process.
# systemd's ExecMainStartTimestamp does not move, so if `$start_timestamp` has it, the later time is used.

boot_time=$(grep '^btime ' /proc/stat 2>/dev/null) || boot_time=
if [ -n "$boot_time" ] && read -r line 2>/dev/null <"/proc/$pid/stat"; then
  # shellcheck disable=SC2086 # split into fields
  set -- ${line##*) }
  start_epoch=$((${boot_time#btime } + ${20} / 100))
  # shellcheck disable=SC2086 # weekday, date, time and the local zone
  set -- ${start_timestamp-}
  if [ $# -eq 4 ] && systemd_epoch=$(date -d "$2 $3" +%s 2>/dev/null) && [ "$systemd_epoch" -gt "$start_epoch" ]; then start_epoch=$systemd_epoch; fi
  printf 'born\t%s\n' "$start_epoch"
fi
