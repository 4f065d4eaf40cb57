# Parses units and environment files as systemd does. It reads the files on disk, not what systemd has loaded,
# because this action reloads systemd before every start. SERVICE is a unit's name without `.service`.

. lib/property.sh

# `drop_ins SERVICE [PATH...]` prints the drop-ins of a service in the order in which systemd applies them.
# Among files with the same name, the most specific wins (systemd.unit(5)). The extra paths have the lowest
# precedence.
drop_ins() {
  drop_names=$1 drop_stem=${1%%@*} drop_files=
  drop_roots='/run/systemd/system /run/systemd/generator /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system'
  case $1 in *@*) drop_names="$drop_names $drop_stem@" ;; esac
  while [ "$drop_stem" != "${drop_stem%-*}" ]; do
    drop_stem=${drop_stem%-*} drop_names="$drop_names $drop_stem-"
  done
  for drop_root in "$units" $drop_roots; do
    for drop_name in $drop_names; do note_drop_ins "$drop_root/$drop_name.service.d"/*.conf; done
  done
  for drop_root in "$units" $drop_roots; do note_drop_ins "$drop_root/service.d"/*.conf; done
  shift
  note_drop_ins "$@"
  [ -z "$drop_files" ] || printf %s "$drop_files" | LC_ALL=C sort -s -u -t '	' -k 1,1 |
    while IFS='	' read -r _ drop_file; do
      # Skip a drop-in that is a symlink to /dev/null. It only masks other drop-ins with the same name.
      [ ! -f "$drop_file" ] || printf '%s\n' "$drop_file"
    done
}
note_drop_ins() { # PATH...
  for drop_file; do
    [ ! -e "$drop_file" ] || drop_files="$drop_files${drop_file##*/}	$drop_file
"
  done
}

