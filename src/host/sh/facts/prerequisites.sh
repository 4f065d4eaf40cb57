# `offers` checks the host's prerequisites: the systemd version, required programs, SELinux and fapolicyd
# policies, and the service user's access to directories. Prints rows `offer KIND VALUE...`.
# Needs `$bin`, `$ca`, `$data`, `$wal` and `$user`.

. lib/systemd-version.sh

# `nearest PATH` sets $near to the path, or else to its nearest parent that exists.
nearest() {
  near=$1
  while [ ! -d "$near" ]; do near=${near%/*}; [ -n "$near" ] || near=/; done
}

lacking_programs() {
  for program in adduser awk flock gzip mountpoint runuser setpriv setsid stat systemd-run tar useradd; do
    # Also try the options of stat and tar that the scripts use, because the BusyBox versions may lack them.
    { command -v $program && case $program in
      stat) stat --printf= / ;;
      tar) head -c 10240 /dev/zero | tar -tf - --strip-components=1 --no-same-owner --exclude='*' ;;
    esac; } >/dev/null || say offer lacks $program
  done
}

# `closed_folders LABEL PATH...` prints each directory on these paths that the service user cannot enter. If
# the user does not exist yet, a UID without an account is tested instead. Data directories are skipped,
# because the user will own them.
closed_folders() {
  label=$1 given=$(($# - 1))
  shift
  for path; do
    nearest "$path"
    cd -P -- "$near" || continue
    for way in "$near" "$PWD"; do
      while [ -n "$way" ]; do set -- "$@" "$way"; way=${way%/*}; done
    done
  done
  shift $given
  stat -L -c '%A %U %n/' -- "$@" | while read -r mode owner way; do
    case $mode in *[xt]) continue ;; esac
    { [ ! "$way" -ef "$data" ] && [ ! "$way" -ef "$wal" ] && cd -- "$way"; } || continue
    uid=$(id -u -- "$user") || uid=65533
    groups=$({ id -G -- "$user"; getent group "$user" | cut -d : -f 3; echo 65533; } | tr '\n ' ,,)
    # Test the access itself, because the mode bits do not show ACLs.
    [ -z "$(setpriv --reuid="$uid" --regid=65533 --groups="${groups%,}" sh -c '[ -x . ] || echo closed')" ] ||
      say offer "closed-$label" "${way%/}" "$mode, owner $owner"
  done
}

# Prints the SELinux and fapolicyd settings that could keep etcd's binaries from running. New binaries inherit
# the SELinux type of their directory. fapolicyd matches the path with symlinks resolved.
program_policies() {
  if command -v getenforce >/dev/null && [ "$(getenforce)" = Enforcing ]; then
    nearest "$bin/.etcd"
    say offer selinux "$(stat -L -c %C -- "$near" | cut -d : -f 3)"
  fi
  rules=/etc/fapolicyd
  command -v fapolicyd >/dev/null && systemctl is-active --quiet fapolicyd.service &&
    ! grep -qE '^permissive *= *1' "$rules/fapolicyd.conf" || return 0
  nearest "$bin"
  say offer fapolicyd "$(readlink -m -- "$bin")" "$(readlink -m -- "$near")"
  # Print the directories in which fapolicyd lets any user run programs, or / if it does so everywhere. Skip
  # its rules that apply only to root, to one calling program or to trusted files.
  cat "$rules/compiled.rules" "$rules/fapolicyd.rules" | grep -E '^allow[a-z_]* +perm=(any|execute) ' |
    grep -vE ' (trust=1|uid=0|uid=root)( |$)| (exe|comm)=' |
    sed -nE 's#(exec|system)dirs#/usr/#; s#.*: +(all|ftype=application/x-executable) *$#/#p; s#.*:.* dir=([^ ]+).*#\1#p' |
    tr , '\n' | head -n 100 | while read -r way; do say offer allowed "$way"; done
}

offers() {
  say offer systemd "$(systemd_version)"
  lacking_programs
  program_policies
  [ "$user" != root ] || return 0
  closed_folders bin "$bin"
  closed_folders other "$ca" "$data" ${wal:+"$wal"}
}
