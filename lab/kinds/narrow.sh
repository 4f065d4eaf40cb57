# Debian 12 with sshd hardened as Lynis advises (two sessions, no forwarding), and the client port blocked
# between hosts.

kind_disk() {
  # sshd uses the first value that it reads for each setting. The prefix `00-` sorts this file before the base
  # image's lab.conf, so these settings take precedence.
  printf '%s\n' 'MaxSessions 2' 'AllowTcpForwarding no' >"$1/etc/ssh/sshd_config.d/00-narrow.conf"
}

kind_network() { network_close "$1" drop 2379; }
