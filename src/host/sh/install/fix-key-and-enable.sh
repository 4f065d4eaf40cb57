# Corrects the owner and mode of a member's private key, and enables the service at boot.
# Arguments: service, its user, the key's path.

set -e
service=$1 user=$2 key=$3
. lib/path-checks.sh
. lib/durable.sh
. lib/with-group.sh

status=0
# This enters the key's directory and sets `$base_name`, or returns 29 if a non-root user can write to the
# path.
enter_private_parent "$key" || status=$?
[ $status -ne 29 ] || fail_not_private
if [ $status -eq 0 ] && [ -f "./$base_name" ]; then
  # Change the owner first: etcd reads the key at each handshake, and may so far rely on the wider mode.
  [ "$(stat -c '%U' -- "./$base_name")" = "$user" ] || chown -h -- "$(owner_and_group "$user")" "./$base_name"
  [ "$(stat -c '%a' -- "./$base_name")" = 600 ] || chmod 0600 -- "./$base_name"
  sync_paths "./$base_name"
fi
systemctl daemon-reload
systemctl is-enabled --quiet -- "$service.service" || durable_enable "$service"
