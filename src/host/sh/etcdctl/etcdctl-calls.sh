# Runs the etcdctl calls on stdin one after another, and stops at the first failure. Prints a row
# `etcdctl STATUS STDOUT STDERR` for each, with both outputs in base64.
# Arguments: timeout per call in seconds, the texts of logged-in.sh and stdin-as-file.sh, then the program.
#
# stdin has an empty line, then one line per call. Each field is `=` followed by base64: the user to log in as
# (may be empty), `file` if the call's stdin must be a file, a substring of an error that does not stop the
# remaining calls, the call's stdin, and its arguments.

timeout_seconds=$1 login_script=$2 stdin_file_script=$3
shift 3
. lib/etcdctl-batch.sh

decoded() { printf '%s' "${1#=}" | base64 -d; }
# Sets `$decoded_arguments` to references to variables that hold the call's arguments. Most are those of the
# previous call, and decoding them again would take as long as etcdctl.
decode_arguments() {
  position=0 decoded_arguments=''
  # shellcheck disable=SC2034 # eval reads it
  for argument in $encoded_arguments; do
    position=$((position + 1))
    eval "[ \"\${encoded_$position-}\" = \"\$argument\" ]" ||
      eval "encoded_$position=\$argument decoded_$position=\$(decoded \"\$argument\")"
    decoded_arguments="$decoded_arguments \"\$decoded_$position\""
  done
}
# shellcheck disable=SC2154 # run_first_etcdctl sets $error_output
run_call() (
  eval "set -- \"\$@\" $decoded_arguments"
  [ "$stdin_kind" = '=' ] || set -- sh -c "$stdin_file_script" sh "$@"
  [ "$user" = '=' ] || set -- sh -c "$login_script" sh "$(decoded "$user")" always "$@"
  # The dot keeps command substitution from stripping trailing newlines.
  # run_first_etcdctl passes `$password` to the command as its stdin, whatever that text is.
  password=$(decoded "$input"; echo .)
  run_first_etcdctl "$timeout_seconds" $# "$@" || case $error_output in *"$(decoded "$ignored_error")"*) ;; *) exit 1 ;; esac
)
while read -r user stdin_kind ignored_error input encoded_arguments; do
  decode_arguments
  run_call "$@" || exit 0
done
