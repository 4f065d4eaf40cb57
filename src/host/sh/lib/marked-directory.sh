# A run searches only the directories of its own inputs for leftovers (lib/temporary.sh). So while another
# directory holds a large temporary file, a symlink in `$markers` points to it. A run finds that marker after a
# power loss, whatever its inputs are. The script sets `$markers`, or leaves it empty to mark nothing.
#
# `mark_directory DIRECTORY` and `unmark_directory DIRECTORY` never fail, because a full system disk must not
# prevent a backup. They need lib/path-checks.sh and lib/durable.sh.

marker_of() { _marker=$(printf %s "$1" | sha256sum) && _marker=./.etcd-deploy-in-${_marker%% *}; }
mark_directory() {
  [ -z "$markers" ] ||
    (marker_of "$1" && enter "$markers" && ln -s -f -T -- "$1" "$_marker" && flush ./) 2>/dev/null || :
}
unmark_directory() {
  [ -z "$markers" ] || (marker_of "$1" && enter "$markers" && durable_remove "$_marker") 2>/dev/null || :
}
