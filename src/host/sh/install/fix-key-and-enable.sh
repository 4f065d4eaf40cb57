# Sets owner and mode of the private key, and enables the service at boot.
# Arguments: service, its user, the key's path.

set -e
service=$1 user=$2 key=$3
. lib/path-checks.sh
. lib/durable.sh
. lib/with-group.sh

found=0
approach "$key" || found=$?
[ $found -ne 29 ] || not_private
if [ $found -eq 0 ] && [ -f "./$last" ]; then
  # Change the private key's owner before its mode: etcd reads it at each handshake, and may rely on group or
  # other access.
  [ "$(stat -c '%U' -- "./$last")" = "$user" ] || chown -h -- "$(with_group "$user")" "./$last"
  [ "$(stat -c '%a' -- "./$last")" = 600 ] || chmod 0600 -- "./$last"
  flush "./$last"
fi
systemctl daemon-reload
systemctl is-enabled --quiet -- "$service.service" || durable_enable "$service"
