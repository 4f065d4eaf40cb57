# Prints the lines of a member's metrics that match a pattern.
# Arguments: pattern, address, port, then for TLS the certificate and the key (or ''), and the command prefix
# that runs a program with etcd's permissions.
#
# The request is sent from the host, so the runner needs neither port forwarding nor a key. The server
# certificate is not verified, because the request goes to the host's own etcd and contains no secret.

pattern=$1 address=$2 port=$3
shift 3
request() { printf 'GET /metrics HTTP/1.0\r\n\r\n'; }
get() {
  if [ $# -eq 0 ]; then
    # shellcheck disable=SC2016 # bash is to expand it
    request | timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2" && cat >&3 && exec cat <&3' bash "$address" "$port"
    return
  fi
  cert=$1 key=$2
  shift 2
  case $address in *:*) address="[$address]" ;; esac
  request | timeout 5 "$@" openssl s_client -quiet -connect "$address:$port" ${cert:+-cert "$cert" -key "$key"}
}
# Drop the gRPC counters that are zero, which are most of the text.
get "$@" | grep -E "$pattern" | grep -v '^grpc_.* 0$' | head -c 262144
