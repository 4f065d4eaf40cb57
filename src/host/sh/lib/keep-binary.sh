# `back_up_binary FILE RELEASES-DIR` saves a binary that etcd-deploy did not install as
# RELEASES-DIR/replaced/NAME, before a symlink replaces it.

. lib/durable.sh

back_up_binary() (
  umask 022
  _saved_binary=$2/replaced/${1##*/}
  # The ln of uutils fails if the link already exists, even with -f.
  durable_mkdir "$2/replaced" && { [ "$1" -ef "$_saved_binary" ] || ln -f -T -- "$1" "$_saved_binary"; } && sync_new_file "$_saved_binary"
)
