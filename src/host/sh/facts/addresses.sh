# Prints `address ADDRESS` for each address of the host, and `address ADDRESS/PREFIX` for each further range
# that it can bind: by a local route, as for a cloud's load balancer, or by ip_nonlocal_bind. Prints nothing
# if `ip` fails, or if there are hundreds of addresses, as with kube-proxy's IPVS.

ip -o address show 2>/dev/null | (
  set --
  while [ $# -le 256 ] && read -r _ _ family address _; do
    case $family in inet*) set -- "$@" "${address%%/*}" ;; esac
  done
  [ $# -gt 0 ] && [ $# -le 256 ] || exit 0
  for address; do print_row address "$address"; done
  ip -4 route show table local 2>/dev/null | while read -r route_type address details; do
    [ "$route_type" = local ] || continue
    case $address in
      default) print_row address 0.0.0.0/0 ;;
      */*) print_row address "$address" ;;
      *) case $details in *'proto kernel'*) ;; *) print_row address "$address/32" ;; esac ;;
    esac
  done
  for family in ipv4=0.0.0.0/0 ipv6=::/0; do
    nonlocal=0
    { read -r nonlocal <"/proc/sys/net/${family%=*}/ip_nonlocal_bind"; } 2>/dev/null
    [ "$nonlocal" != 1 ] || print_row address "${family#*=}"
  done
)
