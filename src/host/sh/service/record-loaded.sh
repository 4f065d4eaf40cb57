# Records the checksums of the files that a running member has loaded.
# Arguments: state directory, service, unit directory, then the files that etcd reads only at its start.

. lib/record-loaded.sh
