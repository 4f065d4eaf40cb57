# Prints the systemd properties of a service.
# Arguments: service, and optionally how often to look again, 50 ms apart, while it is starting.

. lib/show-service.sh

again=${2:-0}
while :; do
  shown=$(show_service "$1") || exit
  case $shown in *SubState=start*) [ "$again" -gt 0 ] || break ;; *) break ;; esac
  again=$((again - 1))
  sleep 0.05
done
printf '%s\n' "$shown"
