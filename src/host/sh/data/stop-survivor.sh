# Stops the surviving member of a cluster that has lost its quorum, before force-new-cluster.sh restarts it
# alone. Argument: service.

. lib/dependents.sh
# Wait for any force-new-cluster.sh that an interrupted run left running, by taking its lock.
exec 9>>"/run/etcd-deploy-force-$1.lock"
flock 9 && record_dependents "$1" && systemctl stop -- "$1.service"
