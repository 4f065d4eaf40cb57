# `own_state DIRECTORY` creates a state directory that only root can read. It also restricts an existing one
# and its parent, which earlier versions left world-readable. Needs path-checks.sh.

. lib/durable.sh

own_state() {
  guard "$1"
  [ "$(stat --printf='%A ' -- "${1%/*}" "$1" 2>/dev/null)" != 'drwx------ drwx------ ' ] || return 0
  ( umask 077; durable_mkdir "$1" ) || return 1
  for _folder in "${1%/*}" "$1"; do
    [ "$(stat -c %a -- "$_folder")" = 700 ] || { chmod 0700 -- "$_folder" && flush "$_folder"; } || return 1
  done
}
