# Fetches from a Debian mirror: the one that this machine uses if it runs Debian, or else the official one.

debian_mirror() {
  local found=""
  if grep -q '^ID=debian' /etc/os-release; then
    found=$(awk '/^URIs:/ { print $2; exit }' /etc/apt/sources.list.d/debian.sources 2>/dev/null || true)
    [ -n "$found" ] || found=$(sed -nE 's/^deb (\[[^]]*\] *)?([^ ]+\/debian\/?) .*/\2/p' /etc/apt/sources.list 2>/dev/null | head -n 1 || true)
  fi
  found=${found:-http://deb.debian.org/debian}
  echo "${found%/}"
}

debian_keyring() {
  local found=""
  ! grep -q '^ID=debian' /etc/os-release ||
    found=$(awk '/^Signed-By: *\// { print $2; exit }' /etc/apt/sources.list.d/debian.sources 2>/dev/null || true)
  echo "${found:-/usr/share/keyrings/debian-archive-keyring.gpg}"
}

# debian_download SUITE DIRECTORY PACKAGE...: downloads packages to DIRECTORY/debs, whatever this machine runs.
debian_download() {
  local suite=$1 work=$2
  mkdir -p "$work/lists" "$work/debs"
  echo "deb [signed-by=$(debian_keyring)] $(debian_mirror) $suite main" >"$work/sources.list"
  local apt=(-q -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$work/lists"
    -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root -o Acquire::Languages=none
    -o APT::Architecture="$(kind_arch)" -o APT::Architectures="$(kind_arch)")
  apt-get "${apt[@]}" update && (cd "$work/debs" && apt-get "${apt[@]}" download "${@:3}")
}
