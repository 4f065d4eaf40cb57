# Deletes the progress file of a member's restart or reboot (lib/restart-progress.sh).
# Arguments: state directory, service, `restart` or `reboot`.
# The include also sets `$ignore_file`, an operator's list of services that need not run after the reboot.

. lib/restart-progress.sh
require_private "$state_dir"
durable_remove "$progress_file" "$progress_file.part" "$ignore_file"
