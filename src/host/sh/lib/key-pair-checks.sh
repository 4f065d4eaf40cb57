# Checks on the key and certificate files of a member that another tool installed. A deploy runs them before
# it replaces a file (lib/adopted-pairs.sh), and a plan runs them to predict whether the deploy would refuse.

# Root replaces such a file from a work directory next to it, whose name is this prefix and the service name.
# shellcheck disable=SC2034 # the caller reads it
work_dir_prefix=.etcd-deploy-

# Succeeds for a directory that the current user owns and that has mode 0700, but not for a symlink to one.
is_own_private_dir() {
  case $(stat -c '%u %A %a' -- "$1") in "$(id -u) d"*700) ;; *) false ;; esac
}

contains_private_key() { grep -q -e '-----BEGIN .*PRIVATE KEY'; }
