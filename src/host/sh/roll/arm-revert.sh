# Saves a member's files and starts the timer that reverts its change. Prints the PID that the service had
# before.
# Arguments: state folder, service, revert unit, seconds, bin-dir, store in it, unit folder, revert script,
# then NAME PATH for each file.
# The revert script is not sent on stdin: stdin ends early if the client dies, and half a script would revert
# nothing.

state=$1 service=$2 revert=$3 seconds=$4 bin=$5 store=$6 units=$7 script=$8
shift 8
. lib/roll.sh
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

# Saves the links, the files and the revert script, and renames the finished copy to `previous/`.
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
# Succeeds if systemd has certainly read the files of a service as they are now. It only compares times of
# modification, so it would miss a file that was moved or copied in with an older one.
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

# The restart must use the unit that is on disk. The reload comes before the revert unit is written, so that
# no target holds on to that one, and systemd can forget it without another reload.
is_loaded "$service" || systemctl daemon-reload &
reloading=$!
# Files that are already saved stay: a revert must restore the state before the first unconfirmed change.
unconfirmed || keep "$@" || undo 24
wait $reloading || undo 22

# A second unit retries until the revert succeeds, so that etcd waits only for the first tries at boot.
again="systemd-run --quiet --unit=$revert-again --property=SyslogIdentifier=etcd-deploy"
again="$again /bin/sh -c \"while [ -e $state/previous/revert ]; do sleep 5; /bin/sh $state/previous/revert; done\""
# The unit also runs at boot. A reboot drops the timer, and would leave the change unconfirmed for good.
umask 022
durable_write "$units/$revert.service" <<UNIT || undo 24
[Unit]
Description=Take the unconfirmed change of $service by etcd-deploy back
ConditionPathExists=$state/previous/revert
Before=$service.service

[Service]
Type=oneshot
SyslogIdentifier=etcd-deploy
ExecStart=/bin/sh -c 'for try in 1 2 3 4 5; do /bin/sh $state/previous/revert && exit 0; sleep 3; done; $again; exit 1'
UNIT
link=$units/multi-user.target.wants/$revert.service
{ durable_mkdir "${link%/*}" && ln -s -f -T -- "$units/$revert.service" "$link" && flush_names "$link"; } || undo 24
start_timer() { systemd-run --quiet --on-active="$seconds" --timer-property=AccuracySec=100ms --unit="$revert"; }
# systemd finds a new unit by the time of its folder, which a file system with coarse times may not change.
start_timer 2>/dev/null || {
  systemctl reset-failed -- "$revert.timer" 2>/dev/null
  systemctl daemon-reload && start_timer
} || undo 22
echo "$pid"
