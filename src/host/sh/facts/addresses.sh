# Prints `address ADDRESS` for each address of the host, and `address ADDRESS/PREFIX` for each further range
# that it can bind: by a local route, as for a cloud's load balancer, or by ip_nonlocal_bind. Prints nothing
# if that is unknown, or if there are hundreds, as with kube-proxy's IPVS.

bindable='' counted=0
while read -r _ _ family address _; do
  case $family in inet*) bindable="$bindable ${address%%/*}" counted=$((counted + 1)) ;; esac
  [ $counted -le 256 ] || break
done <<EOF
$(ip -o address show 2>/dev/null)
EOF
if [ $counted -gt 0 ] && [ $counted -le 256 ]; then
  while read -r sort address about; do
    [ "$sort" = local ] || continue
    case $address in
      default) bindable="$bindable 0.0.0.0/0" ;;
      */*) bindable="$bindable $address" ;;
      *) case $about in *'proto kernel'*) ;; *) bindable="$bindable $address/32" ;; esac ;;
    esac
  done <<EOF
$(ip -4 route show table local 2>/dev/null)
EOF
  for family in ipv4=0.0.0.0/0 ipv6=::/0; do
    nonlocal=0
    { read -r nonlocal <"/proc/sys/net/${family%=*}/ip_nonlocal_bind"; } 2>/dev/null
    [ "$nonlocal" != 1 ] || bindable="$bindable ${family#*=}"
  done
  for address in $bindable; do say address "$address"; done
fi
