# Runs the etcdctl calls on stdin one after another, and prints each one's exit status and output as a row.
# Arguments: timeout per call in seconds, the texts of the scripts logged-in.sh and stdin-as-file.sh, then the
# program.
#
# stdin has an empty line, then one line per call. Each field is `=` followed by base64: the user to log in as
# (may be empty), `file` if the call's stdin must be a file, a substring of an error that does not stop the
# remaining calls, the call's stdin, and its arguments.

limit=$1 logged_in=$2 as_file=$3
shift 3
. lib/etcdctl-batch.sh

decoded() { printf '%s' "${1#=}" | base64 -d; }
# shellcheck disable=SC2154 # ask_first sets $complaint
call() (
  for word in $coded_words; do set -- "$@" "$(decoded "$word")"; done
  [ "$form" = '=' ] || set -- sh -c "$as_file" sh "$@"
  [ "$user" = '=' ] || set -- sh -c "$logged_in" sh "$(decoded "$user")" always "$@"
  # The dot keeps command substitution from stripping trailing newlines.
  password=$(decoded "$input"; echo .)
  ask_first "$limit" $# "$@" || case $complaint in *"$(decoded "$harmless")"*) ;; *) exit 1 ;; esac
)
while read -r user form harmless input coded_words; do call "$@" || exit 0; done
