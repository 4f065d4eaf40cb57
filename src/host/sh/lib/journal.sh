# `write_journal LINE` writes a line into the host's own journal (`journalctl -t etcd-deploy`).

write_journal() {
  if command -v systemd-cat >/dev/null; then
    printf '%s\n' "$1" | systemd-cat -t etcd-deploy -p notice
  else
    logger -t etcd-deploy -p daemon.notice -- "$1"
  fi
}
