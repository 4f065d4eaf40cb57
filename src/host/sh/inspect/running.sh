# Prints a member's certificate, CA, command line, environment, sockets and start time. Starts few processes,
# because every health check runs it.
# Arguments: service, certificate, CA, unit, the action's state directory.

. lib/running-rows.sh
