# Prints the row `born` with the start time of the process `$pid` in epoch seconds. The kernel has it in
# hundredths of a second since boot (proc(5)). Replaces the script's arguments.
# A backward step of the clock moves that time back too, so that older files would look newer than the process.
# systemd's ExecMainStartTimestamp does not move, so if `$started_at` has it, the later of the two is printed.

boot=$(grep '^btime ' /proc/stat 2>/dev/null) || boot=
if [ -n "$boot" ] && read -r line 2>/dev/null <"/proc/$pid/stat"; then
  # shellcheck disable=SC2086 # its fields
  set -- ${line##*) }
  born=$((${boot#btime } + ${20} / 100))
  # shellcheck disable=SC2086 # weekday, date, time and the local zone
  set -- ${started_at-}
  if [ $# -eq 4 ] && stamped=$(date -d "$2 $3" +%s 2>/dev/null) && [ "$stamped" -gt "$born" ]; then born=$stamped; fi
  printf 'born\t%s\n' "$born"
fi
