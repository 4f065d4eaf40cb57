# `service_property SERVICE NAME` prints one systemd property of a service.

service_property() { systemctl show -p "$2" -- "$1.service" | sed 's/^[^=]*=//'; }
