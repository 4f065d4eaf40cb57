# The files that lab/layouts/ installs on hosts, made once for the machine: STATE/stock/KIND-VERSION.

# stock programs|packages VERSION: prints the directory that holds them.
stock() {
  [[ ${1:-}-${2:-} =~ ^(programs|packages)-[0-9]+\.[0-9]+\.[0-9]+$ ]] || die "usage: lab/lab stock programs|packages VERSION"
  local folder=$STATE/stock/$1-$2
  mkdir -p "$STATE/stock"
  exec 9>"$folder.lock"
  flock 9
  if [ ! -d "$folder" ]; then
    rm -rf "$folder.work"
    mkdir -p "$folder.work/out"
    "stock_$1" "$2" "$folder.work" >"$folder.log" 2>&1 || die "cannot get the $1 of etcd $2: $(tail -n 5 "$folder.log")"
    mv "$folder.work/out" "$folder"
    rm -rf "$folder.work"
  fi
  echo "$folder"
}

# stock_binaries VERSION: like `stock programs`, but fetches the release, and needs neither root nor a base system.
stock_binaries() {
  { mkdir -p "$STATE" 2>/dev/null && [ -w "$STATE" ]; } || STATE=${XDG_CACHE_HOME:-$HOME/.cache}/etcd-deploy/lab
  lab_paths
  mkdir -p "$MIRROR_DIR" "$RELEASES_DIR"
  if ! release_is_there "$1"; then
    (flock 9; release_ensure "$1") 9>"$STATE/setup.lock"
  fi
  stock programs "$1"
}

stock_programs() {
  release_is_there "$1" || { echo "the mirror lacks it; run: lab/lab setup --versions $1"; return 1; }
  tar -xzf "$(release_archive "$1")" -C "$2/out" --strip-components=1 --no-same-owner
}

# Repacks Debian's packages without compression, which would cost every host seconds at every install.
stock_packages() {
  local name
  release_download_debs "$1" "$2" || return 1
  for name in etcd-server etcd-client; do
    dpkg-deb --raw-extract "$2/debs/$name"_*.deb "$2/$name" && dpkg-deb -Znone --build "$2/$name" "$2/out/$name.deb" || return 1
  done
}
