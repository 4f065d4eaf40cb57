# Debian 12 with bash as `sh` and gawk as `awk`, as on RHEL, Amazon Linux and SLES.
# gawk is copied onto the usual base, because an image of its own would take a minute to build.

GAWK_FILES=$STATE/kinds/gawk-$BASE_SUITE

kind_tools() (
  local work=$GAWK_FILES.work deb
  mkdir -p "$STATE/kinds"
  exec 9>"$GAWK_FILES.lock"
  flock 9
  [ ! -d "$GAWK_FILES" ] || return 0
  rm -rf "$work"
  debian_download "$BASE_SUITE" "$work" gawk libmpfr6 libreadline8 libsigsegv2 >"$GAWK_FILES.log" 2>&1 ||
    die "cannot download gawk: $(tail -n 5 "$GAWK_FILES.log")"
  for deb in "$work"/debs/*.deb; do dpkg-deb -x "$deb" "$work/files"; done
  rm -rf "$work/files"/{etc,usr/share}
  mv "$work/files" "$GAWK_FILES"
  rm -rf "$work"
)

kind_disk() {
  # /lib is a link on the host, and a directory in some packages.
  tar -C "$GAWK_FILES" -c . | tar -C "$1" -x --keep-directory-symlink
  ln -sf /usr/bin/gawk "$1/etc/alternatives/awk"
  ln -sf bash "$1/usr/bin/sh"
}
