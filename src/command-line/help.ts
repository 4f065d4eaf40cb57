/** The CLI's help pages, and the other responses that need no run. */
import {
  isOperationName,
  isPlanOnly,
  type Operation,
  operationAndMode,
  type OperationName,
  OPERATION_VALUES,
} from '../cluster/operations.js'
import action from '../inputs/action.json'
import { closestWord, INPUT_NAMES, type InputName, variableOf } from '../inputs/table.js'
import { CLUSTER_NAMES, completionScript, SHELL_NAMES } from './completion.js'
import { inputsUsedBy } from './inputs-used.js'
import {
  type CliOption,
  INIT_OPTIONS,
  INPUT_OPTIONS,
  LOGS_OPTIONS,
  optionSummary,
  CLI_OPTIONS,
  plainDescription,
} from './options.js'
import { type CommandLine, NEVER_FOR_ALL, RESULTS_DIR, SWITCHES } from './arguments.js'

interface OperationHelp {
  /** The line in the main help, of at most 64 characters. */
  readonly summary: string
  /** The arguments that follow the operation in each example. */
  readonly examples: readonly string[]
}

/** The operations in the order of the main help. Their inputs are in inputs/spec.ts. */
const OPERATION_HELP: Readonly<Record<Operation, OperationHelp>> = {
  status: { summary: 'shows the members in a table, without waiting for them', examples: ['', 'production'] },
  health: {
    summary: 'checks every member, and can issue client certificates',
    examples: ['', 'production --max-snapshot-age 48h', '--hosts 192.168.1.1,192.168.1.2,192.168.1.3'],
  },
  diagnose: {
    summary: 'explains why the cluster is full or slow, and how to fix it',
    examples: ['', 'production'],
  },
  deploy: {
    summary: 'creates, changes or upgrades the cluster, one member at a time',
    examples: ['', 'production --version 3.6.18'],
  },
  backup: {
    summary: 'takes and verifies a snapshot, and deletes the oldest ones',
    examples: ['', 'production --snapshot-download ~/backups'],
  },
  snapshots: { summary: 'lists the snapshots and the old data on all hosts', examples: [''] },
  'restore-keys': {
    summary: 'copies keys from a snapshot into the running cluster',
    examples: ['--restore-from latest --restore-keys /shop/'],
  },
  restore: {
    summary: 'rebuilds the cluster from a snapshot',
    examples: ['--restore-from latest --confirm cdf818194e3a8c32'],
  },
  defrag: { summary: 'reclaims unused space in the databases, one member at a time', examples: [''] },
  restart: { summary: 'restarts etcd, one member at a time', examples: [''] },
  reboot: {
    summary: 'reboots the hosts that need it, one at a time',
    examples: ['', 'production --reboot-when always'],
  },
  destroy: {
    summary: 'stops and disables all members, and keeps their data by default',
    examples: ['staging --confirm cdf818194e3a8c32'],
  },
}

/** The width of a standard terminal. */
const WIDTH = 80
const INDENT = 6

