# Prints the end of a service's journal. Arguments: service, number of lines.

set -e

timeout 20 journalctl --no-pager --quiet --output=short-iso --lines="$2" --unit="$1.service" 2>&1 | tail -c 32768
