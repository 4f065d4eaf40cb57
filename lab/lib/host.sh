# Functions that create, boot and remove one test host. A host is a systemd-nspawn container, whose root file
# system is a writable overlay on the read-only Debian image that all hosts share (base.sh).

host_name() { echo "$LAB-$1"; }

host_overlay() {
  local dir
  dir=$(host_dir "$1")
  mkdir -p "$dir/root"
  mount -t overlay "edl$INDEX-$1" -o "lowerdir=$(host_base "$1"),upperdir=$dir/upper,workdir=$dir/work" "$dir/root"
}

host_mount() {
  mkdir -p "$(host_dir "$1")"/{upper,work}
  host_overlay "$1"
}

# Creates an empty disk with the host's identity.
host_disk() {
  local dir root other
  dir=$(host_dir "$1")
  root=$dir/root
  host_mount "$1"
  host_name "$1" >"$root/etc/hostname"
  # A unique machine ID that survives a wipe keeps the hosts' journals distinguishable.
  printf 'edl %s %s' "$LAB" "$1" | md5sum | cut -c1-32 >"$root/etc/machine-id"
  {
    echo "127.0.0.1 localhost"
    echo "::1 localhost ip6-localhost"
    # There is no name server, so /etc/hosts lists all host names, including hosts that are added later.
    for other in 1 2 3 4 5 6 7 8 9; do
      echo "$(network_address "$other") $(host_name "$other")"
    done
    echo "$(gateway_address) machine"
  } >"$root/etc/hosts"
  # The base has this machine's resolv.conf, which would send every made-up test name to a real name server.
  rm -f "$root/etc/resolv.conf"
  echo 'nameserver 127.0.0.1' >"$root/etc/resolv.conf"
  install -m 600 "$dir"/ssh/ssh_host_*_key "$root/etc/ssh/"
  install -m 644 "$dir"/ssh/ssh_host_*_key.pub "$root/etc/ssh/"
  install -m 600 "$LAB_DIR/ssh/authorized_keys" "$root/root/.ssh/authorized_keys"
  with_system_of "$1" kind_disk "$root"
  kind_login "$root"
  kind_disk "$root"
}

# systemd-nspawn leaves the lock file of a root directory behind when it is killed.
host_forget_lock() { rm -f "/run/systemd/nspawn/locks/$(stat -c 'inode-%d:%i' "$(host_dir "$1")/root")"; }

host_disk_remove() {
  local dir
  dir=$(host_dir "$1")
  if mountpoint -q "$dir/root"; then
    host_forget_lock "$1"
    umount -R "$dir/root" || umount -l "$dir/root"
  fi
  rm -rf --one-file-system "$dir/upper" "$dir/work" "$dir/pristine"
}

# Succeeds if the host has finished its first boot, after which pristine_save writes `run.list`. A host
# directory without that file was left behind by a failed `lab/lab up`.
host_is_complete() { [ -f "$(host_dir "$1")/run.list" ]; }

host_discard() {
  [ -d "$(host_dir "$1")" ] || return 0
  cgroup_kill "host-$1"
  cgroup_remove "host-$1"
  host_disk_remove "$1"
  ip netns delete "edl$INDEX-$1" 2>/dev/null || true
  rm -rf --one-file-system "$(host_dir "$1")"
}

# Boots the host in the background. The keeper process outlives this command and handles the guest's reboots.
host_start() {
  (detach "$LAB_HOME/lib/keeper" "$LAB_HOME" "$STATE" "$LAB" "$1" "$KIND" "$SYSTEMS" </dev/null >>"$(host_dir "$1")/console.log" 2>&1)
}

# Sets INIT to the guest's PID 1 as seen from this machine, or fails if there is none. Every lab command calls
# this, so it starts no process.
host_runs() {
  local supervisor children child status
  { read -r supervisor <"$LAB_DIR/hosts/$1/supervisor.pid"; } 2>/dev/null || return 1
  # The kernel's list of child PIDs ends without a newline, so `read` fails even though it has read the list.
  { read -r -a children <"/proc/$supervisor/task/$supervisor/children" || true; } 2>/dev/null
  for child in "${children[@]}"; do
    { mapfile -t status <"/proc/$child/status"; } 2>/dev/null || continue
    # The PID in the innermost namespace is listed last.
    [[ "${status[*]}" =~ NSpid:[[:space:]0-9]*[[:space:]]1[[:space:]]+[A-Z] ]] || continue
    INIT=$child
    return 0
  done
  return 1
}

host_init() { host_runs "$1" && echo "$INIT"; }

# host_enter NUMBER CMD...: runs CMD in the host's namespaces.
host_enter() {
  host_runs "$1" || return 125
  (shift && become_guest "$@")
}

# become_guest CMD...: replaces this shell with CMD, in the namespaces of INIT.
become_guest() {
  exec env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 TERM="${TERM:-dumb}" \
    nsenter --target "$INIT" --mount --uts --ipc --net --pid --cgroup --root --wd -- "$@"
}

host_answers() {
  local state
  state=$(host_enter "$1" timeout 60 systemctl is-system-running --wait 2>/dev/null </dev/null) || true
  [ "$state" = running ] || [ "$state" = degraded ]
}

host_wait() {
  wait_until 90 host_answers "$1" && return 0
  tail -n 20 "$(host_dir "$1")/console.log" >&2
  die "host $1 of lab '$LAB' did not come up within 90 s, see $(host_dir "$1")/console.log"
}

host_exec() {
  lab_require
  require_host "${1:-}"
  local number=$1
  shift
  [ "${1:-}" != -- ] || shift
  [ $# -gt 0 ] || set -- bash -l
  host_runs "$number" || die "host $number of lab '$LAB' is not running; boot it with: lab/lab --lab $LAB boot $number"
  # Processes that a command leaves running must be killed with the host.
  cgroup_enter "host-$number/exec" $$
  become_guest "$@"
}

host_ssh() {
  lab_require
  require_host "${1:-}"
  local number=$1
  shift
  [ "${1:-}" != -- ] || shift
  become_ssh "$number" "$@"
}

# become_ssh NUMBER CMD...: replaces this shell with an SSH client that runs CMD on the host.
become_ssh() {
  local number=$1
  shift
  exec ssh -i "$LAB_DIR/ssh/id_ed25519" -o IdentitiesOnly=yes -o UserKnownHostsFile="$LAB_DIR/ssh/known_hosts" \
    -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes -o BatchMode=yes -o ConnectTimeout=5 \
    -F /dev/null "$KIND_LOGIN@$(network_address "$number")" "$@"
}
