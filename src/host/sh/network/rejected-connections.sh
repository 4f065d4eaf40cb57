# Prints etcd's newest log lines, of the last minute, about connections rejected for their source address.
# Argument: service.

timeout 10 journalctl --no-pager --quiet --output=cat --since=-60s --lines=2000 --unit="$1.service" |
  grep -E 'rejected connection.*(does not match any of DNSNames|certificate is valid for)' | tail -n 60