const wrapText = (text: string, indent = 0): readonly string[] => {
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

const helpPage = (...blocks: readonly (readonly string[])[]): string =>
  `${blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`

const commandRow = (command: string, summary: string): string => `  ${command.padEnd(14)}${summary}`

/** The main help must fit on a screen of 24 lines. */
const mainHelp = (): string =>
  helpPage(
    [
      'Usage: etcd-deploy OPERATION [CLUSTER] [--INPUT VALUE]...',
      commandRow('init', 'writes etcd-clusters.yml for a new or existing cluster'),
      ...Object.entries(OPERATION_HELP).map(([command, { summary }]) => commandRow(command, summary)),
      commandRow('plan', 'is a dry run of deploy; also plan-restore and so on'),
      commandRow('clusters', 'validates etcd-clusters.yml and lists its clusters, offline'),
      commandRow('overview', 'combines the reports of all clusters in one table'),
      commandRow('logs', "shows the members' journals as one log"),
      commandRow('etcdctl', 'runs etcdctl against the cluster, with the arguments after --'),
    ],
    [
      'CLUSTER, or --all              selects clusters from etcd-clusters.yml',
      'etcd-deploy OPERATION --help   options and examples for one operation',
      'etcd-deploy help TOPIC         inputs, outputs, completion, replay, or an input',
    ],
  )

const operationHelp = (command: OperationName): string => {
  const { operation } = operationAndMode(command)
  const { summary, examples } = OPERATION_HELP[operation]
  const plan = OPERATION_VALUES.find(
    (other) => isPlanOnly(other) && operationAndMode(other).operation === operation,
  )
  const { featured, others } = inputsUsedBy(command)
  const unusedFlags = [
    ...(isPlanOnly(command) ? ['yes'] : plan ? ['exit-code'] : ['exit-code', 'yes']),
    ...(NEVER_FOR_ALL.includes(operation) ? ['all', 'parallel'] : []),
  ]
  const preview = plan ? ` ${plan} is a dry run, and changes nothing.` : ''
  return helpPage(
    [`Usage: etcd-deploy ${command} [CLUSTER] [--INPUT VALUE]...`],
    wrapText(`${operation} ${summary}.${preview}`),
    ['Examples:', ...examples.map((args) => `  etcd-deploy ${command} ${args}`.trimEnd())],
    [
      'Common options:',
      ...[...inputsNamed(featured), ...RUN_OPTIONS.filter(({ name }) => !unusedFlags.includes(name))].flatMap(
        summaryLines,
      ),
    ],
    [
      'Other options:',
      ...byInputGroup(inputsNamed(others)).flatMap(([title, options]) =>
        twoColumns(title, options.map(({ name }) => `--${name}`).join(' ')),
      ),
    ],
    ['For details, run etcd-deploy help INPUT, such as: etcd-deploy help hosts'],
  )
}

const initHelp = (): string =>
  [
    ...wrapText(
      // eslint-disable-next-line no-restricted-syntax -- init writes workflows.
      'etcd-deploy init inspects the hosts, describes their cluster in etcd-clusters.yml, and writes GitHub workflows for its plan, deploy, health and backup. For a running cluster, it finds the inputs that describe it. ' +
        'For hosts without etcd, it also creates a CA and an SSH key. It saves the remaining setup steps in a file, changes nothing on the hosts, and replaces no file.',
    ),
    '',
    ...wrapText(
      'At a terminal, init prompts for missing options, and lets you confirm unknown host keys. Without a terminal, it needs --hosts and known host keys. It logs in as ssh does, with ~/.ssh/config and your agent.',
    ),
    '',
    'Examples:',
    '  etcd-deploy init',
    `  etcd-deploy init --hosts 192.168.1.1,192.168.1.2,192.168.1.3 \\\n      --ssh-private-key @id_ed25519 --ssh-known-hosts @known_hosts`,
    '',
    'Options:',
    ...INIT_OPTIONS.flatMap(optionLines),
    '',
    ...wrapText(
      '--cluster sets the cluster name, and --config the path of the file. You can also pass inputs such as --ssh-jump or --data-dir, which are saved in the file. etcd-deploy help inputs lists them.',
    ),
    '',
  ].join('\n')

const inputsNamed = (names: readonly string[]): readonly CliOption[] =>
  INPUT_OPTIONS.filter(({ name }) => names.includes(name))

const byInputGroup = (options: readonly CliOption[]): readonly (readonly [string, readonly CliOption[]])[] =>
  [...new Set(options.map(({ group = '' }) => group))].map((title) => [
    title,
    options.filter(({ group }) => group === title),
  ])

const inputsHelp = (): string =>
  helpPage(
    wrapText(
      'Every input is a flag, --name=VALUE or --name VALUE; --name=@FILE reads the value from a file, and a repeated flag makes a list. ' +
        'Inputs that are true or false can be written --name or --no-name. ' +
        `Environment variables work too: ${variableOf('ssh-port')} is --ssh-port. ` +
        'Keys and passwords must come from @FILE or from a variable.',
    ),
    ...byInputGroup(INPUT_OPTIONS).map(([title, options]) => [`${title}:`, ...options.flatMap(optionLines)]),
    ['CLI options:', ...RUN_OPTIONS.flatMap(optionLines)],
  )

const inputHelp = (input: CliOption): string => {
  const operations = OPERATION_VALUES.filter((operation) =>
    Object.values(inputsUsedBy(operation)).flat().includes(input.name),
  )
  const usedBy = operations.length === 0 ? '' : ` Used by ${operations.join(', ')}.`
  return helpPage(optionLines(input), wrapText(`As a variable: ${variableOf(input.name)}.${usedBy}`))
}

const outputsHelp = (): string =>
  helpPage(
    wrapText(
      'Exit status: 0 on success, 1 if the operation fails or the cluster is unhealthy, 2 if an input is invalid.',
    ),
    wrapText(
      'Results are written to files only if --results-dir, ETCD_DEPLOY_RESULTS_DIR or CI is set, or if the files exist from an earlier run. The files are ' +
        'etcd-deploy.env (outputs, for a shell), etcd-deploy-summary.md, etcd-deploy-junit.xml, etcd-deploy.prom and a JSON report, in the results directory or else in the ' +
        'current directory. ETCD_DEPLOY_DEBUG=true enables debug output, and NO_COLOR=1 disables colors.',
    ),
    [
      'Outputs, in etcd-deploy.env and the JSON report:',
      ...action.outputs.flatMap(({ name, description }) => [
        `  ${name}`,
        ...wrapText(plainDescription(description), INDENT),
      ]),
    ],
  )

const etcdctlHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy etcdctl [CLUSTER] [--INPUT VALUE]... -- ARGUMENTS'],
    wrapText(
      'Runs etcdctl on the first available member, with the certificate of that member. Accepts the inputs of status, and forwards stdin, stdout, stderr and the exit status. Exits with 255 if etcdctl cannot be run.',
    ),
    [
      'Examples:',
      '  etcd-deploy etcdctl -- get --prefix /a',
      '  etcd-deploy etcdctl production -- put /a <value',
    ],
  )

const logsHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy logs [CLUSTER] [OPTION]... [--INPUT VALUE]...'],
    wrapText(
      "Merges the members' journals in time order, also while etcd is down. Each line begins with the time in UTC and the member's name. Accepts the inputs of status. If a host cannot be read, shows the others and exits with 1.",
    ),
    [
      'Examples:',
      '  etcd-deploy logs production --since 30m',
      '  etcd-deploy logs --follow --member etcd-1,etcd-2',
    ],
    ['Options:', ...LOGS_OPTIONS.flatMap(optionLines)],
  )

const clustersHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy clusters [CLUSTER] [--config FILE] [--json]'],
    wrapText(
      'clusters validates every cluster in etcd-clusters.yml and lists the clusters by wave. It needs no keys, and connects to no host.',
    ),
  )

const overviewHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy overview [CLUSTER] [--reports PATH] [--config FILE]'],
    wrapText(
      'overview shows every cluster of etcd-clusters.yml in one table, from the JSON reports in the --reports directory. It fails if a cluster has failed or has no report. For the live state, run: etcd-deploy status --all.',
    ),
    [
      'Options:',
      ...RUN_OPTIONS.filter(({ name }) => ['json', 'exit-code', RESULTS_DIR].includes(name)).flatMap(
        summaryLines,
      ),
    ],
  )

const replayHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy replay REPORT'],
    wrapText(
      'replay recomputes the plan in a JSON report offline, and shows any differences. Use it to examine what a run decided.',
    ),
  )

const completionHelp = (): string =>
  helpPage(
    [`Usage: etcd-deploy completion ${SHELL_NAMES.join('|')}`],
    wrapText(
      "completion prints a script that lets a shell complete operations, clusters, options and their values. Add one of these lines to your shell's startup file:",
    ),
    [
      '  eval "$(etcd-deploy completion bash)"',
      '  eval "$(etcd-deploy completion zsh)"',
      '  etcd-deploy completion fish | source',
    ],
  )

const RUN_OPTIONS = CLI_OPTIONS.filter(({ name }) => name !== 'help')

const PLACEHOLDERS: Readonly<Partial<Record<Extract<CliOption['type'], string>, string>>> = {
  contents: '@FILE',
  command: 'COMMAND',
  digest: 'DIGEST',
  duration: 'DURATION',
  list: 'LIST',
  number: 'NUMBER',
  'host-path': 'PATH',
  'local-path': 'PATH',
}

const optionSyntax = ({ name, type }: CliOption): string => {
  if (type === 'boolean') return `--${SWITCHES.has(name) ? '[no-]' : ''}${name}`
  return `--${name} ${typeof type === 'string' ? (PLACEHOLDERS[type] ?? 'VALUE') : type.join('|')}`
}

