import { isPlanOnly, type OperationWord, OPERATION_WORDS } from '../cluster/operations.js'
import action from '../inputs/action.json'
import { HIDDEN_INPUTS, type InputName, variableOf, didYouMean, INPUT_NAMES } from '../inputs/table.js'
import {
  INIT_FLAGS,
  OWN_FLAGS,
  RESULTS_DIR,
  SWITCHES,
  COMMANDS,
  needsNoValue,
  type CommandLine,
} from './words.js'

const HOSTS = '--hosts 192.168.1.1,192.168.1.2,192.168.1.3'

/** A one-line description and an example call of each operation. */
export const EXAMPLES: Readonly<Record<OperationWord, { readonly does: string; readonly call: string }>> = {
  deploy: {
    does: 'bootstraps or updates the cluster, one member at a time, and checks its health',
    call: `etcd-deploy deploy ${HOSTS} \\\n      --ca-cert @ca.pem --ca-key @ca-key.pem`,
  },
  plan: {
    does: 'shows what deploy would do, and changes nothing',
    call: `etcd-deploy plan ${HOSTS} \\\n      --ca-cert @ca.pem --ca-key @ca-key.pem`,
  },
  health: {
    does: 'checks every endpoint, and changes nothing',
    call: `etcd-deploy health ${HOSTS}`,
  },
  backup: {
    does: 'takes a snapshot, checks it, and keeps the newest ones; restarts nothing',
    call: `etcd-deploy backup ${HOSTS} \\\n      --snapshot-download backups`,
  },
  'plan-backup': {
    does: 'shows where backup would take its snapshot, and changes nothing',
    call: `etcd-deploy plan-backup ${HOSTS}`,
  },
  defrag: {
    does: 'reclaims unused space in the databases, one member at a time, the leader last',
    call: `etcd-deploy defrag ${HOSTS}`,
  },
  'plan-defrag': {
    does: 'shows what defrag would do, and changes nothing',
    call: `etcd-deploy plan-defrag ${HOSTS}`,
  },
  snapshots: {
    does: 'lists the snapshots on all hosts, and changes nothing',
    call: `etcd-deploy snapshots ${HOSTS}`,
  },
  restore: {
    does: 'makes the hosts a cluster with the data of a snapshot',
    call: `etcd-deploy restore ${HOSTS} \\\n      --ca-cert @ca.pem --ca-key @ca-key.pem --restore-from latest --confirm cdf818194e3a8c32`,
  },
  'plan-restore': {
    does: 'shows what restore would do, and what would be lost',
    call: `etcd-deploy plan-restore ${HOSTS} \\\n      --ca-cert @ca.pem --restore-from latest`,
  },
  'restore-keys': {
    does: 'writes keys of a snapshot that the running cluster lacks; stops nothing',
    call: `etcd-deploy restore-keys ${HOSTS} \\\n      --restore-from latest --restore-keys /registry/secrets/shop/`,
  },
  'plan-restore-keys': {
    does: 'shows which keys restore-keys would write, and changes nothing',
    call: `etcd-deploy plan-restore-keys ${HOSTS} \\\n      --restore-from latest --restore-keys /registry/secrets/shop/`,
  },
  destroy: {
    does: 'stops and disables all members, and sets their data aside',
    call: `etcd-deploy destroy ${HOSTS} --confirm cdf818194e3a8c32`,
  },
  'plan-destroy': {
    does: 'shows what destroy would do, and changes nothing',
    call: `etcd-deploy plan-destroy ${HOSTS}`,
  },
}

const WIDTH = 100

/** Breaks a text between words into lines of at most 100 columns, each indented by `indent` blanks. */
export const wrapText = (text: string, indent = 0): readonly string[] => {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/\s+/)) {
    if (line !== '' && indent + line.length + 1 + word.length > WIDTH) {
      lines.push(line)
      line = ''
    }
    line = line === '' ? word : `${line} ${word}`
  }
  return [...lines, line].map((each) => ' '.repeat(indent) + each)
}

const INDENT = 6

/** Returns the short help that a call without arguments prints. */
export const usageText = (): string =>
  [
    ...usageLines(),
    '',
    'To write a workflow for new hosts or for a running cluster: etcd-deploy init',
    'To look at a cluster, which changes nothing:',
    `  ${EXAMPLES.health.call}`,
    'etcd-deploy --help lists every input, etcd-deploy health --help is about that operation.',
    '',
  ].join('\n')

