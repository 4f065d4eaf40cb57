# Creates a system user and its group. Prints `made` if the user was missing. Argument: the name.

set -e
user=$1
. lib/durable.sh

! id -u -- "$user" >/dev/null 2>&1 || exit 0
shell=/usr/sbin/nologin
[ -x "$shell" ] || shell=/sbin/nologin
[ -x "$shell" ] || shell=/bin/false
if command -v useradd >/dev/null; then
  group=--user-group
  ! grep -q "^$user:" /etc/group || group="--gid $user"
  # shellcheck disable=SC2086 # two words, where there is such a group
  useradd --system --no-create-home --home-dir /nonexistent --shell "$shell" $group -- "$user" >&2
elif command -v addgroup >/dev/null && command -v adduser >/dev/null; then
  # BusyBox supports only short options.
  grep -q "^$user:" /etc/group || addgroup -S "$user" >&2
  adduser -S -D -H -h /nonexistent -s "$shell" -G "$user" "$user" >&2
else
  echo 'the host has neither useradd nor adduser' >&2
  exit 21
fi
flush /etc/passwd /etc/shadow /etc/group /etc/gshadow /etc
echo made
