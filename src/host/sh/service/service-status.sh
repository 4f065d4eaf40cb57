# Prints `systemctl status` without log lines. Argument: service.

set -e

# systemctl exits with 3 for a stopped service, which is not an error here.
timeout 10 systemctl status --no-pager --full --lines=0 -- "$1.service" 2>&1 | head -c 8192