/** Returns the text of `--help`: usage, examples, and the inputs and outputs of action.yml. */
export const helpText = (): string => {
  const groups = new Map<string, typeof action.inputs>()
  for (const input of action.inputs) groups.set(input.group, [...(groups.get(input.group) ?? []), input])
  const inputs = [...groups].flatMap(([title, list]) => ['', `${title}:`, ...list.flatMap(inputLines)])
  const outputs = action.outputs.flatMap(({ name, description }) => [
    `  ${name}`,
    ...wrapText(withoutBackticks(description), INDENT),
  ])
  return [
    ...introLines(),
    ...inputs,
    '',
    'Outputs, in etcd-deploy.env and the JSON report:',
    ...outputs,
    '',
  ].join('\n')
}

/** Returns the text of `OPERATION --help`. */
export const operationHelp = (operation: OperationWord): string =>
  [
    ...wrapText(`etcd-deploy ${operation} ${EXAMPLES[operation].does}.`),
    '',
    'Example:',
    `  ${EXAMPLES[operation].call}`,
    '',
    ...ownFlagLines(),
    '',
    'etcd-deploy --help lists every input and output.',
    '',
  ].join('\n')

/** Returns the text of `init --help`. */
const initHelp = (): string =>
  [
    ...wrapText(
      'etcd-deploy init looks at hosts and writes a GitHub workflow for them. For a running cluster, it finds the inputs that describe it. ' +
        'For blank hosts, it also creates a CA and an SSH key. It prints the commands that store the secrets, changes nothing on the hosts, and overwrites no file.',
    ),
    '',
    ...wrapText(
      'At a terminal, it asks for what the flags leave open, and lets you confirm unknown host keys. Without one, it needs --hosts, a login and known host keys.',
    ),
    '',
    'Examples:',
    '  etcd-deploy init',
    `  etcd-deploy init ${HOSTS} \\\n      --ssh-private-key @id_ed25519 --ssh-known-hosts @known_hosts`,
    '',
    'Flags:',
    ...Object.entries(INIT_FLAGS).flatMap(([name, flag]) => [
      `  --${name} VALUE   (default: ${flag.default})`,
      ...wrapText(flag.description, INDENT),
    ]),
    '',
    ...wrapText(
      'Inputs such as --ssh-jump or --data-dir are flags too, and go into the workflow. etcd-deploy --help lists them.',
    ),
    '',
  ].join('\n')

/** Returns the synopsis and the list of operations, which both the short and the full help show. */
const usageLines = (): readonly string[] => [
  'Usage: etcd-deploy OPERATION [--INPUT VALUE]...',
  '       etcd-deploy init | replay REPORT | completion bash|zsh|fish | help [OPERATION] | version',
  '',
  ...wrapText(`Operations (${OPERATION_WORDS.filter(isPlanOnly).join(', ')} show what they would do):`),
  ...OPERATION_WORDS.filter((name) => !isPlanOnly(name)).map(
    (name) => `  ${name.padEnd(14)}${EXAMPLES[name].does}`,
  ),
]

/**
 * Returns the part of `--help` before the list of inputs: usage, examples, how inputs and results are passed,
 * and exit statuses.
 */
const introLines = (): readonly string[] => [
  ...wrapText(action.description),
  '',
  ...usageLines(),
  '',
  'Examples:',
  ...OPERATION_WORDS.map((name) => `  ${EXAMPLES[name].call}`),
  '',
  ...wrapText(
    `Every input below is a flag, --name=VALUE or --name VALUE; --name=@FILE reads the value from a file, and a repeated flag makes a list. ` +
      `Inputs that are true or false can be written --name or --no-name. ` +
      `A variable works too: ${variableOf('ssh-port')} is --ssh-port. ` +
      `Secrets must come from a variable or a file: ${[...HIDDEN_INPUTS].map((name) => variableOf(name)).join(', ')}, or @FILE. ` +
      'Host keys are checked against ~/.ssh/known_hosts, unless ssh-known-hosts is set.',
  ),
  '',
  ...wrapText(
    'Results are written to files only if --results-dir or ETCD_DEPLOY_RESULTS_DIR is set, or the variable CI, as CI systems do, or if an earlier run has left them: ' +
      'etcd-deploy.env (outputs, for a shell), etcd-deploy-summary.md, etcd-deploy-junit.xml and a JSON report, in that folder or else in the ' +
      'current folder. ETCD_DEPLOY_DEBUG=true prints more, NO_COLOR=1 without colour.',
  ),
  '',
  ...wrapText(
    'init writes a workflow for new hosts or for a running cluster: see etcd-deploy init --help. ' +
      'replay makes the plan of a JSON report again, without a connection, and shows where it differs: so anyone who has the report can examine ' +
      'what a run decided. completion prints the completions of a shell: eval "$(etcd-deploy completion bash)".',
  ),
  '',
  ...ownFlagLines(),
  '',
  'Exit status: 0 when all is done and healthy, 1 when not, 2 when an input is invalid.',
]

