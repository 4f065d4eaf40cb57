# Prints `listener PORT PID COMMAND` for each socket that listens on one of `$ports`; the process `$pid` is
# reported as etcd. ss asks the kernel only for listening sockets (`-l` would include closed ones). The
# fallback, /proc/net/tcp, walks all connections, which is the slowest of all facts on a large machine.

. lib/each-line.sh
socket() { # PORT INODE
  case " $ports " in *" $1 "*) echo "$1/$2" ;; esac
}
# Prints `PORT/INODE` for each TCP socket that listens on one of `$ports`.
listening() {
  if sockets=$(ss -Htne state listening) && [ -n "$sockets" ]; then
    printf '%s\n' "$sockets" | while read -r _ _ address _ about; do
      inode=${about#*ino:}
      [ "$inode" = "$about" ] || socket "${address##*:}" "${inode%%[!0-9]*}"
    done
  else
    pattern=
    for port in $ports; do pattern="$pattern${pattern:+|}$(printf %04X "$port")"; done
    grep -hE "^ *[0-9]+: [0-9A-F]+:($pattern) [0-9A-F]+:0000 0A " /proc/net/tcp /proc/net/tcp6 |
      while read -r _ address _ _ _ _ _ _ _ inode _; do socket "$((0x${address##*:}))" "$inode"; done
  fi
}
# Takes a line of `ls -l /proc/*/fd`, and fails once it has found the owner of the socket `$other`.
seek_owner() {
  case $1 in
    /proc/*/fd:) folder=${1#/proc/}; folder=${folder%/fd:} ;;
    *"socket:[${other#*/}]") owner=$folder; false ;;
  esac
}
sockets=$(listening 2>/dev/null)
if [ -n "$sockets" ]; then
  own= others= inodes=
  [ "$pid" -eq 0 ] || own=$(ls -l "/proc/$pid/fd" 2>/dev/null)
  for row in $sockets; do
    case $own in
      *"socket:[${row#*/}]"*) say listener "${row%/*}" "$pid" etcd ;;
      *) inodes="$inodes${inodes:+|}${row#*/}" others="$others $row" ;;
    esac
  done
  # shellcheck disable=SC2010 # the link targets that ls shows are needed
  [ -z "$inodes" ] || owners=$(ls -l /proc/[0-9]*/fd 2>/dev/null | grep -E "^/proc/|socket:\[($inodes)\]")
  for other in $others; do
    owner=0 command='' folder=0
    each_line "$owners" seek_owner
    [ "$owner" -eq 0 ] || read -r command <"/proc/$owner/comm" || :
    say listener "${other%/*}" "$owner" "$command"
  done
fi
