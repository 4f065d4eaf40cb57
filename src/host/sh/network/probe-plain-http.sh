# Sends a request without TLS to each socket, and prints a line for each: `answers`, `closed` or `unknown`. A
# TLS port closes the connection or responds with 400. Exits with 21 if bash is missing.
# Arguments: ADDRESS PORT for each socket.

command -v bash >/dev/null || exit 21
while [ $# -ge 2 ]; do
  # shellcheck disable=SC2016 # bash expands it
  timeout 5 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/$2" || exit 22
    printf "GET /version HTTP/1.0\r\n\r\n" >&3; read -r line <&3
    case $line in HTTP/*" 400 "*) ;; HTTP/*) exit 23 ;; esac' bash "$1" "$2" 2>/dev/null
  case $? in 0 | 22) echo closed ;; 23) echo answers ;; *) echo unknown ;; esac
  shift 2
done
