# The common part of the scripts of `destroy`. It consumes their first five arguments: the state directory,
# the unit directory, the service, the data directory, and the WAL directory ('' if it is inside the data).

# shellcheck disable=SC2034 # not every script needs the directories
state=$1 units=$2 service=$3 data=$4 log=$5
shift 5
drops=$units/$service.service.d notes=$state/destroyed
# While this drop-in exists, systemd refuses to start the service. lib/allow-start.sh removes it.
fence=$drops/etcd-deploy-destroyed.conf
# The marker files that a destroy deletes from the state directory. Anything else there is kept.
state_files='authentication bootstrap dependents dependents-down dependents-started downgrade health-before next previous .previous .done outcome .outcome reboot reboot-without renamed restart restore restore-log restore-port restored turn users'
. lib/member-change.sh
. lib/as-user.sh

guard "$notes" "$drops"
# Read the service user from the unit, or from the destroy's marker file if the unit is already deleted.
user=$(property "$service" User)
[ "$(property "$service" LoadState)" != not-found ] || user=$(cat -- "$notes/user" 2>/dev/null) || :

# `reach DIRECTORY` prepares a subshell to change files in a directory safely, and sets `$at` to the path to
# use. There are three cases:
# - The directory is missing: the subshell exits with 0.
# - Only root can modify the path: commands run as root.
# - Another user can modify the path: commands run as the service user. If that is root, exits with 29.
reach() {
  _found=0
  approach "$1" || _found=$?
  if [ $_found -eq 29 ]; then
    { [ "$(id -u -- "${user:-root}")" != 0 ] && as_user "$user"; } || not_private
    cd / && actor=$as at=${1%/}
    exec 8>&- 9>&-
  else
    { [ $_found -eq 0 ] && [ -d "./$last" ]; } || exit 0
    cd -P "./$last" || exit
    at=.
  fi
}
# `inside DIRECTORY COMMAND...` runs a command in a directory, if that exists.
inside() (
  reach "$1"
  shift
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  exec $actor sh -c '[ ! -d "$0" ] || { cd -- "$0" && exec "$@"; }' "$at" "$@"
)
# Succeeds if our drop-in upgraded an adopted unit or enabled TLS in it. The drop-in is then kept for a
# restore: the original etcd may be too old for the data, and the original configuration would serve it over
# plain HTTP.
keeps_drop_in() { grep -Eqs '^# (program|tls): ' -- "$drops/zz-etcd-deploy.conf" && [ "$(property "$service" LoadState)" != not-found ]; }
is_stopped() { case $(property "$service" ActiveState) in inactive | failed) ;; *) false ;; esac; }
