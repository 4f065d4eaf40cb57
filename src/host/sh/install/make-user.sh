# Creates a system user and its group. Prints `made` if the user was missing. Argument: the name.
# Exits with 21 if the host has neither useradd nor adduser.

set -e
user=$1
. lib/durable.sh
. lib/service-account.sh

add_group() {
  if command -v groupadd >/dev/null; then groupadd --system -- "$user" >&2
  else addgroup -S "$user" >&2; fi
  sync_paths /etc/group /etc/gshadow /etc
}

if id -u -- "$user" >/dev/null 2>&1; then exit 0; fi
shell=/usr/sbin/nologin
[ -x "$shell" ] || shell=/sbin/nologin
[ -x "$shell" ] || shell=/bin/false
# Create the group and sync it to disk before creating the user, so that a power loss cannot leave a user
# without its group. `useradd --user-group` is not used, because it writes the user first.
if command -v useradd >/dev/null; then
  has_group || add_group
  useradd --system --no-create-home --home-dir /nonexistent --shell "$shell" --gid "$user" -- "$user" >&2
elif command -v addgroup >/dev/null && command -v adduser >/dev/null; then
  has_group || add_group
  # This adduser may be BusyBox's, which supports only short options: -S creates a system user, -D sets no
  # password, and -H creates no home directory.
  adduser -S -D -H -h /nonexistent -s "$shell" -G "$user" "$user" >&2
else
  echo 'the host has neither useradd nor adduser' >&2
  exit 21
fi
sync_paths /etc/passwd /etc/shadow /etc/group /etc/gshadow /etc
echo made
