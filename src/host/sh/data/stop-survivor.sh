# Stops the member that force-new-cluster.sh will start again. Argument: service.

. lib/dependents.sh
# That script may still be running for a run that died.
exec 9>>"/run/etcd-deploy-force-$1.lock"
flock 9 && note_dependents "$1" && systemctl stop -- "$1.service"
