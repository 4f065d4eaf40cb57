# `metrics_request` prints the HTTP request for etcd's metrics, and `metrics_page ADDRESS PORT` prints the
# response of a listener without TLS.

metrics_request() { printf 'GET /metrics HTTP/1.0\r\n\r\n'; }
metrics_page() {
  # shellcheck disable=SC2016 # bash expands it
  metrics_request | timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2" && cat >&3 && exec cat <&3' bash "$1" "$2"
}
