# Resolves a host name on this host, and prints those addresses that are assigned to this host.
# Argument: the name.

found=$(timeout 20 getent ahosts -- "$1")
[ $? -ne 124 ] || { echo 'its name server does not answer' >&2; exit 1; }
own=$(ip -o address show 2>/dev/null)
printf '%s\n' "$found" | while read -r address _; do
  case $own in *" $address/"* | *" $address peer "*) echo "$address" ;; esac
done
