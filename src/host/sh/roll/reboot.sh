# Asks systemd to reboot the host, unless it has already rebooted. Exits with 24 if no reboot is under way.
# Arguments: state directory, service, `restart` or `reboot`, the old boot ID, and a line for the journal.
# lib/restart-progress.sh shifts the first three into variables, and sets `$boot_id` to the current boot ID.

. lib/restart-progress.sh
. lib/dependents.sh
. lib/journal.sh

[ "$boot_id" = "$1" ] || exit 0
record_dependents "$service" || { echo "cannot write in $state_dir" >&2; exit 24; }
write_journal "$2"
# Force a full reboot. If /run/nextroot is mounted, systemctl would otherwise restart only userspace, which
# keeps the kernel and the boot ID.
export SYSTEMCTL_SKIP_AUTO_SOFT_REBOOT=1
# Do not treat a killed systemctl as a failure: the shutdown may end it before it receives a reply.
systemctl reboot || [ $? -gt 128 ] || [ "$(system_state)" = stopping ] || exit 24
