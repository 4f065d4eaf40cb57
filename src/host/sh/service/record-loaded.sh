# Records the checksums of the files that a running member has loaded.
# Arguments: state directory, service, unit directory, then the files that etcd reads only at its start.
# The file `.SERVICE.loaded` next to the state directory gets the InvocationID, then the output of sha256sum.

. lib/record-loaded.sh
