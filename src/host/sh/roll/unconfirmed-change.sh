# Prints how a change that was neither confirmed nor rolled back has affected the member's process:
# - `same-process`: no files were replaced yet, or the process from before the change is still running
# - `started`: the member was stopped before the change, and the change replaces only its certificates
# - nothing in any other case
# Arguments: state directory, service.

state_dir=$1 service=$2
. lib/member-change.sh

has_unconfirmed_change && [ -z "$(read_outcome)" ] || exit 0
[ -e "$state_dir/previous/swapped" ] || { echo same-process; exit 0; }
# The fourth line of `places` is the start time of the old process, or 0 if none was running.
start_before_change=$(sed -n 4p -- "$state_dir/previous/places")
case $start_before_change in
  '') ;;
  0)
    { [ ! -f "$state_dir/next/etcd.pem" ] && [ ! -f "$state_dir/next/pairs" ]; } || [ -f "$state_dir/next/unit" ] ||
      [ -f "$state_dir/next/ca.pem" ] || [ -f "$state_dir/next/release" ] || echo started
    ;;
  *) [ "$(main_start_time "$(current_service "$service" "$state_dir")")" != "$start_before_change" ] || echo same-process ;;
esac
