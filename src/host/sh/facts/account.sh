# Prints the account `$user`: its ID, the first user with that ID (who is shown as the owner of files), and
# whether its group exists. Without getent, only /etc/group counts.

if number=$(id -u -- "$user" 2>/dev/null); then
  named=$(grep -m 1 "^[^:]*:[^:]*:$number:" /etc/passwd) || named=
  group=no
  ! { grep -q "^$user:" /etc/group || getent group "$user" >/dev/null 2>&1; } || group=yes
  say user "$number" "${named%%:*}" "$group"
fi
