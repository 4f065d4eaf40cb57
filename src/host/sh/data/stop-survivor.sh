# Stops the member that force-new-cluster.sh will start again. Argument: service.

. lib/dependents.sh
# An interrupted run may have left force-new-cluster.sh running.
exec 9>>"/run/etcd-deploy-force-$1.lock"
flock 9 && note_dependents "$1" && systemctl stop -- "$1.service"
