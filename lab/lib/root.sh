# Namespaces, mounts and cgroups need root, so the lab re-executes itself through sudo if necessary.

# Prints why the caller cannot become root, or nothing if sudo works.
sudo_obstacle() {
  local error
  if ! command -v sudo >/dev/null; then
    echo "you are not root, and sudo is not installed"
  elif ! error=$(sudo -E -p '[sudo] password for %p, to boot test hosts: ' true 2>&1); then
    echo "you are not root, and sudo failed (${error##*$'\n'})"
  fi
}

become_root() {
  [ "$EUID" -ne 0 ] || return 0
  command -v sudo >/dev/null || die "root is needed and there is no sudo; run this as root"
  local options=(--lab "$LAB")
  [ -z "$VERSIONS" ] || options+=(--versions "$VERSIONS")
  [ -z "$KIND" ] || options+=(--kind "$KIND")
  [ -z "$SYSTEMS" ] || options+=(--systems "$SYSTEMS")
  [ -z "$NO_COMPILE" ] || options+=(--no-compile)
  # sudo's own PATH lacks the Node.js and Go that CI machines install elsewhere.
  exec sudo -E env "PATH=$PATH" "$LAB_HOME/lab" "${options[@]}" "$@"
}

# Gives files to the user who called sudo, so that tests may read keys without root.
give_to_caller() {
  [ -z "${SUDO_UID:-}" ] || chown -R "$SUDO_UID:${SUDO_GID:-$SUDO_UID}" "$@"
}
