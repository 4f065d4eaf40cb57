/** The completion scripts for bash, zsh and fish. */
import { OPERATION_VALUES } from '../cluster/operations.js'
import {
  type CliOption,
  INIT_OPTIONS,
  INPUT_OPTIONS,
  LOGS_OPTIONS,
  optionSummary,
  CLI_OPTIONS,
} from './options.js'
import { COMMANDS, INPUT_FLAGS, SWITCHES } from './arguments.js'

const SHELLS: Readonly<Record<string, () => string>> = {
  bash: () => bashCompletionScript(),
  zsh: () => zshCompletionScript(),
  fish: () => fishCompletionScript(),
}

/** The scripts run `completion clusters` to list the names in etcd-clusters.yml. */
export const CLUSTER_NAMES = 'clusters'

const LIST_CLUSTERS = `etcd-deploy completion ${CLUSTER_NAMES} 2>/dev/null`

/** The subcommands that can be followed by a cluster name. */
const BEFORE_CLUSTER = [...OPERATION_VALUES, 'etcdctl', 'logs'].join(' ')

const HELP_TOPICS = [...new Set([...COMMANDS, 'inputs', 'outputs', ...INPUT_FLAGS])].join(' ')

export const SHELL_NAMES: readonly string[] = Object.keys(SHELLS)

/** Returns the completion script for a shell, or undefined if the shell is not supported. */
export const completionScript = (shell: string): string | undefined =>
  Object.hasOwn(SHELLS, shell) ? SHELLS[shell]?.() : undefined

const OPTIONS: readonly CliOption[] = [
  ...INPUT_OPTIONS.map((option) =>
    option.name === 'operation' ? { ...option, type: OPERATION_VALUES } : option,
  ),
  ...[...SWITCHES].map((name) => ({
    name: `no-${name}`,
    type: 'boolean' as const,
    description: `Sets ${name} to false`,
  })),
  ...CLI_OPTIONS,
  ...INIT_OPTIONS.map((option) => ({ ...option, description: `${optionSummary(option)}, for init` })),
  ...LOGS_OPTIONS.map((option) => ({ ...option, description: `${optionSummary(option)}, for logs` })),
]

const quotableSummary = (option: CliOption): string => optionSummary(option).replace(/[^\w ,./=@-]/g, '')

/** One shell's code for completing each kind of value. */
interface ValueCompleters {
  readonly none: string
  readonly choices: (words: string) => string
  readonly cluster: string
  readonly path: string
  /** Offers `@FILE`. */
  readonly contents: string
  /** Offers files only after the user has typed `@`. */
  readonly other: string
}

const completerOf = ({ name, type }: CliOption, completers: ValueCompleters): string => {
  if (typeof type !== 'string') return completers.choices(type.join(' '))
  if (name === 'cluster') return completers.cluster
  if (type === 'boolean') return completers.none
  if (type === 'local-path' || type === 'command') return completers.path
  return type === 'contents' ? completers.contents : completers.other
}

const BASH: ValueCompleters = {
  none: '',
  choices: (words) => `offer='${words}'`,
  cluster: `offer=$(${LIST_CLUSTERS})`,
  path: '[[ $word = @* ]] || return 0',
  contents: 'word=@${word#@}',
  other: '',
}

const bashValueCases = (): string =>
  OPTIONS.filter((option) => completerOf(option, BASH) !== '')
    .map((option) => `    --${option.name}) ${completerOf(option, BASH)} ;;`)
    .join('\n')

/**
 * The script splits the line itself, because bash breaks COMP_WORDS at `=`, `:` and, depending on its
 * settings, `@`. Readline replaces only `$2`, so the rest of the argument is removed from each candidate.
 * An early return leaves file names to readline. Bash 3.2 on macOS has no compopt.
 */
