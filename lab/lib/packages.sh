# Installs the packages that this machine needs.

packages_missing() {
  local pair
  for pair in systemd-nspawn:systemd-container debootstrap:debootstrap ip:iproute2 ssh:openssh-client \
    openssl:openssl curl:curl pgrep:procps flock:util-linux nsenter:util-linux jq:jq zip:zip zstd:zstd xz:xz-utils; do
    command -v "${pair%%:*}" >/dev/null || echo "${pair##*:}"
  done
  [ -e /etc/ssl/certs/ca-certificates.crt ] || echo ca-certificates
  [ -e "$(debian_keyring)" ] || echo debian-archive-keyring
}

packages_install() {
  local missing
  command -v node >/dev/null || die "Node.js 26 or later is needed on PATH"
  mapfile -t missing < <(packages_missing)
  [ ${#missing[@]} -gt 0 ] || return 0
  packages_add "${missing[@]}"
}

# packages_need PROGRAM PACKAGE: installs a package that only some labs need. Safe to call concurrently.
packages_need() {
  command -v "$1" >/dev/null || (
    flock 7
    command -v "$1" >/dev/null || packages_add "$2"
  ) 7>"$STATE/setup.lock"
}

packages_add() {
  command -v apt-get >/dev/null || die "there is no apt-get to install $*"
  say "installing $*"
  export DEBIAN_FRONTEND=noninteractive
  ! packages_get "$@" >/dev/null 2>&1 || return 0
  # A fresh machine has no package lists yet.
  apt-get -qq update
  packages_get "$@" >/dev/null
}

packages_get() { apt-get -qq install -y --no-install-recommends "$@"; }
