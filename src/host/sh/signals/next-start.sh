# Prints `starts VERSION` if the unit would start another etcd binary than the one that the process `$pid`
# runs. VERSION is empty if the binary does not report it. Part of inspect/host-signals.sh, which sets
# `$exec_start`, `$unit_file` and `$unit_path`.

. lib/unit-files.sh
. lib/unprivileged.sh
. lib/unsupported-arch.sh
# A boot reads the files, whereas systemd reports what it has loaded.
last_exec_start_on_disk() {
  unit_dir=${unit_path%/*}
  { printf '%s\n' "$unit_file"; set +f; drop_ins "$service"; } | while IFS= read -r file; do cat -- "$file"; echo; done |
    awk 'continues || sub(/^[ \t]*ExecStart[ \t]*=/, "") { line = (continues ? line " " : "") $0; continues = /\\$/ } END { print line }'
}
# Takes the words of a command line, which may begin with a wrapper such as `nice` or a shell.
print_etcd_binary() {
  [ "${1-}" != etcd ] || { command -v etcd; return; }
  for word; do
    word=${word%[\"\']}
    case $word in */etcd | */etcd-v[0-9]* | */etcd-[0-9]*) [ ! -f "/${word#*/}" ] || { printf '%s\n' "/${word#*/}"; return; } ;; esac
  done
}
report_next_start() {
  case $properties in *NeedDaemonReload=yes*) exec_start=$(last_exec_start_on_disk) ;; esac
  set -f
  # shellcheck disable=SC2086 # split into words
  binary=$(print_etcd_binary $exec_start)
  # A script of that name may start anything.
  [ -n "$binary" ] && [ ! "$binary" -ef "/proc/$pid/exe" ] && [ "$(head -c 2 -- "$binary")" != '#!' ] || return 0
  version=$(unprivileged env "$allow_arm64" timeout 4 "$binary" --version </dev/null | version_line)
  print_row starts "${version##* }"
}
[ "$pid" -eq 0 ] || [ -n "$container" ] || (report_next_start) 2>/dev/null
