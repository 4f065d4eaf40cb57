# Prints the variables that systemd gives `$service`, in the order in which it applies them, and those of the
# process `$pid`. Lines are `env<TAB>KIND<TAB>FILE<TAB>LINE<TAB>NAMED BY<TAB>TEXT`, with the text as written.

. lib/environment-rows.sh

env_file() { # PATH LINE NAMED-BY
  case $1 in -*) env_path=${1#-} env_needed=no ;; *) env_path=$1 env_needed=yes ;; esac
  env_path=$(printf '%s' "$env_path" | sed "s/%n/$service.service/g; s/%[Np]/$service/g; s/%%/%/g")
  env_there=no env_ifs=$IFS IFS=''
  set +f
  for env_each in $env_path; do
    [ -f "$env_each" ] || continue
    env_there=yes
    head -c 65536 "$env_each" | grep -nE "^[[:space:]]*(ETCD_[A-Z0-9_]+|$env_words)=" | while IFS=: read -r env_at env_text; do
      printf '%s\n' "$env_text" | sed 's/^[[:space:]]*//' | env_all file "$env_each" "$env_at" "$3"
    done
  done
  set -f
  IFS=$env_ifs
  [ $env_there = yes ] || [ $env_needed = no ] || env_row missing "$env_path" "$2" "$3" ''
}
env_unit() { # PATH
  env_number=0 env_key='' env_more=no
  while read -r env_line || [ -n "$env_line" ]; do
    env_number=$((env_number + 1))
    case $env_line in '#'* | ';'*) continue ;; esac
    env_given=$env_line
    if [ $env_more = no ]; then
      env_key=${env_line%%=*} env_given=${env_line#*=}
      env_key=${env_key%%[!A-Za-z]*}
    fi
    case $env_line in *\\) env_more=yes ;; *) env_more=no ;; esac
    env_first=${env_given#"${env_given%%[![:space:]]*}"}
    case $env_key in
      Environment)
        [ -n "$env_first" ] || env_row reset "$1" "$env_number" '' Environment
        case $env_given in
          *ETCD_* | *_PROXY* | *_proxy* | *GO*)
            printf '%s\n' "$env_given" |
              grep -oE '("([^"\\]|\\.)*"|'"'([^'\\\\]|\\\\.)*'"'|\\.|[^[:space:]"'"'"'\\])+' |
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
env_all manager '' '' '' <<EOF
$(systemctl show-environment)
EOF
[ ! -f "$unit" ] || head -c 65536 "$unit" | env_unit "$unit"
set +f
env_drops=
for env_folder in "$service.service.d" service.d; do
  for env_root in "$units" /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    for env_each in "$env_root/$env_folder"/*.conf; do
      [ ! -e "$env_each" ] || env_drops="$env_drops${env_each##*/}	$env_each
"
    done
  done
done
[ -z "$env_drops" ] || printf %s "$env_drops" | sort -s -u -t '	' -k 1,1 | while IFS='	' read -r _ env_each; do
  [ -f "$env_each" ] || continue
  set -f
  head -c 65536 "$env_each" | env_unit "$env_each"
  set +f
done
. lib/environment-of-process.sh
