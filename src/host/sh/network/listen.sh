# Listens on a port to test whether other hosts can connect, until stdin ends or for at most 20 s. Prints
# `ready` once it listens.
# Arguments: address to listen on, its port, the text to send to each client.
# Exits with 21 if systemd-socket-activate is missing, and with 22 if it cannot listen.

command -v systemd-socket-activate >/dev/null || { echo 'no systemd-socket-activate'; exit 21; }
timeout 20 systemd-socket-activate --inetd --accept --listen="$1" echo "$3" >/dev/null 2>&1 &
child=$!
# Signal the whole process group, because the timeout(1) of uutils does not forward signals.
trap 'kill -s TERM -- "-$child" "$child" 2>/dev/null; wait "$child"; exit 0' EXIT HUP INT TERM
. lib/listens.sh
tries=0
until is_listening "$2"; do
  tries=$((tries + 1))
  if [ $tries -gt 200 ] || ! kill -0 "$child" 2>/dev/null; then echo 'it does not listen'; exit 22; fi
  sleep 0.01
done
echo ready
timeout 20 head -c 1 >/dev/null
