# Saves the state of a blank host after its first boot, and restores it.

# The system itself writes below these paths, so changes there are ignored.
PRISTINE_SKIP=(./var/log ./var/lib/systemd ./var/cache ./var/lib/dbus ./var/tmp)

# Prints each path on a host's disk that differs from the base image, a tab, and metadata to detect changes.
pristine_find() {
  local skip=() path
  for path in "${PRISTINE_SKIP[@]}"; do skip+=(-path "$path" -o); done
  (cd "$(host_dir "$1")/upper" && find . -mindepth 1 \( "${skip[@]}" -false \) -prune -o -printf '%p\t%y %m %U %G %s %T@ %l\0') | LC_ALL=C sort -z
}

pristine_save() {
  local dir
  dir=$(host_dir "$1")
  rm -rf "$dir/pristine"
  mkdir "$dir/pristine"
  (cd "$dir/upper" && tar --format=posix --exclude=./var/log -cf - .) | tar -C "$dir/pristine" -xf -
  pristine_find "$1" >"$dir/blank.list"
  pristine_look "$1" >"$dir/look.list"
  host_enter "$1" find /run /tmp /dev/shm /var/tmp -mindepth 1 -maxdepth 2 </dev/null >"$dir/run.list"
}

# Prints a host's state besides files and units: listening sockets, mounts and routing.
pristine_look() {
  # shellcheck disable=SC2016 # expanded on the host
  host_enter "$1" sh -c '
ss -Hltun | awk "{ print \"listener\", \$1, \$5 }"
awk "\$5 !~ /^\/(run\/(credentials|user)|proc\/sys\/fs)/ { print \"mount\", \$5 }" /proc/self/mountinfo
ip rule
ip -4 route' </dev/null | LC_ALL=C sort
}

# Prints the differences between the host's current and blank state.
pristine_differs() { pristine_look "$1" | LC_ALL=C comm -3 "$(host_dir "$1")/look.list" - | tr -s '\t\n' ' '; }

present() { [ -e "$1" ] || [ -L "$1" ]; }

# Restores one path from the pristine copy, or else from the base image. Removes it if neither has it.
pristine_restore_path() {
  local path=$1 pristine=$2 base=$3 root=$4 source="" child
  if present "$pristine/$path" && [ ! -c "$pristine/$path" ]; then
    source=$pristine/$path
  elif present "$base/$path"; then
    source=$base/$path
  fi
  if [ -z "$source" ]; then
    rm -rf --one-file-system "${root:?}/$path"
  elif [ -d "$source" ] && [ ! -L "$source" ]; then
    if [ ! -d "$root/$path" ] || [ -L "$root/$path" ]; then
      rm -rf "${root:?}/$path"
      mkdir "$root/$path"
    fi
    chown --reference="$source" "$root/$path"
    chmod --reference="$source" "$root/$path"
    # In an overlay, a directory that was removed and recreated hides the base image's entries.
    for child in "$base/$path"/* "$base/$path"/.[!.]*; do
      ! present "$child" || present "$root/$path/${child##*/}" || cp -a "$child" "$root/$path/"
    done
  else
    rm -rf "${root:?}/$path"
    cp -a "$source" "$root/$path"
  fi
}

# Prints the paths that it restored. They stay in the host's upper layer, and are recorded as unchanged.
pristine_restore() {
  local dir base entry path last=""
  dir=$(host_dir "$1")
  base=$(host_base "$1")
  while IFS= read -r -d '' entry; do
    path=${entry%%$'\t'*}
    [ "$path" != "$last" ] || continue
    last=$path
    # A parent directory may just have been removed with its content.
    present "$dir/upper/$path" || present "$dir/pristine/$path" || continue
    pristine_restore_path "$path" "$dir/pristine" "$base" "$dir/root"
    echo "$path"
  done < <(pristine_find "$1" | LC_ALL=C sort -zm "$dir/blank.list" - | uniq -zu)
  [ -z "$last" ] || pristine_find "$1" >"$dir/blank.list"
}

pristine_is_back() { [ -z "$(pristine_differs "$1")" ]; }
