# Queries about the account of the service user `$user`. Without getent, only /etc/group is searched.

has_group() { grep -q "^$user:" /etc/group || getent group "$user" >/dev/null 2>&1; }

# Prints the ID of the user's login group if make-user.sh created the user, but that group does not exist.
# etcd-deploy 1.1.0 and earlier let useradd create both, and a power loss between its writes left such a user.
missing_login_group() (
  entry=$(grep -m 1 "^$user:[^:]*:[0-9]*:[0-9]*::/nonexistent:" /etc/passwd) || exit
  gid=${entry#*:*:*:}
  gid=${gid%%:*}
  ! has_group && ! grep -q "^[^:]*:[^:]*:$gid:" /etc/group && ! getent group "$gid" >/dev/null 2>&1 && echo "$gid"
)
