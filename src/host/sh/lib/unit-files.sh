# Parses units and environment files as systemd does. It reads the files on disk, not what systemd has loaded,
# because etcd-deploy reloads systemd before every start. SERVICE is a unit's name without `.service`. The
# including script sets `$unit_dir`, normally to /etc/systemd/system.

. lib/property.sh

# `drop_ins SERVICE [PATH...]` prints the drop-ins of a service in the order in which systemd applies them.
# Among files with the same name, the most specific wins (systemd.unit(5)). The extra paths rank lowest.
drop_ins() {
  drop_in_names=$1 drop_in_stem=${1%%@*} drop_in_files=
  drop_in_roots='/run/systemd/system /run/systemd/generator /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system'
  case $1 in *@*) drop_in_names="$drop_in_names $drop_in_stem@" ;; esac
  while [ "$drop_in_stem" != "${drop_in_stem%-*}" ]; do
    drop_in_stem=${drop_in_stem%-*} drop_in_names="$drop_in_names $drop_in_stem-"
  done
  for drop_in_root in "$unit_dir" $drop_in_roots; do
    for drop_in_name in $drop_in_names; do collect_drop_ins "$drop_in_root/$drop_in_name.service.d"/*.conf; done
  done
  for drop_in_root in "$unit_dir" $drop_in_roots; do collect_drop_ins "$drop_in_root/service.d"/*.conf; done
  shift
  collect_drop_ins "$@"
  [ -z "$drop_in_files" ] || printf %s "$drop_in_files" | LC_ALL=C sort -s -u -t '	' -k 1,1 |
    while IFS='	' read -r _ drop_in_file; do
      # Skip a drop-in that is a symlink to /dev/null. It only masks other drop-ins with the same name.
      [ ! -f "$drop_in_file" ] || printf '%s\n' "$drop_in_file"
    done
}
collect_drop_ins() { # PATH...
  for drop_in_file; do
    [ ! -e "$drop_in_file" ] || drop_in_files="$drop_in_files${drop_in_file##*/}	$drop_in_file
"
  done
}

