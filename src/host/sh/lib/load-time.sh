# Prints the row `loaded-by SECONDS`, and sets `$loaded_by`: the time by which the etcd of `$service` had read
# the files that it reads only at its start. A file that changed later counts as not loaded. Needs the
# `$start_epoch` of lib/process-start-time.sh.
#
# That is the time at which etcd reported that it was ready, but at most two seconds after its start: a member
# can wait long for its peers, and the start is known only to the second, from a boot time that varies by one.
# Only a unit of Type=notify has the time of readiness, and old releases of systemd cannot print it precisely.

loaded_by=0.0
if [ -n "${start_epoch-}" ]; then
  loaded_by=$((start_epoch + 2)).999999000
  ready=$(timeout 4 systemctl show --timestamp=us+utc -p Type,ActiveEnterTimestamp -- "$service.service" 2>/dev/null </dev/null)
  case $ready in *Type=notify*) ready=${ready#*ActiveEnterTimestamp=* } ;; *) ready= ;; esac
  case $ready in *.*\ UTC*)
    # The date of uutils drops the fraction, so the microseconds are taken from systemd's text.
    ready=${ready%% UTC*}
    ready=$(date -u -d "${ready%.*}" +%s 2>/dev/null).${ready##*.}000 &&
      [ "${ready%.*}" -ge "$start_epoch" ] && [ "${ready%.*}" -le "${loaded_by%.*}" ] && loaded_by=$ready ;;
  esac
  printf 'loaded-by\t%s\n' "$loaded_by"
fi
