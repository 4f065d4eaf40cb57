# Kinds of hosts. A lab has one kind, and ../kinds/NAME.sh defines how it differs from Debian 12. systems.sh mixes kinds.

# What a kind may set:
# The Debian release, and packages beyond those of the usual base.
KIND_SUITE=""
KIND_PACKAGES=""
# The hosts' architecture, as Debian and etcd name it. Only a virtual machine can differ from this machine.
KIND_ARCH=""
# The SSH user. A user other than root has passwordless sudo.
KIND_LOGIN=root
# Whether the host uses cgroup v2 even on a machine with the hybrid hierarchy.
KIND_UNIFIED=""
# kind_tools: installs what the machine needs for this kind.
kind_tools() { :; }
# kind_disk ROOT: changes the file system of a new host.
kind_disk() { :; }
# kind_network NUMBER: changes the network of a new or a reset host.
kind_network() { :; }

USUAL_KIND=debian-12

machine_arch() { uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/'; }
kind_arch() { echo "${KIND_ARCH:-$(machine_arch)}"; }
kind_unified() { echo "$KIND_UNIFIED"; }
kind_is_foreign() { [ "$(kind_arch)" != "$(machine_arch)" ]; }

kind_names() {
  local file
  echo $USUAL_KIND
  for file in "$LAB_HOME"/kinds/*.sh; do basename "$file" .sh; done
}

# Loads the requested kind, or else the kind of the running lab, or else the default.
kind_load() {
  local has=$USUAL_KIND
  if lab_is_up; then
    [ ! -f "$LAB_DIR/kind" ] || has=$(<"$LAB_DIR/kind")
    [ "${KIND:-$has}" = "$has" ] || die "lab '$LAB' is up with hosts of the kind $has; take it down, or choose another name"
  fi
  KIND=${KIND:-$has}
  [ "$KIND" != $USUAL_KIND ] || return 0
  [[ $KIND =~ ^[a-z0-9-]+$ && -f $LAB_HOME/kinds/$KIND.sh ]] || die "there is no kind '$KIND'; there are: $(kind_names | paste -sd' ')"
  # shellcheck source=/dev/null
  . "$LAB_HOME/kinds/$KIND.sh"
  # Compute the lab's paths again: the kind may have set KIND_ARCH, and the directories of etcd releases
  # depend on the architecture.
  lab_paths
}

# Prints this kind's read-only root file system. Other Debian releases are outside base/, which keeps one
# image.
kind_base() {
  local recipe
  [ -n "$KIND_SUITE" ] || { base_dir; return; }
  recipe=$({ cat "$LAB_HOME/lib/base.sh"; echo "$KIND_PACKAGES"; } | sha256sum)
  echo "$STATE/kinds/$KIND-${recipe:0:12}"
}

# Installs the tools that this kind of host needs, and builds its root file system image if it has its own and
# that image is missing. The build takes a lock for this kind instead of the shared setup lock, so that labs
# of the default kind never wait for it.
kind_build() {
  local base old work=$STATE/kinds/$KIND.work
  kind_tools
  [ -n "$KIND_SUITE" ] || return 0
  base=$(kind_base)
  mkdir -p "$STATE/kinds"
  exec 9>"$STATE/kinds/$KIND.lock"
  flock 9
  if [ ! -e "$base" ]; then
    say "building the system of $KIND in $base (a few minutes, once)"
    # A Debian release moves from the mirrors to the archive when its support ends.
    if ! kind_bootstrap "$work" "$(debian_mirror)" && ! kind_bootstrap "$work" http://archive.debian.org/debian; then
      tail -n 15 "$STATE/kinds/$KIND.log" >&2
      die "debootstrap failed, see $STATE/kinds/$KIND.log"
    fi
    base_configure "$work"
    for old in "$STATE/kinds/$KIND"-????????????; do
      grep -qxF "$old" "$STATE"/labs/*/base 2>/dev/null || rm -rf --one-file-system "$old"
    done
    mv "$work" "$base"
  fi
  exec 9>&-
}

# kind_bootstrap DIRECTORY MIRROR. The sid script works for every release, even one unknown to this
# debootstrap.
kind_bootstrap() {
  rm -rf --one-file-system "$1"
  debootstrap --variant=minbase --arch="$(kind_arch)" --keyring="$(debian_keyring)" \
    --include="$BASE_PACKAGES${KIND_PACKAGES:+,$KIND_PACKAGES}" "$KIND_SUITE" "$1" "$2" sid >>"$STATE/kinds/$KIND.log" 2>&1
}

# kind_login ROOT: creates the SSH user, on a disk that already has root's authorized keys.
kind_login() {
  [ "$KIND_LOGIN" != root ] || return 0
  # shellcheck disable=SC2016 # expanded on the host's disk
  chroot "$1" /bin/sh -ec '
PATH=/usr/sbin:/usr/bin:/sbin:/bin
useradd --create-home --shell /bin/bash "$1"
install -d -m 700 -o "$1" -g "$1" "/home/$1/.ssh"
install -m 600 -o "$1" -g "$1" /root/.ssh/authorized_keys "/home/$1/.ssh/authorized_keys"
umask 227
echo "$1 ALL=(ALL) NOPASSWD: ALL" >"/etc/sudoers.d/$1"' - "$KIND_LOGIN"
}
