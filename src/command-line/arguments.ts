import { parseArgs } from 'node:util'
import { OPERATION_VALUES, isOperationName } from '../cluster/operations.js'
import {
  type GivenFlags,
  CLUSTER_NAME,
  closestWord,
  FLEET_OPERATIONS,
  INPUT_NAMES,
  inputsOfType,
  isFleetOperation,
} from '../inputs/table.js'
import { splitOnce } from '../text.js'
import { COMMAND_ADVICE, COMMAND_ALIASES, foreignOptionError, mistypedOptionError } from './suggestions.js'

/** Inputs that are true or false: as flags, `--canary` and `--no-canary`. */
export const SWITCHES: ReadonlySet<string> = inputsOfType('boolean')

export const RESULTS_DIR = 'results-dir'

const CLI_FLAGS_WITH_VALUE: readonly string[] = [RESULTS_DIR, 'parallel']

/** The number of clusters that `--all` runs at a time, each in its own process. */
const PARALLEL = { default: 10, max: 64 }

/** These operations refuse `--all`, because they lose data if they run on the wrong cluster. */
export const NEVER_FOR_ALL: readonly string[] = ['restore', 'restore-keys', 'destroy']

/** Flags that are not inputs, with what each does. */
export const CLI_FLAGS = {
  yes: 'Skips the confirmation prompt.',
  all: 'Runs for every cluster in etcd-clusters.yml. Ends with an overview.',
  parallel: `Clusters at a time with --all (${PARALLEL.default} by default).`,
  json: 'Prints the JSON report to stdout. The log goes to stderr.',
  'exit-code': 'Exits with 2 if the plan has changes. Any failure then exits with 1.',
  [RESULTS_DIR]: 'Directory for result files: the outputs, the summary, and the JUnit and JSON reports.',
  help: 'Shows help. After an operation, shows help for that operation.',
} as const

/* eslint-disable no-restricted-syntax -- init writes workflows. */
/** Flags that only `init` has. Each takes a value. */
export const INIT_FLAGS = {
  ci: {
    type: ['github-review', 'github', 'none'],
    description:
      "The workflows to write: github-review (a pull request review approves deploys), github (an environment's required reviewers approve them) or none.",
    default: 'github-review',
  },
  wave: {
    type: 'number',
    description: 'The order for deploy --all. Clusters in the same wave change at the same time.',
    default: 'the next wave',
  },
  workflow: {
    type: 'local-path',
    description: 'The workflow that deploys. Those for plan, health and backup are named after it.',
    default: '.github/workflows/etcd-NAME.yml',
  },
  'keys-dir': {
    type: 'local-path',
    description: 'The directory for keys and known_hosts, outside any repository.',
    default: '~/.config/etcd-deploy/FIRST-ADDRESS',
  },
  environment: {
    description:
      'The GitHub environment of jobs that change the cluster. The others use one with -read added. On Gitea and Forgejo, the prefix of the names of the secrets.',
    default: 'etcd-NAME',
  },
  'runs-on': { description: 'The label of a runner that reaches the hosts.', default: 'self-hosted' },
  uses: { description: 'The repository and version of this action.', default: 'your-org/etcd-deploy@v1' },
} as const
/* eslint-enable no-restricted-syntax */

/** Flags that only `logs` has. */
export const LOGS_FLAGS = {
  since: {
    description: 'Shows all entries since a duration ago, such as 30m, or since a time with its zone.',
  },
  lines: {
    type: 'number',
    description: 'Shows only the last entries of each member. Short form: -n.',
    default: '100, or all with --since',
  },
  follow: { type: 'boolean', description: 'Keeps printing new entries until Ctrl-C. Short form: -f.' },
  member: { type: 'list', description: 'The members to show, by name or address.', default: 'all members' },
} as const

/** The subcommands that are not operations. */
export const OTHER_COMMANDS = ['init', 'etcdctl', 'logs', 'replay', 'completion', 'help', 'version'] as const

export const COMMANDS: readonly string[] = [...OPERATION_VALUES, ...FLEET_OPERATIONS, ...OTHER_COMMANDS]

export const INPUT_FLAGS: readonly string[] = INPUT_NAMES

/** The names of all flags of a run, without the `no-` forms of switches. */
export const FLAGS: readonly string[] = [...INPUT_FLAGS, ...Object.keys(CLI_FLAGS)]

