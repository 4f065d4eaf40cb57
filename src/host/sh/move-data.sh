# Moves a member's folders, and skips those that are already in place. With `back`, that includes those that
# never left. It runs as the service user, so that a link in them cannot lead to other users' files. A copy to
# another disk is compared with its original, which is kept under a new name; that name is printed.
# Arguments: service user, timestamp, `there` or `back`, then FROM TO for each folder, in order.

. lib/scratch-etcd.sh
. lib/sha256.sh
gentle "$1" || { echo 'the host has neither setpriv nor runuser' >&2; exit 24; }
shift
# shellcheck disable=SC2016,SC2086 # expanded by that shell; word splitting is intended
$as sh -euc '
hasher=$1 when=$2 direction=$3
shift 3
sums() { ( cd -- "$1" && for each in * */*; do [ ! -f "$each" ] || { echo "$each" && $hasher <"$each"; }; done ); }
while [ $# -ge 2 ]; do
  from=$1 to=$2
  shift 2
  # A partial copy is of no use when moving back.
  [ "$direction" = there ] || [ ! -e "$to" ] || { rm -rf -- "$from.moving"; continue; }
  if [ ! -e "$from" ]; then
    [ -e "$to" ] && continue
    # The copy is complete, because its original was already renamed.
    [ -e "$to.moving" ] && mv -T -n -- "$to.moving" "$to" && continue
    echo "neither $from nor $to exists" >&2
    exit 25
  fi
  [ ! -e "$to" ] || { echo "$to already exists" >&2; exit 23; }
  if [ "$(stat -L -c %d -- "$from")" = "$(stat -L -c %d -- "${to%/*}")" ]; then
    mv -T -n -- "$from" "$to"
    continue
  fi
  rm -rf -- "$to.moving"
  cp -a -- "$from" "$to.moving"
  [ "$(sums "$from")" = "$(sums "$to.moving")" ] || { echo "the copy $to.moving differs from $from" >&2; exit 26; }
  sync
  mv -T -n -- "$from" "$from.moved-$when"
  mv -T -n -- "$to.moving" "$to"
  echo "$from.moved-$when"
done
' move "$hasher" "$@"
