# Injects and clears faults on a host. `reset` and `wipe` clear all of them.

# on HOST CMD...: runs CMD on the host, or fails with a message if the host is not running.
on() {
  require_host "${1:-}"
  host_runs "$1" || die "host $1 of lab '$LAB' is not running"
  host_enter "$@"
}

fault_clock() {
  local sign number unit seconds
  [[ ${2:-} =~ ^([+-]?)([0-9]+)([smhd]?)$ ]] || die "usage: lab/lab clock HOST +1h|-90s|0"
  sign=${BASH_REMATCH[1]} number=${BASH_REMATCH[2]} unit=${BASH_REMATCH[3]}
  case $unit in m) seconds=$((number * 60)) ;; h) seconds=$((number * 3600)) ;; d) seconds=$((number * 86400)) ;; *) seconds=$number ;; esac
  clock_shift "$1" "${sign:-+}$seconds"
}

# clock_shift HOST +SECONDS|-SECONDS. A container shares the machine's clock, so only its `date` can differ.
clock_shift() {
  if [ "$2" -eq 0 ]; then
    on "$1" rm -f /usr/local/bin/date
    return
  fi
  on "$1" sh -c 'cat >/usr/local/bin/date && chmod 755 /usr/local/bin/date' <<TEXT
#!/bin/sh
# Put here by the lab: a clock that is $2 seconds off.
for word in "\$@"; do
  case \$word in
    -d* | --date* | -r* | --reference* | -s* | --set* | -f* | --file*) exec /usr/bin/date "\$@" ;;
  esac
done
exec /usr/bin/date -d '$2 seconds' "\$@"
TEXT
}

fault_slow() {
  [[ ${2:-} =~ ^(0|[0-9]+[km]bit)$ ]] || die "usage: lab/lab slow HOST 8mbit|0"
  require_host "$1"
  network_slow "$1" "$2"
}

