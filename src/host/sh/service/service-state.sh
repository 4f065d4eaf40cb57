# Prints the systemd properties of a service.
# Arguments: service, and optionally the hundredths of a second to wait while it is starting.

. lib/show-service.sh

tick() { read -r now _ </proc/uptime && now=${now%.*}${now#*.}; }
tick || now=0
end=$((now + ${2:-0}))
while :; do
  shown=$(show_service "$1") || exit
  case $shown in *SubState=start*) { tick && [ "$now" -lt "$end" ]; } || break ;; *) break ;; esac
  sleep 0.05
done
printf '%s\n' "$shown"
