# Checks whether file permissions explain why a member is stopped or in a restart loop. Prints `locked PATH
# USER OWNER` for the first data path that the service user cannot access. Part of inspect/facts.sh, which
# sets the paths, and `$service_facts` to the output of `systemctl show`. `set_run_as` sets the prefix
# `$run_as`.

case $service_facts$newline in *"ActiveState=active$newline"*) is_active=yes ;; *) is_active=no ;; esac
if [ $is_active = no ] && [ -f "$unit" ] && [ -d "$data_dir/member" ]; then
  service_user=$(systemctl show -p User -- "$service.service" 2>/dev/null)
  service_user=${service_user#User=}
  set -- "$data_dir" "$data_dir/member" "$data_dir/member/snap" "$data_dir/member/snap/db"
  for file in "$data_dir"/member/wal "$data_dir"/member/wal/*.wal ${wal_dir:+"$wal_dir" "$wal_dir"/wal "$wal_dir"/wal/*.wal}; do [ ! -e "$file" ] || set -- "$@" "$file"; done
  if [ -n "$service_user" ] && set_run_as "$service_user"; then
    # shellcheck disable=SC2016,SC2086 # the shell of that user expands it; word splitting is intended
    inaccessible=$(cd / && $run_as sh -c 'for path; do { [ -r "$path" ] && [ -w "$path" ] && { [ ! -d "$path" ] || [ -x "$path" ]; }; } || { echo "$path"; break; }; done' sh "$@" 2>/dev/null)
    [ -z "$inaccessible" ] || [ ! -e "$inaccessible" ] ||
      print_row locked "$inaccessible" "$service_user" "$(stat -c %U -- "$inaccessible" 2>/dev/null)"
  fi
fi