export const needsNoValue = (name: string): boolean =>
  SWITCHES.has(name) || (Object.hasOwn(CLI_FLAGS, name) && !CLI_FLAGS_WITH_VALUE.includes(name))

export interface CommandLine extends GivenFlags {
  /** `run` for an operation, and `unknown` if the first argument is not a subcommand. */
  readonly command: 'run' | (typeof OTHER_COMMANDS)[number] | 'unknown'
  /** The command's argument (a shell, report or operation), or a suggestion for an unknown command. */
  readonly argument: string
  /** What to do instead of an unknown command that other tools have. */
  readonly advice?: string | undefined
  readonly json: boolean
  readonly exitCode: boolean
  readonly allClusters: boolean
  /** The maximum number of clusters at a time with `--all`. */
  readonly parallel: number
  readonly yes: boolean
  /** The value of `--results-dir`; empty if it was not given. */
  readonly resultsDir: string
  /** The arguments after `--`. Set only for the `etcdctl` subcommand. */
  readonly etcdctlArgs?: readonly string[]
  /** The arguments between `etcdctl` and `--`. */
  readonly beforeDashes?: readonly string[]
  /** The flags in `LOGS_FLAGS`. Set only for the `logs` subcommand. */
  readonly logFlags?: GivenFlags['flags']
}

/**
 * Parses `COMMAND [CLUSTER]`, `--name=value`, `--name value`, and for switches `--name` and `--no-name`.
 * A value that begins with `--` must be written with `=`, unless it is a flag for `etcd-args`.
 * A bare `--version` asks for this program's version. With a value, it is the input of that name.
 */
export const parseProgramArguments = (argv: readonly string[]): CommandLine => {
  if (argv[0] === 'etcdctl') return parseEtcdctlCommand(argv.slice(1))
  if (argv[0] === 'logs') return parseLogsCommand(argv.slice(1))
  const flags = new Map<string, string[]>()
  const errors: { argument: string; rule: string }[] = []
  const addValue = (name: string, value: string): void => {
    flags.set(name, [...(flags.get(name) ?? []), value])
  }
  const [first = '', second = ''] = argv
  const command = identifyCommand(first, argv)
  const hasOperation = isOperationName(first) || isFleetOperation(first)
  const takesInputs = hasOperation || command === 'init'
  const takesArgument = command !== 'run' && !first.startsWith('-')
  const hasCluster = takesInputs && isClusterName(second)
  if (hasCluster) addValue('cluster', second)
  // Flags begin after the subcommand and its positional argument, if the command line has those.
  const flagsStart = takesInputs || command === 'unknown' ? 1 + Number(hasCluster) : takesArgument ? 2 : 0
  readFlags(argv.slice(flagsStart), {
    addValue,
    addError: (argument, rule) => void errors.push({ argument, rule }),
  })
  if (command === 'init') errors.push(...initFlagErrors(flags))
  if (hasOperation) {
    if (flags.get('operation')?.some((other) => other !== first)) {
      errors.push({ argument: '--operation', rule: `is not ${first}, the operation in the first argument` })
    }
    flags.set('operation', [first])
  }
  const takeCliFlag = (name: keyof typeof CLI_FLAGS): string | undefined => {
    const value = flags.get(name)?.at(-1)
    flags.delete(name)
    return value
  }
  const takeCliSwitch = (name: keyof typeof CLI_FLAGS): boolean => {
    const value = takeCliFlag(name)?.toLowerCase() ?? 'false'
    if (value !== 'true' && value !== 'false')
      errors.push({ argument: `--${name}`, rule: 'has a value that is neither true nor false' })
    return value === 'true'
  }
  const help = takeCliFlag('help') !== undefined
  const parallel = Number(takeCliFlag('parallel') ?? PARALLEL.default)
  if (!Number.isInteger(parallel) || parallel < 1 || parallel > PARALLEL.max)
    errors.push({ argument: '--parallel', rule: `is not a whole number from 1 to ${PARALLEL.max}` })
  const options = {
    allClusters: takeCliSwitch('all'),
    parallel,
    json: takeCliSwitch('json'),
    exitCode: takeCliSwitch('exit-code'),
    yes: takeCliSwitch('yes'),
    resultsDir: takeCliFlag(RESULTS_DIR) ?? '',
  }
  if (options.allClusters && command === 'init')
    errors.push({ argument: '--all', rule: 'cannot be used with init' })
  return help
    ? { flags, errors, ...options, command: 'help', argument: takesInputs ? first : '' }
    : {
        flags,
        errors,
        ...options,
        command,
        argument: commandArgument(command, first, second),
        advice: COMMAND_ADVICE.get(first),
      }
}

