# Records the checksums of the files that a running member has certainly loaded (see lib/loaded.sh), so that
# later runs can tell whether it needs a restart.
# Arguments: state directory, service, unit directory, then the files that etcd reads only at its start.

state_dir=$1 service=$2 unit_dir=$3 tab='	' newline='
'
shift 3
. lib/path-checks.sh
. lib/state-directory.sh
. lib/show-service.sh
. lib/loaded.sh
. lib/after-load.sh

properties=$(show_service "$service")
get_property InvocationID && invocation_id=$value
get_property MainPID && pid=$value
[ -n "$invocation_id" ] && [ "${pid:-0}" != 0 ] || exit 0
get_property ExecMainStartTimestamp && start_timestamp=$value
read_load_time() {
. lib/process-start-time.sh
. lib/load-time.sh
}
read_load_time >/dev/null
make_state_dir "$state_dir" || exit
comparison=$(compare_with_recorded_checksums)

{
  echo "$invocation_id"
  for file; do
    case $comparison$newline in *"${tab}changed$tab$file$newline"*)
      # The file was edited after etcd loaded it, so keep its old checksum.
      grep -F -e "  $file" -- "$checksum_file"
      continue ;;
    esac
    ctime=$(stat -L -c %.9Z -- "$file" 2>/dev/null) || continue
    if matches_recorded_checksum "$file" || ! is_after_load "$ctime"; then checksums "$file"; fi
  done
  ! is_unit_loaded || files_of_unit | while IFS= read -r file; do checksums "$file"; done
} | durable_write "$checksum_file"
