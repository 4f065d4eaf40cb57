# Lets later runs find large temporary files that a power loss has left behind. A run searches only the
# directories in its own inputs (lib/temporary.sh), which may have changed. So while a directory holds such a
# file, a symlink in `$marker_dir` points to it, and every run checks those symlinks. The including script
# sets `$marker_dir`, or leaves it empty to create no symlinks.
#
# `mark_directory DIRECTORY` creates the symlink, and `unmark_directory DIRECTORY` deletes it. Both ignore
# errors, because a full system disk must not prevent a backup. Needs lib/path-checks.sh and lib/durable.sh.

set_marker_name() { _marker=$(printf %s "$1" | sha256sum) && _marker=./.etcd-deploy-in-${_marker%% *}; }
mark_directory() {
  [ -z "$marker_dir" ] ||
    (set_marker_name "$1" && enter_private "$marker_dir" && ln -s -f -T -- "$1" "$_marker" && sync_paths ./) 2>/dev/null || :
}
unmark_directory() {
  [ -z "$marker_dir" ] || (set_marker_name "$1" && enter_private "$marker_dir" && durable_remove "$_marker") 2>/dev/null || :
}
