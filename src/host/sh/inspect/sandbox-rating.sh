# Prints systemd's rating of a service's sandbox. Argument: service.

systemd-analyze security --no-pager -- "$1.service" | tail -n 3
