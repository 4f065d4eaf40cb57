# Whether this machine can boot hosts. The checks install nothing and leave nothing behind.

# Prints why hosts cannot boot, or nothing if they can. Runs as root.
machine_obstacle() {
  local missing=() error root
  # Bit numbers from linux/capability.h.
  has_capability 21 || missing+=(CAP_SYS_ADMIN)
  has_capability 12 || missing+=(CAP_NET_ADMIN)
  if [ ${#missing[@]} -gt 0 ]; then
    echo "root lacks ${missing[0]}${missing[1]:+ and ${missing[1]}}, as in an unprivileged container"
    return
  fi
  if ! error=$(machine_probe 2>&1); then
    echo "the kernel does not allow containers (${error%%$'\n'*})"
    return
  fi
  for root in $(cgroup_roots); do
    [ -w "$root" ] || { echo "$root is read-only"; return; }
  done
  if ! inotify_suffices && [ ! -w "$INOTIFY_LIMIT" ]; then
    echo "$INOTIFY_LIMIT is below $INOTIFY_INSTANCES and read-only"
  elif ! command -v apt-get >/dev/null && [ -n "$(packages_missing)" ]; then
    echo "there is no apt-get to install $(packages_missing | paste -sd' ')"
  fi
}

has_capability() { (((0x$(awk '$1 == "CapEff:" { print $2 }' /proc/self/status) >> $1) & 1)); }

# Checks that this machine can run test hosts, by trying what they need: namespaces, tmpfs and overlay mounts,
# device nodes, a bridge and a veth pair. Checking the process's capabilities is not enough, because seccomp,
# AppArmor, a user namespace or a missing kernel module can still prevent each of these operations.
machine_probe() {
  unshare --mount --net --uts --ipc --cgroup --pid --fork --mount-proc sh -ec '
    mount -n -t tmpfs probe /tmp
    cd /tmp
    mkdir lower upper work overlay
    mount -n -t overlay probe -o lowerdir=/tmp/lower,upperdir=/tmp/upper,workdir=/tmp/work overlay
    mknod null c 1 3
    if command -v ip >/dev/null; then
      ip link add br0 type bridge
      ip link add ve0 type veth peer name ve1
    fi'
}

machine_require() {
  local reason
  if [ "$EUID" -eq 0 ]; then reason=$(machine_obstacle); else reason=$(sudo_obstacle); fi
  [ -z "$reason" ] || die "hosts cannot boot on this machine: $reason.
Use Debian or Ubuntu with root access, in a virtual machine or a privileged container if necessary."
}
