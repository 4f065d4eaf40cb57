# etcd release archives in upstream's layout: MIRROR_DIR/vX.Y.Z/{etcd-vX.Y.Z-linux-ARCH.tar.gz,SHA256SUMS}.
# Each version is fetched once: from upstream, else from Debian's packages, else built from the Go modules.

UPSTREAM=https://github.com/etcd-io/etcd/releases/download

release_name() { echo "etcd-v$1-linux-$(kind_arch)"; }
release_archive() { echo "$MIRROR_DIR/v$1/$(release_name "$1").tar.gz"; }
release_digest() { awk -v file="$(release_name "$1").tar.gz" '$2 == file { print $1 }' "$MIRROR_DIR/v$1/SHA256SUMS"; }

# The directory is moved into place atomically, so checking one file is enough.
release_is_there() { [ -f "$MIRROR_DIR/v$1/SHA256SUMS" ]; }

release_list() {
  local dir
  for dir in "$MIRROR_DIR"/v*/; do
    [ ! -d "$dir" ] || basename "$dir" | cut -c2-
  done | sort -V
}

# A version with a trailing `?` is optional. A failed fetch takes minutes, so it is not retried for some
# hours, unless compiling was disabled, which a later call may allow.
release_want() {
  ! release_is_settled "$1" || return 0
  case $1 in
    *\?) release_fetch "${1%?}" || {
      [ -n "$NO_COMPILE" ] || touch "$(release_mark "$1")"
      say "etcd ${1%?} is not available, continuing without it; see $RELEASES_DIR/${1%?}.log"
    } ;;
    *) release_ensure "$1" ;;
  esac
}

# Succeeds if the release is present, or is optional and was recently found to be unavailable.
release_is_settled() {
  release_is_there "${1%\?}" && return 0
  case $1 in
    *\?) [ -n "$(find "$(release_mark "$1")" -mmin -$RELEASE_MISSING_MINUTES 2>/dev/null)" ] ;;
    *) return 1 ;;
  esac
}

RELEASE_MISSING_MINUTES=720
release_mark() { echo "$RELEASES_DIR/${1%\?}.missing"; }

release_ensure() {
  ! release_fetch "$1" || return 0
  tail -n 5 "$RELEASES_DIR/$1.log" >&2
  die "cannot download etcd $1 from GitHub or Debian, or build it with Go; see $RELEASES_DIR/$1.log"
}

# Fails if no source has the release.
release_fetch() {
  local version=$1 work source sources=(upstream debian)
  [ -n "$NO_COMPILE" ] || sources+=(go)
  [[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || die "'$version' is no etcd version; write it like 3.5.16"
  ! release_is_there "$version" || return 0
  work=$RELEASES_DIR/work
  for source in "${sources[@]}"; do
    rm -rf "$work"
    mkdir -p "$work/out"
    say "fetching etcd $version (source: $source)"
    if "release_from_$source" "$version" "$work" >"$RELEASES_DIR/$version.log" 2>&1; then
      echo "$source" >"$RELEASES_DIR/$version.source"
      chmod -R a+rX "$work/out"
      mv "$work/out" "$MIRROR_DIR/v$version" || die "etcd $version cannot be put into $MIRROR_DIR"
      rm -rf "$work" "$(release_mark "$version")"
      return 0
    fi
  done
  return 1
}

# The functions below run with errexit off (they are conditions), hence the chains of &&.

release_from_upstream() {
  local version=$1 out=$2/out archive
  archive=$(release_name "$version").tar.gz
  curl -fsSL --connect-timeout 2 --max-time 30 -o "$out/SHA256SUMS" "$UPSTREAM/v$version/SHA256SUMS" &&
    curl -fsSL --connect-timeout 5 --max-time 300 --retry 2 -o "$out/$archive" "$UPSTREAM/v$version/$archive" &&
    (cd "$out" && grep "  $archive\$" SHA256SUMS | sha256sum -c -)
}

# Downloads etcd-server and etcd-client into WORK/debs.
release_download_debs() {
  local version=$1 work=$2 suite
  case $version in
    3.4.23) suite=bookworm ;;
    3.5.16) suite=trixie ;;
    3.5.30) suite=sid ;;
    *) echo "no Debian suite known to hold etcd $version"; return 1 ;;
  esac
  debian_download "$suite" "$work" etcd-server etcd-client || return 1
  local deb
  for deb in "$work"/debs/*.deb; do
    # A Debian suite gets updates, so check that the package still has the requested version.
    [[ $(dpkg-deb -f "$deb" Version) == "$version"[-+~]* ]] || { echo "$deb is not $version"; return 1; }
  done
}

release_from_debian() {
  local version=$1 work=$2 deb
  release_download_debs "$version" "$work" || return 1
  for deb in "$work"/debs/*.deb; do
    dpkg-deb -x "$deb" "$work/files" || return 1
  done
  release_pack "$version" "$work" "$work/files/usr/bin"
}

release_from_go() {
  local version=$1 work=$2
  command -v go >/dev/null || { echo "there is no go on PATH"; return 1; }
  mkdir -p "$work/module" "$work/bin"
  (
    cd "$work/module" || exit 1
    # `go install PACKAGE@VERSION` refuses modules with replace directives; a module that requires them does not.
    printf 'module lab\n\ngo 1.24\n' >go.mod
    nice go get "go.etcd.io/etcd/server/v3@v$version" "go.etcd.io/etcd/etcdctl/v3@v$version" "go.etcd.io/etcd/etcdutl/v3@v$version" || exit 1
    # Build all binaries in one command, because they share most of their packages.
    CGO_ENABLED=0 GOARCH=$(kind_arch) nice go build -trimpath -ldflags '-s -w' -o "$work/bin/" go.etcd.io/etcd/{server,etcdctl,etcdutl}/v3 &&
      mv "$work/bin/server" "$work/bin/etcd" || exit 1
  ) && release_pack "$version" "$work" "$work/bin"
}

# Packs reproducibly, so that an archive has the same digest on every machine.
release_pack() {
  local version=$1 work=$2 from=$3 name tool
  name=$(release_name "$version")
  mkdir -p "$work/$name"
  for tool in etcd etcdctl etcdutl; do
    [ "$tool" = etcdutl ] && [ ! -e "$from/$tool" ] && continue
    install -m 755 "$from/$tool" "$work/$name/$tool" || return 1
  done
  echo "etcd $version, repacked for tests in the layout of the upstream release" >"$work/$name/README.md"
  chmod 644 "$work/$name/README.md"
  kind_is_foreign || [ "$("$work/$name/etcd" --version | awk 'NR == 1 { print $3 }')" = "$version" ] ||
    { echo "the binary is not $version"; return 1; }
  tar -C "$work" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -cf - "$name" | gzip -n >"$work/out/$name.tar.gz" &&
    (cd "$work/out" && sha256sum "$name.tar.gz" >SHA256SUMS)
}
