# Writes a unit and reloads systemd in one command. A run that died between the two would leave a file that
# looks like a change waiting for a restart. Arguments: PATH SIZE. The text comes on stdin.
# Exit codes: 23 a write failed, 24 stdin ended early, 25 the sync failed, 26 systemd could not reload.

. lib/path-checks.sh
. lib/durable.sh

require_private "${1%/*}/"
exit_code=0
temp_file=${1%/*}/.${1##*/}.etcd-deploy-unit
trap 'rm -f -- "$temp_file"; exit 143' HUP INT TERM
trap '' PIPE
fail() { rm -f -- "$temp_file"; exit "$1"; }
{ rm -f -- "$temp_file" && head -c "$2" >"$temp_file"; } || fail 23
[ "$(wc -c <"$temp_file")" -eq "$2" ] || fail 24
{ chown -- root:root "$temp_file" && chmod -- 644 "$temp_file" && sync_paths "$temp_file"; } || fail 23
trap '' HUP INT TERM
if [ "$(sha256sum <"$temp_file")" = "$(sha256sum 2>/dev/null <"$1")" ]; then rm -f -- "$temp_file"
elif ! durable_rename "$temp_file" "$1"; then
  # If the temporary file is gone, the rename worked and only the sync failed. The new unit is then in place,
  # so systemd must be reloaded before the failure is reported.
  [ ! -e "$temp_file" ] || fail 23
  exit_code=25
fi
systemctl daemon-reload || { sleep 1; systemctl daemon-reload; } || exit 26
exit "$exit_code"
