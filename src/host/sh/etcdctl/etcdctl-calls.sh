# Runs etcdctl once for each call on stdin, in turn, and prints a row for each (lib/ask-etcdctl.sh).
# Arguments: seconds for a call, logged-in.sh, stdin-as-file.sh, then the program.
#
# stdin has an empty line, then a line for each call, with fields in base64 behind a `=`: the user to log in as
# or nothing, `file` if its stdin must be a file, a part of the error after which the others still run, its
# stdin, and its words.

limit=$1 logged_in=$2 as_file=$3
shift 3
. lib/ask-etcdctl.sh

decoded() { printf '%s' "${1#=}" | base64 -d; }
# shellcheck disable=SC2154 # ask_first sets $complaint
call() (
  for word in $coded_words; do set -- "$@" "$(decoded "$word")"; done
  [ "$form" = '=' ] || set -- sh -c "$as_file" sh "$@"
  [ "$user" = '=' ] || set -- sh -c "$logged_in" sh "$(decoded "$user")" always "$@"
  # The dot keeps the last line ends.
  password=$(decoded "$input"; echo .)
  ask_first "$limit" $# "$@" || case $complaint in *"$(decoded "$harmless")"*) ;; *) exit 1 ;; esac
)
while read -r user form harmless input coded_words; do call "$@" || exit 0; done
