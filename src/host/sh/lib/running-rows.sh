# Prints rows on a running member, with contents in base64, and sets `$pid` to its main process or 0.
# Arguments: service or `pid:PID`, the paths of its certificate, CA and unit, and /var/lib/etcd-deploy.
# Besides the rows of the included files, these are `heading`, `certificate`, `ca`, `process` (the command
# line), `restoring` (a restore is unfinished), and `switched` (authentication is enabled but not verified).

pid=''
for cgroup in /sys/fs/cgroup /sys/fs/cgroup/systemd; do
  if read -r pid && ! read -r _; then break; else pid=; fi 2>/dev/null <"$cgroup/system.slice/$1.service/cgroup.procs"
done
case $1 in pid:*) pid=${1#pid:} ;; esac
# If the cgroup has exactly one process, that is the main process. Otherwise ask systemd.
[ -n "$pid" ] || pid=$(systemctl show -p MainPID -- "$1.service" 2>/dev/null) || pid=
pid=${pid#MainPID=} pid=${pid:-0}
. lib/base64-file.sh
# Print the first line of the unit, which shows whether etcd-deploy wrote it.
[ ! -f "$4" ] || { read -r line <"$4"; printf 'heading\t%s\n' "$line"; }
[ ! -f "$2" ] || { printf 'certificate\t' && print_base64 262144 "$2"; }
[ ! -f "$3" ] || { printf 'ca\t' && print_base64 262144 "$3"; }
[ "$pid" -eq 0 ] || { printf 'process\t' && print_base64 131072 "/proc/$pid/cmdline"; }
for file in "$5"/*/restore; do [ ! -f "$file" ] || echo restoring; done
if [ -f "$5/$1/authentication/cluster" ]; then
  if systemctl is-active --quiet -- "etcd-deploy-authentication-$1.service" 2>/dev/null; then timer=runs; else timer=gone; fi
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