/** Parses the cluster and the inputs of a subcommand, which are those of `status`. */
const parseLikeStatus = (command: 'etcdctl' | 'logs', argv: readonly string[], hint = ''): CommandLine => {
  const line = parseProgramArguments(['status', ...argv])
  if (line.command === 'help') return { ...line, argument: command }
  const unusedFlagErrors = Object.keys(CLI_FLAGS)
    .filter((name) => argv.some((argument) => argument.split('=')[0] === `--${name}`))
    .map((name) => ({ argument: `--${name}`, rule: `does nothing for ${command}${hint}` }))
  return { ...line, command, errors: [...line.errors, ...unusedFlagErrors] }
}

/** Parses `[CLUSTER] [flags] -- ARGS`, which follow `etcdctl`. */
const parseEtcdctlCommand = (argv: readonly string[]): CommandLine => {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length
  const beforeDashes = argv.slice(0, end)
  const line = parseLikeStatus('etcdctl', beforeDashes, ', whose own flags come after --')
  return { ...line, etcdctlArgs: argv.slice(end + 1), beforeDashes }
}

/** The spellings of journalctl, kubectl and docker. */
const LOGS_ALIASES: ReadonlyMap<string, string> = new Map([
  ['-f', '--follow'],
  ['-n', '--lines'],
  ['--tail', '--lines'],
])

/** Parses `[CLUSTER] [flags]`, which follow `logs`. Its own flags may also precede the cluster. */
const parseLogsCommand = (argv: readonly string[]): CommandLine => {
  const logFlags = new Map<string, string[]>()
  const [others, rest] = [[] as string[], [...argv]]
  while (rest.length > 0) {
    const argument = rest.shift()!
    const [flag, inlineValue] = splitOnce(argument.replace(/^-n(?=\d)/, '-n='), '=')
    const name = Object.keys(LOGS_FLAGS).find((one) => `--${one}` === (LOGS_ALIASES.get(flag) ?? flag))
    if (name === undefined) {
      others.push(argument)
      continue
    }
    const takesNext = name !== 'follow' && flag === argument && !rest[0]?.startsWith('--')
    logFlags.set(name, [...(logFlags.get(name) ?? []), takesNext ? (rest.shift() ?? '') : inlineValue])
  }
  return { ...parseLikeStatus('logs', others), logFlags }
}

/** An address that was given without `--hosts` is not a cluster name. */
const isClusterName = (argument: string): boolean =>
  CLUSTER_NAME.test(argument) && !/^\d+(?:\.\d+){3}/.test(argument)

const initFlagErrors = (flags: GivenFlags['flags']): GivenFlags['errors'] =>
  Object.keys(INIT_FLAGS)
    .filter((name) => flags.get(name)?.includes(''))
    .map((name) => ({ argument: `--${name}`, rule: 'has no value' }))

/**
 * Returns the argument of a subcommand, or the closest known subcommand for an unknown one.
 * The unknown one is never shown, because it may be a secret whose flag was omitted.
 */
const commandArgument = (command: CommandLine['command'], first: string, second: string): string => {
  if (command === 'unknown')
    return (
      COMMAND_ALIASES.get(first) ??
      closestWord(first, COMMANDS) ??
      (isOperationName(second) ? `${second} CLUSTER` : '')
    )
  return command === 'run' || second.startsWith('-') ? '' : second
}

const identifyCommand = (first: string, argv: readonly string[]): CommandLine['command'] => {
  const known = OTHER_COMMANDS.find((argument) => argument === first)
  if (known !== undefined) return known
  if (argv.length === 1 && ['--version', '-v', '-V'].includes(first)) return 'version'
  return argv.length === 0 || first.startsWith('-') || isOperationName(first) || isFleetOperation(first)
    ? 'run'
    : 'unknown'
}

interface FlagCollector {
  readonly addValue: (name: string, value: string) => void
  readonly addError: (argument: string, rule: string) => void
}

