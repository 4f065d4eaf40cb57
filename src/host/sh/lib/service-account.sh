# Succeeds if a group has the name of the service user `$user`. Without getent, only /etc/group is searched.
has_group() { grep -q "^$user:" /etc/group || getent group "$user" >/dev/null 2>&1; }
