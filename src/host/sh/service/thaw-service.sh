# Resumes the suspended process of a service. Argument: the service.

. lib/property.sh
. lib/thaw.sh
pid=$(service_property "$1" MainPID)
is_suspended "$pid" || exit 0
thaw_cgroups "$1" "$(each_freezer "$pid" printf '%s\n')"
kill -s CONT "$pid"
for _ in 1 2 3 4 5; do
  is_suspended "$pid" || exit 0
  sleep 0.2
done
echo "process $pid is still suspended; its slice may be frozen" >&2
exit 1
