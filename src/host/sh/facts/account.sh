# Prints the UID of `$user`, the first user name with that UID (which stat shows as the owner of files), and
# whether its group exists: `yes`, `no`, or `unfinished` if make-user.sh can add it.

. lib/service-account.sh

if number=$(id -u -- "$user" 2>/dev/null); then
  named=$(grep -m 1 "^[^:]*:[^:]*:$number:" /etc/passwd) || named=
  if has_group; then group=yes; elif missing_login_group >/dev/null; then group=unfinished; else group=no; fi
  say user "$number" "${named%%:*}" "$group"
fi
