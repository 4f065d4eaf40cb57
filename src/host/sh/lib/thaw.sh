# `thaw_cgroups SERVICE FILES` thaws a frozen service. FILES lists its frozen cgroups' control files.

. lib/suspended.sh
thaw_cgroups() {
  [ -n "$2" ] || return 0
  # Thaw both through systemd and directly. systemd runs no job for a unit that it has frozen, and does not
  # thaw a cgroup that something else has frozen.
  timeout 10 systemctl thaw -- "$1.service"
  printf '%s\n' "$2" | while IFS= read -r _file; do
    case $_file in
      # Never thaw a slice, because it also contains other services.
      *.slice/cgroup.freeze | *.slice/freezer.state) ;;
      *.state) echo THAWED >"$_file" ;;
      *) echo 0 >"$_file" ;;
    esac
  done
} 2>/dev/null
