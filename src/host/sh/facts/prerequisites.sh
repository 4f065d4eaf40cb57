# `report_prerequisites` checks the host's prerequisites. Needs `$bin_dir`, `$ca_dir`, `$data_dir`, `$wal_dir`
# and `$user`. Each row that it prints is `offer`, followed by one of:
# - `systemd VERSION`, `lacks PROGRAM`, or `selinux TYPE` with the type that new binaries would get
# - `fapolicyd BIN-DIR NEAREST-EXISTING-DIRECTORY`, then `allowed DIRECTORY` where programs may run
# - `closed-bin|closed-other DIRECTORY PERMISSIONS`: the service user cannot enter that directory

. lib/systemd-version.sh

# `find_nearest_dir PATH` sets $nearest_dir to the path, or else to its nearest parent that exists.
find_nearest_dir() {
  nearest_dir=$1
  while [ ! -d "$nearest_dir" ]; do nearest_dir=${nearest_dir%/*}; [ -n "$nearest_dir" ] || nearest_dir=/; done
}

report_missing_programs() {
  for program in adduser awk flock gzip mountpoint runuser setpriv setsid stat systemd-run tar useradd; do
    # Also try the options of stat and tar that the scripts use, because the BusyBox versions may lack them.
    { command -v $program && case $program in
      stat) stat --printf= / ;;
      tar) head -c 10240 /dev/zero | tar -tf - --strip-components=1 --no-same-owner --exclude='*' ;;
    esac; } >/dev/null || print_row offer lacks $program
  done
}

# `report_inaccessible_dirs LABEL PATH...` prints each directory on these paths that the service user cannot
# enter. If the user does not exist yet, the unused UID 65533 is tested instead. Data directories are skipped,
# because the user will own them.
report_inaccessible_dirs() {
  label=$1 path_count=$(($# - 1))
  shift
  for path; do
    find_nearest_dir "$path"
    cd -P -- "$nearest_dir" || continue
    for directory in "$nearest_dir" "$PWD"; do
      while [ -n "$directory" ]; do set -- "$@" "$directory"; directory=${directory%/*}; done
    done
  done
  shift $path_count
  stat -L -c '%A %U %n/' -- "$@" | while read -r mode owner directory; do
    case $mode in *[xt]) continue ;; esac
    { [ ! "$directory" -ef "$data_dir" ] && [ ! "$directory" -ef "$wal_dir" ] && cd -- "$directory"; } || continue
    uid=$(id -u -- "$user") || uid=65533
    groups=$({ id -G -- "$user"; getent group "$user" | cut -d : -f 3; echo 65533; } | tr '\n ' ,,)
    # Test the access itself, because the mode bits do not show ACLs.
    [ -z "$(setpriv --reuid="$uid" --regid=65533 --groups="${groups%,}" sh -c '[ -x . ] || echo closed')" ] ||
      print_row offer "closed-$label" "${directory%/}" "$mode, owner $owner"
  done
}

# Prints the SELinux and fapolicyd settings that could keep etcd's binaries from running. New binaries inherit
# the SELinux type of their directory. fapolicyd matches the path with symlinks resolved.
report_execution_policies() {
  if command -v getenforce >/dev/null && [ "$(getenforce)" = Enforcing ]; then
    find_nearest_dir "$bin_dir/.etcd"
    print_row offer selinux "$(stat -L -c %C -- "$nearest_dir" | cut -d : -f 3)"
  fi
  rules=/etc/fapolicyd
  command -v fapolicyd >/dev/null && systemctl is-active --quiet fapolicyd.service &&
    ! grep -qE '^permissive *= *1' "$rules/fapolicyd.conf" || return 0
  find_nearest_dir "$bin_dir"
  print_row offer fapolicyd "$(readlink -m -- "$bin_dir")" "$(readlink -m -- "$nearest_dir")"
  # Print the directories in which fapolicyd lets any user run programs, or / if it does so everywhere. Skip
  # its rules that apply only to root, to one calling program or to trusted files.
  cat "$rules/compiled.rules" "$rules/fapolicyd.rules" | grep -E '^allow[a-z_]* +perm=(any|execute) ' |
    grep -vE ' (trust=1|uid=0|uid=root)( |$)| (exe|comm)=' |
    sed -nE 's#(exec|system)dirs#/usr/#; s#.*: +(all|ftype=application/x-executable) *$#/#p; s#.*:.* dir=([^ ]+).*#\1#p' |
    tr , '\n' | head -n 100 | while read -r directory; do print_row offer allowed "$directory"; done
}

report_prerequisites() {
  print_row offer systemd "$(systemd_version)"
  report_missing_programs
  report_execution_policies
  [ "$user" != root ] || return 0
  report_inaccessible_dirs bin "$bin_dir"
  report_inaccessible_dirs other "$ca_dir" "$data_dir" ${wal_dir:+"$wal_dir"}
}
