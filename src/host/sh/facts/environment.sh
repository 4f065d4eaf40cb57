# Prints the environment variables that affect etcd: those that systemd gives `$service`, in the order in
# which it applies them, and then those of the process `$pid`. Values keep their quotes and escapes. `$unit`
# is the path of the unit file, and `$loaded_drop_ins` may list the drop-ins that systemd reports.
#
# `env_row KIND FILE LINE SOURCE-UNIT TEXT` prints a row, with '' for the fields that do not apply, and
# `env_redacted_row` also hides secrets. KIND is the source of a variable, or one of `reset` (an empty
# setting), `unset`, `missing` (a required file), `specifier` (the value of `%LETTER`) and `start` (ExecStart=
# in a drop-in).

. lib/environment-rows.sh
. lib/unit-files.sh

env_print_file() { # PATH LINE SOURCE-UNIT: prints the variables of an EnvironmentFile= setting
  case $1 in -*) env_is_required=no ;; *) env_is_required=yes ;; esac
  env_path=$(environment_path "$service" "$1")
  env_exists=no env_saved_ifs=$IFS IFS=''
  set +f
  for env_source in $env_path; do
    [ -f "$env_source" ] || continue
    env_exists=yes
    environment_assignments "$env_source" "ETCD_[A-Z0-9_]+|$env_names" | while IFS= read -r env_text; do
      env_redacted_row file "$env_source" "${env_text%%:*}" "$3" "${env_text#*:}"
    done
  done
  set -f
  IFS=$env_saved_ifs
  [ $env_exists = yes ] || [ $env_is_required = no ] || env_row missing "$env_path" "$2" "$3" ''
}
# Takes the letter of a specifier. expand_specifier sets `$expansion` to its value.
env_print_specifier() { ! expand_specifier "$service" "$1" || env_row specifier '' '' '' "$1=$expansion"; }
# Matches one quoted string or one unquoted character of a value in a unit file.
env_value_token='"([^"\\]|\\.)*"|'"'([^'\\\\]|\\\\.)*'"'|\\.|[^[:space:]"'"'"'\\]'
env_is_unfinished() { # KEY VALUE: succeeds if a continued value cannot be read without its next line
  case $1,$2 in
    EnvironmentFile,*) ;;
    Environment,*[\"\']*) ! printf '%s\n' "${2%\\}" | grep -qE "^($env_value_token|[[:space:]])*\$" ;;
    *) false ;;
  esac
}
env_print_unit() { # PATH: prints the environment settings of a unit file or drop-in
  env_line_number=0 env_key='' env_is_continued=no env_partial_value=''
  # awk prints the indentation on a separate line, so that `read` can trim the line itself. Trimming a long
  # line with a shell pattern takes minutes.
  head -c 65536 "$1" | LC_ALL=C awk '{ sub(/\r$/, ""); match($0, /^[ \t]*/); print substr($0, 1, RLENGTH); print }' |
  while IFS= read -r env_indent && read -r env_line; do
    env_line_number=$((env_line_number + 1))
    case $env_line in '#'* | ';'*) continue ;; *%*) each_specifier "$env_line" env_print_specifier ;; esac
    env_setting_value=$env_partial_value${env_line:+$env_indent$env_line} env_partial_value=
    if [ $env_is_continued = no ]; then
      env_key=${env_line%%=*} env_setting_value=${env_line#*=}
      env_key=${env_key%%[!A-Za-z]*}
    fi
    case $env_line in *\\) env_is_continued=yes ;; *) env_is_continued=no ;; esac
    if [ $env_is_continued = yes ] && env_is_unfinished "$env_key" "$env_setting_value"; then
      env_partial_value="${env_setting_value%\\} "
      continue
    fi
    env_trimmed=${env_setting_value#"${env_setting_value%%[![:space:]]*}"}
    case $env_key in
      Environment)
        [ -n "$env_trimmed" ] || env_row reset "$1" "$env_line_number" '' Environment
        # Skip a line that cannot set a variable of etcd, a proxy or the Go runtime, or a requested one.
        case ${env_requested_names:+requested},$env_setting_value in
          requested,* | *ETCD_* | *_PROXY* | *_proxy* | *GO*)
            printf '%s\n' "$env_setting_value" |
              grep -oE "($env_value_token)+" |
              env_print_etcd_variables unit "$1" "$env_line_number" "$1" ;;
        esac ;;
      EnvironmentFile)
        if [ -n "$env_trimmed" ]; then env_print_file "$env_trimmed" "$env_line_number" "$1"
        else env_row reset "$1" "$env_line_number" '' EnvironmentFile; fi ;;
      PassEnvironment)
        for env_passed in $env_trimmed; do
          tr '\0' '\n' </proc/1/environ | grep "^$env_passed=" | env_print_etcd_variables passed "$1" "$env_line_number" "$1"
        done ;;
      UnsetEnvironment)
        for env_unset in $env_trimmed; do
          case $env_unset in *=* | *\\) ;; *) env_row unset "$1" "$env_line_number" '' "$env_unset" ;; esac
        done ;;
      ExecStart) [ "$1" = "$unit" ] || env_row start "$1" "$env_line_number" '' "$env_trimmed" ;;
    esac
  done
}
set -f
systemctl show-environment | env_print_etcd_variables manager '' '' ''
[ ! -f "$unit" ] || env_print_unit "$unit"
set +f
# shellcheck disable=SC2086 # a list of paths
drop_ins "$service" ${loaded_drop_ins-} | while IFS= read -r env_source; do
  set -f
  env_print_unit "$env_source"
  set +f
done
# Print the rows of KIND `process`. The rows above have `manager`, `unit`, `file` or `passed` as their source.
. lib/environment-of-process.sh
