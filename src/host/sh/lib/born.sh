# Prints the row `born` with the start time of the process `$pid` in epoch seconds. The kernel has it in
# hundredths of a second since boot (proc(5)). Replaces the script's arguments.

boot=$(grep '^btime ' /proc/stat 2>/dev/null) || boot=
if [ -n "$boot" ] && read -r line 2>/dev/null <"/proc/$pid/stat"; then
  # shellcheck disable=SC2086 # its fields
  set -- ${line##*) }
  born=$((${boot#btime } + ${20} / 100))
  printf 'born\t%s\n' "$born"
fi
