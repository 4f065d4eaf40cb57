/**
 * The settings that the input `systemd-settings` accepts for the section [Service]. systemd only logs a name
 * or value that it does not understand, and starts the service without it. So each setting is listed here
 * with its syntax (systemd.exec(5), systemd.resource-control(5)), and all others are refused.
 */
import { flagForVariable, PROXY_VARIABLES } from '../settings/environment.js'
import { splitWords } from './parse-unit.js'

export interface ServiceSetting {
  readonly name: string
  readonly value: string
}

interface Syntax {
  readonly accepts: (value: string) => boolean
  /** Completes "is not ...". */
  readonly expected: string
  /** The first systemd that knows the setting, if later than 219. */
  readonly since?: number
  /** Several lines add up. Otherwise, the last one would silently win. */
  readonly isList?: true
}

const matching = (pattern: string, expected: string): Syntax => {
  const whole = new RegExp(`^(?:${pattern})$`)
  return { accepts: (value) => whole.test(value), expected }
}

const oneOf = (...words: readonly string[]): Syntax => matching(words.join('|'), `one of ${words.join(', ')}`)

/** systemd reads a number with a leading zero as octal. */
const between = (min: number, max: number): Syntax => ({
  accepts: (value) => /^(?:0|-?[1-9]\d*)$/.test(value) && Number(value) >= min && Number(value) <= max,
  expected: `a whole number from ${min} to ${max}`,
})

const listOf = (item: string, expected: string): Syntax => ({
  ...matching(`(?:${item})(?: +(?:${item}))*`, expected),
  isList: true,
})

const COUNT = String.raw`[1-9]\d{0,14}`
const SIZE = String.raw`${COUNT}|[1-9]\d{0,5}(?:\.\d{1,3})?[KMGT]`
const PERCENT = String.raw`100%|[1-9]\d?%`
const FILE_NAME = String.raw`(?!\.\.?(?:[/ ]|$))[\w.@+-]{1,255}`
const PATH = `(?:/${FILE_NAME})+/?`

const bytesIn = (size: string): number =>
  size === 'infinity' ? Infinity : parseFloat(size) * 1024 ** ('KMGT'.indexOf(size.at(-1) ?? '') + 1)

const limit = (amount: string, expected: string): Syntax => {
  const { accepts } = matching(`(?:0|${amount}|infinity)(?::(?:0|${amount}|infinity))?`, expected)
  const isInOrder = ([soft = '', hard = soft]: readonly string[]): boolean => bytesIn(soft) <= bytesIn(hard)
  return {
    accepts: (value) => accepts(value) && isInOrder(value.split(':')),
    expected: `${expected}, infinity, or SOFT:HARD with the lower limit first`,
  }
}

const COUNT_LIMIT = limit(COUNT, 'a number')
/** etcd keeps 150 descriptors for itself, and exits if it has no more (server/embed/etcd.go). */
const FILE_LIMIT: Syntax = {
  accepts: (value) => COUNT_LIMIT.accepts(value) && bytesIn(value.split(':')[0]!) > 150,
  expected: `${COUNT_LIMIT.expected}; etcd needs more than 150 open files to start`,
}
const SIZE_LIMIT = limit(SIZE, 'a size such as 64M')
const MEMORY_EXPECTED = 'a size such as 512M or 4G, a percentage, or infinity'
const MEMORY_LIMIT = matching(`${SIZE}|${PERCENT}|infinity`, MEMORY_EXPECTED)
const MEMORY_OR_ZERO = matching(`0|${SIZE}|${PERCENT}|infinity`, MEMORY_EXPECTED)
const PATHS = listOf(`-?${PATH}`, 'a list of absolute paths without special characters, separated by spaces')
const IO_LIMIT: Syntax = {
  ...matching(`${PATH} +(?:${SIZE})`, 'a path and a limit, such as /var/lib/etcd 100M'),
  since: 230,
  isList: true,
}

const INDEX = String.raw`(?:0|[1-9]\d{0,2})`
const INDEX_LIST = matching(`${INDEX}(?:-${INDEX})?(?:[ ,]+${INDEX}(?:-${INDEX})?)*`, 'a list such as 0-3,8')
const INDEXES: Syntax = {
  ...INDEX_LIST,
  accepts: (value) =>
    INDEX_LIST.accepts(value) &&
    [...value.matchAll(/\b(\d+)-(\d+)/g)].every(([, first, last]) => Number(first) <= Number(last)),
  isList: true,
}

