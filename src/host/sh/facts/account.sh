# Prints the UID of `$user`, the first user name with that UID (which stat shows as the owner of files), and
# whether its group exists. Without getent, only /etc/group is searched.

if number=$(id -u -- "$user" 2>/dev/null); then
  named=$(grep -m 1 "^[^:]*:[^:]*:$number:" /etc/passwd) || named=
  group=no
  ! { grep -q "^$user:" /etc/group || getent group "$user" >/dev/null 2>&1; } || group=yes
  say user "$number" "${named%%:*}" "$group"
fi
