# `$clean_env` is the command prefix that gives etcdctl a fixed environment. etcdctl fails if both a flag and
# its ETCDCTL_ variable are set (etcdctl/ctlv3/command/global.go), and a proxy variable would redirect the
# call. GOGC is raised because most calls end before garbage collection pays off.

clean_env='env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root ETCDCTL_API=3 GOGC=400'
