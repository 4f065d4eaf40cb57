# Backs up a member's files to `previous/` in the state directory, and starts a systemd timer that restores
# them unless confirm-change.sh runs in time. Prints the service's current PID.
# Arguments: state directory, service, name of the rollback unit, seconds, bin-dir, name of its subdirectory
# of releases, unit directory, the text of rollback.sh, then NAME PATH for each file. That text is an argument
# because stdin would be truncated if the SSH client died.
# Exit codes: 21 a rollback is in progress, 22 systemd failed, 23 no systemd-run, 24 a write failed.

state_dir=$1 service=$2 rollback_unit=$3 seconds=$4 bin_dir=$5 releases_name=$6 unit_dir=$7 rollback_script=$8
shift 8
. lib/member-change.sh
. lib/keep-binary.sh

command -v systemd-run >/dev/null || fail 23 'systemd-run'
lock_state_dir
running_service=$(current_service "$service" "$state_dir")
# This sets `$pid` and `$start_time` of the running etcd, or both to 0.
read_main_process "$running_service"
require_private "$unit_dir" "$bin_dir" "$bin_dir/$releases_name"
require_private_parents() { while [ $# -ge 2 ]; do require_private "${2%/*}/"; shift 2; done; }
require_private_parents "$@"
created_backup=no
clean_up_and_exit() {
  [ $created_backup = no ] || { remove_rollback_timer "$rollback_unit" "$unit_dir"; durable_remove -r "$state_dir/previous"; }
  durable_remove -r "$state_dir/.previous"
  exit "$1"
}

# Copies etcd's symlinks (`link-TOOL`), the given files and the rollback script (`revert`), then renames the
# copy to `previous/`. The list `files` has NAME<TAB>PATH for each file, and `places` has the script's
# settings.
back_up_files() {
  durable_remove -r "$state_dir/.previous" "$state_dir/.done" "$state_dir/outcome" && mkdir -m 0700 -- "$new_backup" || return 1
  for tool in etcd etcdctl etcdutl; do
    if [ -L "$bin_dir/$tool" ]; then readlink -- "$bin_dir/$tool" >"$new_backup/link-$tool" || return 1
    elif [ -f "$bin_dir/$tool" ]; then
      back_up_binary "$bin_dir/$tool" "$bin_dir/$releases_name" &&
        echo "$releases_name/replaced/$tool" >"$new_backup/link-$tool" || return 1
    fi
  done
  while [ $# -ge 2 ]; do
    [ ! -f "$2" ] || cp -p -- "$2" "$new_backup/$1" || return 1
    printf '%s\t%s\n' "$1" "$2" >>"$new_backup/files" || return 1
    shift 2
  done
  printf '%s' "$rollback_script" >"$new_backup/revert" &&
    printf '%s\n' "$service" "$bin_dir" "$unit_dir" "$start_time" >"$new_backup/places" || return 1
  sync_paths "$new_backup"/* "$new_backup" && created_backup=yes && durable_rename "$new_backup" "$state_dir/previous"
}
# Succeeds if systemd has definitely loaded the current files of a service. systemd compares only mtimes, so
# it misses a file that was moved or copied in with an old mtime. The ctime of such a file is newer.
is_unit_current() (
  properties=$(systemctl show -p NeedDaemonReload,FragmentPath,DropInPaths -- "$1.service") || exit
  case $properties in *NeedDaemonReload=no*) ;; *) exit 1 ;; esac
  set -f
  set --
  for field in $properties; do
    case $field in NeedDaemonReload=* | DropInPaths=) ;; *) set -- "$@" "${field#*Path*=}" ;; esac
  done
  time_differences=$(stat -L -c '%Z-%Y' -- "$@" 2>/dev/null) || exit
  # shellcheck disable=SC2004 # the variable holds the expression CTIME-MTIME
  for difference in $time_differences; do [ $(($difference)) -le 1 ] || exit; done
)
new_backup=$state_dir/.previous
if has_unconfirmed_change; then
  [ "$(read_outcome)" != reverting ] || fail 21 ''
  durable_remove "$state_dir/outcome"
fi
remove_rollback_timer "$rollback_unit" "$unit_dir"

# The restart must use the unit on disk. Reload before writing the rollback unit, so that no target references
# that unit and systemd can unload it without another reload.
is_unit_current "$service" || systemctl daemon-reload &
reload_pid=$!
# Keep an existing backup: a rollback must restore the state before the first unconfirmed change.
has_unconfirmed_change || back_up_files "$@" || clean_up_and_exit 24
wait $reload_pid || clean_up_and_exit 22

# If five attempts at the rollback fail, a second unit keeps retrying in the background, so that etcd's start
# at boot is not blocked.
retry_command="systemd-run --quiet --unit=$rollback_unit-again --property=SyslogIdentifier=etcd-deploy"
retry_command="$retry_command /bin/sh -c \"while [ -e $state_dir/previous/revert ]; do sleep 5; /bin/sh $state_dir/previous/revert; done\""
# The rollback unit also runs at boot: a reboot cancels the timer, and the change would stay unconfirmed.
umask 022
printf '%s\n' '[Unit]' \
  "Description=Take the unconfirmed change of $service by etcd-deploy back" \
  "ConditionPathExists=$state_dir/previous/revert" \
  "Before=$service.service" \
  '' '[Service]' Type=oneshot SyslogIdentifier=etcd-deploy \
  "ExecStart=/bin/sh -c 'for try in 1 2 3 4 5; do /bin/sh $state_dir/previous/revert && exit 0; sleep 3; done; $retry_command; exit 1'" |
  durable_write "$unit_dir/$rollback_unit.service" || clean_up_and_exit 24
link=$unit_dir/multi-user.target.wants/$rollback_unit.service
{ durable_mkdir "${link%/*}" && ln -s -f -T -- "$unit_dir/$rollback_unit.service" "$link" && sync_parents "$link"; } || clean_up_and_exit 24
start_timer() { systemd-run --quiet --on-active="$seconds" --timer-property=AccuracySec=100ms --unit="$rollback_unit"; }
# If the timer does not start, reload systemd and retry. systemd detects a new unit by its directory's mtime,
# which may not change if timestamps are coarse.
start_timer 2>/dev/null || {
  systemctl reset-failed -- "$rollback_unit.timer" 2>/dev/null
  systemctl daemon-reload && start_timer
} || clean_up_and_exit 22
echo "$pid"
