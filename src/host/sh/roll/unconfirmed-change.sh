# Prints how an unconfirmed change has affected the member's process:
# - `same-process`: no files were replaced yet, or the process from before the change is still running
# - `started`: the member was stopped before the change, which only replaces its certificates
# - nothing: any other case The fourth line of the backup's file `places` is the start time of the old
#   process, or 0 if none ran.
# Arguments: state directory, service.

state=$1 service=$2
. lib/member-change.sh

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
