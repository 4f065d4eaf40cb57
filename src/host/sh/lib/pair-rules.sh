# What lib/their-pairs.sh demands before it replaces a file. member-files.sh checks the same for a plan.

# The name of the subfolder in which root works beside such a file begins with this, and ends with the service.
# shellcheck disable=SC2034 # the caller reads it
bench_prefix=.etcd-deploy-

# `is_own_folder NAME` succeeds if that is a folder, not a link to one, which only the current user can use.
is_own_folder() {
  case $(stat -c '%u %A %a' -- "$1") in "$(id -u) d"*700) ;; *) false ;; esac
}

# Succeeds if the standard input has a private key in PEM.
holds_key() { grep -q -e '-----BEGIN .*PRIVATE KEY'; }
