# Prints `listener PORT PID COMMAND` for each socket that listens on one of `$ports`; the process `$pid` is
# reported as etcd. ss asks the kernel only for listening sockets (`-l` would include closed ones). The
# fallback, /proc/net/tcp, walks all connections, which is the slowest of all facts on a large machine.

. lib/each-line.sh
. lib/property.sh
print_if_wanted() { # PORT INODE
  case " $ports " in *" $1 "*) echo "$1/$2" ;; esac
}
# Prints `PORT/INODE` for each TCP socket that listens on one of `$ports`.
listening_sockets() {
  if sockets=$(ss -Htne state listening) && [ -n "$sockets" ]; then
    printf '%s\n' "$sockets" | while read -r _ _ address _ details; do
      inode=${details#*ino:}
      [ "$inode" = "$details" ] || print_if_wanted "${address##*:}" "${inode%%[!0-9]*}"
    done
  else
    pattern=
    for port in $ports; do pattern="$pattern${pattern:+|}$(printf %04X "$port")"; done
    grep -hE "^ *[0-9]+: [0-9A-F]+:($pattern) [0-9A-F]+:0000 0A " /proc/net/tcp /proc/net/tcp6 |
      while read -r _ address _ _ _ _ _ _ _ inode _; do print_if_wanted "$((0x${address##*:}))" "$inode"; done
  fi
}
# Takes a line of `ls -l /proc/*/fd`. At `$other_socket`, sets `$owner_pid` and fails, which ends each_line.
find_socket_owner() {
  case $1 in
    /proc/*/fd:) listed_pid=${1#/proc/}; listed_pid=${listed_pid%/fd:} ;;
    *"socket:[${other_socket#*/}]") owner_pid=$listed_pid; false ;;
  esac
}
sockets=$(listening_sockets 2>/dev/null)
if [ -n "$sockets" ]; then
  etcd_files= other_sockets= inodes=
  [ "$pid" -eq 0 ] || etcd_files=$(ls -l "/proc/$pid/fd" 2>/dev/null)
  for row in $sockets; do
    case $etcd_files in
      *"socket:[${row#*/}]"*) print_row listener "${row%/*}" "$pid" etcd ;;
      *) inodes="$inodes${inodes:+|}${row#*/}" other_sockets="$other_sockets $row" ;;
    esac
  done
  if [ -n "$inodes" ]; then
    # shellcheck disable=SC2010 # the link targets that ls shows are needed
    open_sockets=$(ls -l /proc/[0-9]*/fd 2>/dev/null | grep -E "^/proc/|socket:\[($inodes)\]")
    # A member in a restart loop may have started or exited since `$pid` was read. Its sockets then belong to
    # the new main process, or are closed by now, and must not look like those of another program.
    new_main_pid=$(service_property "$service" MainPID 2>/dev/null)
    sockets=$(listening_sockets 2>/dev/null)
  fi
  for other_socket in $other_sockets; do
    case $newline$sockets$newline in *"$newline$other_socket$newline"*) ;; *) continue ;; esac
    owner_pid=0 command='' listed_pid=0
    each_line "$open_sockets" find_socket_owner
    [ "$owner_pid" -eq 0 ] || [ "$owner_pid" != "$new_main_pid" ] || continue
    [ "$owner_pid" -eq 0 ] || read -r command <"/proc/$owner_pid/comm" || :
    print_row listener "${other_socket%/*}" "$owner_pid" "$command"
  done
fi
