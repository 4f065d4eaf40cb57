# `keep_binary FILE STORE` saves a binary that this action did not install as STORE/replaced/NAME, before a
# symlink replaces it.

. lib/durable.sh

keep_binary() (
  umask 022
  _kept=$2/replaced/${1##*/}
  # The ln of uutils fails if the link already exists, even with -f.
  durable_mkdir "$2/replaced" && { [ "$1" -ef "$_kept" ] || ln -f -T -- "$1" "$_kept"; } && flush_new "$_kept"
)
