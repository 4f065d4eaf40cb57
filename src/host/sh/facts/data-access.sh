# Looks for reasons why a member is stopped or in a restart loop. Prints `locked PATH USER OWNER` for the
# first data path that the service user cannot access.

case $slow$end in *"ActiveState=active$end"*) served=yes ;; *) served=no ;; esac
if [ $served = no ] && [ -f "$unit" ] && [ -d "$data/member" ]; then
  owner=$(systemctl show -p User -- "$service.service" 2>/dev/null)
  owner=${owner#User=}
  set -- "$data" "$data/member" "$data/member/snap" "$data/member/snap/db"
  for file in "$data"/member/wal "$data"/member/wal/*.wal ${wal:+"$wal" "$wal"/wal "$wal"/wal/*.wal}; do [ ! -e "$file" ] || set -- "$@" "$file"; done
  if [ -n "$owner" ] && as_user "$owner"; then
    # shellcheck disable=SC2016,SC2086 # the shell of that user expands it; word splitting is intended
    locked=$(cd / && $as sh -c 'for path; do { [ -r "$path" ] && [ -w "$path" ] && { [ ! -d "$path" ] || [ -x "$path" ]; }; } || { echo "$path"; break; }; done' sh "$@" 2>/dev/null)
    [ -z "$locked" ] || [ ! -e "$locked" ] || say locked "$locked" "$owner" "$(stat -c %U -- "$locked" 2>/dev/null)"
  fi
fi
