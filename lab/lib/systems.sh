# Support for labs whose hosts run different operating systems. SYSTEMS lists names of host kinds (kind.sh),
# such as debian-11, which are assigned to the hosts round-robin. A host takes only the root file system image
# and the changes to its disk from the kind that it is assigned. The SSH user, the network and the type of
# disk still come from the kind of the whole lab.

# Loads the requested systems, or else those of the running lab. Most labs have none.
systems_load() {
  local has="" system
  if lab_is_up; then
    [ ! -f "$LAB_DIR/systems" ] || has=$(<"$LAB_DIR/systems")
    [ "${SYSTEMS:-$has}" = "$has" ] || die "lab '$LAB' is up with other systems than $SYSTEMS; take it down, or choose another name"
  fi
  SYSTEMS=${SYSTEMS:-$has}
  [ -z "$SYSTEMS" ] || [ -z "$KIND_SUITE" ] || die "the kind $KIND has a system of its own"
  for system in $SYSTEMS; do
    [[ $system =~ ^(bash|debian-1[123])$ ]] || die "'$system' cannot be mixed; the systems are: debian-11 debian-12 debian-13 bash"
  done
}

# with_system SYSTEM CMD...: runs CMD with the settings of that kind instead of the lab's.
with_system() (
  # shellcheck source=/dev/null
  . "$LAB_HOME/lib/kind.sh"
  KIND=$1
  # shellcheck source=/dev/null
  [ "$KIND" = "$USUAL_KIND" ] || . "$LAB_HOME/kinds/$KIND.sh"
  "${@:2}"
)

# each_system CMD...: runs CMD for each of the systems, or else for the lab's kind.
each_system() {
  local system
  [ -n "$SYSTEMS" ] || "$@"
  for system in $SYSTEMS; do with_system "$system" "$@"; done
}

# in_turn NUMBER WORD...: prints the NUMBERth WORD, counting from 1, to assign values to hosts round-robin. If
# NUMBER is greater than the number of words, the list repeats.
in_turn() { echo "${*:2 + ($1 - 1) % ($# - 1):1}"; }

# with_system_of NUMBER CMD...: runs CMD for the system of this host, if the lab has systems.
# shellcheck disable=SC2086 # one word per system is meant
with_system_of() { [ -z "$SYSTEMS" ] || with_system "$(in_turn "$1" $SYSTEMS)" "${@:2}"; }

# Prints a host's read-only root file system.
host_base() {
  local bases
  mapfile -t bases <"$LAB_DIR/base"
  in_turn "$1" "${bases[@]}"
}

systems_build() {
  [ -z "$SYSTEMS" ] || kind_tools
  each_system kind_build
}
