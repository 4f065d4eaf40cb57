# `serving SERVICE STATE-FOLDER` prints the service that runs the member. While a service is being renamed,
# that is the former one as long as the new one has no unit. `renamed` has that name, then the unit's path.

serving() {
  if [ -f "$2/renamed" ] && { IFS= read -r _former && IFS= read -r _unit; } <"$2/renamed" && [ ! -e "$_unit" ]
  then printf '%s\n' "$_former"
  else printf '%s\n' "$1"
  fi
}
