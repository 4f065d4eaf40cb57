# `make_state_dir DIRECTORY` creates etcd-deploy's root-only state directory for a service. It also restricts
# an existing one and its parent, which may be world-readable. Needs lib/path-checks.sh.

. lib/durable.sh

make_state_dir() {
  require_private "$1"
  [ "$(stat --printf='%A ' -- "${1%/*}" "$1" 2>/dev/null)" != 'drwx------ drwx------ ' ] || return 0
  ( umask 077; durable_mkdir "$1" ) || return 1
  for _dir_path in "${1%/*}" "$1"; do
    [ "$(stat -c %a -- "$_dir_path")" = 700 ] || { chmod 0700 -- "$_dir_path" && sync_paths "$_dir_path"; } || return 1
  done
}
