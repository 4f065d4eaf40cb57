# `keep_binary FILE STORE` saves a binary that this action did not install as STORE/replaced/NAME, before a
# symlink replaces it.

. lib/durable.sh

keep_binary() {
  (umask 022 && durable_mkdir "$2/replaced") && ln -f -T -- "$1" "$2/replaced/${1##*/}" && flush_new "$2/replaced/${1##*/}"
}
