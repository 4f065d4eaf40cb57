# Prints `user UID NAME GROUP` if the service user `$user` exists. NAME is the first user with that UID, which
# stat shows as the owner of files. GROUP is whether the user's group exists: `yes` or `no`.

. lib/service-account.sh

if account_uid=$(id -u -- "$user" 2>/dev/null); then
  passwd_entry=$(grep -m 1 "^[^:]*:[^:]*:$account_uid:" /etc/passwd) || passwd_entry=
  if has_group; then group=yes; else group=no; fi
  print_row user "$account_uid" "${passwd_entry%%:*}" "$group"
fi
