# Ends the period in which authentication is enabled but the logins are not yet verified. During that period,
# a timer waits to disable authentication again.
# Arguments: state directory, and one of these actions:
# - `confirm` stops the timer. Exit code 21 if the timer has started to disable authentication.
# - `undo` makes the timer disable authentication now. Exit code 21 if there is no timer, or it fails.
# - `forget` stops the timer unconditionally.

state=$1
. lib/unverified-auth.sh

case $2 in
  confirm)
    take_lock
    { unproven && [ ! -e "$note/undone" ]; } || exit 21
    forget
    ;;
  undo)
    (take_lock; ! unproven || mark_undone) || exit
    tries=0
    while unproven && [ $tries -lt 75 ] && systemctl is-active --quiet -- "$unit.service"; do
      tries=$((tries + 1))
      sleep 0.2
    done
    ! unproven || exit 21
    ;;
  forget) take_lock; forget ;;
esac