const bashCompletionScript = (): string => `_etcd_deploy() {
  local words last word option replaced kept file prefix= offer= IFS=$' \\t\\n'
  COMPREPLY=()
  read -a words <<<"\${COMP_LINE:0:COMP_POINT}."
  read replaced <<<"$2."
  last=$((\${#words[@]} - 1))
  word=\${words[last]%.} option=\${words[last - 1]} kept=\${words[last]%"$replaced"}
  [[ $word = [\\"\\']* || \${words[last]} != *"$replaced" ]] && return 0
  [[ $word = --*=* ]] && option=\${word%%=*} prefix=\${word%%=*}= word=\${word#*=}
  if [[ -z $prefix && $word = -* ]]; then offer='${OPTIONS.map(({ name }) => `--${name}`).join(' ')}'
  elif [[ $option = --* ]]; then case $option in
${bashValueCases()}
  esac
  elif [[ $last = 1 ]]; then offer='${COMMANDS.join(' ')}'
  elif [[ $last = 2 ]]; then case $option in
    completion) offer='${SHELL_NAMES.join(' ')}' ;;
    help) offer='${HELP_TOPICS}' ;;
    replay) return 0 ;;
    ${BEFORE_CLUSTER.replaceAll(' ', '|')}) ${BASH.cluster} ;;
  esac
  fi
  compopt +o default 2>/dev/null
  if [[ $word = @* ]]; then
    while IFS= read -r file; do
      [[ -d \${file/#\\~/$HOME} ]] && file=$file/ && compopt -o nospace 2>/dev/null
      file=$prefix@$file
      printf -v file %q "\${file#"$kept"}"
      COMPREPLY+=("$file")
    done < <(compgen -f -- "\${word#@}")
  else COMPREPLY=($(compgen -P "\${prefix#"$kept"}" -W "$offer" -- "$word")); fi
}
complete -o default -F _etcd_deploy etcd-deploy
`

const ZSH: ValueCompleters = {
  none: '',
  choices: (words) => `:value:(${words})`,
  cluster: ':cluster:_etcd_deploy_clusters',
  path: ':path:_files',
  contents: ':file:_etcd_deploy_contents',
  other: ':value:_etcd_deploy_at_file',
}

const zshOption = (option: CliOption): string =>
  `    '*--${option.name}${option.type === 'boolean' ? '' : '='}[${quotableSummary(option)}]${completerOf(option, ZSH)}'`

const zshCompletionScript = (): string => `#compdef etcd-deploy
_etcd_deploy_clusters() { compadd -- $(${LIST_CLUSTERS}) }
_etcd_deploy_at_file() { compset -P @ && _files }
_etcd_deploy_contents() { if compset -P @; then _files; else compadd -S '' @; fi }
_etcd_deploy_second() {
  case $line[1] in
    completion) compadd ${SHELL_NAMES.join(' ')} ;;
    help) compadd ${HELP_TOPICS} ;;
    ${BEFORE_CLUSTER.replaceAll(' ', '|')}) _etcd_deploy_clusters ;;
    *) _files ;;
  esac
}
_etcd_deploy() {
  _arguments '1:operation:(${COMMANDS.join(' ')})' '2::word:_etcd_deploy_second' \\
${OPTIONS.map(zshOption).join(' \\\n')}
}
compdef _etcd_deploy etcd-deploy
`

const FISH: ValueCompleters = {
  none: '-f',
  choices: (words) => `-x -a '${words}'`,
  cluster: `-x -a '(${LIST_CLUSTERS})'`,
  path: '-r',
  contents: `-x -a '(__etcd_deploy_at_file "@?")'`,
  other: `-x -a '(__etcd_deploy_at_file @)'`,
}

const FISH_AT_FILE = `function __etcd_deploy_at_file -a at
  set -l path (string replace -rf -- "^(--[^=]*=)?$at" '' (commandline -ct)); or return
  __fish_complete_path "$path" | string replace -r '^' @
end`

const fishCompletionScript = (): string =>
  [
    FISH_AT_FILE,
    `complete -c etcd-deploy -n __fish_use_subcommand -f -a '${COMMANDS.join(' ')}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from completion' -f -a '${SHELL_NAMES.join(' ')}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from help' -f -a '${HELP_TOPICS}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from ${BEFORE_CLUSTER}; and __fish_is_nth_token 2' -f -a '(${LIST_CLUSTERS})'`,
    ...OPTIONS.map(
      (option) =>
        `complete -c etcd-deploy -l ${option.name} -d '${quotableSummary(option)}' ${completerOf(option, FISH)}`,
    ),
    '',
  ].join('\n')
