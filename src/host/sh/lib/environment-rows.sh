# Functions that print the environment variables that affect etcd. Other variables never leave the host, not
# even their names. A variable that may hold a secret is printed without its value, or omitted if its name
# contains PASS, SECRET or CREDENTIAL. Proxy URLs are printed without their user name and password.
# Rows are `env KIND FILE LINE SOURCE-UNIT ASSIGNMENT`. KIND is where the variable is set, such as `unit`,
# `file` or `process`. SOURCE-UNIT is the unit file that refers to FILE.

env_go_and_proxy_names='HTTP_PROXY|HTTPS_PROXY|ALL_PROXY|NO_PROXY|http_proxy|https_proxy|all_proxy|no_proxy|GODEBUG|GOGC|GOMAXPROCS|GOMEMLIMIT'
# Of the variables in `$env_requested_names`, which the user's input sets, only the names are printed.
env_names=$env_go_and_proxy_names${env_requested_names:+|$env_requested_names}
env_is_listed() { case "|$2|" in *"|$1|"*) ;; *) return 1 ;; esac; } # NAME NAMES
env_row() { printf 'env\t%s\t%s\t%s\t%s\t%s\n' "$1" "$2" "$3" "$4" "$5"; }
# Matches the known options of --auth-token, which are safe to print (etcd server/auth/options.go). A value
# with any other text is hidden, because it may be a secret.
env_token_option='(pub|priv)-key=/[A-Za-z0-9_./@-]+|sign-method=([EHPR]S[0-9]{3}|EdDSA)|ttl=[0-9.hms]+'
env_is_token_setting() { # ASSIGNMENT
  printf '%s\n' "$1" | tr -d "\"'" |
    LC_ALL=C grep -qxE "ETCD_AUTH_TOKEN(=(simple|jwt)(,($env_token_option))*|_TTL=[0-9]{1,9})[[:space:]]*"
}
env_redacted_row() { # KIND FILE LINE SOURCE-UNIT ASSIGNMENT
  env_kind=$1 env_assignment=$5 env_name=${5#[\"\']}
  env_name=${env_name%%=*} env_value=${5#*=}
  if env_is_listed "$env_name" "${env_requested_names-}" && ! env_is_listed "$env_name" "$env_go_and_proxy_names"; then
    env_row "$1-hidden" "$2" "$3" "$4" "$env_name="
    return
  fi
  case $env_name in
    *PASS* | *SECRET* | *CREDENTIAL*) return 0 ;;
    ETCD_AUTH_TOKEN | ETCD_AUTH_TOKEN_TTL) env_is_token_setting "$5" || env_kind=$1-hidden env_assignment=$env_name= ;;
    *TOKEN* | *PW* | *ACCESS* | *PRIVATE* | *DISCOVERY* | *_KEY | *_KEY_ID) env_kind=$1-hidden env_assignment=$env_name= ;;
    *_PROXY | *_proxy)
      case $env_value in
        *://*@*) env_assignment=${5%%=*}=${env_value%%://*}://${env_value##*@} ;;
        *@*) env_assignment=${5%%=*}=${env_value##*@} ;;
      esac ;;
    *)
      case $env_value in
        *://*@*) env_assignment=${5%%=*}=${env_value%%://*}://${env_value##*@} ;;
      esac ;;
  esac
  env_row "$env_kind" "$2" "$3" "$4" "$env_assignment"
}
env_print_etcd_variables() { # KIND FILE LINE SOURCE-UNIT, with one assignment per line on stdin
  while IFS= read -r env_candidate || [ -n "$env_candidate" ]; do
    case $env_candidate in *=*) env_name=${env_candidate%%=*} ;; *) continue ;; esac
    env_name=${env_name#[\"\']}
    case $env_name in
      ETCD_ | *[!A-Za-z0-9_]* | ETCD_*[!A-Z0-9_]*) continue ;;
      ETCD_*) ;;
      *) env_is_listed "$env_name" "$env_names" || continue ;;
    esac
    env_redacted_row "$1" "$2" "$3" "$4" "$env_candidate"
  done
}