# `expand_specifier SERVICE LETTER` sets `$expansion` to what a specifier stands for in a system service
# (systemd.unit(5), SPECIFIERS). Fails for an unknown specifier.
expand_specifier() {
  expansion=${1%%@*}
  case $2 in
    n) expansion=$1.service ;;
    N) expansion=$1 ;;
    p | P) ;;
    j | J) expansion=${expansion##*-} ;;
    i | I) case $1 in *@*) expansion=${1#*@} ;; *) expansion= ;; esac ;;
    f) expansion=-${1#*@} ;;
    H) read -r expansion </proc/sys/kernel/hostname ;;
    l) read -r expansion </proc/sys/kernel/hostname && expansion=${expansion%%.*} ;;
    m) read -r expansion </etc/machine-id ;;
    q) expansion=$(value_in /etc/machine-info PRETTY_HOSTNAME) && [ -n "$expansion" ] || expand_specifier "$1" l ;;
    b) expansion=$(tr -d - </proc/sys/kernel/random/boot_id) ;;
    v) expansion=$(uname -r) ;;
    a) expansion=$(uname -m | sed 's/x86_64/x86-64/; s/aarch64/arm64/; s/ppc64le/ppc64-le/') ;;
    o) expansion=$(value_in /etc/os-release ID) ;;
    w) expansion=$(value_in /etc/os-release VERSION_ID) ;;
    W) expansion=$(value_in /etc/os-release VARIANT_ID) ;;
    B) expansion=$(value_in /etc/os-release BUILD_ID) ;;
    M) expansion=$(value_in /etc/os-release IMAGE_ID) ;;
    A) expansion=$(value_in /etc/os-release IMAGE_VERSION) ;;
    y) expansion=$(service_property "$1" FragmentPath) ;;
    Y) expansion=$(service_property "$1" FragmentPath) expansion=${expansion%/*} ;;
    s) expansion=/bin/sh ;;
    h) expansion=/root ;;
    u | g) expansion=root ;;
    U | G) expansion=0 ;;
    C) expansion=/var/cache ;;
    D) expansion=/usr/share ;;
    E) expansion=/etc ;;
    L) expansion=/var/log ;;
    S) expansion=/var/lib ;;
    t) expansion=/run ;;
    T) expansion=/tmp ;;
    V) expansion=/var/tmp ;;
    d) expansion=/run/credentials/$1.service ;;
    *) return 1 ;;
  esac || return
  # These four specifiers are unescaped, which also turns the leading `-` of %f into `/`.
  case $2,$expansion in [PJIf],*[-\\]*) expansion=$(systemd-escape --unescape -- "$expansion") ;; esac
}
value_in() { [ ! -f "$1" ] || sed -n "s/^$2=//p" "$1" | tr -d "\"'"; } # PATH NAME

# `each_specifier TEXT COMMAND...` splits a text at each specifier, and runs `COMMAND... LETTER REST` for each
# piece. LETTER is empty if the piece does not begin with a specifier. `%%` is passed on unchanged in REST.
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

# `expand_specifiers SERVICE TEXT` prints a text with its specifiers expanded. `%%` is left unchanged.
expand_specifiers() {
  case $2 in *%*) each_specifier "$2" print_expanded "$1" ;; *) printf %s "$2" ;; esac
}
print_expanded() { # SERVICE LETTER REST
  expand_specifier "$1" "$2" || expansion=${2:+%$2}
  printf %s "$expansion$3"
}

# `environment_path SERVICE VALUE` prints the path or the pattern in a value of EnvironmentFile=.
environment_path() {
  case $2 in *%*) expand_specifiers "$1" "${2#-}" | sed 's/%%/%/g' ;; *) printf %s "${2#-}" ;; esac
}

# `environment_assignments PATH NAMES` prints `LINE:NAME=VALUE` for the variables of an environment file whose
# names match the regular expression (systemd src/basic/env-file.c). Continued lines are joined; quotes and
# other escapes are kept. A quoted value is cut at the first newline, because an unclosed quote could expose
# later secrets.
# The parser's states are name, comment, start (before a value), bare (unquoted text), and the open quote.
environment_assignments() {
  head -c 65536 -- "$1" | LC_ALL=C awk -v wanted="^($2)\$" '
    function finish() {
      if (state != "name" && state != "comment" && name ~ wanted) print first_line ":" name "=" value
      state = "name"; name = value = ""; is_truncated = follows_continuation = 0
    }
    # If a value begins with a continuation, a blank or quote after that is literal, and so gets a backslash.
    function add(text) {
      if (!is_truncated) value = value (follows_continuation && text ~ /^[ \t"\047]$/ ? "\\" : "") text
      follows_continuation = 0
    }
    # Before systemd 254, a backslash at the end of a comment continues the comment on the next line.
    function continues_comments(  version_line, words) {
      if (systemd_version == "") { "systemctl --version" | getline version_line; split(version_line, words, " "); systemd_version = words[2] + 0 }
      return systemd_version < 254
    }
    BEGIN { state = "name" }
    {
      line = $0 "\n"; line_length = length(line)
      for (position = 1; position <= line_length; position++) {
        char = substr(line, position, 1); is_newline = char == "\n" || char == "\r"
        if (state == "name") {
          if (is_newline) name = ""
          else if (name == "" && char ~ /[#;]/) state = "comment"
          else if (char == "=") { sub(/[ \t]+$/, "", name); first_line = NR; state = "start" }
          else if (name != "" || char !~ /[ \t]/) name = name char
        } else if (char == "\\" && state != "\047") {
          escaped = substr(line, ++position, 1)
          if (escaped != "\n") add(char escaped)
          else if (state == "start") follows_continuation = 1
          else if (state == "comment" && !continues_comments()) finish()
          if (state == "start") state = "bare"
        } else if (state == "\"" || state == "\047") {
          if (char == "\n") is_truncated = 1
          add(char)
          if (char == state) state = "start"
        } else if (is_newline) finish()
        else if (state != "start") add(char)
        else if (char !~ /[ \t]/) { state = char ~ /["\047]/ ? char : "bare"; add(char) }
      }
    }
    END { finish() }'
}
