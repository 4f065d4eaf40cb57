# Compares files with the checksums that were recorded for the running etcd (see lib/loaded.sh). The including
# script sets `$state_dir`, `$newline`, and `$properties` (the output of `systemctl show`).

checksum_file=${state_dir%/*}/.${state_dir##*/}.loaded

# `get_property NAME` sets `$value` to a property in `$properties`, or to '' if it is missing.
get_property() {
  value=$newline$properties
  case $value in *"$newline$1="*) value=${value#*"$newline$1="} value=${value%%"$newline"*} ;; *) value= ;; esac
}

# Prints the SHA-256 of files. It has a time limit, because the service user could replace a file with a pipe,
# which would block forever.
checksums() { timeout 5 sha256sum -- "$@" 2>/dev/null </dev/null; }

# Compares files with the checksums that were recorded for the running etcd, and prints
# `loaded<TAB>same|changed<TAB>PATH` for each. After a reboot, prints only the unchanged files. After any
# other restart prints nothing, because somebody may have tried out an edit and undone it.
compare_with_recorded_checksums() {
  [ -f "$checksum_file" ] && { read -r recorded_id && recorded=$(cat); } <"$checksum_file" || return 0
  get_property InvocationID && invocation_id=$value
  get_property ActiveExitTimestampMonotonic
  [ "$recorded_id" = "$invocation_id" ] || [ "$value" = 0 ] || return 0
  printf '%s\n' "$recorded" | {
    set --
    while read -r _ path; do set -- "$@" "$path"; done
    checksums "$@"
  } | while IFS= read -r line; do
    case $newline$recorded$newline in
      *"$newline$line$newline"*) printf 'loaded\tsame\t%s\n' "${line#*  }" ;;
      *) [ "$recorded_id" != "$invocation_id" ] || printf 'loaded\tchanged\t%s\n' "${line#*  }" ;;
    esac
  done
}
