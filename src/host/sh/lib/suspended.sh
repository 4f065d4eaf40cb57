# `each_freezer PID COMMAND...` runs the command with the control file of each cgroup (v1 or v2) that freezes
# the process. In /proc, a frozen process only appears to be sleeping.
each_freezer() {
  _cgroup_file=/proc/$1/cgroup
  shift
  while IFS=: read -r _ _controller _cgroup; do
    case $_controller in
      '') _cgroup_root=/sys/fs/cgroup _flag=cgroup.freeze _control=cgroup.freeze
        [ ! -d $_cgroup_root/unified ] || _cgroup_root=$_cgroup_root/unified ;;
      freezer) _cgroup_root=/sys/fs/cgroup/freezer _flag=freezer.self_freezing _control=freezer.state ;;
      *) continue ;;
    esac
    while [ "$_cgroup" != "${_cgroup%/*}" ]; do
      if read -r _line <"$_cgroup_root$_cgroup/$_flag" && [ "$_line" = 1 ]; then "$@" "$_cgroup_root$_cgroup/$_control"; fi
      _cgroup=${_cgroup%/*}
    done
  done 2>/dev/null <"$_cgroup_file"
}

# `is_suspended PID` succeeds for a suspended process, and sets `$suspension` to `signal` or `freezer`.
is_suspended() {
  suspension=
  read -r _line 2>/dev/null <"/proc/$1/stat" || return 1
  case ${_line##*) } in T*) suspension=signal ;; esac
  each_freezer "$1" set_suspended_by_freezer
  [ -n "$suspension" ]
}
set_suspended_by_freezer() { suspension=freezer; }
