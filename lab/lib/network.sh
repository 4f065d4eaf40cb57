# The network of a lab. Its hosts are connected by a bridge in a separate network namespace, so that the
# firewall rules of the machine that runs the lab do not apply to traffic between hosts. The interface
# `edl<index>` connects that machine to the bridge, where <index> is the lab's number. The interface `ve<n>`
# in the bridge's namespace connects host n.

# Reserves a lab index by creating the network namespace with that name.
network_claim() {
  local index error
  exec 8>/run/etcd-deploy-lab.lock
  flock 8
  for index in $(seq 1 250); do
    if ! ip link show "edl$index" >/dev/null 2>&1 && [ ! -e "/run/netns/edl$index" ]; then
      error=$(ip netns add "edl$index" 2>&1) || die "cannot create a network namespace: $error"
      INDEX=$index
      echo "$index" >"$LAB_DIR/index"
      break
    fi
  done
  exec 8>&-
  [ -n "$INDEX" ] || die "all 250 lab networks are in use; see: lab/lab list"
}

network_address() { echo "10.231.$INDEX.$((10 + $1))"; }
network_address6() { echo "fd00:ed1:$INDEX::$((10 + $1))"; }
gateway_address() { echo "10.231.$INDEX.1"; }
gateway_address6() { echo "fd00:ed1:$INDEX::1"; }

# If this machine's kernel has no IPv6, neither do the hosts.
ipv6_is_here() { [ -e /proc/net/if_inet6 ]; }

network_up() {
  local switch=edl$INDEX
  ip -n "$switch" link set lo up
  ip -n "$switch" link add br0 type bridge
  ip -n "$switch" link set br0 up
  ip link add "$switch" type veth peer name machine netns "$switch"
  ip -n "$switch" link set machine master br0 up
  [ ! -e "/proc/sys/net/ipv6/conf/$switch/disable_ipv6" ] || echo 0 >"/proc/sys/net/ipv6/conf/$switch/disable_ipv6"
  ip address add "$(gateway_address)/24" dev "$switch"
  ! ipv6_is_here || ip address add "$(gateway_address6)/64" dev "$switch" nodad
  ip link set "$switch" up
}

network_add_host() {
  local switch=edl$INDEX space=edl$INDEX-$1
  ip netns add "$space"
  ip -n "$switch" link add "ve$1" type veth peer name eth0 netns "$space"
  ip -n "$switch" link set "ve$1" master br0 up
  ip -n "$space" link set lo up
  ip -n "$space" address add "$(network_address "$1")/24" dev eth0
  ! ipv6_is_here || ip -n "$space" address add "$(network_address6 "$1")/64" dev eth0 nodad
  ip -n "$space" link set eth0 up
  ip -n "$space" route add default via "$(gateway_address)"
}

network_cut() { ip -n "edl$INDEX" link set "ve$1" down; }
network_mend() { ip -n "edl$INDEX" link set "ve$1" up; }

# Limits a host's inbound bandwidth to a rate such as 8mbit. 0 removes the limit.
network_slow() {
  if [ "$2" = 0 ]; then
    tc -n "edl$INDEX" qdisc delete dev "ve$1" root 2>/dev/null || true
  else
    tc -n "edl$INDEX" qdisc replace dev "ve$1" root tbf rate "$2" burst 64kb latency 400ms
  fi
}

# network_close HOST MODE NUMBER [self]: sets up `lab firewall`, which never blocks this machine (the client).
network_close() {
  local rule itself='iif lo accept'
  case $2 in
    drop) rule="tcp dport $3 drop" ;;
    # Reject as firewalld does, so that the other side sees "no route to host".
    reject) rule="tcp dport $3 reject with icmpx type admin-prohibited" ;;
    drop-new) rule="tcp dport $3 tcp flags & (syn | ack) == syn drop" ;;
    drop-over) rule="meta length > $3 drop" ;;
  esac
  [ -z "${4:-}" ] || itself=""
  packages_need nft nftables
  touch "$(host_dir "$1")/firewall"
  ip netns exec "edl$INDEX-$1" nft -f - <<TEXT
table inet lab {
  chain input {
    type filter hook input priority 0; policy accept;
    $itself
    ip saddr $(gateway_address) accept
    ip6 saddr $(gateway_address6) accept
    $rule
  }
}
TEXT
}

# fault_nat HOST ADDRESS: simulates NAT without hairpinning. The other hosts reach HOST at ADDRESS and see its
# connections come from ADDRESS, but HOST cannot reach itself there. The translation rules are installed on
# the other hosts, so the machine that runs the lab still reaches HOST at its real address.
fault_nat() {
  [ $# -eq 2 ] || die "usage: nat HOST ADDRESS"
  local other inside
  inside=$(network_address "$1")
  packages_need nft nftables
  for other in $(host_numbers); do
    [ "$other" != "$1" ] || continue
    touch "$(host_dir "$other")/firewall"
    ip netns exec "edl$INDEX-$other" nft -f - <<TEXT
table ip nat$1 {
  chain output {
    type nat hook output priority -100;
    ip daddr $2 dnat to $inside
  }
  chain input {
    type nat hook input priority 100;
    ip saddr $inside snat to $2
  }
}
TEXT
  done
}

network_open() {
  [ -e "$(host_dir "$1")/firewall" ] || return 0
  ip netns exec "edl$INDEX-$1" nft flush ruleset
  rm "$(host_dir "$1")/firewall"
}

# Resets a host's network: removes the addresses, routes and rules that were added since its creation.
network_restore() {
  local address rule space=edl$INDEX-$1
  network_mend "$1"
  network_slow "$1" 0
  network_open "$1"
  kind_network "$1"
  ip -n "$space" route flush type blackhole
  # The kernel's default rules are 0, 32766 and 32767.
  for rule in $(ip -n "$space" rule | awk -F: '$1 > 0 && $1 < 32766 { print $1 }'); do
    ip -n "$space" rule delete pref "$rule"
  done
  for address in $(ip -n "$space" -o -4 address show dev eth0 | awk '{ print $4 }'); do
    [ "$address" = "$(network_address "$1")/24" ] || ip -n "$space" address delete "$address" dev eth0
  done
  # A host that lost its address has lost its routes too.
  ip -n "$space" address replace "$(network_address "$1")/24" dev eth0
  ip -n "$space" route replace default via "$(gateway_address)"
}

network_down() {
  local space
  ip link delete "edl$INDEX" 2>/dev/null || true
  for space in $(ip netns list | awk -v lab="edl$INDEX" '$1 == lab || index($1, lab "-") == 1 { print $1 }'); do
    ip netns delete "$space"
  done
}
