# Waits for the services that ran before a reboot, and notes that the member's turn is over. Prints a row
# `UNIT<TAB>STATE` for each that does not run. The state is `ended` if nothing is wrong with that. The turn stays
# open while a service is down that systemd should have started, so that the next run looks at it again.
# Arguments: those of lib/boot.sh, and the seconds to wait.

. lib/boot.sh
end=$(($(date +%s) + $1))
guard "$state"
[ -f "$note" ] || exit 0

# Prints the state of the unit $1, which was of the kind $2.
state_of() {
  facts=" $(systemctl show -p LoadState,ActiveState,Job,Result,UnitFileState,ExecMainStartTimestampMonotonic,ConditionResult,ConditionTimestampMonotonic -- "$1" | tr '\n' ' ')"
  has() { case $facts in *\ $1\ *) ;; *) false ;; esac; }
  if has ActiveState=active || has ActiveState=reloading; then echo active
  elif has ActiveState=activating || has 'Job=[1-9]*'; then echo activating
  elif has LoadState=not-found || has LoadState=masked; then echo ended
  elif [ "$2" = boot ] && has UnitFileState=disabled; then echo ended
  elif ! has Result=success; then echo failed
  # It has left when it had nothing to do, or its conditions say that this boot does not need it.
  elif ! has ExecMainStartTimestampMonotonic=0; then echo ended
  elif has ConditionResult=no && ! has ConditionTimestampMonotonic=0; then echo ended
  else echo inactive; fi
}

is_over=yes
{
  read -r before
  read -r _
  while read -r unit kind; do
    now=ended
    while [ "$kind" != transient ] && now=$(state_of "$unit" "$kind") && [ "$(date +%s)" -lt $end ]; do
      case $now in activating | inactive) sleep 0.5 ;; *) break ;; esac
    done
    [ "$now" = active ] || printf '%s\t%s\n' "$unit" "$now"
    case $now,$kind in active,* | ended,* | *,manual) ;; *) is_over=no ;; esac
  done
} <"$note"
[ $is_over = no ] || echo "$before" | put_note || exit 23
