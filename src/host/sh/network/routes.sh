# Prints `route TO FROM` for each IP address in the arguments, with the address from which this host would
# connect there. Sends nothing.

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
