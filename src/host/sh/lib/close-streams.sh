# `close_streams_once_idle PID METRICS-ADDRESS METRICS-PORT` shortens the shutdown of an etcd. In the
# background, it closes the clients' connections once only watches and lease renewals are left on them.
#
# After SIGTERM, etcd closes a client listener and refuses new requests there. It then waits for the open
# requests, for 5 s plus twice the election timeout, and cuts off the rest (server/embed/etcd.go, Close and
# stopServers). A watch never ends by itself, so a single watch makes etcd wait for the whole time. Clients
# resume their streams no matter who closes the connection, and etcd continues its normal shutdown. Some
# releases, such as 3.5.16, cut off all requests at once (server/embed/serve.go, serve).
#
# Nothing is closed unless the metrics show that every other request was answered, and the sockets show that
# the answers were delivered. etcd serves its metrics until it stops waiting. Without metrics, CAP_NET_ADMIN
# or CONFIG_INET_DIAG_DESTROY, etcd waits as usual.

. lib/metrics-page.sh

# Prints the local ADDRESS:PORT of each TCP socket of the process whose /proc directory is the current one.
own_sockets() { # STATE
  # shellcheck disable=SC2012 # one process for all links
  { ls -l fd; ss -Htne state "$1"; } | awk '
    $NF ~ /^socket:/ { own[$NF] = 1 }
    match($0, /ino:[0-9]+/) && ("socket:[" substr($0, RSTART + 4, RLENGTH - 4) "]") in own { printf " %s ", $3 }'
}

# Reads a sample on stdin: the metrics, then the output of `ss -i`. Exits with 0 if only endless streams are
# open, with 1 if another request may be, and with 2 if the metrics are incomplete. Writes through the v2 API
# count only as pending proposals.
#
# A stopping etcd ends each connection once it has nothing more to send there. So if connections outnumber
# streams, one may still wait for an answer. The JSON gateway's connection to etcd itself does not count.
#
# 3.6.0 to 3.6.5 export the gRPC counters of only one client listener (server/etcdserver/api/v3rpc/grpc.go,
# Server). etcd_server_client_requests_total covers all listeners, and so reveals what those counters miss.
only_streams_left() { # [ETCD'S OWN SOCKETS]
  awk -v own="${1-}" '
    /^grpc_server_(started|handled)_total/ {
      change = /^grpc_server_started/ ? $NF : -$NF
      if (/grpc_method="(Watch|LeaseKeepAlive|Observe)"/) streams += change; else requests += change
    }
    /^grpc_server_started_total/ { missed_requests -= $NF; has_grpc_counters = 1 }
    /^etcd_server_client_requests_total/ { missed_requests += $NF }
    /^etcd_server_version.*"3\.6\.[0-5]["-]/ { counts_one_listener = 1 }
    /^etcd_debugging_store_watchers / { streams += $NF }
    /^etcd_server_proposals_pending / { proposals = $NF + 0 }
    # The metrics are sorted by name, so process_* shows that all of the above have arrived.
    /^process_/ { is_complete = has_grpc_counters }
    /^[0-9]/ { sub(/.*:/, ":", $4); if (!index(own, $4 " ")) connections++ }
    END {
      if (!is_complete) exit 2
      exit requests != 0 || proposals != 0 || connections > streams || (counts_one_listener && missed_requests != 0)
    }'
}

# Succeeds if no answer is in transit. etcd counts a request as handled before it sends the answer, and keeps
# what the socket or the HTTP/2 flow control of the client does not accept yet. So an empty send queue proves
# nothing, and the queue of a busy watch may never be empty. Two samples must show that:
# - clients have acknowledged all that was written by the first sample;
# - no send queue holds half of the initial flow control window, which is 64 KiB;
# - the connections have carried no more than the messages that etcd has encoded in between. The JSON gateway
#   sends each message twice, the second time in base64 and with field names, so three times the size plus 400
#   bytes is allowed for a message. Up to 1024 bytes on a connection are ignored as pings.
# These samples miss an answer that is completely stalled. Only the count of connections can reveal one.
answers_delivered() { # EARLIER LATER
  printf '%s\n' "$1" later "$2" | awk '
    function counter(name) { return match($0, " " name ":[0-9]+") ? substr($0, RSTART + length(name) + 2) + 0 : 0 }
    # Negate the sum of the earlier sample, so that adding the later one gives the difference.
    $0 == "later" { later = 1; byte_allowance = -byte_allowance }
    /^etcd_network_client_grpc_sent_bytes_total / { byte_allowance += 3 * $NF }
    /^grpc_server_msg_sent_total/ { byte_allowance += 400 * $NF }
    /^[0-9]/ { queued = $2 + 0; socket = $3 " " $4 }
    /^\t/ {
      acked = counter("bytes_acked")
      total = acked + queued + counter("bytes_received")
      if (!later) { written[socket] = acked + queued; earlier[socket] = total; next }
      if (acked < written[socket] || queued >= 32768) in_transit = 1
      if (total - earlier[socket] > 1024) carried += total - earlier[socket]
    }
    END { exit in_transit || carried > byte_allowance }'
}

each_connection() { # OPTION LISTENER...: describes (-i) or closes (-K) the listeners' connections
  option=$1
  shift
  for listener; do
    case $listener in 0.0.0.0:* | '[::]:'*) listener="*:${listener##*:}" ;; esac
    [ -e exe ] && ss "$option" -Htn state established src "$listener" || return
  done
}

# shellcheck disable=SC2086 # lists of listeners
close_streams_once_idle() (
  exec </dev/null >/dev/null 2>&1
  # Work inside /proc/PID, which stays tied to this process even if its PID is reused. The link `exe` there
  # exists only while the process is alive.
  cd "/proc/$1" && listeners=$(own_sockets listening) || exit 0
  case $listeners in *":$3 "*) ;; *) exit 0 ;; esac
  own_connections=$(own_sockets established)
  set -f
  tries=0 earlier_sample=''
  while [ $((tries += 1)) -le 100 ] && sleep 0.05 && [ -e exe ]; do
    listening=$(ss -Htn state listening) || break
    # etcd stops its listeners one after the other.
    open='' closed=''
    for listener in $listeners; do
      case $listening in *" $listener "*) open="$open $listener" ;; *) closed="$closed $listener" ;; esac
    done
    [ -n "$closed" ] || continue
    # Samples must be further apart than the pauses in a transfer. The sleep runs while the sample is taken.
    sleep 0.15 &
    sample=$(metrics_page "$2" "$3"; each_connection -i $closed) || break
    printf '%s\n' "$sample" | only_streams_left "$own_connections"
    case $? in 0) ;; 1) continue ;; *) break ;; esac
    if [ -n "$earlier_sample" ] && answers_delivered "$earlier_sample" "$sample"; then
      each_connection -K $closed
      listeners=$open earlier_sample=''
    else
      earlier_sample=$sample
      wait
    fi
  done &
)
