# Prints the lines of a member's metrics that match a pattern.
# Arguments: pattern, address, port, then for TLS the certificate and the key (or ''), and the command prefix
# that runs a program with etcd's permissions.
#
# The request is sent from the host, so etcd-deploy needs neither port forwarding nor a key. The server
# certificate is not verified, because the request goes to the host's own etcd and contains no secret.

. lib/metrics-page.sh

pattern=$1 address=$2 port=$3
shift 3
fetch_metrics() {
  [ $# -gt 0 ] || { metrics_page "$address" "$port"; return; }
  cert=$1 key=$2
  shift 2
  case $address in *:*) address="[$address]" ;; esac
  metrics_request | timeout 5 "$@" openssl s_client -quiet -connect "$address:$port" ${cert:+-cert "$cert" -key "$key"}
}
# Drop the gRPC counters that are zero, which are most of the text.
fetch_metrics "$@" | grep -E "$pattern" | grep -v '^grpc_.* 0$' | head -c 262144
