# Backs up a member's data and starts the member once with force-new-cluster. Then restarts it normally,
# except on etcd 3.6, which must save a new raft snapshot before it restarts. Prints the paths of the backups.
# Arguments: service, service user, data-dir, WAL directory or '', suffix of the copies, start timeout in
# seconds, then:
# - on etcd 3.6, whether the newest raft snapshot's member list is current (`right`) or `old`; otherwise ''
# - an offset and a base64 record to write into the newest WAL file, or two empty arguments. The record raises
#   the commit index, so that etcd drops no entries that it has applied (src/etcd/storage/commit-mark.ts).
# - `inherited` if another tool chose the directories, whose parents may belong to the service user
# Exit codes: 21 the copy failed, 22 the member exited, 23 it timed out, 24 the WAL record was not written.

service=$1 user=$2 data_dir=$3 wal_dir=$4 suffix=$5 seconds=$6 raft_snapshot_state=$7 offset=$8 commit_record=$9 inherited=${10-} renamed_snapshot=
. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/as-user.sh
. lib/dependents.sh
. lib/durable.sh
. lib/systemd-version.sh

set_run_as "$user" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
# The member's configuration is not edited. force-new-cluster is set in an environment file that systemd
# deletes once the member is ready or has failed, even if this script is killed. A later start with the flag
# would split the member from all members that have joined since.
drop_in_dir=/run/systemd/system/$service.service.d
require_private "$drop_in_dir"
# An interrupted run may have left this script running. If so, wait for its result.
exec 9>>"/run/etcd-deploy-force-$service.lock"
flock -n 9 || { flock 9 && systemctl is-active --quiet -- "$service.service" && exit 0; }
force_drop_in=$drop_in_dir/etcd-deploy-force.conf flag_file=/run/etcd-deploy-force-$service.env
clean_up() {
  [ -z "$renamed_snapshot" ] || [ -e "$renamed_snapshot" ] || call_as "$run_as" durable_rename "$renamed_snapshot.old" "$renamed_snapshot"
  rm -f -- "$flag_file"
  [ -e "$force_drop_in" ] || return 0
  rm -f -- "$force_drop_in"
  rmdir -- "$drop_in_dir" 2>/dev/null
  systemctl daemon-reload
}
trap 'clean_up; exit 143' HUP INT TERM
clean_up_and_exit() { clean_up; exit "$1"; }
# Takes the status of timeout(1), which is 124 if etcd's start timed out.
exit_after_failed_start() { if [ "$1" -eq 124 ]; then clean_up_and_exit 23; else clean_up_and_exit 22; fi; }
clean_up
record_dependents "$service" && systemctl stop -- "$service.service" || exit

# Takes PARENT NAME, and copies as the service user, so that a symlink cannot lead to root's files. The
# `enter_` functions enter a path's parent, and set `$base_name` to its last component. A path is private if
# only root can write to its directories, and status 29 means that it is not.
back_up_directory() {
  enter_private_parent "$1" ||
    { [ $? -eq 29 ] || return 1; { [ -n "$inherited" ] && enter_parent_no_symlinks "$1/."; } || fail_not_private; }
  cd -P "./$base_name" || return
  # Delete the incomplete copy that a power loss may have left. Its original has not been changed.
  call_as "$run_as" durable_remove -r "./$2".kept-*Z.part || return
  # The cp of uutils fails with -T for a directory.
  # shellcheck disable=SC2086 # word splitting is intended
  $run_as cp -a --reflink=auto -- "./$2" "./$2.$suffix.part" && call_as "$run_as" sync_data_dir "./$2.$suffix.part" &&
    [ ! -e "./$2.$suffix" ] && call_as "$run_as" durable_rename "./$2.$suffix.part" "./$2.$suffix" && echo "$1/$2.$suffix" && return
  call_as "$run_as" durable_remove -r "./$2.$suffix.part"
  return 1
}
back_up_data() { back_up_directory "$data_dir" member && { [ -z "$wal_dir" ] || back_up_directory "${wal_dir%/*}" "${wal_dir##*/}"; }; }
if ! back_up_data; then
  systemctl start --no-block -- "$service.service"
  start_dependents "$service"
  exit 21
fi
cd / || exit

# shellcheck disable=SC2086,SC2015 # word splitting is intended, and either failure stops
if [ -n "$commit_record" ]; then
  for wal_file in "${wal_dir:-$data_dir/member/wal}"/*.wal; do :; done
  # Write the given WAL record only into unused (zeroed) space, so that it overwrites no entry.
  [ -z "$($run_as od -An -v -tx1 -j "$offset" -N 64 -- "$wal_file" | tr -d ' \n0')" ] &&
    printf %s "$commit_record" | base64 -d | $run_as dd of="$wal_file" bs=1 seek="$offset" conv=notrunc,fsync 2>/dev/null ||
    clean_up_and_exit 24
fi

# If the newest raft snapshot has an outdated member list, the member would never become leader. Rename that
# snapshot, so that etcd starts from the previous one or replays its whole WAL. The backup still has it.
if [ "$raft_snapshot_state" = old ]; then
  for renamed_snapshot in "$data_dir"/member/snap/*-*.snap; do :; done
  call_as "$run_as" durable_rename "$renamed_snapshot" "$renamed_snapshot.old" || clean_up_and_exit 22
fi
. lib/allow-start.sh
# Remove the drop-in with which an earlier `destroy` may have blocked the start.
allow_start "$service"
reload_and() { # start|restart
  systemctl daemon-reload
  systemctl reset-failed -- "$service.service" 2>/dev/null
  # systemctl waits until the member is ready. That needs a quorum, which the member now forms alone.
  timeout "$seconds" systemctl "$1" -- "$service.service" >&2
}
[ -d "$drop_in_dir" ] || mkdir -m 0755 -- "$drop_in_dir" || clean_up_and_exit 22
# The unit must delete the file that sets force-new-cluster as root. Use the + prefix for that, or
# PermissionsStartOnly before systemd 231.
root_setting='' remove_command="+/bin/rm -f $flag_file"
if [ "$(systemd_version)" -lt 231 ] 2>/dev/null; then root_setting=PermissionsStartOnly=yes remove_command=${remove_command#+}; fi
printf '%s\n' '[Service]' "EnvironmentFile=-$flag_file" "ExecStartPost=$remove_command" "ExecStopPost=$remove_command" \
  ${root_setting:+"$root_setting"} >"$force_drop_in" || clean_up_and_exit 22
echo ETCD_FORCE_NEW_CLUSTER=true >"$flag_file" || clean_up_and_exit 22
reload_and start || exit_after_failed_start $?
rm -f -- "$flag_file" "$force_drop_in"
rmdir -- "$drop_in_dir" 2>/dev/null
[ -z "$renamed_snapshot" ] || call_as "$run_as" durable_remove "$renamed_snapshot.old"
renamed_snapshot=
durable_enable "$service" --no-reload
# On etcd 3.6, skip the restart.
[ -z "$raft_snapshot_state" ] || { systemctl daemon-reload; exit; }
reload_and restart || exit_after_failed_start $?
start_dependents "$service"
