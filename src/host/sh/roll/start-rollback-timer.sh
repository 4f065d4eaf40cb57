# Backs up a member's files and starts a timer that restores them unless the run confirms its change in time.
# Prints the service's current PID.
# Arguments: state directory, service, rollback unit, seconds, bin-dir, name of the release directory in it,
# unit directory, rollback script, then NAME PATH for each file.
# The rollback script is an argument because stdin ends early if the client dies, which would truncate it.

state=$1 service=$2 revert=$3 seconds=$4 bin=$5 store=$6 units=$7 script=$8
shift 8
. lib/member-change.sh
. lib/keep-binary.sh

command -v systemd-run >/dev/null || stop 23 'systemd-run'
take_lock
running=$(serving "$service" "$state")
main_process "$running"
guard "$units" "$bin" "$bin/$store"
guard_files() { while [ $# -ge 2 ]; do guard "${2%/*}/"; shift 2; done; }
guard_files "$@"
made=no
undo() {
  [ $made = no ] || { end_timer "$revert" "$units"; durable_remove -r "$state/previous"; }
  durable_remove -r "$state/.previous"
  exit "$1"
}

# Backs up the symlinks to etcd's binaries, the given files and the rollback script, and renames the finished
# copy to `previous/`.
keep() {
  durable_remove -r "$state/.previous" "$state/.done" "$state/outcome" && mkdir -m 0700 -- "$copy" || return 1
  for tool in etcd etcdctl etcdutl; do
    if [ -L "$bin/$tool" ]; then readlink -- "$bin/$tool" >"$copy/link-$tool" || return 1
    elif [ -f "$bin/$tool" ]; then
      keep_binary "$bin/$tool" "$bin/$store" && echo "$store/replaced/$tool" >"$copy/link-$tool" || return 1
    fi
  done
  while [ $# -ge 2 ]; do
    [ ! -f "$2" ] || cp -p -- "$2" "$copy/$1" || return 1
    printf '%s\t%s\n' "$1" "$2" >>"$copy/files" || return 1
    shift 2
  done
  printf '%s' "$script" >"$copy/revert" && printf '%s\n' "$service" "$bin" "$units" "$since" >"$copy/places" || return 1
  flush "$copy"/* "$copy" && made=yes && durable_rename "$copy" "$state/previous"
}
# Succeeds if systemd has definitely loaded the current files of a service. systemd compares only modification
# times, so it misses a file that was moved or copied in with an older time.
is_loaded() (
  shown=$(systemctl show -p NeedDaemonReload,FragmentPath,DropInPaths -- "$1.service") || exit
  case $shown in *NeedDaemonReload=no*) ;; *) exit 1 ;; esac
  set -f
  set --
  for word in $shown; do
    case $word in NeedDaemonReload=* | DropInPaths=) ;; *) set -- "$@" "${word#*Path*=}" ;; esac
  done
  ages=$(stat -L -c '%Z-%Y' -- "$@" 2>/dev/null) || exit
  # shellcheck disable=SC2004 # the text is a subtraction
  for age in $ages; do [ $(($age)) -le 1 ] || exit; done
)
copy=$state/.previous
if unconfirmed; then
  [ "$(outcome)" != reverting ] || stop 21 ''
  durable_remove "$state/outcome"
fi
end_timer "$revert" "$units"

# The restart must use the unit on disk. Reload before writing the rollback unit, so that no target references
# that unit and systemd can unload it without another reload.
is_loaded "$service" || systemctl daemon-reload &
reloading=$!
# Keep an existing backup of the member's files: a rollback must restore the state before the first
# unconfirmed change.
unconfirmed || keep "$@" || undo 24
wait $reloading || undo 22

# If five attempts at the rollback fail, a second unit keeps retrying in the background, so that etcd's start
# at boot is not blocked.
again="systemd-run --quiet --unit=$revert-again --property=SyslogIdentifier=etcd-deploy"
again="$again /bin/sh -c \"while [ -e $state/previous/revert ]; do sleep 5; /bin/sh $state/previous/revert; done\""
# The rollback unit also runs at boot, because a reboot cancels the timer and would leave the change
# unconfirmed forever.
umask 022
printf '%s\n' '[Unit]' \
  "Description=Take the unconfirmed change of $service by etcd-deploy back" \
  "ConditionPathExists=$state/previous/revert" \
  "Before=$service.service" \
  '' '[Service]' Type=oneshot SyslogIdentifier=etcd-deploy \
  "ExecStart=/bin/sh -c 'for try in 1 2 3 4 5; do /bin/sh $state/previous/revert && exit 0; sleep 3; done; $again; exit 1'" |
  durable_write "$units/$revert.service" || undo 24
link=$units/multi-user.target.wants/$revert.service
{ durable_mkdir "${link%/*}" && ln -s -f -T -- "$units/$revert.service" "$link" && flush_names "$link"; } || undo 24
start_timer() { systemd-run --quiet --on-active="$seconds" --timer-property=AccuracySec=100ms --unit="$revert"; }
# If the timer does not start, reload systemd and retry. systemd detects a new unit by its directory's mtime,
# which may not change if timestamps are coarse.
start_timer 2>/dev/null || {
  systemctl reset-failed -- "$revert.timer" 2>/dev/null
  systemctl daemon-reload && start_timer
} || undo 22
echo "$pid"
