# Backs up a member's data and starts the member once with force-new-cluster. Then restarts it normally,
# except on etcd 3.6. Prints the paths of the backups.
# Arguments: service, service user, data-dir, WAL directory or '', suffix of the copies, start timeout in
# seconds, then:
# - on etcd 3.6, `right` or `old` for the member list in the newest raft snapshot; otherwise ''
# - an offset and a base64 record to write into the newest WAL file (src/etcd/storage/commit-mark.ts), or two
#   empty arguments
# - `inherited` if another tool chose the directories, whose parents may belong to the service user
# Exit codes: 21 the copy failed, 22 the member exited, 23 it was not ready in time, 24 the record was not written.

service=$1 user=$2 data=$3 wal=$4 tail=$5 seconds=$6 members=$7 offset=$8 record=$9 inherited=${10-} newest=
. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/as-user.sh
. lib/dependents.sh
. lib/durable.sh
. lib/systemd-version.sh

as_user "$user" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
# The member's configuration is not edited. force-new-cluster is set in an environment file that systemd
# deletes once the member is ready or has failed, even if this script is killed. A later start with the flag
# would split the member from all members that have joined since.
folder=/run/systemd/system/$service.service.d
guard "$folder"
# An interrupted run may have left this script running. If so, wait for its result.
exec 9>>"/run/etcd-deploy-force-$service.lock"
flock -n 9 || { flock 9 && systemctl is-active --quiet -- "$service.service" && exit 0; }
once=$folder/etcd-deploy-force.conf flag_file=/run/etcd-deploy-force-$service.env
sweep() {
  [ -z "$newest" ] || [ -e "$newest" ] || acting_as "$as" durable_rename "$newest.old" "$newest"
  rm -f -- "$flag_file"
  [ -e "$once" ] || return 0
  rm -f -- "$once"
  rmdir -- "$folder" 2>/dev/null
  systemctl daemon-reload
}
trap 'sweep; exit 143' HUP INT TERM
stop() { sweep; exit "$1"; }
# `failed STATUS` exits with 23 if etcd's start timed out (status 124 of timeout(1)), and otherwise with 22.
failed() { if [ "$1" -eq 124 ]; then stop 23; else stop 22; fi; }
sweep
note_dependents "$service" && systemctl stop -- "$service.service" || exit

# `copy DIRECTORY NAME` copies as the directory's owner, so that a link in it cannot lead to root's files.
copy() {
  approach "$1" || { [ $? -eq 29 ] || return 1; { [ -n "$inherited" ] && pin "$1/."; } || not_private; }
  cd -P "./$last" || return
  # Delete the incomplete copy that a power loss may have left. Its original has not been changed.
  acting_as "$as" durable_remove -r "./$2".kept-*Z.part || return
  # The cp of uutils fails with -T for a directory.
  # shellcheck disable=SC2086 # word splitting is intended
  $as cp -a --reflink=auto -- "./$2" "./$2.$tail.part" && acting_as "$as" flush_data "./$2.$tail.part" &&
    [ ! -e "./$2.$tail" ] && acting_as "$as" durable_rename "./$2.$tail.part" "./$2.$tail" && echo "$1/$2.$tail" && return
  acting_as "$as" durable_remove -r "./$2.$tail.part"
  return 1
}
copy_all() { copy "$data" member && { [ -z "$wal" ] || copy "${wal%/*}" "${wal##*/}"; }; }
if ! copy_all; then
  systemctl start --no-block -- "$service.service"
  start_dependents "$service"
  exit 21
fi
cd / || exit

# shellcheck disable=SC2086,SC2015 # word splitting is intended, and either failure stops
if [ -n "$record" ]; then
  for log in "${wal:-$data/member/wal}"/*.wal; do :; done
  # Write the given WAL record only into unused (zeroed) space, so that it overwrites no entry.
  [ -z "$($as od -An -v -tx1 -j "$offset" -N 64 -- "$log" | tr -d ' \n0')" ] &&
    printf %s "$record" | base64 -d | $as dd of="$log" bs=1 seek="$offset" conv=notrunc,fsync 2>/dev/null || stop 24
fi

# If the newest raft snapshot has an outdated member list, the member would never become leader, so rename
# that snapshot. etcd then starts from the previous one, or replays its whole log. The backup keeps the
# snapshot.
if [ "$members" = old ]; then
  for newest in "$data"/member/snap/*-*.snap; do :; done
  acting_as "$as" durable_rename "$newest" "$newest.old" || stop 22
fi
. lib/allow-start.sh
allow_start "$service"
start() {
  systemctl daemon-reload
  systemctl reset-failed -- "$service.service" 2>/dev/null
  # systemctl waits until the member is ready. That needs a quorum, which the member now forms alone.
  timeout "$seconds" systemctl "$1" -- "$service.service" >&2
}
[ -d "$folder" ] || mkdir -m 0755 -- "$folder" || stop 22
# The unit must delete the file that sets force-new-cluster as root. Use the + prefix for that, or
# PermissionsStartOnly before systemd 231.
as_root='' remove="+/bin/rm -f $flag_file"
if [ "$(systemd_version)" -lt 231 ] 2>/dev/null; then as_root=PermissionsStartOnly=yes remove=${remove#+}; fi
printf '%s\n' '[Service]' "EnvironmentFile=-$flag_file" "ExecStartPost=$remove" "ExecStopPost=$remove" ${as_root:+"$as_root"} >"$once" || stop 22
echo ETCD_FORCE_NEW_CLUSTER=true >"$flag_file" || stop 22
start start || failed $?
rm -f -- "$flag_file" "$once"
rmdir -- "$folder" 2>/dev/null
[ -z "$newest" ] || acting_as "$as" durable_remove "$newest.old"
newest=
durable_enable "$service" --no-reload
[ -z "$members" ] || { systemctl daemon-reload; exit; }
start restart || failed $?
start_dependents "$service"
