# Lets a later run of this action find large temporary files that a power loss has left behind. A run searches
# only the directories that its own inputs name (lib/temporary.sh), and those inputs may have changed. So
# while a directory holds a large temporary file, a symlink in the fixed directory `$markers` points to it,
# and every run checks those symlinks. The including script sets `$markers`, or leaves it empty to create no
# symlinks.
#
# `mark_directory DIRECTORY` creates the symlink, and `unmark_directory DIRECTORY` deletes it. Both ignore
# errors, because a full system disk must not prevent a backup. They need lib/path-checks.sh and
# lib/durable.sh.

marker_of() { _marker=$(printf %s "$1" | sha256sum) && _marker=./.etcd-deploy-in-${_marker%% *}; }
mark_directory() {
  [ -z "$markers" ] ||
    (marker_of "$1" && enter "$markers" && ln -s -f -T -- "$1" "$_marker" && flush ./) 2>/dev/null || :
}
unmark_directory() {
  [ -z "$markers" ] || (marker_of "$1" && enter "$markers" && durable_remove "$_marker") 2>/dev/null || :
}
