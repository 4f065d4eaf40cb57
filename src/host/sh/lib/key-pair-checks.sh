# Checks of an adopted member's key and certificate files. A deploy runs them before it replaces a file, and a
# plan runs them to predict a refusal.

# To replace a key or certificate, root works in a subdirectory next to it. Its name is this prefix followed
# by the service name.
# shellcheck disable=SC2034 # the caller reads it
bench_prefix=.etcd-deploy-

# `is_own_folder NAME` succeeds if NAME is a directory that the current user owns and that has mode 0700. It
# fails for a symlink to such a directory.
is_own_folder() {
  case $(stat -c '%u %A %a' -- "$1") in "$(id -u) d"*700) ;; *) false ;; esac
}

# Succeeds if the standard input has a private key in PEM.
holds_key() { grep -q -e '-----BEGIN .*PRIVATE KEY'; }
