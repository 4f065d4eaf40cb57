# Installs a member's new files, and points the symlinks in bin-dir at its new etcd release. Restarts nothing.
# The files and the release's name must already be in `next/` in the state directory, and the rollback timer
# must be running (start-rollback-timer.sh).
# Arguments: state directory, rollback unit, bin-dir, name of its subdirectory of releases, then NAME PATH
# MODE OWNER for each file (its name in `next/`, and where and how to install it).
# Exit codes: 21 no timer runs, 22 nothing is staged, 23 the release is damaged, 24 a write failed, 25 a
# directory is in the place of a binary, 26 systemd could not reload.

state_dir=$1 rollback_unit=$2 bin_dir=$3 releases_name=$4
shift 4
. lib/release-intact.sh
. lib/link-release.sh
. lib/member-change.sh
. lib/with-group.sh
. lib/adopted-pairs.sh

[ -d "$state_dir" ] || exit 21
lock_state_dir
require_private "$bin_dir" "$bin_dir/$releases_name"
require_private_parents() { while [ $# -ge 4 ]; do require_private "${2%/*}/"; shift 4; done; }
require_private_parents "$@"
staging_dir=$state_dir/next
has_unconfirmed_change && [ "$(read_outcome)" != reverting ] && systemctl is-active --quiet -- "$rollback_unit.timer" || exit 21
[ -d "$staging_dir" ] || exit 22

# The next two functions consume each file's four arguments, and collect the paths to sync or rename in "$@".
# `set_temp_file PATH` sets `$temp_file` to a hidden name next to PATH.
write_temp_files() {
  remaining=$#
  while [ "$remaining" -ge 4 ]; do
    if [ -f "$staging_dir/$1" ]; then
      set_temp_file "$2"
      [ ! -d "$2" ] || { echo "$2 is a directory" >&2; return 1; }
      owner=$(owner_and_group "$4")
      rm -f -- "$temp_file" && cp -- "$staging_dir/$1" "$temp_file" &&
        chown -- "$owner" "$temp_file" && chmod -- "$3" "$temp_file" || return 1
      set -- "$@" "$temp_file"
    fi
    shift 4 && remaining=$((remaining - 4))
  done
  sync_paths "$@"
}
rename_into_place() {
  remaining=$#
  while [ "$remaining" -ge 4 ]; do
    set_temp_file "$2"
    [ ! -f "$staging_dir/$1" ] || set -- "$@" "$temp_file" "$2"
    shift 4 && remaining=$((remaining - 4))
  done
  durable_rename "$@"
}
remove_temp_files() { while [ $# -ge 4 ]; do set_temp_file "$2" && durable_remove "$temp_file"; shift 4; done; }

if [ -f "$staging_dir/release" ]; then
  release=$(cat -- "$staging_dir/release")
  is_release_intact "$bin_dir/$releases_name/$release" || fail 23 "$bin_dir/$releases_name/$release"
fi
# The file `swapped` tells a rollback that it has files to restore, so it must be on disk first.
{ write_temp_files "$@" && back_up_key_pairs && : >"$state_dir/previous/swapped" &&
  sync_new_file "$state_dir/previous/swapped"; } || { remove_temp_files "$@"; exit 24; }
if [ -f "$staging_dir/release" ]; then
  ( set -e; link_release "$bin_dir" "$releases_name" "$release" ) >/dev/null
  case $? in 0) ;; 22) exit 25 ;; *) exit 24 ;; esac
fi
rename_into_place "$@" && each_key_pair "$staging_dir/pairs" install_key_pair "$staging_dir" || exit 24
remove_temp_files "$@"
# Reload systemd only for a new unit. Any earlier edits were loaded when the rollback timer was started.
[ ! -f "$staging_dir/unit" ] || systemctl daemon-reload || exit 26
