# Writes a unit and reloads systemd in one command. A run that died between the two would leave a file that
# looks like a change waiting for a restart.
# Arguments: PATH SIZE. The text comes on stdin.

. lib/path-checks.sh
. lib/durable.sh

guard "${1%/*}/"
failed=0
temp=${1%/*}/.${1##*/}.etcd-deploy-unit
trap 'rm -f -- "$temp"; exit 143' HUP INT TERM
trap '' PIPE
stop() { rm -f -- "$temp"; exit "$1"; }
{ rm -f -- "$temp" && head -c "$2" >"$temp"; } || stop 23
[ "$(wc -c <"$temp")" -eq "$2" ] || stop 24
{ chown -- root:root "$temp" && chmod -- 644 "$temp" && flush "$temp"; } || stop 23
trap '' HUP INT TERM
if [ "$(sha256sum <"$temp")" = "$(sha256sum 2>/dev/null <"$1")" ]; then rm -f -- "$temp"
elif ! durable_rename "$temp" "$1"; then
  # durable_rename renames the file and then syncs it. If the temporary file is gone, only the sync has
  # failed: the new unit file is in place, so systemd must still be reloaded before the failure is reported.
  [ ! -e "$temp" ] || stop 23
  failed=25
fi
systemctl daemon-reload || { sleep 1; systemctl daemon-reload; } || exit 26
exit "$failed"
