# Prints a member's certificate, CA, command line, environment, sockets and start time. Starts few processes,
# because every health check runs it.
# Arguments: service, certificate, CA, unit, and the parent of the services' state directories.
# The tab-separated rows are described in lib/running-rows.sh, which also reports unfinished operations.

. lib/running-rows.sh
