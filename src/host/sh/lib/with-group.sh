# `owner_and_group USER[:GROUP]` prints USER:GROUP for chown. GROUP defaults to the user's login group,
# because the chown of uutils does not set that group for `USER:`.

owner_and_group() { case $1 in *:?*) echo "$1" ;; *) echo "${1%:}:$(id -g -- "${1%:}")" ;; esac; }
