# Opens a TCP connection with bash, and prints the first line received. Arguments: address, port.

command -v bash >/dev/null || exit 21
# shellcheck disable=SC2016 # bash is to expand it
exec timeout 4 bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 22; read -r -t 1 line <&3; printf "%s" "${line-}"; exit 0' bash "$1" "$2"
