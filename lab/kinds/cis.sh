# Debian 12 with the CIS benchmark settings that affect a tool working over SSH.

KIND_LOGIN=deployer

kind_disk() {
  cis_mounts "$1"
  cis_sessions "$1"
  cat >"$1/etc/sudoers.d/cis" <<'TEXT'
Defaults use_pty
Defaults logfile="/var/log/sudo.log"
Defaults umask=0077
Defaults timestamp_timeout=0
Defaults secure_path=/sbin:/bin:/usr/sbin:/usr/bin
TEXT
  chmod 440 "$1/etc/sudoers.d/cis"
  echo 'Authorized uses only.' >"$1/etc/issue.net"
  # sshd uses the first value that it reads for each setting. The prefix `00-` sorts this file before the base
  # image's lab.conf, so these settings take precedence.
  cat >"$1/etc/ssh/sshd_config.d/00-cis.conf" <<'TEXT'
PermitRootLogin no
MaxSessions 4
MaxAuthTries 3
MaxStartups 10:30:60
LoginGraceTime 60
DisableForwarding yes
ClientAliveInterval 15
ClientAliveCountMax 3
Banner /etc/issue.net
LogLevel VERBOSE
Ciphers aes256-gcm@openssh.com,aes256-ctr
MACs hmac-sha2-512-etm@openssh.com
TEXT
}

# Mounts user-writable directories noexec, and hides other users' processes. Uses a unit, as hosts ignore
# fstab.
cis_mounts() {
  cat >"$1/usr/lib/systemd/system/cis-mounts.service" <<'TEXT'
[Unit]
Before=ssh.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -ec 'for at in /tmp /var/tmp /dev/shm /var /home /run; do mountpoint -q $$at || mount --rbind $$at $$at; mount -o remount,bind,noexec,nosuid,nodev $$at; done'
ExecStart=/bin/mount -o remount,hidepid=2 /proc
TEXT
  ln -s ../cis-mounts.service "$1/usr/lib/systemd/system/multi-user.target.wants/"
}

# Sets a strict umask everywhere, a shell timeout, and a locale that is not installed.
cis_sessions() {
  sed -i 's/^UMASK.*/UMASK 077/' "$1/etc/login.defs"
  echo 'session optional pam_umask.so umask=0077' | tee -a "$1"/etc/pam.d/common-session{,-noninteractive} >/dev/null
  printf '%s\n' 'umask 077' '[ -n "${TMOUT:-}" ] || readonly TMOUT=5' 'export TMOUT' >"$1/etc/profile.d/cis.sh"
  sed -i '1i . /etc/profile.d/cis.sh' "$1/etc/bash.bashrc"
  echo '* hard core 0' >"$1/etc/security/limits.d/cis.conf"
  printf '%s=zh_CN.UTF-8\n' LANG LC_ALL >"$1/etc/default/locale"
}
