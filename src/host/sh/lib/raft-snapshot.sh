# `print_raft_snapshot DATA-DIR` prints `raft`, a tab and the newest raft snapshot in base64. The value is
# empty if there is no snapshot yet. Prints nothing if there is no member.

. lib/base64-file.sh
print_raft_snapshot() {
  [ -d "$1/member/snap" ] || return 0
  # Raft snapshots are named TERM-INDEX.snap with fixed widths, so the newest sorts last.
  for _file in "$1"/member/snap/*-*.snap; do :; done
  printf 'raft\t'
  if [ -f "$_file" ]; then print_base64 262144 "$_file"; else echo; fi
}
