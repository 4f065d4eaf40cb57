# Prints a member's certificate, CA, command line, environment, sockets and start time. Starts few processes,
# because every health check runs it.
# Arguments: service, certificate, CA, unit, and the parent of the services' state directories.

. lib/running-rows.sh
