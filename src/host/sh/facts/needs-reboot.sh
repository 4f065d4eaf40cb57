# `reboot_need` prints whether the host needs a reboot, as the row `need yes|no|unknown REASON`. `$root` is a
# prefix for system paths, and is empty except in tests.

# `is_installed_after FILE SECONDS` succeeds if the file was created after that epoch time. The mtime is
# useless, because packages set an old one. The ctime is only a fallback, because an SELinux relabel changes
# it.
is_installed_after() {
  created=$(stat -L -c %W -- "$1")
  case $created in '' | 0 | *[!0-9]*) created=$(stat -L -c %Z -- "$1") ;; esac
  [ "$created" -gt "$2" ]
}

reboot_need() {
  # To request a reboot, Debian and Ubuntu packages create /run/reboot-required, and SUSE's
  # /run/reboot-needed.
  for flag in /run/reboot-required /run/reboot-needed; do
    [ -e "$root$flag" ] || continue
    packages=$(sort -u -- "$root$flag.pkgs" 2>/dev/null | head -n 10 | tr '\n' ' ')
    say need yes "$flag exists${packages:+ (${packages% })}"
    return
  done
  # Look for a kernel that was installed after the boot. Do not compare kernel versions: a host pinned to an
  # older kernel would always need a reboot.
  sees_kernel=$in_container
  if [ -z "$in_container" ]; then
    booted=$(sed -n 's/^btime //p' /proc/stat)
    for image in "$root"/boot/vmlinu[xz]-* "$root"/boot/Image-*; do
      [ -e "$image" ] || continue
      sees_kernel=yes
      is_installed_after "$image" "$booted" || continue
      say need yes "${image#"$root"} was installed after the boot"
      return
    done
  fi
  for tool in 'zypper needs-rebooting' 'needs-restarting -r' 'dnf -C needs-restarting -r'; do
    command -v "${tool%% *}" >/dev/null || continue
    # shellcheck disable=SC2086 # a command with its words
    said=$(timeout 60 $tool 2>&1 </dev/null)
    # Check the message too: dnf exits with 1 both if a reboot is needed and for an error, such as a missing
    # plugin.
    case $?,$said in
      0,*) say need no "$tool asks for none" ;;
      102,* | 1,*'Reboot is required'* | 1,*'Reboot is suggested'*) say need yes "$tool asks for it" ;;
      *) say need unknown "$tool has failed: $(printf '%s' "$said" | tail -n 1 | head -c 200)" ;;
    esac
    return
  done
  if ! command -v dpkg >/dev/null; then say need unknown 'it has none of dpkg, needs-restarting and zypper'
  elif [ -z "$sees_kernel" ]; then say need unknown 'it has no kernel in /boot'
  else say need no 'there is no /run/reboot-required, and no new kernel'; fi
}
