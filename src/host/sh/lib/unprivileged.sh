# Functions that run an unverified program. `unprivileged COMMAND...` runs it as the user nobody, who cannot
# regain privileges, or as the current user if that is not root. `is_readable_unprivileged PATH` succeeds if
# that user can read the file. su is the fallback, because some distributions package setpriv separately.

unprivileged() {
  if [ "$(id -u)" -ne 0 ]; then "$@"
  elif command -v setpriv >/dev/null; then setpriv --reuid=65534 --regid=65534 --clear-groups --no-new-privs -- "$@"
  else su -s /bin/sh -c 'exec "$@"' nobody sh "$@"; fi
}
is_readable_unprivileged() { unprivileged test -r "$1" 2>/dev/null; }
