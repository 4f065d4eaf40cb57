# `close_streams_once_idle PID ADDRESS PORT` watches an etcd that is about to be stopped, in the background,
# and closes its clients' connections once only watches and lease renewals are left on them. ADDRESS and PORT
# are those of its metrics.
#
# After SIGTERM, etcd closes a client listener and refuses new requests there. It then waits for the open
# requests, for 5 s plus twice the election timeout, and cuts off the rest (server/embed/etcd.go, Close and
# stopServers). A watch never ends by itself, so a single one uses up that time. Clients resume their streams
# after either kind of cut, and etcd goes on with its normal shutdown. Some releases, such as 3.5.16, cut off
# all requests at once (server/embed/serve.go, serve).
#
# Nothing is closed unless the metrics show that every other request was answered. They are served until the
# wait is over. Without them, CAP_NET_ADMIN or CONFIG_INET_DIAG_DESTROY, etcd waits as usual.

. lib/metrics-page.sh

# Prints ADDRESS:PORT for each TCP listener of the process whose /proc directory is the current one.
own_listeners() {
  # shellcheck disable=SC2012 # one process for all links
  { ls -l fd; ss -Htne state listening; } | awk '
    $NF ~ /^socket:/ { own[$NF] = 1 }
    match($0, /ino:[0-9]+/) && ("socket:[" substr($0, RSTART + 4, RLENGTH - 4) "]") in own { printf " %s ", $3 }'
}

# Reads the metrics on stdin. Exits with 0 if only endless streams are open, with 1 if another request is, and
# with 2 if the page is incomplete. Writes through the v2 API count only as pending proposals.
only_streams_left() {
  awk '
    /grpc_method="(Watch|LeaseKeepAlive|Observe)"/ { next }
    /^grpc_server_started_total/ { requests += $NF; counted = 1 }
    /^grpc_server_handled_total/ { requests -= $NF }
    /^etcd_server_proposals_pending / { proposals = $NF + 0 }
    /^process_/ { complete = counted }
    END { exit !complete ? 2 : (requests != 0 || proposals != 0) }'
}

close_streams_once_idle() (
  exec </dev/null >/dev/null 2>&1
  # Work inside /proc/PID, which stays tied to this process even if its PID is reused.
  cd "/proc/$1" && listeners=$(own_listeners) || exit 0
  case $listeners in *":$3 "*) ;; *) exit 0 ;; esac
  set -f
  tries=0
  while [ $((tries += 1)) -le 100 ] && sleep 0.05 && [ -e exe ]; do
    heard=$(ss -Htn state listening) || break
    # etcd stops its listeners one after the other.
    open='' closed=''
    for listener in $listeners; do
      case $heard in *" $listener "*) open="$open $listener" ;; *) closed="$closed $listener" ;; esac
    done
    [ -n "$closed" ] || continue
    metrics_page "$2" "$3" | only_streams_left
    case $? in 0) ;; 1) continue ;; *) break ;; esac
    # A request counts as answered before its response has reached the client.
    sleep 0.3
    for listener in $closed; do
      case $listener in 0.0.0.0:* | '[::]:'*) listener="*:${listener##*:}" ;; esac
      [ ! -e exe ] || ss -K -Htn state established src "$listener"
    done
    listeners=$open
  done &
)