const optionLines = (option: CliOption): readonly string[] => {
  const flag = `  ${optionSyntax(option)}`
  const line = option.default ? `${flag}   (default: ${option.default})` : flag
  return [
    ...(line.length <= WIDTH ? [line] : [flag, ...wrapText(`(default: ${option.default})`, INDENT)]),
    ...wrapText(option.description, INDENT),
  ]
}

const SECOND_COLUMN = 27

/** A label that is too long for the first column gets a line of its own. */
const twoColumns = (label: string, text: string): readonly string[] => {
  const [first = '', ...rest] = wrapText(text, SECOND_COLUMN)
  const start = `  ${label}  `
  return start.length > SECOND_COLUMN
    ? [start.trimEnd(), first, ...rest]
    : [start + first.slice(start.length), ...rest]
}

const summaryLines = (option: CliOption): readonly string[] => {
  const hasDefault = option.default && option.default !== 'false'
  return twoColumns(
    optionSyntax(option),
    `${optionSummary(option)}${hasDefault ? ` (default: ${option.default})` : ''}`,
  )
}

/** A response that needs no run. `text` is empty if the command line does need a run. */
export interface Answer {
  readonly text: string
  /** The exit status. 2 means that the command line is wrong, and the text belongs on standard error. */
  readonly code: 0 | 2
}

export interface Invocation {
  /** The program was started without arguments, and not by a CI system. */
  readonly bare: boolean
  /** Standard input is a terminal, and no CI system is detected. */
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
  const { command, argument } = commandLine
  if (command === 'help') return helpAbout(argument)
  if (command === 'unknown')
    return usageError('Unknown subcommand.', commandLine.advice ?? suggestOrList(argument))
  if (command === 'version') return successAnswer(`${version}\n`)
  if (command === 'completion' && argument !== CLUSTER_NAMES) {
    const script = completionScript(argument)
    return script === undefined
      ? usageError('Missing or unsupported shell.', `Run: etcd-deploy completion ${SHELL_NAMES.join('|')}`)
      : successAnswer(script)
  }
  const isSet = (name: InputName): boolean =>
    commandLine.flags.has(name) || Boolean(env[variableOf(name)] || env[`INPUT_${name.toUpperCase()}`])
  // In a pipeline, inputs without an operation mean deploy. At a terminal, print the help instead.
  const lacksOperation = atTerminal ? !isSet('operation') : bare && !INPUT_NAMES.some(isSet)
  return command === 'run' && lacksOperation ? { text: mainHelp(), code: 2 } : successAnswer('')
}

const suggestOrList = (suggestion: string | undefined): string =>
  suggestion ? `Did you mean ${suggestion}?` : 'For a list, run: etcd-deploy --help'

/** The help pages that are not about an operation or an input, by the argument of `help`. */
const TOPICS: ReadonlyMap<string, () => string> = new Map([
  ['', mainHelp],
  ['help', mainHelp],
  ['init', initHelp],
  ['clusters', clustersHelp],
  ['overview', overviewHelp],
  ['inputs', inputsHelp],
  ['outputs', outputsHelp],
  ['etcdctl', etcdctlHelp],
  ['logs', logsHelp],
  ['replay', replayHelp],
  ['completion', completionHelp],
])

const helpAbout = (topic: string): Answer => {
  if (isOperationName(topic)) return successAnswer(operationHelp(topic))
  const input = INPUT_OPTIONS.find(({ name }) => name === topic)
  const text = TOPICS.get(topic)?.() ?? (input && inputHelp(input))
  if (text !== undefined) return successAnswer(text)
  const suggestion = closestWord(topic, [...OPERATION_VALUES, ...TOPICS.keys(), ...INPUT_NAMES])
  return usageError('Unknown help topic.', suggestOrList(suggestion))
}

const successAnswer = (text: string): Answer => ({ text, code: 0 })

const NEXT_LABEL = '  Next:  '

const usageError = (what: string, next: string): Answer => ({
  text: `Error: ${what}\n${NEXT_LABEL}${wrapText(next, NEXT_LABEL.length).join('\n').trimStart()}\n`,
  code: 2,
})
