# `reboot_need` prints the row `need` with `yes`, `no` or `unknown`, and a reason. Files are read below `$root`.

# `is_installed_after FILE SECONDS`. A package gives its files an old mtime, and an SELinux relabel a new ctime.
# So the ctime is used only if the file system does not record when a file was created.
is_installed_after() {
  created=$(stat -L -c %W -- "$1")
  case $created in '' | 0 | *[!0-9]*) created=$(stat -L -c %Z -- "$1") ;; esac
  [ "$created" -gt "$2" ]
}

reboot_need() {
  # Debian and Ubuntu packages create the first file, SUSE packages the second.
  for flag in /run/reboot-required /run/reboot-needed; do
    [ -e "$root$flag" ] || continue
    packages=$(sort -u -- "$root$flag.pkgs" 2>/dev/null | head -n 10 | tr '\n' ' ')
    say need yes "$flag exists${packages:+ (${packages% })}"
    return
  done
  # Compare installation times, not kernel versions: a host pinned to an older kernel would always need a
  # reboot.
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
    # dnf also exits with 1 for an error, such as a missing plugin.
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
