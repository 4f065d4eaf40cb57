# `check_survives_reboot PATH` checks that a path will be available after a reboot without manual work. If
# not, it prints the row `fleeting REASON PATH MOUNT-POINT-OR-DEVICE`. REASON is one of:
# - `memory` or `temporary`: the path is on a RAM file system, or in /tmp
# - `noauto`, `unlisted` or `other-device`: /etc/fstab disables the mount, lacks it, or lists another device
# - `passphrase`: unlocking the device needs a prompt (facts/encryption.sh)
# - `unknown`: findmnt failed
# The including script sets `$in_container`, and `$sysroot`, a prefix for system paths that only tests use. It
# also defines `check_encryption`. signals/files.sh includes this code, so it must contain no single quotes.

# `mount_column COLUMN PATH` describes a path's current mount, and `fstab_column` a mount point's fstab entry.
# The last of several mounts on one mount point hides the others.
mount_column() { findmnt -n -v -f -d backward -o "$1" -T "$2"; }
fstab_column() { findmnt -n -s -F "$sysroot/etc/fstab" -e -o "$1" -M "$2" 2>/dev/null | tail -n 1; }
# Takes the reason and the mount point or device, prints the row, and ends the checks of this path.
report_not_persistent() { print_row fleeting "$1" "$checked_path" "$2"; exit; }

# Succeeds for a file system that the container's host provides and keeps mounted. That is a slave mount
# (mount_namespaces(7)) whose device is mounted only once: the container itself may have made a second mount.
is_mounted_by_container_host() {
  [ -n "$in_container" ] && case $(mount_column PROPAGATION "$1") in *slave*) ;; *) false ;; esac &&
    [ "$(findmnt -n -l -o MAJ:MIN | tr -d " " | grep -c -x -F -e "$(mount_column MAJ:MIN "$1" | tr -d " ")")" = 1 ]
}

# Succeeds if a persistent unit mounts this path. Ignores units generated from fstab, which may be stale.
has_mount_unit() {
  mount_unit=$(systemctl show -p FragmentPath,SourcePath,UnitFileState,WantedBy,RequiredBy,TriggeredBy -- "$1" | tr "\n" " ")
  case " $mount_unit" in *" FragmentPath= "* | *" SourcePath=/etc/fstab "* | *=transient\ * | *" FragmentPath=/run/systemd/system/"*) return 1 ;; esac
  case " $mount_unit" in *=enabled\ * | *By=[!\ ]*) ;; *) false ;; esac
}

active_since() { systemctl show -p ActiveEnterTimestampMonotonic -- "$1" | sed -n "s/^ActiveEnterTimestampMonotonic=//p"; }

# Succeeds if a path was mounted before systemd began to mount file systems, so that whatever starts systemd
# provides it: the initramfs, or the manager of a container. Most containers never start local-fs-pre.target.
is_mounted_before_systemd() {
  first_mount_time=$(active_since local-fs-pre.target)
  [ "$first_mount_time" != 0 ] || first_mount_time=$(active_since local-fs.target)
  [ "$(active_since "$1")" -le "$first_mount_time" ] 2>/dev/null
}

is_mounted_by_zfs() {
  [ "$fs_type" = zfs ] && [ "$(zfs get -H -o value canmount,mountpoint "$device" | tr "\n" " ")" = "on $1 " ]
}

# Checks that a mount point is mounted at boot. `$fs_type` and `$device` describe its current mount.
check_mounted_at_boot() {
  options=$(fstab_column OPTIONS "$1") fstab_source=$(fstab_column SOURCE "$1")
  case ,$options, in *,x-systemd.automount,*) ;; *,noauto,*) report_not_persistent noauto "$1" ;; esac
  case $fstab_source,$fs_type in
    ,*) is_mounted_by_zfs "$1" || has_mount_unit "$1" || is_mounted_before_systemd "$1" || report_not_persistent unlisted "$1" ;;
    # Report an fstab entry that names another device than the mounted one. findmnt leaves a tag such as UUID=
    # unresolved if no device has it. btrfs is exempt, because any of its devices is valid.
    *=*) [ ! -b "$device" ] || report_not_persistent other-device "$1" ;;
    *,btrfs) ;;
    /dev/*) [ ! -b "$device" ] || [ "$(stat -L -c %t:%T -- "$fstab_source" 2>/dev/null)" = "$(stat -L -c %t:%T -- "$device")" ] ||
      report_not_persistent other-device "$1" ;;
  esac
  case ,$options, in *,bind,* | *,rbind,*) [ "$depth" -ge 4 ] || check_mounts_up_to_root "$fstab_source" $((depth + 1)) ;; esac
}

# `check_mounts_up_to_root PATH DEPTH` checks each mount from the path up to /. Only the nearest mount stores
# the path's content, so the others may be in memory. DEPTH counts the bind mounts that led here.
check_mounts_up_to_root() (
  depth=$2 current_path=$(readlink -f -- "$1") stores_content=yes
  for spelling in "$1" "$current_path"; do
    case ${spelling#"$sysroot"} in /run/* | /var/run/*) report_not_persistent memory /run ;; /tmp/*) report_not_persistent temporary /tmp ;; esac
  done
  while mount_point=$(mount_column TARGET "$current_path") && [ -n "$mount_point" ]; do
    case " $persistent_mounts " in *" $mount_point "*) exit ;; esac
    fs_type=$(mount_column FSTYPE "$mount_point") device=$(mount_column SOURCE "$mount_point")
    if ! is_mounted_by_container_host "$mount_point"; then
      case $stores_content,$fs_type in yes,tmpfs | yes,ramfs) report_not_persistent memory "$mount_point" ;; esac
      [ "$mount_point" = / ] || check_mounted_at_boot "$mount_point"
      check_encryption
    fi
    [ "$mount_point" != / ] || exit
    current_path=${mount_point%/*}/ stores_content=no
  done
  report_not_persistent unknown ""
)

# Most of a member's files share a mount, which is checked only once.
persistent_mounts=""
check_survives_reboot() {
  checked_path=$1
  problem=$(check_mounts_up_to_root "$1" 0)
  if [ -n "$problem" ]; then printf "%s\n" "$problem"; else persistent_mounts="$persistent_mounts $(mount_column TARGET "$1")"; fi
}
