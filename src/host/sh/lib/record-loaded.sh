# Records the checksums of the files that a running member has certainly loaded, so that later runs can tell
# whether it needs a restart.
# Arguments: state directory, service, unit directory, then the files that etcd reads only at its start.

state=$1 service=$2 units=$3 tab='	' end='
'
shift 3
. lib/path-checks.sh
. lib/state-directory.sh
. lib/show-service.sh
. lib/loaded.sh

shown=$(show_service "$service")
shown_property InvocationID && invocation_id=$value
shown_property MainPID && pid=$value
[ -n "$invocation_id" ] && [ "${pid:-0}" != 0 ] || exit 0
shown_property ExecMainStartTimestamp && started_at=$value
start_time() {
. lib/process-start-time.sh
}
start_time >/dev/null
own_state "$state" || exit
compared=$(compare_with_record)

{
  echo "$invocation_id"
  for file; do
    case $compared$end in *"${tab}changed$tab$file$end"*)
      # The file was edited after etcd loaded it, so keep its old checksum.
      grep -F -e "  $file" -- "$record"
      continue ;;
    esac
    changed=$(stat -L -c %Z -- "$file" 2>/dev/null) || continue
    # Treat a file as loaded if it changed at most two seconds after etcd started. Keep that tolerance equal
    # to CLOCK_GRAIN_S in src/cluster/facts/loaded.ts.
    if matches_record "$file" || [ "$changed" -le $((${born:-0} + 2)) ]; then checksums "$file"; fi
  done
  ! is_unit_loaded || files_of_unit | while IFS= read -r file; do checksums "$file"; done
} | durable_write "$record"
