# Prints how an unconfirmed change has affected the process: `same-process`, `started` or nothing.
# arm-revert.sh has written the start time of the old process to the fourth line of `places`.
# Arguments: state folder, service.

state=$1 service=$2
. lib/roll.sh

unconfirmed && [ -z "$(outcome)" ] || exit 0
[ -e "$state/previous/swapped" ] || { echo same-process; exit 0; }
before=$(sed -n 4p -- "$state/previous/places")
case $before in
  '') ;;
  0)
    { [ ! -f "$state/next/etcd.pem" ] && [ ! -f "$state/next/pairs" ]; } || [ -f "$state/next/unit" ] ||
      [ -f "$state/next/ca.pem" ] || [ -f "$state/next/release" ] || echo started
    ;;
  *) [ "$(started "$(serving "$service" "$state")")" != "$before" ] || echo same-process ;;
esac
