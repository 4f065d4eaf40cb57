# Arguments: service user, when, `there` or `back`, then FROM TO for each folder that gets another place, in their order. What has its place already is left
# there; on the way back that is also what never left it, whatever was in its way. All of it is
# done as the service user, whose folders they are, so that no link in them leads to what is not his. On another disk a copy counts once it was compared, and what it
# was made from stays under another name, which is printed.

. lib/scratch-etcd.sh
. lib/sha256.sh
gentle "$1" || { echo 'the host has neither setpriv nor runuser' >&2; exit 24; }
shift
# shellcheck disable=SC2016,SC2086 # expanded by that shell; words of their own
$as sh -euc '
hasher=$1 when=$2 way=$3
shift 3
sums() { ( cd -- "$1" && for each in * */*; do [ ! -f "$each" ] || { echo "$each" && $hasher <"$each"; }; done ); }
while [ $# -ge 2 ]; do
  from=$1 to=$2
  shift 2
  # Half of a copy is of no use there.
  [ "$way" = there ] || [ ! -e "$to" ] || { rm -rf -- "$from.moving"; continue; }
  if [ ! -e "$from" ]; then
    [ -e "$to" ] && continue
    # A whole copy, as what it was made from has its other name.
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
