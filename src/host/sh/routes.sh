# Prints `address ADDRESS` for each address of this host, and `route TO FROM` for each IP address in the
# arguments, with the address from which this host would connect there. Sends nothing.

ip -o address show 2>/dev/null | while read -r _ _ family address _; do
  case $family in inet*) echo "address ${address%%/*}" ;; esac
done
for to; do
  route=$(ip -o route get "$to" 2>/dev/null)
  case $route in
    local\ *) ;;
    *' src '*)
      from=${route#* src }
      echo "route $to ${from%% *}"
      ;;
  esac
done
