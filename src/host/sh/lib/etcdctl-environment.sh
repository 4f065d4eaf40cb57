# The only environment that etcdctl gets. An ETCDCTL_ variable next to its flag is an error
# (etcdctl/ctlv3/command/global.go), and a proxy variable would redirect the call. GOGC is raised because most
# calls end before garbage collection pays off.

with_environment='env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root ETCDCTL_API=3 GOGC=400'
