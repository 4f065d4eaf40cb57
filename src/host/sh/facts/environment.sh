# Prints the variables that systemd gives `$service`, in the order in which it applies them, and those of the
# process `$pid`. Lines are `env<TAB>KIND<TAB>FILE<TAB>LINE<TAB>NAMED BY<TAB>TEXT`, with the text as written.
# `$loaded_drop_ins` may have the drop-ins that systemd reports.

. lib/environment-rows.sh
. lib/unit-files.sh

env_file() { # PATH LINE NAMED-BY
  case $1 in -*) env_needed=no ;; *) env_needed=yes ;; esac
  env_path=$(environment_path "$service" "$1")
  env_there=no env_ifs=$IFS IFS=''
  set +f
  for env_each in $env_path; do
    [ -f "$env_each" ] || continue
    env_there=yes
    assignments "$env_each" "ETCD_[A-Z0-9_]+|$env_words" | while IFS= read -r env_text; do
      env_redacted_row file "$env_each" "${env_text%%:*}" "$3" "${env_text#*:}"
    done
  done
  set -f
  IFS=$env_ifs
  [ $env_there = yes ] || [ $env_needed = no ] || env_row missing "$env_path" "$2" "$3" ''
}
env_specifier() { ! specifier "$service" "$1" || env_row specifier '' '' '' "$1=$meaning"; } # LETTER
# Matches one quoted string or one unquoted character of a value in a unit file.
env_unit_word='"([^"\\]|\\.)*"|'"'([^'\\\\]|\\\\.)*'"'|\\.|[^[:space:]"'"'"'\\]'
env_is_unfinished() { # KEY VALUE: succeeds if a continued value cannot be read without its next line
  case $1,$2 in
    EnvironmentFile,*) ;;
    Environment,*[\"\']*) ! printf '%s\n' "${2%\\}" | grep -qE "^($env_unit_word|[[:space:]])*\$" ;;
    *) false ;;
  esac
}
env_unit() { # PATH
  env_number=0 env_key='' env_more=no env_begun=''
  # awk prints the indentation on a separate line, so that `read` can trim the line itself. Trimming a long
  # line with a shell pattern takes minutes.
  head -c 65536 "$1" | LC_ALL=C awk '{ sub(/\r$/, ""); match($0, /^[ \t]*/); print substr($0, 1, RLENGTH); print }' |
  while IFS= read -r env_indent && read -r env_line; do
    env_number=$((env_number + 1))
    case $env_line in '#'* | ';'*) continue ;; *%*) each_specifier "$env_line" env_specifier ;; esac
    env_given=$env_begun${env_line:+$env_indent$env_line} env_begun=
    if [ $env_more = no ]; then
      env_key=${env_line%%=*} env_given=${env_line#*=}
      env_key=${env_key%%[!A-Za-z]*}
    fi
    case $env_line in *\\) env_more=yes ;; *) env_more=no ;; esac
    if [ $env_more = yes ] && env_is_unfinished "$env_key" "$env_given"; then
      env_begun="${env_given%\\} "
      continue
    fi
    env_first=${env_given#"${env_given%%[![:space:]]*}"}
    case $env_key in
      Environment)
        [ -n "$env_first" ] || env_row reset "$1" "$env_number" '' Environment
        case $env_given in
          *ETCD_* | *_PROXY* | *_proxy* | *GO*)
            printf '%s\n' "$env_given" |
              grep -oE "($env_unit_word)+" |
              env_all unit "$1" "$env_number" "$1" ;;
        esac ;;
      EnvironmentFile)
        if [ -n "$env_first" ]; then env_file "$env_first" "$env_number" "$1"
        else env_row reset "$1" "$env_number" '' EnvironmentFile; fi ;;
      PassEnvironment)
        for env_passed in $env_first; do
          tr '\0' '\n' </proc/1/environ | grep "^$env_passed=" | env_all passed "$1" "$env_number" "$1"
        done ;;
      UnsetEnvironment)
        for env_gone in $env_first; do
          case $env_gone in *=* | *\\) ;; *) env_row unset "$1" "$env_number" '' "$env_gone" ;; esac
        done ;;
      ExecStart) [ "$1" = "$unit" ] || env_row start "$1" "$env_number" '' "$env_first" ;;
    esac
  done
}
set -f
systemctl show-environment | env_all manager '' '' ''
[ ! -f "$unit" ] || env_unit "$unit"
set +f
# shellcheck disable=SC2086 # a list of paths
drop_ins "$service" ${loaded_drop_ins-} | while IFS= read -r env_each; do
  set -f
  env_unit "$env_each"
  set +f
done
. lib/environment-of-process.sh
