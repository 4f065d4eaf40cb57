# Installs a member's new files, and points the symlinks in bin-dir at its new etcd release. The run
# has uploaded the files and the release's name to `next/` in the state directory. The systemd timer that rolls
# back an unconfirmed change must already be running.
# Arguments: state directory, rollback unit, bin-dir, name of the subdirectory of bin-dir that holds the
# installed releases, then NAME PATH MODE OWNER for each file (its name in `next/`, and where and how to
# install it).

state=$1 revert=$2 bin=$3 store=$4
shift 4
. lib/release-intact.sh
. lib/link-release.sh

. lib/member-change.sh
. lib/with-group.sh
. lib/adopted-pairs.sh

[ -d "$state" ] || exit 21
take_lock
guard "$bin" "$bin/$store"
guard_files() { while [ $# -ge 4 ]; do guard "${2%/*}/"; shift 4; done; }
guard_files "$@"
next=$state/next
unconfirmed && [ "$(outcome)" != reverting ] && systemctl is-active --quiet -- "$revert.timer" || exit 21
[ -d "$next" ] || exit 22

stage() {
  left=$#
  while [ "$left" -ge 4 ]; do
    if [ -f "$next/$1" ]; then
      beside "$2"
      [ ! -d "$2" ] || { echo "$2 is a directory" >&2; return 1; }
      owner=$(with_group "$4")
      rm -f -- "$temp" && cp -- "$next/$1" "$temp" && chown -- "$owner" "$temp" && chmod -- "$3" "$temp" || return 1
      set -- "$@" "$temp"
    fi
    shift 4 && left=$((left - 4))
  done
  flush "$@"
}
commit() {
  left=$#
  while [ "$left" -ge 4 ]; do
    beside "$2"
    [ ! -f "$next/$1" ] || set -- "$@" "$temp" "$2"
    shift 4 && left=$((left - 4))
  done
  durable_rename "$@"
}
unstage() { while [ $# -ge 4 ]; do beside "$2" && durable_remove "$temp"; shift 4; done; }

if [ -f "$next/release" ]; then
  release=$(cat -- "$next/release")
  intact "$bin/$store/$release" || stop 23 "$bin/$store/$release"
fi
{ stage "$@" && save_pairs && : >"$state/previous/swapped" && flush_new "$state/previous/swapped"; } || { unstage "$@"; exit 24; }
if [ -f "$next/release" ]; then
  ( set -e; switch_to "$bin" "$store" "$release" ) >/dev/null
  case $? in 0) ;; 22) exit 25 ;; *) exit 24 ;; esac
fi
commit "$@" && each_pair "$next/pairs" put_pair "$next" || exit 24
unstage "$@"
# Reload systemd only for a new unit. Any earlier edits were loaded when the rollback timer was started.
[ ! -f "$next/unit" ] || systemctl daemon-reload || exit 26
