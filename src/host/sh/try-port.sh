# Opens a TCP connection with bash, and closes it at once. Arguments: address, port, timeout in seconds.

command -v bash >/dev/null || exit 21
# shellcheck disable=SC2016 # bash is to expand it
exec timeout "$3" bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 22' bash "$1" "$2"
