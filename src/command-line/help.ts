import {
  isOperationWord,
  isPlanOnly,
  type Operation,
  operationAndMode,
  type OperationWord,
  OPERATION_WORDS,
} from '../cluster/operations.js'
import action from '../inputs/action.json'
import {
  DEFAULTS,
  didYouMean,
  HIDDEN_INPUTS,
  INPUT_NAMES,
  type InputName,
  variableOf,
} from '../inputs/table.js'
import { CLUSTER_NAMES, completionScript, SHELL_NAMES } from './completion.js'
import { inputsUsedBy } from './inputs-used.js'
import { type CommandLine, INIT_FLAGS, NEVER_FOR_ALL, OWN_FLAGS, RESULTS_DIR, SWITCHES } from './words.js'

interface Entry {
  /** What it does, for its one line in the main help: at most 64 characters. */
  readonly does: string
  /** The words after the operation in each example. */
  readonly examples: readonly string[]
}

/** The operations in the order of the main help. Their inputs are in inputs/spec.ts. */
const ENTRIES: Readonly<Record<Operation, Entry>> = {
  status: { does: 'shows the members in a table, without waiting for them', examples: ['', 'production'] },
  health: {
    does: 'checks every member, and fails unless all are healthy',
    examples: ['', 'production --max-snapshot-age 26h', '--hosts 192.168.1.1,192.168.1.2,192.168.1.3'],
  },
  diagnose: {
    does: 'finds out why the cluster is full or slow, and what helps',
    examples: ['', 'production'],
  },
  deploy: {
    does: 'creates, changes or upgrades the cluster, one member at a time',
    examples: ['', 'production --version 3.6.15'],
  },
  backup: {
    does: 'takes a snapshot, checks it, and keeps the newest ones',
    examples: ['', 'production --snapshot-download ~/backups'],
  },
  snapshots: { does: 'lists the snapshots and the old data on all hosts', examples: [''] },
  'restore-keys': {
    does: 'writes keys of a snapshot into the running cluster',
    examples: ['--restore-from latest --restore-keys /shop/'],
  },
  restore: {
    does: 'makes the hosts a cluster with the data of a snapshot',
    examples: ['--restore-from latest --confirm cdf818194e3a8c32'],
  },
  defrag: { does: 'reclaims unused space in the databases, one member at a time', examples: [''] },
  restart: { does: 'restarts etcd, one member at a time', examples: [''] },
  reboot: {
    does: 'reboots the hosts that need it, one at a time',
    examples: ['', 'production --reboot-when always'],
  },
  destroy: {
    does: 'stops and disables all members, and sets their data aside',
    examples: ['staging --confirm cdf818194e3a8c32'],
  },
}

/** The columns of the smallest usual terminal. */
const WIDTH = 80
const INDENT = 6

/** Breaks a text between words into lines that fit a terminal, each indented by `indent` blanks. */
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

/** Joins blocks of lines into a page, with an empty line between them. Leaves out blocks without lines. */
const helpPage = (...blocks: readonly (readonly string[])[]): string =>
  `${blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`

const listedWord = (word: string, does: string): string => `  ${word.padEnd(14)}${does}`

/** Returns the text of `--help`, and of a call without arguments. It fits on a screen of 24 lines. */
const mainHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy OPERATION [CLUSTER] [--INPUT VALUE]...'],
    [
      listedWord('init', 'looks at hosts, and writes the files that describe the cluster'),
      ...Object.entries(ENTRIES).map(([word, { does }]) => listedWord(word, does)),
      listedWord('plan', 'shows what deploy would do; likewise plan-restore and so on'),
      listedWord('clusters', 'checks all of etcd-clusters.yml, without a host'),
      listedWord('overview', 'makes one table from the reports of all clusters'),
      listedWord('etcdctl', 'runs etcdctl against the cluster, with the words after --'),
    ],
    [
      'CLUSTER, or --all              which of etcd-clusters.yml, if it has several',
      'etcd-deploy OPERATION --help   the inputs of one operation, and examples',
      'etcd-deploy help TOPIC         inputs, outputs, completion, replay, or an input',
    ],
  )

/** Returns the text of `OPERATION --help`: examples, and the inputs and flags that it uses. */
const operationHelp = (word: OperationWord): string => {
  const { operation } = operationAndMode(word)
  const { does, examples } = ENTRIES[operation]
  const plan = OPERATION_WORDS.find(
    (other) => isPlanOnly(other) && operationAndMode(other).operation === operation,
  )
  const { featured, others } = inputsUsedBy(word)
  const unusedFlags = [
    ...(isPlanOnly(word) ? ['yes'] : plan ? ['exit-code'] : ['exit-code', 'yes']),
    ...(NEVER_FOR_ALL.includes(operation) ? ['all', 'parallel'] : []),
  ]
  const preview = plan ? ` ${plan} shows what it would do, and changes nothing.` : ''
  return helpPage(
    [`Usage: etcd-deploy ${word} [CLUSTER] [--INPUT VALUE]...`],
    wrapText(`${operation} ${does}.${preview}`),
    ['Examples:', ...examples.map((words) => `  etcd-deploy ${word} ${words}`.trimEnd())],
    featured.length > 0 ? ['Inputs:', ...inputsNamed(featured).flatMap(inputLines)] : [],
    [
      `It ${featured.length > 0 ? 'also uses these' : 'uses these inputs'}; etcd-deploy help INPUT explains each:`,
      ...wrapText(others.map((name) => `--${name}`).join(' '), 2),
    ],
    ownFlagLines(Object.keys(OWN_FLAGS).filter((name) => !unusedFlags.includes(name))),
  )
}

