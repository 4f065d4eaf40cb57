# `has_file_open PID FILE...` succeeds if the process has one of the files open.
has_file_open() {
  _fds=/proc/$1/fd
  shift
  for _file; do
    [ -e "$_file" ] || continue
    for _open in "$_fds"/*; do [ ! "$_open" -ef "$_file" ] || return 0; done
  done
  false
}
