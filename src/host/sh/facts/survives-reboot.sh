# `lasting PATH` prints `fleeting KIND PATH PLACE` if the path would be unavailable after a reboot without
# manual intervention. PLACE is the mount point or encrypted device that causes this. `$root` is a prefix for
# system paths, and is empty except in tests.

. lib/each-line.sh

# `mounted COLUMN PATH` prints a findmnt column for the file system that is mounted at a path now.
# `listed COLUMN POINT` prints it for a mount point's entry in /etc/fstab.
mounted() { findmnt -n -v -o "$1" -T "$2" | tail -n 1; }
listed() { findmnt -n -s -F "$root/etc/fstab" -e -o "$1" -M "$2" 2>/dev/null | tail -n 1; }
fleeting() { say fleeting "$1" "$asked" "$2"; exit; }

# Succeeds for a file system that a container's host provides and keeps mounted. Its first mount in the
# container is a slave mount (mount_namespaces(7)). The container itself may have made any further mount.
is_lent() {
  [ -n "$in_container" ] && case $(mounted PROPAGATION "$1") in *slave*) ;; *) false ;; esac &&
    [ "$(findmnt -n -l -o MAJ:MIN | tr -d ' ' | grep -c -x -F -e "$(mounted MAJ:MIN "$1" | tr -d ' ')")" = 1 ]
}

# Succeeds if a persistent unit mounts this mount point. Units generated from fstab may be stale, and are
# ignored.
has_mount_unit() {
  unit=$(systemctl show -p FragmentPath,SourcePath,UnitFileState,WantedBy,RequiredBy,TriggeredBy -- "$1" | tr '\n' ' ')
  case " $unit" in *' FragmentPath= '* | *' SourcePath=/etc/fstab '* | *=transient\ * | *' FragmentPath=/run/systemd/system/'*) return 1 ;; esac
  case " $unit" in *=enabled\ * | *By=[!\ ]*) ;; *) false ;; esac
}

# Reports a mount point as unavailable after a reboot and exits, unless it is mounted at boot.
check_mount() {
  options=$(listed OPTIONS "$1") source=$(listed SOURCE "$1")
  case ,$options, in *,x-systemd.automount,*) ;; *,noauto,*) fleeting noauto "$1" ;; esac
  case $source,$type in
    ,zfs) [ "$(zfs get -H -o value canmount,mountpoint "$device" | tr '\n' ' ')" = "on $1 " ] || fleeting unlisted "$1" ;;
    ,*) has_mount_unit "$1" || fleeting unlisted "$1" ;;
    # Report an fstab entry that names another device than the mounted one. findmnt leaves a tag such as UUID=
    # unresolved if no device has it. btrfs is exempt, because any of its devices is valid.
    *=*) [ ! -b "$device" ] || fleeting other-device "$1" ;;
    *,btrfs) ;;
    /dev/*) [ ! -b "$device" ] || [ "$(stat -L -c %t:%T -- "$source" 2>/dev/null)" = "$(stat -L -c %t:%T -- "$device")" ] ||
      fleeting other-device "$1" ;;
  esac
  case ,$options, in *,bind,* | *,rbind,*) [ "$depth" -ge 4 ] || check_way "$source" $((depth + 1)) ;; esac
}

# Succeeds if the encrypted device $1, backed by $2, is unlocked at boot without a prompt (crypttab(5)).
opens_by_itself() {
  key='' options=noauto
  while read -r name _ its_key its_options _; do
    [ "$name" != "$1" ] || key=$its_key options=$its_options
  done 2>/dev/null <"$root/etc/crypttab"
  # The root file system is unlocked before crypttab is read, so noauto does not apply to it.
  [ "$point" = / ] || case ,$options, in *,noauto,*) return 1 ;; esac
  case $options in *tpm2-device=* | *keyscript=*) return 0 ;; esac
  case $key in /run/* | /tmp/* | /dev/shm/*) ;; /*:*) return 0 ;; /*) [ ! -e "$root$key" ] || return 0 ;; esac
  [ -e "$root/etc/cryptsetup-keys.d/$1.key" ] || cryptsetup luksDump "$2" 2>/dev/null | grep -q -e clevis -e systemd-tpm2
}

# Reports a mount as unavailable after a reboot and exits, if its device or an underlying one needs a
# passphrase.
check_encryption() {
  if [ "$type" = zfs ]; then
    top=$(zfs get -H -o value encryptionroot "$device" 2>/dev/null)
    [ "$(zfs get -H -o value keylocation "${top:--}" 2>/dev/null)" != prompt ] || fleeting passphrase "$top"
    return
  fi
  above=''
  each_line "$(lsblk -s -n -r -p -o TYPE,NAME -- "$device" 2>/dev/null)" check_backing_device
}
# Takes a line `TYPE NAME` of lsblk, which lists each device before the device that backs it.
check_backing_device() {
  [ -z "$above" ] || opens_by_itself "${above##*/}" "${1#* }" || fleeting passphrase "$above"
  above=''
  [ "${1%% *}" != crypt ] || above=${1#* }
}

# Checks that each mount from a path up to / returns after a reboot. Only the nearest mount stores the path's
# content, so the others may be in memory.
check_way() (
  depth=$2 way=$(readlink -f -- "$1") holds=yes
  for one in "$1" "$way"; do
    case ${one#"$root"} in /run/* | /var/run/*) fleeting memory /run ;; /tmp/*) fleeting temporary /tmp ;; esac
  done
  while point=$(mounted TARGET "$way") && [ -n "$point" ]; do
    case " $checked " in *" $point "*) exit ;; esac
    type=$(mounted FSTYPE "$point") device=$(mounted SOURCE "$point")
    if ! is_lent "$point"; then
      case $holds,$type in yes,tmpfs | yes,ramfs) fleeting memory "$point" ;; esac
      [ "$point" = / ] || check_mount "$point"
      check_encryption
    fi
    [ "$point" != / ] || exit
    way=${point%/*}/ holds=no
  done
  fleeting unknown ''
)

# Most of a member's files share a mount, which is checked only once.
checked=''
lasting() {
  asked=$1
  found=$(check_way "$1" 0)
  if [ -n "$found" ]; then printf '%s\n' "$found"; else checked="$checked $(mounted TARGET "$1")"; fi
}
