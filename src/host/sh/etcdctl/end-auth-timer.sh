# Ends the period in which authentication is enabled but the logins are not yet verified. During that period,
# a timer waits to disable authentication again. Arguments: state directory, and one of these actions:
# - `confirm` stops the timer. Exit code 21 if the timer has started to disable authentication.
# - `undo` makes the timer disable authentication now. Exit code 21 if there is no timer, or it fails.
# - `forget` stops the timer unconditionally.
# lib/unverified-auth.sh sets `$timer_unit`, and `$auth_dir`, whose file `undone` makes the timer act at once.

state_dir=$1
. lib/unverified-auth.sh

case $2 in
  confirm)
    lock_state_dir
    { is_auth_unverified && [ ! -e "$auth_dir/undone" ]; } || exit 21
    remove_auth_timer
    ;;
  undo)
    (lock_state_dir; ! is_auth_unverified || request_auth_rollback) || exit
    tries=0
    while is_auth_unverified && [ $tries -lt 75 ] && systemctl is-active --quiet -- "$timer_unit.service"; do
      tries=$((tries + 1))
      sleep 0.2
    done
    ! is_auth_unverified || exit 21
    ;;
  forget) lock_state_dir; remove_auth_timer ;;
esac
