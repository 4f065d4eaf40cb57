# Prints tab-separated facts about a running member, and sets `$pid` to its main process or 0.
# Arguments: service or `pid:PID`, the paths of its certificate, CA and unit, and /var/lib/etcd-deploy.
# The included files print its sockets, environment and start time. The other rows are:
# - `certificate`, `ca` and `process` (the command line), each in base64
# - `heading`: the first line of the unit, which shows whether etcd-deploy wrote it
# - `restoring` if a restore is unfinished, and `unconfined` if the process has no sandbox
# - `switched runs|gone` if a run has enabled authentication without verifying the logins. The value says
#   whether the timer that would disable authentication again still runs.

service=$1 certificate_path=$2 ca_path=$3 unit_path=$4 state_root=$5 pid=''
for cgroup in /sys/fs/cgroup /sys/fs/cgroup/systemd; do
  if read -r pid && ! read -r _; then break; else pid=; fi 2>/dev/null <"$cgroup/system.slice/$service.service/cgroup.procs"
done
case $service in pid:*) pid=${service#pid:} ;; esac
# If the cgroup has exactly one process, that is the main process. Otherwise ask systemd.
[ -n "$pid" ] || pid=$(systemctl show -p MainPID -- "$service.service" 2>/dev/null) || pid=
pid=${pid#MainPID=} pid=${pid:-0}
# Until systemd executes etcd, the process has this name and none of etcd's settings. A crash loop can spend
# most of its time there (systemd's src/core/exec-invoke.c, rename_process_from_path).
read -r line 2>/dev/null <"/proc/$pid/comm" && case $line in \(*\) | systemd | systemd-executo) pid=0 ;; esac
. lib/base64-file.sh
[ ! -f "$unit_path" ] || { read -r line <"$unit_path"; printf 'heading\t%s\n' "$line"; }
[ ! -f "$certificate_path" ] || { printf 'certificate\t' && print_base64 262144 "$certificate_path"; }
[ ! -f "$ca_path" ] || { printf 'ca\t' && print_base64 262144 "$ca_path"; }
[ "$pid" -eq 0 ] || { printf 'process\t' && print_base64 131072 "/proc/$pid/cmdline"; }
for file in "$state_root"/*/restore; do [ ! -f "$file" ] || echo restoring; done
if [ -f "$state_root/$service/authentication/cluster" ]; then
  if systemctl is-active --quiet -- "etcd-deploy-authentication-$service.service" 2>/dev/null; then timer=runs; else timer=gone; fi
  printf 'switched\t%s\n' $timer
fi
# systemd's sandboxing gives a service its own mount namespace, so one that shares PID 1's is unconfined.
[ ! "/proc/$pid/ns/mnt" -ef /proc/1/ns/mnt ] || echo unconfined
{
. lib/sockets-of-process.sh
. lib/environment-rows.sh
. lib/environment-of-process.sh
. lib/process-start-time.sh
} 2>/dev/null
