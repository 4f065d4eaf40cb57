# Prints a member's metrics twice with a pause between them, then its connections to the other members, the
# free space of its disk and the time. Each part begins with a line `== NAME`.
# Arguments: seconds of the pause, pattern of the metrics, peer port, data-dir, address and port of the
# metrics, then for TLS the certificate and the key (or ''), and the words that give a program etcd's rights.
#
# The host asks, so that neither forwarding nor a key on the runner is needed. It does not verify the
# certificate of its own etcd: it sends nothing but the request.

. lib/free-bytes.sh
pause=$1 pattern=$2 peer_port=$3 data=$4 address=$5 port=$6
shift 6
request() { printf 'GET /metrics HTTP/1.0\r\n\r\n'; }
get() {
  if [ $# -eq 0 ]; then
    # shellcheck disable=SC2016 # bash is to expand it
    request | timeout 10 bash -c 'exec 3<>"/dev/tcp/$1/$2" && cat >&3 && exec cat <&3' bash "$address" "$port"
    return
  fi
  cert=$1 key=$2
  shift 2
  case $address in *:*) address="[$address]" ;; esac
  request | timeout 10 "$@" openssl s_client -quiet -connect "$address:$port" ${cert:+-cert "$cert" -key "$key"}
}
sample() { echo '== metrics'; get "$@" | grep -E "$pattern" | head -c 262144; echo; }

first=$(sample "$@")
printf '%s\n' "$first"
[ "$first" = '== metrics' ] || { sleep "$pause"; sample "$@"; }
echo '== sockets'
ss -tin state established "( sport = :$peer_port or dport = :$peer_port )" 2>/dev/null | head -c 262144
printf '\n== free\n'
free_bytes "$data" 2>/dev/null
echo '== now'
date +%s