/** Returns the help for the flags that are not inputs, such as `--json`. */
const ownFlagLines = (): readonly string[] => [
  'Flags:',
  ...Object.entries(OWN_FLAGS).flatMap(([name, does]) => [
    `  --${name}${name === RESULTS_DIR ? ' FOLDER' : name === 'help' ? ', -h' : ''}`,
    ...wrapText(does, INDENT),
  ]),
]

/** Returns the help for one input: its flag, default and description. */
const inputLines = ({
  name,
  description,
  default: text,
}: (typeof action.inputs)[number]): readonly string[] => {
  const note = HIDDEN_INPUTS.has(name as InputName) ? ' @FILE' : SWITCHES.has(name) ? '' : ' VALUE'
  return [
    `  --${SWITCHES.has(name) ? '[no-]' : ''}${name}${note}${text === undefined ? '' : `   (default: ${text})`}`,
    ...wrapText(withoutBackticks(description), INDENT),
  ]
}

const withoutBackticks = (markdown: string): string => markdown.replaceAll('`', '')

/** The generator of each shell's completion script. */
const SHELLS: Readonly<Record<string, () => string>> = {
  bash: () => bashCompletionScript(),
  zsh: () => zshCompletionScript(),
  fish: () => fishCompletionScript(),
}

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
  elif [ "\${word#@}" != "$word" ]; then COMPREPLY=($(compgen -f -P @ -- "\${word#@}"))
  else COMPREPLY=($(compgen -f -- "$word")); fi
}
complete -F _etcd_deploy etcd-deploy
`

const zshCompletionScript = (): string => `#compdef etcd-deploy
_etcd_deploy() {
  _arguments '1:operation:(${COMMANDS.join(' ')})' \\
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
    ...completableFlags().map(
      ({ name, summary, takesValue }) =>
        `complete -c etcd-deploy -l ${name} -d '${summary}'${takesValue ? ' -r' : ' -f'}`,
    ),
    '',
  ].join('\n')

/** An answer that needs no run. Its text is empty if the command line asks for more than that. */
export interface Answer {
  readonly text: string
  /** The exit status. 2 means that the command line is wrong, and the text belongs on standard error. */
  readonly code: 0 | 2
}

export interface Invocation {
  /** The program was started without arguments, and not by a CI system. */
  readonly bare: boolean
  /** A person has started it: its standard input is a terminal, and no CI system is detected. */
  readonly atTerminal: boolean
  readonly env: NodeJS.ProcessEnv
  /** The version of this program. */
  readonly version: string
}

/**
 * Returns the text and exit status for a command line that needs no run: help, this program's version, a
 * completion script, an unknown command, or a missing operation. Outside a terminal, inputs without an
 * operation are a deploy. The text is empty if a run is needed.
 */
export const answerWithoutRun = (
  commandLine: CommandLine,
  { bare, atTerminal, env, version }: Invocation,
): Answer => {
  const { asksFor, about } = commandLine
  if (asksFor === 'help') return helpAbout(about)
  if (asksFor === 'unknown') {
    return usageError(
      `unknown operation${about === '' ? `; ${OPERATIONS_HINT}` : `: did you mean ${about}?`}`,
    )
  }
  if (asksFor === 'version') return successAnswer(`${version}\n`)
  if (asksFor === 'completion') {
    const script = completionScript(about)
    return script === undefined
      ? usageError(`completion needs the name of a shell: ${SHELL_NAMES.join(', ')}`)
      : successAnswer(script)
  }
  const isSet = (name: InputName): boolean =>
    commandLine.flags.has(name) || Boolean(env[variableOf(name)] || env[`INPUT_${name.toUpperCase()}`])
  // In a pipeline, inputs without an operation are a deploy. A person who types that wants to know more.
  const namesNoWork = atTerminal ? !isSet('operation') : bare && !INPUT_NAMES.some(isSet)
  return asksFor === 'run' && namesNoWork ? { text: usageText(), code: 2 } : successAnswer('')
}

const OPERATIONS_HINT = `the operations are ${OPERATION_WORDS.join(', ')}, and etcd-deploy --help lists the flags`

/**
 * Returns the help for `init` or an operation, all help if `about` is empty, and a usage error for any other
 * word.
 */
const helpAbout = (about: string): Answer => {
  if (about === 'init') return successAnswer(initHelp())
  const operation = OPERATION_WORDS.find((name) => name === about)
  if (operation !== undefined) return successAnswer(operationHelp(operation))
  if (about === '') return successAnswer(helpText())
  const suggestion = didYouMean(about, OPERATION_WORDS)
  return usageError(`unknown operation${suggestion || `; ${OPERATIONS_HINT}`}`)
}

/** Returns an answer that prints the text and exits with status 0. */
const successAnswer = (text: string): Answer => ({ text, code: 0 })

/** Returns an answer that prints the sentence as an error and exits with status 2. */
const usageError = (sentence: string): Answer => ({ text: `error: ${sentence}\n`, code: 2 })
