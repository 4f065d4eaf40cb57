# Deletes a data directory that an earlier run renamed and kept. Arguments: state directory, that directory.
# Exit codes: 21 a restore or a change is unfinished (`restore` or `previous` exists in the state directory),
# 22 the path is not an old data directory, 23 the deletion failed.

. lib/stored-file.sh
. lib/durable.sh

state_dir=$1 old_dir=$2 name=${2##*/}
require_private "$state_dir"
[ ! -e "$state_dir/restore" ] && [ ! -e "$state_dir/previous" ] || exit 21
case $name in *.removed-*-*T*Z | *.kept-*-*T*Z | *.moved-*T*Z) ;; *) exit 22 ;; esac
[ -e "$old_dir" ] || exit 0
enter_no_symlinks "${old_dir%/*}" && [ -d "./$name" ] && [ ! -L "./$name" ] && ! mountpoint -q -- "./$name" || exit 22
durable_remove -r "./$name" || exit 23
