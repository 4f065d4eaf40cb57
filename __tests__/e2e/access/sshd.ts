/**
 * Restarts sshd, and returns once it listens with the new configuration. `reset-failed` clears systemd's
 * start limit, which the tests would otherwise exceed.
 */
export const SSHD_ANEW = 'systemctl reset-failed ssh && systemctl restart ssh'
