# Prints the systemd properties of a service.
# Arguments: service, and optionally the hundredths of a second to wait while it is starting.

. lib/show-service.sh

read_uptime() { read -r now _ </proc/uptime && now=${now%.*}${now#*.}; }
read_uptime || now=0
deadline=$((now + ${2:-0}))
while :; do
  properties=$(show_service "$1") || exit
  case $properties in *SubState=start*) { read_uptime && [ "$now" -lt "$deadline" ]; } || break ;; *) break ;; esac
  sleep 0.05
done
printf '%s\n' "$properties"
