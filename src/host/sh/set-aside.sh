# Arguments: service, data-dir, wal-dir or '', id of the removed member, when. Ends its service for good and gives its data another name in the same place,
# so that nothing is copied and a directory that is a mount point stays. Prints where they are.

set -e
service=$1 data=$2 wal=$3 tail=removed-$4-$5
. lib/private-way.sh
. lib/property.sh

case $(property "$service" LoadState) in
  not-found) ;;
  *) systemctl disable --quiet -- "$service.service"; systemctl stop -- "$service.service" ;;
esac

# DIRECTORY NAME. The directory is the service user's, so that it is entered first: a name in it may be anything, and is given another one at most.
aside() {
  found=0
  approach "$1" || found=$?
  [ $found -ne 29 ] || not_private
  { [ $found -eq 0 ] && [ -d "./$last" ]; } || return 0
  cd -P "./$last"
  [ -e "./$2" ] || return 0
  mv -T -n -- "./$2" "./$2.$tail"
  [ ! -e "./$2" ] || { echo "$1/$2.$tail already exists" >&2; exit 23; }
  sync -- .
  echo "$1/$2.$tail"
}
aside "$data" member
[ -z "$wal" ] || aside "$wal" wal