# No kernel feature delays the syncs of a single process. strace can, and it exits with the process.
fault_stall() {
  [[ $# -eq 3 && $3 =~ ^[0-9]+$ ]] || die "usage: lab/lab stall HOST SERVICE MILLISECONDS"
  require_host "$1"
  packages_need strace strace
  local pid tracer
  for pid in $(cgroup_processes "host-$1"); do
    grep -qs "/$2\.service$" "/proc/$pid/cgroup" || continue
    if [ "$3" = 0 ]; then
      tracer=$(awk '$1 == "TracerPid:" { print $2 }' "/proc/$pid/status")
      [ "$tracer" = 0 ] || kill -KILL "$tracer"
    else
      detach strace -qq -f -p "$pid" -e trace=fdatasync -e "inject=fdatasync:delay_enter=${3}000" </dev/null >/dev/null 2>&1
    fi
  done
}

fault_firewall() {
  [[ ${*:2} =~ ^(off|(drop|reject)\ [0-9]+(\ self)?|drop-(new|over)\ [0-9]+)$ ]] ||
    die "usage: lab/lab firewall HOST drop|reject PORT [self], HOST drop-new PORT, HOST drop-over BYTES, or HOST off"
  require_host "$1"
  network_open "$1"
  [ "$2" = off ] || network_close "$@"
}

# A script that mounts a file system of size $2 at $1. It is a tmpfs below an overlay, because etcd-deploy
# creates no member on a plain tmpfs. The overlay keeps the tmpfs alive after its own mount is gone.
# shellcheck disable=SC2016 # expanded by the shell that runs it
SMALL_DISK='memory=$(mktemp -d -p /run)
mount -t tmpfs -o "size=$2" lab "$memory"
mkdir -m 755 "$memory/lower" "$memory/upper" "$memory/work"
mkdir -p "$1"
mount -t overlay -o "lowerdir=$memory/lower,upperdir=$memory/upper,workdir=$memory/work" lab-disk "$1"
umount "$memory"
rmdir "$memory"'

fault_tmpfs() {
  [ $# -eq 3 ] || die "usage: lab/lab tmpfs HOST PATH SIZE"
  # shellcheck disable=SC2016 # expanded on the host
  on "$1" sh -ec "$SMALL_DISK"'; mkdir -p /run/lab; echo "$1" >>/run/lab/mounts' - "$2" "$3"
}

disk_require() {
  [[ $# -eq 3 && $2 == /* ]] || die "usage: lab/lab disk HOST PATH SIZE"
  require_host "$1"
  ! host_runs "$1" || die "host $1 of lab '$LAB' is running; switch it off with: lab/lab --lab $LAB kill $1"
}

# fault_disk HOST PATH SIZE: gives a stopped host a separate disk at PATH, simulated by a tmpfs. The tmpfs is
# mounted on the machine that runs the lab, below the host's root directory, so the host sees it at every
# boot.
fault_disk() {
  disk_require "$@"
  local path
  path=$(host_dir "$1")/root$2
  sh -ec "$SMALL_DISK" - "$path" "$3"
  # Give the mount shared propagation, as mounts have on machines that run systemd. From inside the host, that
  # shows that the mount comes from outside, and therefore survives a reboot of the host.
  mount --make-shared "$path"
}

fault_fill() { needs_power_kind fill; }

fault_readonly() {
  [ $# -eq 2 ] || die "usage: lab/lab readonly HOST PATH"
  # shellcheck disable=SC2016 # expanded on the host
  on "$1" sh -ec 'mkdir -p /run/lab; mount --bind "$1" "$1"; echo "$1" >>/run/lab/mounts; mount -o remount,bind,ro "$1"' - "$2"
}

fault_readwrite() {
  [ $# -eq 2 ] || die "usage: lab/lab readwrite HOST PATH"
  # shellcheck disable=SC2016 # expanded on the host
  on "$1" sh -ec 'umount -l "$1"; grep -vxF "$1" /run/lab/mounts >/run/lab/mounts.new || true; mv /run/lab/mounts.new /run/lab/mounts' - "$2"
}

fault_occupy() {
  [[ $# -ge 2 && $2 =~ ^[0-9]+$ ]] || die "usage: lab/lab occupy HOST PORT [ADDRESS]"
  require_host "$1"
  local address=${3:-$(network_address "$1")}
  on "$1" systemd-run --quiet --unit="lab-occupy-$2" systemd-socket-activate --accept --listen="$address:$2" cat
  wait_until 5 port_taken "$1" "$2" || die "port $2 of host $1 was not taken"
}

port_taken() { [ -n "$(on "$1" ss -Hltn "sport = :$2")" ]; }

fault_free() {
  [ $# -eq 2 ] || die "usage: lab/lab free HOST PORT"
  on "$1" systemctl stop "lab-occupy-$2"
}

fault_user() {
  [ $# -eq 2 ] || die "usage: lab/lab user HOST NAME"
  # shellcheck disable=SC2016 # expanded on the host
  on "$1" sh -ec '
id "$1" >/dev/null 2>&1 || useradd --create-home --shell /bin/bash "$1"
install -d -m 700 -o "$1" -g "$1" "/home/$1/.ssh"
install -m 600 -o "$1" -g "$1" /root/.ssh/authorized_keys "/home/$1/.ssh/authorized_keys"
rm -f "/etc/sudoers.d/$1"' - "$2"
}

fault_sudoer() {
  fault_user "$@"
  # shellcheck disable=SC2016 # expanded on the host
  on "$1" sh -ec 'umask 227; echo "$1 ALL=(ALL) NOPASSWD: ALL" >"/etc/sudoers.d/$1"' - "$2"
}

# Holds every SSH command until the listener on the host's socket /var/lib/lab-gate decides what happens to
# it.
fault_gate() {
  on "${1:-}" sh -ec 'cat >/usr/local/sbin/lab-gate
chmod 755 /usr/local/sbin/lab-gate
grep -q lab-gate /root/.ssh/authorized_keys || sed -i "s|^|command=\"/usr/local/sbin/lab-gate\" |" /root/.ssh/authorized_keys' <"$LAB_HOME/lib/gate"
}
