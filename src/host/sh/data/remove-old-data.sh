# Deletes one old data directory, if it still exists. Arguments: state directory, the old data directory.
# Exit codes: 21 a restore or a change is unfinished, 22 the path is not an old data directory.

. lib/stored-file.sh
. lib/durable.sh

state=$1 old=$2 name=${2##*/}
guard "$state"
[ ! -e "$state/restore" ] && [ ! -e "$state/previous" ] || exit 21
case $name in *.removed-*-*T*Z | *.kept-*-*T*Z | *.moved-*T*Z) ;; *) exit 22 ;; esac
[ -e "$old" ] || exit 0
enter_plain "${old%/*}" && [ -d "./$name" ] && [ ! -L "./$name" ] && ! mountpoint -q -- "./$name" || exit 22
durable_remove -r "./$name" || exit 23
