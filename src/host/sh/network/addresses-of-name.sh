# Resolves a host name on this host, and prints those addresses that are assigned to this host.
# Argument: the name.

resolved=$(timeout 20 getent ahosts -- "$1")
[ $? -ne 124 ] || { echo 'its name server does not answer' >&2; exit 1; }
host_addresses=$(ip -o address show 2>/dev/null)
printf '%s\n' "$resolved" | while read -r address _; do
  case $host_addresses in *" $address/"* | *" $address peer "*) echo "$address" ;; esac
done