# `specifier SERVICE LETTER` sets `$meaning` to what a specifier stands for in a system service
# (systemd.unit(5), SPECIFIERS). Fails for an unknown specifier.
specifier() {
  meaning=${1%%@*}
  case $2 in
    n) meaning=$1.service ;;
    N) meaning=$1 ;;
    p | P) ;;
    j | J) meaning=${meaning##*-} ;;
    i | I) case $1 in *@*) meaning=${1#*@} ;; *) meaning= ;; esac ;;
    f) meaning=-${1#*@} ;;
    H) read -r meaning </proc/sys/kernel/hostname ;;
    l) read -r meaning </proc/sys/kernel/hostname && meaning=${meaning%%.*} ;;
    m) read -r meaning </etc/machine-id ;;
    q) meaning=$(value_in /etc/machine-info PRETTY_HOSTNAME) && [ -n "$meaning" ] || specifier "$1" l ;;
    b) meaning=$(tr -d - </proc/sys/kernel/random/boot_id) ;;
    v) meaning=$(uname -r) ;;
    a) meaning=$(uname -m | sed 's/x86_64/x86-64/; s/aarch64/arm64/; s/ppc64le/ppc64-le/') ;;
    o) meaning=$(value_in /etc/os-release ID) ;;
    w) meaning=$(value_in /etc/os-release VERSION_ID) ;;
    W) meaning=$(value_in /etc/os-release VARIANT_ID) ;;
    B) meaning=$(value_in /etc/os-release BUILD_ID) ;;
    M) meaning=$(value_in /etc/os-release IMAGE_ID) ;;
    A) meaning=$(value_in /etc/os-release IMAGE_VERSION) ;;
    y) meaning=$(property "$1" FragmentPath) ;;
    Y) meaning=$(property "$1" FragmentPath) meaning=${meaning%/*} ;;
    s) meaning=/bin/sh ;;
    h) meaning=/root ;;
    u | g) meaning=root ;;
    U | G) meaning=0 ;;
    C) meaning=/var/cache ;;
    D) meaning=/usr/share ;;
    E) meaning=/etc ;;
    L) meaning=/var/log ;;
    S) meaning=/var/lib ;;
    t) meaning=/run ;;
    T) meaning=/tmp ;;
    V) meaning=/var/tmp ;;
    d) meaning=/run/credentials/$1.service ;;
    *) return 1 ;;
  esac || return
  case $2,$meaning in [PJIf],*[-\\]*) meaning=$(systemd-escape --unescape -- "$meaning") ;; esac
}
value_in() { [ ! -f "$1" ] || sed -n "s/^$2=//p" "$1" | tr -d "\"'"; } # PATH NAME

# `each_specifier TEXT COMMAND...` runs the command for each piece of a text, with two more arguments: the
# letter of the specifier that begins the piece, or nothing, and the rest. `%%` stays in the rest.
each_specifier() (
  spec_text=$1 spec_is_plain=yes IFS=%
  shift
  set -f
  # Append a separator, so that field splitting keeps an empty last field.
  spec_text=$spec_text%
  for spec_piece in $spec_text; do
    if [ "$spec_is_plain" = yes ]; then "$@" '' "$spec_piece"; spec_is_plain=no
    elif [ -z "$spec_piece" ]; then "$@" '' %%; spec_is_plain=yes
    else "$@" "${spec_piece%"${spec_piece#?}"}" "${spec_piece#?}"; fi
  done
)

# `with_specifiers SERVICE TEXT` prints a text with its specifiers expanded. `%%` stays.
with_specifiers() {
  case $2 in *%*) each_specifier "$2" print_expanded "$1" ;; *) printf %s "$2" ;; esac
}
print_expanded() { # SERVICE LETTER REST
  specifier "$1" "$2" || meaning=${2:+%$2}
  printf %s "$meaning$3"
}

# `environment_path SERVICE VALUE` prints the path or the pattern in a value of EnvironmentFile=.
environment_path() {
  case $2 in *%*) with_specifiers "$1" "${2#-}" | sed 's/%%/%/g' ;; *) printf %s "${2#-}" ;; esac
}

# `assignments PATH NAMES` prints `LINE:NAME=VALUE` for the variables of an environment file whose names match
# the regular expression (systemd src/basic/env-file.c). Continued lines are joined; quotes and other escapes
# stay. A quoted value is cut at the first newline, because an unclosed quote could expose the secrets after
# it.
assignments() {
  head -c 65536 -- "$1" | LC_ALL=C awk -v wanted="^($2)\$" '
    function finish() {
      if (state != "name" && state != "comment" && name ~ wanted) print first ":" name "=" value
      state = "name"; name = value = ""; is_cut = is_joined = 0
    }
    function add(text) {
      if (!is_cut) value = value (is_joined && text ~ /^[ \t"\047]$/ ? "\\" : "") text
      is_joined = 0
    }
    function continues_comments(  heading, words) {
      if (release == "") { "systemctl --version" | getline heading; split(heading, words, " "); release = words[2] + 0 }
      return release < 254
    }
    BEGIN { state = "name" }
    {
      line = $0 "\n"; size = length(line)
      for (at = 1; at <= size; at++) {
        sign = substr(line, at, 1); is_end = sign == "\n" || sign == "\r"
        if (state == "name") {
          if (is_end) name = ""
          else if (name == "" && sign ~ /[#;]/) state = "comment"
          else if (sign == "=") { sub(/[ \t]+$/, "", name); first = NR; state = "start" }
          else if (name != "" || sign !~ /[ \t]/) name = name sign
        } else if (sign == "\\" && state != "\047") {
          escaped = substr(line, ++at, 1)
          if (escaped != "\n") add(sign escaped)
          else if (state == "start") is_joined = 1
          else if (state == "comment" && !continues_comments()) finish()
          if (state == "start") state = "bare"
        } else if (state == "\"" || state == "\047") {
          if (sign == "\n") is_cut = 1
          add(sign)
          if (sign == state) state = "start"
        } else if (is_end) finish()
        else if (state != "start") add(sign)
        else if (sign !~ /[ \t]/) { state = sign ~ /["\047]/ ? sign : "bare"; add(sign) }
      }
    }
    END { finish() }'
}
