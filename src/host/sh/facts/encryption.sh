# `check_encryption` for facts/survives-reboot.sh, whose variables and functions it uses. It reports the reason
# `passphrase` if unlocking the device of the current mount needs a prompt.

. lib/each-line.sh

# Succeeds if the encrypted device $1, backed by $2, is unlocked at boot without a prompt (crypttab(5)).
unlocks_without_prompt() {
  key_file='' options=noauto
  while read -r name _ entry_key entry_options _; do
    [ "$name" != "$1" ] || key_file=$entry_key options=$entry_options
  done 2>/dev/null <"$sysroot/etc/crypttab"
  # The root file system is unlocked before crypttab is read, so noauto does not apply to it.
  [ "$mount_point" = / ] || case ,$options, in *,noauto,*) return 1 ;; esac
  case $options in *tpm2-device=* | *keyscript=*) return 0 ;; esac
  case $key_file in /run/* | /tmp/* | /dev/shm/*) ;; /*:*) return 0 ;; /*) [ ! -e "$sysroot$key_file" ] || return 0 ;; esac
  [ -e "$sysroot/etc/cryptsetup-keys.d/$1.key" ] || cryptsetup luksDump "$2" 2>/dev/null | grep -q -e clevis -e systemd-tpm2
}

# Checks that neither `$device` nor a device below it needs a passphrase.
check_encryption() {
  if [ "$fs_type" = zfs ]; then
    encryption_root=$(zfs get -H -o value encryptionroot "$device" 2>/dev/null)
    [ "$(zfs get -H -o value keylocation "${encryption_root:--}" 2>/dev/null)" != prompt ] ||
      report_not_persistent passphrase "$encryption_root"
    return
  fi
  encrypted_device=''
  each_line "$(lsblk -s -n -r -p -o TYPE,NAME -- "$device" 2>/dev/null)" check_backing_device
}
# Takes a line `TYPE NAME` of lsblk, which lists each device before the device that backs it.
check_backing_device() {
  [ -z "$encrypted_device" ] || unlocks_without_prompt "${encrypted_device##*/}" "${1#* }" ||
    report_not_persistent passphrase "$encrypted_device"
  encrypted_device=''
  [ "${1%% *}" != crypt ] || encrypted_device=${1#* }
}