/** `%` begins a specifier, and systemd drops a variable with one that it does not know. */
const ASSIGNMENT = ['(?:[^ "\'%]|%%)*', '"(?:[^"%]|%%)*"', "'(?:[^'%]|%%)*'"]
  .map((value) => String.raw`[A-Za-z_]\w*=${value}`)
  .concat(String.raw`"[A-Za-z_]\w*=(?:[^"%]|%%)*"`, String.raw`'[A-Za-z_]\w*=(?:[^'%]|%%)*'`)
  .join('|')

const SETTINGS: ReadonlyMap<string, Syntax> = new Map(
  Object.entries({
    Environment: listOf(
      ASSIGNMENT,
      'a list of NAME=value; put a value with spaces in quotes, and write % as %%',
    ),

    Nice: between(-20, 19),
    OOMScoreAdjust: between(-1000, 1000),
    IOSchedulingClass: oneOf('realtime', 'best-effort', 'idle'),
    IOSchedulingPriority: between(0, 7),
    CPUSchedulingPolicy: oneOf('other', 'batch', 'idle', 'fifo', 'rr'),
    CPUSchedulingPriority: between(1, 99),
    CPUAffinity: INDEXES,
    AllowedCPUs: { ...INDEXES, since: 244 },
    AllowedMemoryNodes: { ...INDEXES, since: 244 },
    CPUWeight: { ...between(1, 10_000), since: 232 },
    IOWeight: { ...between(1, 10_000), since: 230 },
    Slice: matching(String.raw`\w{1,60}(?:-\w{1,60}){0,2}\.slice`, 'the name of a slice, such as etcd.slice'),

    CPUQuota: matching(String.raw`[1-9]\d{0,4}%`, 'a percentage of one CPU, such as 200%'),
    MemoryMin: { ...MEMORY_OR_ZERO, since: 240 },
    MemoryLow: { ...MEMORY_OR_ZERO, since: 233 },
    MemoryHigh: { ...MEMORY_LIMIT, since: 231 },
    MemoryMax: { ...MEMORY_LIMIT, since: 231 },
    MemorySwapMax: { ...MEMORY_OR_ZERO, since: 232 },
    TasksMax: {
      ...matching(`${COUNT}|${PERCENT}|infinity`, 'a number, a percentage, or infinity'),
      since: 227,
    },
    IOReadBandwidthMax: IO_LIMIT,
    IOWriteBandwidthMax: IO_LIMIT,
    IOReadIOPSMax: IO_LIMIT,
    IOWriteIOPSMax: IO_LIMIT,
    LimitNOFILE: FILE_LIMIT,
    LimitNPROC: COUNT_LIMIT,
    LimitMEMLOCK: SIZE_LIMIT,
    LimitCORE: SIZE_LIMIT,

    ReadWritePaths: { ...PATHS, since: 231 },
    ReadOnlyPaths: { ...PATHS, since: 231 },
    InaccessiblePaths: { ...PATHS, since: 231 },
    LogsDirectory: {
      ...listOf(`${FILE_NAME}(?:/${FILE_NAME})*`, 'a list of directories relative to /var/log, such as etcd'),
      since: 235,
    },
  }),
)

export const SERVICE_SETTING_NAMES: readonly string[] = [...SETTINGS.keys()]

export const isListSetting = (name: string): boolean => SETTINGS.get(name)?.isList === true

export const firstSystemdWith = (name: string): number => SETTINGS.get(name)?.since ?? 0

const controlledBy = (inputs: string): string => `is controlled by another input; use ${inputs}`

const replacedBy = (name: string): string => `is obsolete in systemd; use ${name}`

