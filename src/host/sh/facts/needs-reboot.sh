# `report_needs_reboot` prints whether the host needs a reboot, as the row `need yes|no|unknown REASON`. The
# including script sets `$in_container`, and `$sysroot`, a prefix for system paths that only tests use.

# `is_installed_after FILE SECONDS` succeeds if the file was created after that epoch time. Packages set an
# old mtime, so it cannot be used. The ctime is only a fallback, because an SELinux relabel changes it.
is_installed_after() {
  created=$(stat -L -c %W -- "$1")
  case $created in '' | 0 | *[!0-9]*) created=$(stat -L -c %Z -- "$1") ;; esac
  [ "$created" -gt "$2" ]
}

report_needs_reboot() {
  # Debian and Ubuntu packages create /run/reboot-required, and SUSE packages /run/reboot-needed.
  for flag in /run/reboot-required /run/reboot-needed; do
    [ -e "$sysroot$flag" ] || continue
    packages=$(sort -u -- "$sysroot$flag.pkgs" 2>/dev/null | head -n 10 | tr '\n' ' ')
    print_row need yes "$flag exists${packages:+ (${packages% })}"
    return
  done
  # Look for a kernel that was installed after the boot. Do not compare kernel versions: a host pinned to an
  # older kernel would always need a reboot.
  kernel_checked=$in_container
  if [ -z "$in_container" ]; then
    boot_time=$(sed -n 's/^btime //p' /proc/stat)
    for image in "$sysroot"/boot/vmlinu[xz]-* "$sysroot"/boot/Image-*; do
      [ -e "$image" ] || continue
      kernel_checked=yes
      is_installed_after "$image" "$boot_time" || continue
      print_row need yes "${image#"$sysroot"} was installed after the boot"
      return
    done
  fi
  for tool in 'zypper needs-rebooting' 'needs-restarting -r' 'dnf -C needs-restarting -r'; do
    command -v "${tool%% *}" >/dev/null || continue
    # shellcheck disable=SC2086 # a command with its arguments
    output=$(timeout 60 $tool 2>&1 </dev/null)
    # Check the message too: dnf also exits with 1 for an error, such as a missing plugin.
    case $?,$output in
      0,*) print_row need no "$tool asks for none" ;;
      102,* | 1,*'Reboot is required'* | 1,*'Reboot is suggested'*) print_row need yes "$tool asks for it" ;;
      *) print_row need unknown "$tool has failed: $(printf '%s' "$output" | tail -n 1 | head -c 200)" ;;
    esac
    return
  done
  if ! command -v dpkg >/dev/null; then print_row need unknown 'it has none of dpkg, needs-restarting and zypper'
  elif [ -z "$kernel_checked" ]; then print_row need unknown 'it has no kernel in /boot'
  else print_row need no 'there is no /run/reboot-required, and no new kernel'; fi
}
