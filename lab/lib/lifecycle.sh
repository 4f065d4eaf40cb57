# Starts, removes and lists labs.

setup() {
  mkdir -p "$STATE/base" "$MIRROR_DIR" "$RELEASES_DIR" "$STATE/labs" "$STATE/locks"
  # If everything is already installed, return without taking the setup lock. Another lab's setup may hold
  # that lock for a long time while it compiles etcd.
  ! setup_is_done || return 0
  exec 9>"$STATE/setup.lock"
  flock 9
  packages_install
  base_build
  local version
  for version in $(wanted_versions); do release_want "$version"; done
  exec 9>&-
}

wanted_versions() { echo "${VERSIONS:-3.5.16 3.5.30}"; }

setup_is_done() {
  local version
  [ -z "$(packages_missing)" ] && [ -d "$(base_dir)" ] || return 1
  for version in $(wanted_versions); do
    release_is_settled "$version" || return 1
  done
}

# Each host uses about a dozen inotify instances. When the default limit of 128 is reached, PID 1 dies.
INOTIFY_INSTANCES=4096
INOTIFY_LIMIT=/proc/sys/fs/inotify/max_user_instances
inotify_suffices() { [ "$(cat $INOTIFY_LIMIT)" -ge $INOTIFY_INSTANCES ]; }
inotify_allow() { inotify_suffices || echo $INOTIFY_INSTANCES >$INOTIFY_LIMIT; }

# A lab is up if its setup finished and its network namespace exists, which it does not after a reboot.
lab_is_up() { [ -n "$INDEX" ] && [ -f "$LAB_DIR/lab.json" ] && [ -e "/run/netns/edl$INDEX" ]; }

lab_up() {
  local wanted=$1 began number new=()
  [[ $wanted =~ ^[1-9]$ ]] || die "up takes a number of hosts from 1 to 9, not '$wanted'"
  began=$(now_ms)
  setup
  systems_build
  inotify_allow
  exec 9>"$STATE/locks/$LAB"
  flock 9
  lab_paths
  if ! lab_is_up; then
    [ ! -e "$LAB_DIR" ] || lab_remove
    # Ignore further signals during cleanup, because a process group may be interrupted twice.
    trap 'trap "" HUP INT TERM; say "up failed, removing what was made"; lab_remove' EXIT
    lab_found
  fi
  mirror_ensure
  for number in $(seq 1 "$wanted"); do
    host_is_complete "$number" || new+=("$number")
  done
  if [ ${#new[@]} -eq 0 ]; then
    lab_describe
    trap - EXIT
    say "lab '$LAB' is up with $(host_numbers | wc -l) hosts"
    return 0
  fi
  for number in "${new[@]}"; do
    host_discard "$number"
    mkdir -p "$(host_dir "$number")"
    network_add_host "$number"
    kind_network "$number"
    keys_make_host "$number"
    host_disk "$number"
    host_start "$number"
  done
  for number in "${new[@]}"; do power_first_boot "$number"; done
  lab_describe
  trap - EXIT
  say "lab '$LAB' is up with $(host_numbers | wc -l) hosts after $(($(now_ms) - began)) ms; $LAB_DIR/lab.json"
}

# Creates the parts of a lab that its first host needs.
lab_found() {
  mkdir -p "$LAB_DIR/hosts"
  network_claim
  echo "$KIND" >"$LAB_DIR/kind"
  echo "$SYSTEMS" >"$LAB_DIR/systems"
  each_system kind_base >"$LAB_DIR/base"
  # An overlay cannot keep its upper layer on another overlay, as in a container.
  case $(stat -fc %T "$LAB_DIR") in
    overlay*) mount -t tmpfs -o mode=755 "edl$INDEX" "$LAB_DIR/hosts" ;;
  esac
  network_up
  keys_make
  ca_make
}

lab_down() {
  if [ ! -e "$LAB_DIR" ]; then
    say "there is no lab '$LAB'"
    return 0
  fi
  exec 9>"$STATE/locks/$LAB"
  flock 9
  lab_paths
  lab_remove
  say "lab '$LAB' is gone"
}

# Removes whatever exists, so that it also cleans up a partly created lab.
lab_remove() {
  local target number
  if [ -n "$INDEX" ]; then
    cgroup_kill
    cgroup_remove
  fi
  for number in $(host_numbers); do
    [ ! -d "$(host_dir "$number")/root" ] || host_forget_lock "$number"
  done
  # Unmount everything below the lab's directory. The reverse sort puts nested mounts before their parents.
  awk -v dir="$LAB_DIR/" 'index($2, dir) == 1 { print $2 }' /proc/mounts | sort -r | while read -r target; do
    umount "$target" 2>/dev/null || umount -l "$target"
  done
  if [ -n "$INDEX" ]; then
    network_down
    rm -rf "/run/systemd/nspawn/propagate/edl$INDEX-"* "/run/systemd/nspawn/unix-export/edl$INDEX-"*
  fi
  rm -rf --one-file-system "$LAB_DIR"
  INDEX=""
}

lab_list() {
  local dir
  for dir in "$STATE"/labs/*/; do
    [ -d "$dir" ] || continue
    LAB=$(basename "$dir")
    lab_paths
    if lab_is_up; then
      printf '%s\tup\tedl%s\t%s hosts\t%s\n' "$LAB" "$INDEX" "$(host_numbers | wc -l)" "${dir}lab.json"
    else
      printf '%s\tdead\tremove it with: lab/lab --lab %s down\n' "$LAB" "$LAB"
    fi
  done
}
