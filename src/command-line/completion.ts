/** The scripts with which shells complete a command line. */
import { OPERATION_WORDS } from '../cluster/operations.js'
import action from '../inputs/action.json'
import { COMMANDS, INIT_FLAGS, INPUT_FLAGS, needsNoValue, OWN_FLAGS, SWITCHES } from './words.js'

/** The generator of each shell's completion script. */
const SHELLS: Readonly<Record<string, () => string>> = {
  bash: () => bashCompletionScript(),
  zsh: () => zshCompletionScript(),
  fish: () => fishCompletionScript(),
}

/** The word after `completion` with which these scripts ask for the names in etcd-clusters.yml. */
export const CLUSTER_NAMES = 'clusters'

const ASK_FOR_NAMES = `etcd-deploy completion ${CLUSTER_NAMES} 2>/dev/null`

/** The first words after which a cluster's name may stand. */
const BEFORE_CLUSTER = [...OPERATION_WORDS, 'etcdctl'].join(' ')

const HELP_WORDS = [...new Set([...COMMANDS, 'inputs', 'outputs', ...INPUT_FLAGS])].join(' ')

export const SHELL_NAMES: readonly string[] = Object.keys(SHELLS)

/** Returns the completion script for a shell, or undefined if the shell is not supported. */
export const completionScript = (shell: string): string | undefined =>
  Object.hasOwn(SHELLS, shell) ? SHELLS[shell]?.() : undefined

/** Returns every flag that a shell can complete. */
const completableFlags = (): readonly {
  readonly name: string
  readonly summary: string
  readonly takesValue: boolean
}[] => [
  ...action.inputs.map(({ name, description }) => ({
    name,
    summary: firstSentence(description),
    takesValue: !needsNoValue(name),
  })),
  ...[...SWITCHES].map((name) => ({ name: `no-${name}`, summary: `${name} is false`, takesValue: false })),
  ...Object.entries(OWN_FLAGS).map(([name, summary]) => ({ name, summary, takesValue: !needsNoValue(name) })),
  ...Object.entries(INIT_FLAGS).map(([name, { description }]) => ({
    name,
    summary: `For init. ${description}`,
    takesValue: true,
  })),
]

/** Returns a description up to its first `.`, `;` or `:`, without a shell's special characters. */
const firstSentence = (markdown: string): string =>
  (/^.*?(?:[.;:](?= )|$)/s.exec(markdown)?.[0] ?? '')
    .replace(/[^\w ,./=@-]/g, '')
    .replace(/\s+/g, ' ')
    .trim()

/** Returns every flag that a shell can complete, as `--name` words separated by blanks. */
const completableFlagWords = (): string =>
  completableFlags()
    .map(({ name }) => `--${name}`)
    .join(' ')

const bashCompletionScript = (): string => `_etcd_deploy() {
  local word=\${COMP_WORDS[COMP_CWORD]}
  COMPREPLY=()
  if [ "$COMP_CWORD" = 1 ] && [ "\${word#-}" = "$word" ]; then COMPREPLY=($(compgen -W '${COMMANDS.join(' ')}' -- "$word"))
  elif [ "\${word#--}" != "$word" ]; then COMPREPLY=($(compgen -W '${completableFlagWords()}' -- "$word"))
  elif [ "\${COMP_WORDS[1]}" = completion ]; then COMPREPLY=($(compgen -W '${SHELL_NAMES.join(' ')}' -- "$word"))
  elif [ "\${COMP_WORDS[1]}" = help ]; then COMPREPLY=($(compgen -W '${HELP_WORDS}' -- "$word"))
  elif [[ $COMP_CWORD = 2 && ' ${BEFORE_CLUSTER} ' = *" \${COMP_WORDS[1]} "* || \${COMP_WORDS[COMP_CWORD - 1]} = --cluster ]]; then
    COMPREPLY=($(compgen -W "$(${ASK_FOR_NAMES})" -- "$word"))
  elif [ "\${word#@}" != "$word" ]; then COMPREPLY=($(compgen -f -P @ -- "\${word#@}"))
  else COMPREPLY=($(compgen -f -- "$word")); fi
}
complete -F _etcd_deploy etcd-deploy
`

const zshCompletionScript = (): string => `#compdef etcd-deploy
_etcd_deploy_second() {
  case $line[1] in
    completion) compadd ${SHELL_NAMES.join(' ')} ;;
    help) compadd ${HELP_WORDS} ;;
    ${BEFORE_CLUSTER.replaceAll(' ', '|')}) compadd -- $(${ASK_FOR_NAMES}) ;;
    *) _files ;;
  esac
}
_etcd_deploy() {
  _arguments '1:operation:(${COMMANDS.join(' ')})' '2::word:_etcd_deploy_second' \\
${completableFlags()
  .map(({ name, summary, takesValue }) => `    '*--${name}[${summary}]${takesValue ? ':value:_files' : ''}'`)
  .join(' \\\n')}
}
compdef _etcd_deploy etcd-deploy
`

const fishCompletionScript = (): string =>
  [
    `complete -c etcd-deploy -n __fish_use_subcommand -f -a '${COMMANDS.join(' ')}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from completion' -f -a '${SHELL_NAMES.join(' ')}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from help' -f -a '${HELP_WORDS}'`,
    `complete -c etcd-deploy -n '__fish_seen_subcommand_from ${BEFORE_CLUSTER}; and __fish_is_nth_token 2' -f -a '(${ASK_FOR_NAMES})'`,
    ...completableFlags().map(
      ({ name, summary, takesValue }) =>
        `complete -c etcd-deploy -l ${name} -d '${summary}'${takesValue ? ' -r' : ' -f'}`,
    ),
    '',
  ].join('\n')
