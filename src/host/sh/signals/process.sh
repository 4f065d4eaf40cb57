# Prints `state PID LETTER` with the state of the process `$pid` (proc(5)), and `freezer FILE` with the
# control file of each cgroup that freezes it. Sets `$pid` to 0 if there is no such process.

. lib/suspended.sh
if read -r line 2>/dev/null <"/proc/$pid/stat"; then
  line=${line##*) }
  print_row state "$pid" "${line%% *}"
  each_freezer "$pid" print_row freezer
else
  pid=0
fi
