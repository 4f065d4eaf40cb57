# Prints a service's journal, each entry after its time in epoch seconds. Further lines of an entry are
# indented. Arguments: service, then options of journalctl.

service=$1
shift
exec journalctl --no-pager --quiet --all --no-hostname --output=short-unix --unit="$service.service" "$@"
