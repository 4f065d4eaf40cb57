# Debian 13 on cgroup v2, with the programs that Ubuntu has changed to: uutils for all of coreutils, and sudo-rs.

KIND_SUITE=trixie
KIND_PACKAGES=rust-coreutils,sudo-rs
KIND_LOGIN=deployer
KIND_UNIFIED=yes

kind_disk() {
  local program
  # Ubuntu keeps GNU's programs with this prefix. The action uses only this one.
  cp "$1/usr/bin/sync" "$1/usr/bin/gnusync"
  for program in "$1"/usr/lib/cargo/bin/coreutils/*; do
    program=/usr/bin/${program##*/}
    [ ! -e "$1$program" ] || ln -sf coreutils "$1$program"
  done
  chmod 4755 "$1/usr/lib/cargo/bin/sudo"
  ln -sf sudo-rs "$1/usr/bin/sudo"
  # Debian's own file has settings that sudo-rs complains of at every call.
  printf '%s\n' 'Defaults secure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"' 'Defaults use_pty' \
    'root ALL=(ALL:ALL) ALL' '@includedir /etc/sudoers.d' >"$1/etc/sudoers"
}
