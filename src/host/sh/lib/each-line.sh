# `each_line TEXT FUNCTION` calls FUNCTION with each line of TEXT that is not empty, until a call fails.
# Unlike a loop after a pipe, FUNCTION runs in this shell and can set its variables. Unlike a here-document,
# this needs no temporary file, which bash cannot write on a full disk.

each_line() {
  set -- "$1" "$2" "$IFS" "$-"
  set -f
  IFS='
'
  # The loop restores IFS and the `-f` option. The extra empty word makes it run even if TEXT has no lines.
  for _line in $1 ''; do
    IFS=$3
    case $4 in *f*) ;; *) set +f ;; esac
    [ -z "$_line" ] || "$2" "$_line" || return
  done
}
