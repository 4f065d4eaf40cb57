# Debian 13 on cgroup v2, with the replacements that Ubuntu uses: uutils for coreutils, and sudo-rs.

KIND_SUITE=trixie
KIND_PACKAGES=rust-coreutils,sudo-rs
KIND_LOGIN=deployer
KIND_UNIFIED=yes

kind_disk() {
  local program
  # Ubuntu keeps the GNU programs with a `gnu` prefix. The lab provides only gnusync.
  cp "$1/usr/bin/sync" "$1/usr/bin/gnusync"
  for program in "$1"/usr/lib/cargo/bin/coreutils/*; do
    program=/usr/bin/${program##*/}
    [ ! -e "$1$program" ] || ln -sf coreutils "$1$program"
  done
  chmod 4755 "$1/usr/lib/cargo/bin/sudo"
  ln -sf sudo-rs "$1/usr/bin/sudo"
  # Debian's sudoers file has settings that sudo-rs warns about on every call.
  printf '%s\n' 'Defaults secure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"' 'Defaults use_pty' \
    'root ALL=(ALL:ALL) ALL' '@includedir /etc/sudoers.d' >"$1/etc/sudoers"
}
