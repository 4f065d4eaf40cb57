# `current_service SERVICE STATE-DIRECTORY` prints the name of the service that runs the member. While the
# service is being renamed, that is the old name until the new unit file exists. The file `renamed` has the
# old name on its first line, and the path of the new unit on its second.

current_service() {
  if [ -f "$2/renamed" ] && { IFS= read -r _old_service && IFS= read -r _new_unit_file; } <"$2/renamed" && [ ! -e "$_new_unit_file" ]
  then printf '%s\n' "$_old_service"
  else printf '%s\n' "$1"
  fi
}