/** Returns the text of `init --help`. */
const initHelp = (): string =>
  [
    ...wrapText(
      'etcd-deploy init looks at hosts, describes their cluster in etcd-clusters.yml, and writes GitHub workflows for its plan, deploy, health and backup. For a running cluster, it finds the inputs that describe it. ' +
        'For blank hosts, it also creates a CA and an SSH key. It prints the commands that store the secrets, changes nothing on the hosts, and replaces no file.',
    ),
    '',
    ...wrapText(
      'At a terminal, it asks for what the flags leave open, and lets you confirm unknown host keys. Without one, it needs --hosts, a login and known host keys.',
    ),
    '',
    'Examples:',
    '  etcd-deploy init',
    `  etcd-deploy init --hosts 192.168.1.1,192.168.1.2,192.168.1.3 \\\n      --ssh-private-key @id_ed25519 --ssh-known-hosts @known_hosts`,
    '',
    'Flags:',
    ...Object.entries(INIT_FLAGS).flatMap(([name, flag]) => [
      `  --${name} VALUE   (default: ${flag.default})`,
      ...wrapText(flag.description, INDENT),
    ]),
    '',
    ...wrapText(
      '--cluster gives the name, and --config another file. Inputs such as --ssh-jump or --data-dir are flags too, and go into the file. etcd-deploy help inputs lists them.',
    ),
    '',
  ].join('\n')

type Input = (typeof action.inputs)[number]

const inputsNamed = (names: readonly string[]): readonly Input[] =>
  action.inputs.filter(({ name }) => names.includes(name))

/** Returns the text of `help inputs`: how inputs are given, and all of them in the groups of action.yml. */
const inputsHelp = (): string =>
  helpPage(
    wrapText(
      'Every input is a flag, --name=VALUE or --name VALUE; --name=@FILE reads the value from a file, and a repeated flag makes a list. ' +
        'Inputs that are true or false can be written --name or --no-name. ' +
        `A variable works too: ${variableOf('ssh-port')} is --ssh-port. ` +
        'Keys and passwords must come from @FILE or from a variable.',
    ),
    ...[...new Set(action.inputs.map(({ group }) => group))].map((title) => [
      `${title}:`,
      ...action.inputs.filter(({ group }) => group === title).flatMap(inputLines),
    ]),
    ownFlagLines(Object.keys(OWN_FLAGS)),
  )

/** Returns the text of `help INPUT`: what it means, its variable, and the operations that use it. */
const inputHelp = (input: Input): string => {
  const users = OPERATION_WORDS.filter((word) =>
    Object.values(inputsUsedBy(word)).flat().includes(input.name),
  )
  const usedBy = users.length === 0 ? '' : ` Used by ${users.join(', ')}.`
  return helpPage(inputLines(input), wrapText(`As a variable: ${variableOf(input.name)}.${usedBy}`))
}

/** Returns the text of `help outputs`: exit statuses, the files with results, and every output. */
const outputsHelp = (): string =>
  helpPage(
    wrapText('Exit status: 0 when all is done and healthy, 1 when not, 2 when an input is invalid.'),
    wrapText(
      'Results are written to files only if --results-dir or ETCD_DEPLOY_RESULTS_DIR is set, or the variable CI, as CI systems do, or if an earlier run has left them: ' +
        'etcd-deploy.env (outputs, for a shell), etcd-deploy-summary.md, etcd-deploy-junit.xml and a JSON report, in that folder or else in the ' +
        'current folder. ETCD_DEPLOY_DEBUG=true prints more, NO_COLOR=1 without colour.',
    ),
    [
      'Outputs, in etcd-deploy.env and the JSON report:',
      ...action.outputs.flatMap(({ name, description }) => [`  ${name}`, ...descriptionLines(description)]),
    ],
  )

const etcdctlHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy etcdctl [CLUSTER] [--INPUT VALUE]... -- WORDS'],
    wrapText(
      'etcdctl runs etcdctl on the first member that serves, with its certificate. It takes the inputs of status, and passes input, output and exit status on. Its own failures exit with 255.',
    ),
    [
      'Examples:',
      '  etcd-deploy etcdctl -- get --prefix /a',
      '  etcd-deploy etcdctl production -- put /a <value',
    ],
  )

const clustersHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy clusters [CLUSTER] [--config FILE] [--json]'],
    wrapText(
      'clusters checks the inputs of every cluster in etcd-clusters.yml, without a host and without a key, and lists the clusters wave by wave.',
    ),
  )

const overviewHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy overview [CLUSTER] [--reports FOLDER] [--config FILE]'],
    wrapText(
      'overview shows every cluster of etcd-clusters.yml in one table, from the JSON reports below the folder reports. It fails if a cluster has failed or has no report. To ask the clusters themselves: etcd-deploy status --all.',
    ),
    ownFlagLines(['json', 'exit-code', RESULTS_DIR]),
  )

const replayHelp = (): string =>
  helpPage(
    ['Usage: etcd-deploy replay REPORT'],
    wrapText(
      'replay makes the plan of a JSON report again, without a connection, and shows where it differs. So anyone who has the report can examine what a run decided.',
    ),
  )

const completionHelp = (): string =>
  helpPage(
    [`Usage: etcd-deploy completion ${SHELL_NAMES.join('|')}`],
    wrapText(
      "completion prints a script that lets a shell complete operations, clusters and flags. In the shell's start-up file:",
    ),
    [
      '  eval "$(etcd-deploy completion bash)"',
      '  eval "$(etcd-deploy completion zsh)"',
      '  etcd-deploy completion fish | source',
    ],
  )

/** Returns the help for those of the flags that are not inputs, such as `--json`, which are named. */
const ownFlagLines = (names: readonly string[]): readonly string[] => [
  'Flags:',
  ...Object.entries(OWN_FLAGS)
    .filter(([name]) => name !== 'help' && names.includes(name))
    .flatMap(([name, does]) => [
      `  --${name}${name === RESULTS_DIR ? ' FOLDER' : name === 'parallel' ? ' NUMBER' : ''}`,
      ...wrapText(does, INDENT),
    ]),
]

/** Returns the help for one input: its flag, default and description. */
const inputLines = ({ name, description }: Input): readonly string[] => {
  const note = HIDDEN_INPUTS.has(name as InputName) ? ' @FILE' : SWITCHES.has(name) ? '' : ' VALUE'
  const text = DEFAULTS.get(name)
  const flag = `  --${SWITCHES.has(name) ? '[no-]' : ''}${name}${note}`
  const line = text ? `${flag}   (default: ${text})` : flag
  return [
    ...(line.length <= WIDTH ? [line] : [flag, ...wrapText(`(default: ${text})`, INDENT)]),
    ...descriptionLines(description),
  ]
}

/** Returns a description of action.yml as lines for a terminal, where nobody thinks of a runner. */
const descriptionLines = (markdown: string): readonly string[] =>
  wrapText(
    markdown
      .replaceAll('`', '')
      .replaceAll('the runner', 'this machine')
      .replace(/^Secret\. /, ''),
    INDENT,
  )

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
  if (asksFor === 'completion' && about !== CLUSTER_NAMES) {
    const script = completionScript(about)
    return script === undefined
      ? usageError(`completion needs the name of a shell: ${SHELL_NAMES.join(', ')}`)
      : successAnswer(script)
  }
  const isSet = (name: InputName): boolean =>
    commandLine.flags.has(name) || Boolean(env[variableOf(name)] || env[`INPUT_${name.toUpperCase()}`])
  // In a pipeline, inputs without an operation are a deploy. A person who types that wants to know more.
  const namesNoWork = atTerminal ? !isSet('operation') : bare && !INPUT_NAMES.some(isSet)
  return asksFor === 'run' && namesNoWork ? { text: mainHelp(), code: 2 } : successAnswer('')
}

const OPERATIONS_HINT = 'etcd-deploy --help lists the operations'

/** The pages of help that are not about an operation or an input, by the word after `help`. */
const TOPICS: ReadonlyMap<string, () => string> = new Map([
  ['', mainHelp],
  ['help', mainHelp],
  ['init', initHelp],
  ['clusters', clustersHelp],
  ['overview', overviewHelp],
  ['inputs', inputsHelp],
  ['outputs', outputsHelp],
  ['etcdctl', etcdctlHelp],
  ['replay', replayHelp],
  ['completion', completionHelp],
])

/** Returns the help for an operation, a topic or an input, and a usage error for any other word. */
const helpAbout = (about: string): Answer => {
  if (isOperationWord(about)) return successAnswer(operationHelp(about))
  const input = action.inputs.find(({ name }) => name === about)
  const text = TOPICS.get(about)?.() ?? (input && inputHelp(input))
  if (text !== undefined) return successAnswer(text)
  const suggestion = didYouMean(about, [...OPERATION_WORDS, ...TOPICS.keys(), ...INPUT_NAMES])
  return usageError(`there is no help on that${suggestion || `; ${OPERATIONS_HINT}`}`)
}

/** Returns an answer that prints the text and exits with status 0. */
const successAnswer = (text: string): Answer => ({ text, code: 0 })

/** Returns an answer that prints the sentence as an error and exits with status 2. */
const usageError = (sentence: string): Answer => ({ text: `error: ${sentence}\n`, code: 2 })
