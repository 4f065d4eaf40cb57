# `serving SERVICE STATE-DIRECTORY` prints the service that runs the member. During a rename, that is the old
# service until the new unit exists. The file `renamed` has the old name, then the path of the new unit.

serving() {
  if [ -f "$2/renamed" ] && { IFS= read -r _former && IFS= read -r _unit; } <"$2/renamed" && [ ! -e "$_unit" ]
  then printf '%s\n' "$_former"
  else printf '%s\n' "$1"
  fi
}
