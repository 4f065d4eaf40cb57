# Prints the state of the process `$pid` (proc(5)), and the control file of each cgroup that freezes it. Sets
# `$pid` to 0 if there is no such process.

if read -r line 2>/dev/null <"/proc/$pid/stat"; then
  line=${line##*) }
  say state "$pid" "${line%% *}"
  while IFS=: read -r _ controller group; do
    case $controller in
      '') top=/sys/fs/cgroup flag=cgroup.freeze control=cgroup.freeze; [ ! -d $top/unified ] || top=$top/unified ;;
      freezer) top=/sys/fs/cgroup/freezer flag=freezer.self_freezing control=freezer.state ;;
      *) continue ;;
    esac
    while [ "$group" != "${group%/*}" ]; do
      if read -r line <"$top$group/$flag" && [ "$line" = 1 ]; then say freezer "$top$group/$control"; fi
      group=${group%/*}
    done
  done 2>/dev/null <"/proc/$pid/cgroup"
else
  pid=0
fi
