# Ends the time in which authentication is on without a proof.
# Arguments: state folder, and one of these words:
#   confirm  ends the timer; exit code 21 if it has begun to switch off
#   undo     has the timer switch off now; exit code 21 if there is none, or it does not succeed
#   forget   ends the timer, whatever it has done

state=$1
. lib/unproven-switch.sh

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