/** The reasons for refusing settings that users may expect to work. */
const REFUSED: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^MemoryLimit$/, replacedBy('MemoryMax')],
  [/^CPUShares$/, replacedBy('CPUWeight, whose default is 100 instead of 1024')],
  [/^BlockIOWeight$/, replacedBy('IOWeight, whose default is 100 instead of 500')],
  [/^BlockIO(?:Read|Write)Bandwidth$/, replacedBy('IOReadBandwidthMax or IOWriteBandwidthMax')],
  [/^(?:ReadWrite|ReadOnly|Inaccessible)Directories$/, replacedBy('the same name with Paths at its end')],
  [/^ExecStart$/, controlledBy('etcd-args for flags, and version or bin-dir for the binary')],
  [/^(?:User|Group|DynamicUser)$/, controlledBy('service-user')],
  [/^(?:WorkingDirectory|StateDirectory)$/, controlledBy('data-dir')],
  [/^(?:Unset|Pass)Environment$/, controlledBy('keep-proxy for proxy variables, or else Environment=')],
  [/^EnvironmentFile$/, 'would hide settings from the plan; use Environment=, and etcd-args for etcd flags'],
  [/^Exec[A-Z]/, 'runs a command on the hosts; use before-member or after-member'],
  [
    /^(?:Protect|Private|Restrict|SystemCall)[A-Z]|Capabilit|^(?:NoNewPrivileges|DevicePolicy|LockPersonality|MemoryDenyWriteExecute|RemoveIPC|KeyringMode|UMask)$/,
    controlledBy('hardening, or ReadWritePaths= to let etcd write to a directory'),
  ],
  [
    /^(?:Type|NotifyAccess|RemainAfterExit|SuccessExitStatus|RuntimeMaxSec)$|^(?:Restart|Timeout|Watchdog|StartLimit|Kill)/,
    'changes how etcd starts and stops, which health checks and rollbacks rely on; to wait longer, use health-timeout',
  ],
  [
    /^(?:Standard(?:Output|Error)|Syslog\w+|LogLevelMax|LogNamespace)$/,
    'changes the journal, which shows why a member failed; use --log-outputs or --log-level in etcd-args',
  ],
]

/** Returns why a name is refused, as a clause. Undefined if it is supported, or merely unknown. */
export const whyNameRefused = (name: string): string | undefined =>
  REFUSED.find(([names]) => names.test(name))?.[1]

/** Go exits on an invalid GOMEMLIMIT (runtime/mgcpacer.go), and silently ignores the other two. */
const GO_VARIABLES: ReadonlyMap<string, Syntax> = new Map([
  ['GOMEMLIMIT', matching(String.raw`off|\d+(?:B|[KMGT]iB)?`, 'a size such as 512MiB or 4GiB, or off')],
  ['GOGC', matching(String.raw`off|\d+`, 'a percentage without the sign, such as 50, or off')],
  ['GOMAXPROCS', between(1, 9999)],
])

/** Returns the variables that the lines of Environment= set. */
export const variablesIn = (lines: readonly string[] = []): readonly ServiceSetting[] =>
  lines
    .map((line) => splitSetting(line))
    .flatMap(({ name, value }) => (name === 'Environment' ? splitWords(value) : []))
    .map((word) => splitSetting(word))

const whyVariableRefused = ({ name, value }: ServiceSetting): string | undefined => {
  const flag = flagForVariable(name)
  if (flag !== undefined)
    return `sets ${name}, which is a setting of etcd; use --${flag} in etcd-args, or the input for that flag`
  if ([...PROXY_VARIABLES, 'NO_PROXY', 'no_proxy'].includes(name))
    return `sets the proxy variable ${name}; use keep-proxy to pass on the proxy settings of the host`
  const syntax = GO_VARIABLES.get(name)
  return syntax?.accepts(value) === false
    ? `sets ${name} to a value that is not ${syntax.expected}`
    : undefined
}

/** YAML's `>` and a comma join lines. Environment= would take the next setting for a variable or a value. */
const JOINED_SETTING = new RegExp(`[ ,;](?:${SERVICE_SETTING_NAMES.join('|')})=`)

/** Returns why a setting cannot be written into a unit, as a clause that quotes no value; else undefined. */
export const whySettingRefused = ({ name, value }: ServiceSetting): string | undefined => {
  const syntax = SETTINGS.get(name)
  if (syntax === undefined) return whyNameRefused(name) ?? 'is not a supported setting'
  if (value === '') return 'has no value, which would also reset the settings of the unit; remove the line'
  // A backslash continues the line or begins an escape, such as that of a line break.
  if (/[\\\p{C}\p{Zl}\p{Zp}]/u.test(value)) return 'contains a backslash or a control character'
  if (JOINED_SETTING.test(value))
    return 'is followed by another setting; write each on its own line (in YAML with |, not with >)'
  if (!syntax.accepts(value)) return `is not ${syntax.expected}`
  return variablesIn([`${name}=${value}`]).flatMap((variable) => whyVariableRefused(variable) ?? [])[0]
}

/** Splits `Name=value` at its first `=`. */
export const splitSetting = (line: string): ServiceSetting => {
  const [name = '', ...value] = line.split('=')
  return { name: name.trim(), value: value.join('=').trim() }
}
