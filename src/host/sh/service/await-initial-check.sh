# Waits until an etcd that was just started is past its initial check for corruption, or has ended.
# Arguments: service, seconds.
#
# Only etcd's log shows this, because the peer port accepts connections from the start. If the member logs
# elsewhere or logs only warnings, wait five seconds instead.

. lib/property.sh

start_time=$(date +%s)
while waited=$(($(date +%s) - start_time)) && [ $waited -lt "$2" ]; do
  case $(service_property "$1" SubState) in
    start* | running)
      case $(journalctl --quiet --output=cat "_SYSTEMD_INVOCATION_ID=$(service_property "$1" InvocationID)" 2>/dev/null) in
        *'starting etcd server'* | *'starting server...'*) break ;;
        *'"level":"info"'* | *' I | '*) ;;
        *) [ $waited -lt 5 ] || break ;;
      esac ;;
    auto-restart*) break ;;
    # Keep waiting if a start is queued, or has begun since the service's state was read.
    *) case $(service_property "$1" Job),$(service_property "$1" ActiveState) in [1-9]* | *,activ*) ;; *) break ;; esac ;;
  esac
  sleep 0.1
done
