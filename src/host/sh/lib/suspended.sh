# `each_freezer PID COMMAND...` runs the command with the control file of each cgroup (v1 or v2) that freezes
# the process. In /proc, a frozen process only appears to be sleeping.
each_freezer() {
  _groups=/proc/$1/cgroup
  shift
  while IFS=: read -r _ _controller _group; do
    case $_controller in
      '') _top=/sys/fs/cgroup _flag=cgroup.freeze _control=cgroup.freeze; [ ! -d $_top/unified ] || _top=$_top/unified ;;
      freezer) _top=/sys/fs/cgroup/freezer _flag=freezer.self_freezing _control=freezer.state ;;
      *) continue ;;
    esac
    while [ "$_group" != "${_group%/*}" ]; do
      if read -r _line <"$_top$_group/$_flag" && [ "$_line" = 1 ]; then "$@" "$_top$_group/$_control"; fi
      _group=${_group%/*}
    done
  done 2>/dev/null <"$_groups"
}

# `suspension_of PID` sets $suspension to `signal` or `freezer` if the process is suspended, and fails otherwise.
suspension_of() {
  suspension=
  read -r _line 2>/dev/null <"/proc/$1/stat" || return 1
  case ${_line##*) } in T*) suspension=signal ;; esac
  each_freezer "$1" note_freezer
  [ -n "$suspension" ]
}
note_freezer() { suspension=freezer; }
