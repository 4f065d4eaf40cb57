# Opens a TCP connection with bash, and prints the first line received. Exits with 21 if bash is missing, and
# with 22 if it cannot connect.
# Arguments: address, port, timeout in seconds, seconds to wait for the line (0: do not read).

command -v bash >/dev/null || exit 21
# shellcheck disable=SC2016 # bash expands it
exec timeout "$3" bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 22; read -r -t "$3" line <&3; printf "%s" "${line-}"; exit 0' bash "$1" "$2" "$4"
