# `lasting PATH` prints a row `fleeting KIND PATH PLACE` if that path would not be there after a reboot, or only
# with a person's help. PLACE is the mount point or the encrypted device at fault. Files are read below `$root`.

# `mounted COLUMN PATH` and `listed COLUMN POINT` print a fact of a mount, as it is now and as fstab has it.
mounted() { findmnt -n -v -o "$1" -T "$2" | tail -n 1; }
listed() { findmnt -n -s -F "$root/etc/fstab" -e -o "$1" -M "$2" 2>/dev/null | tail -n 1; }
fleeting() { say fleeting "$1" "$asked" "$2"; exit; }

# Succeeds for a file system that a container gets from outside, where it stays mounted. Its first mount here is
# a slave of that one (mount_namespaces(7)). A further one may be the container's own work.
is_lent() {
  [ -n "$in_container" ] && case $(mounted PROPAGATION "$1") in *slave*) ;; *) false ;; esac &&
    [ "$(findmnt -n -l -o MAJ:MIN | tr -d ' ' | grep -c -x -F -e "$(mounted MAJ:MIN "$1" | tr -d ' ')")" = 1 ]
}

# Succeeds if a unit that lasts mounts a point. Those that were made from fstab may be from an earlier text.
has_mount_unit() {
  unit=$(systemctl show -p FragmentPath,SourcePath,UnitFileState,WantedBy,RequiredBy,TriggeredBy -- "$1" | tr '\n' ' ')
  case " $unit" in *' FragmentPath= '* | *' SourcePath=/etc/fstab '* | *=transient\ * | *' FragmentPath=/run/systemd/system/'*) return 1 ;; esac
  case " $unit" in *=enabled\ * | *By=[!\ ]*) ;; *) false ;; esac
}

# Ends with a row unless something mounts this point at boot.
check_mount() {
  options=$(listed OPTIONS "$1") source=$(listed SOURCE "$1")
  case ,$options, in *,x-systemd.automount,*) ;; *,noauto,*) fleeting noauto "$1" ;; esac
  case $source,$type in
    ,zfs) [ "$(zfs get -H -o value canmount,mountpoint "$device" | tr '\n' ' ')" = "on $1 " ] || fleeting unlisted "$1" ;;
    ,*) has_mount_unit "$1" || fleeting unlisted "$1" ;;
    # findmnt leaves a tag such as UUID= as it is if no device has it. Any device of a btrfs stands for it.
    *=*) [ ! -b "$device" ] || fleeting other-device "$1" ;;
    *,btrfs) ;;
    /dev/*) [ ! -b "$device" ] || [ "$(stat -L -c %t:%T -- "$source" 2>/dev/null)" = "$(stat -L -c %t:%T -- "$device")" ] ||
      fleeting other-device "$1" ;;
  esac
  case ,$options, in *,bind,* | *,rbind,*) [ "$depth" -ge 4 ] || check_way "$source" $((depth + 1)) ;; esac
}

# Succeeds if the encrypted device $1, which lies on $2, is opened at boot without a person (crypttab(5)).
opens_by_itself() {
  key='' options=noauto
  while read -r name _ its_key its_options _; do
    [ "$name" != "$1" ] || key=$its_key options=$its_options
  done 2>/dev/null <"$root/etc/crypttab"
  # The root file system is opened before that table is read.
  [ "$point" = / ] || case ,$options, in *,noauto,*) return 1 ;; esac
  case $options in *tpm2-device=* | *keyscript=*) return 0 ;; esac
  case $key in /run/* | /tmp/* | /dev/shm/*) ;; /*:*) return 0 ;; /*) [ ! -e "$root$key" ] || return 0 ;; esac
  [ -e "$root/etc/cryptsetup-keys.d/$1.key" ] || cryptsetup luksDump "$2" 2>/dev/null | grep -q -e clevis -e systemd-tpm2
}

# Ends with a row if the device of a mount, or one below it, asks for a passphrase.
check_encryption() {
  if [ "$type" = zfs ]; then
    top=$(zfs get -H -o value encryptionroot "$device" 2>/dev/null)
    [ "$(zfs get -H -o value keylocation "${top:--}" 2>/dev/null)" != prompt ] || fleeting passphrase "$top"
    return
  fi
  above=''
  # Each device is followed by the one that it lies on.
  while read -r kind below; do
    [ -z "$above" ] || opens_by_itself "${above##*/}" "$below" || fleeting passphrase "$above"
    above=''
    [ "$kind" != crypt ] || above=$below
  done <<END
$(lsblk -s -n -r -p -o TYPE,NAME -- "$device" 2>/dev/null)
END
}

# Checks each mount from a path up to the root. Only the nearest holds its content.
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

# Most of a member's files share a mount, which is judged once.
checked=''
lasting() {
  asked=$1
  found=$(check_way "$1" 0)
  if [ -n "$found" ]; then printf '%s\n' "$found"; else checked="$checked $(mounted TARGET "$1")"; fi
}