/** Splits the arguments into flags, values and positional arguments. Unknown flags are kept. */
const tokenize = (argv: readonly string[]) => {
  const options = Object.fromEntries(
    FLAGS.map((name) => [
      name,
      { type: needsNoValue(name) ? ('boolean' as const) : ('string' as const), multiple: true },
    ]),
  )
  // parseArgs would split `-ssh-user` into letters, and read its second dash as the end of the options.
  const args = argv.map((argument) => (/^-[^-]/.test(argument) ? argument.slice(0, 2) : argument))
  const { tokens } = parseArgs({ args, options, strict: false, allowPositionals: true, tokens: true })
  return tokens.map((token) =>
    token.kind === 'option' && token.inlineValue === false
      ? { ...token, value: argv[token.index + 1]! }
      : token,
  )
}

/** An argument that is the value of the switch before it: true, false, `@FILE`, or an empty variable. */
const SWITCH_VALUE = /^(?:(?:true|false)?$|@)/i

const readFlags = (argv: readonly string[], { addValue, addError }: FlagCollector): void => {
  const tokens = tokenize(argv)
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at]!
    if (token.kind !== 'option' || !token.rawName.startsWith('--')) {
      const argument = argv[token.index] ?? ''
      if (argument === '-h') addValue('help', 'true')
      else addError(...strayArgumentError(argument))
      // The value of a flag with one dash is not a second error.
      if (argument !== '-h' && /^-[a-z]/i.test(argument) && tokens[at + 1]?.kind === 'positional') at++
      continue
    }
    const { name, value, rawName } = token
    const next = tokens[at + 1]
    const nextArgument = next?.kind === 'positional' && value === undefined ? next.value : undefined
    const negated = name.startsWith('no-') ? name.slice('no-'.length) : ''
    if (SWITCHES.has(negated)) {
      if (value === undefined) addValue(negated, 'false')
      else addError(rawName, `takes no value: it means that ${negated} is false`)
    } else if (needsNoValue(name)) {
      const explicit =
        nextArgument !== undefined && SWITCH_VALUE.test(nextArgument) ? nextArgument : undefined
      if (explicit !== undefined) at++
      addValue(name, value ?? explicit ?? 'true')
    } else if (!FLAGS.includes(name)) {
      // The argument after an unknown flag is taken as its value, because it may be a secret.
      if (nextArgument !== undefined) at++
      const error = unknownOptionError(name)
      if (error === undefined) addValue(name, value ?? nextArgument ?? '')
      else addError(rawName, error)
    } else if (
      value === undefined ||
      (!token.inlineValue && value.startsWith('--') && !isEtcdFlag(name, value))
    ) {
      addError(rawName, 'has no value')
      if (value !== undefined) return readFlags(argv.slice(token.index + 1), { addValue, addError })
    } else {
      addValue(name, value)
    }
  }
}

/** Checks whether a value that looks like a flag is one for etcd: `--etcd-args --heartbeat-interval=200`. */
const isEtcdFlag = (name: string, value: string): boolean =>
  name === 'etcd-args' && !FLAGS.includes(value.slice(2).replace(/=[^]*/, ''))

const unknownOptionError = (name: string): string | undefined => {
  if (Object.hasOwn(INIT_FLAGS, name)) return undefined
  const negations = [...SWITCHES].map((input) => `no-${input}`)
  return foreignOptionError(`--${name}`) ?? mistypedOptionError(name, [...FLAGS, ...negations])
}

const strayArgumentError = (argument: string): readonly [argument: string, rule: string] => {
  const option = argument.split('=')[0]!
  const error = option.startsWith('-') ? foreignOptionError(option) : undefined
  if (error !== undefined) return [option, error]
  return /^-[a-z]$/i.test(option)
    ? [option, 'is not an option; use --help to list the options']
    : ['', describeStrayArgument(argument)]
}

/** The message never quotes the argument, which may be a secret that was given without its flag. */
const describeStrayArgument = (argument: string): string => {
  const [, flag = ''] = /^-([a-z][a-z-]+)(?:=|$)/.exec(argument) ?? []
  const suggestion = closestWord(flag, FLAGS)
  if (suggestion !== undefined) return `has a flag with one dash: did you mean --${suggestion}?`
  const hint = /^\d+(?:\.\d+){3}/.test(argument)
    ? 'put addresses after --hosts'
    : 'the only positional argument is one cluster name, right after the operation'
  return `has an unexpected argument; ${hint}`
}
