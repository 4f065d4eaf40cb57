/**
 * The rules between flags. Each is from Validate in etcd's server/embed/config.go, unless it cites another
 * source. A rule that depends on an unknown value does not apply.
 */
import { isOlderRelease } from '../flags/check-flag.js'
import { parseGoBoolean, parseDurationNs, parseGoInteger } from '../flags/go-syntax.js'
import { FEATURE_GATES_FLAG, gateName, successorOf } from '../releases/upgrade-flags.js'
import { ALLOWED_CN, ALLOWED_HOSTNAME } from '../settings/peer-names.js'
import { isSinceMinor, type Objection, type StartContext } from './context.js'
import { gateEntries } from './strings.js'

export interface FlagConflict extends Objection {
  /** The flag that the problem is about, which is always set, and then the others that are involved. */
  readonly flags: readonly [string, ...string[]]
}

type Combination = (context: StartContext) => readonly FlagConflict[]

const conflictIf = (
  applies: unknown,
  flags: FlagConflict['flags'],
  problem: string,
  next: string,
): readonly FlagConflict[] => (applies ? [{ flags, problem, next }] : [])

/** The flag must be one that is off by default. */
const isFlagOn = ({ get }: StartContext, name: string): boolean | undefined =>
  parseGoBoolean(get(name, 'false') ?? '')

const needsFiveHeartbeats: Combination = ({ get, names }) => {
  const heartbeat = parseGoInteger(get('heartbeat-interval', '100') ?? '')
  const election = parseGoInteger(get('election-timeout', '1000') ?? '')
  if (heartbeat === undefined || election === undefined || 5n * heartbeat <= election) return []
  const next = `set --election-timeout to at least ${5n * heartbeat}, or --heartbeat-interval to at most ${election / 5n}`
  return [
    names.includes('heartbeat-interval')
      ? {
          flags: ['heartbeat-interval', 'election-timeout'],
          problem: `is more than a fifth of the election timeout of ${election} ms`,
          next,
        }
      : {
          flags: ['election-timeout', 'heartbeat-interval'],
          problem: `is less than five times the heartbeat interval of ${heartbeat} ms`,
          next,
        },
  ]
}

const onlyTls13: Combination = ({ get }) =>
  get('tls-min-version') === 'TLS1.3'
    ? [
        ...conflictIf(
          get('tls-max-version') === 'TLS1.2',
          ['tls-min-version', 'tls-max-version'],
          'is above --tls-max-version=TLS1.2',
          'change or remove one of them',
        ),
        ...conflictIf(
          get('cipher-suites'),
          ['tls-min-version', 'cipher-suites'],
          'cannot be combined with --cipher-suites',
          'remove --cipher-suites, or allow TLS1.2',
        ),
      ]
    : []

const HTTP2_SUITES = ['TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256', 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256']

/** server/embed/serve.go, configureHTTPServer, which calls ConfigureServer of golang.org/x/net/http2. */
const http2CipherSuite: Combination = (context) => {
  const { get, version } = context
  if (isOlderRelease(version, isSinceMinor(context, '3.5') ? '3.5.5' : '3.4.20')) return []
  const suites = get('cipher-suites')
  const servesTls = /(?:https|unixs):/.test(
    get('listen-client-http-urls') || (get('listen-client-urls') ?? ''),
  )
  return conflictIf(
    servesTls && suites && !HTTP2_SUITES.some((suite) => suites.includes(suite)),
    ['cipher-suites', 'listen-client-urls'],
    'lacks a cipher suite that HTTP/2 requires',
    `add ${HTTP2_SUITES.join(' or ')}`,
  )
}

/** client/pkg/transport/listener.go, baseConfig */
const onePeerFilter: Combination = ({ get }) =>
  conflictIf(
    get('peer-cert-file') && get(ALLOWED_CN) && get(ALLOWED_HOSTNAME),
    [ALLOWED_CN, ALLOWED_HOSTNAME],
    `cannot be combined with --${ALLOWED_HOSTNAME}`,
    'remove one of them',
  )

/** server/etcdserver/api/v3compactor/compactor.go, New. A number without a mode counts as zero. */
const retentionNeedsMode: Combination = ({ get }) =>
  conflictIf(
    get('auto-compaction-mode', 'periodic') === '' && parseDurationNs(get('auto-compaction-retention') ?? ''),
    ['auto-compaction-retention', 'auto-compaction-mode'],
    'requires a compaction mode',
    'set --auto-compaction-mode=periodic',
  )

const CHECKPOINT = 'experimental-enable-lease-checkpoint'
const PERSIST = `${CHECKPOINT}-persist`

const persistNeedsCheckpoint: Combination = (context) => {
  const { get, names } = context
  const gates = new Map(gateEntries(get(FEATURE_GATES_FLAG) ?? ''))
  const isEnabled = (gate: string, flag: string): boolean | undefined => {
    if (names.includes(flag)) return isFlagOn(context, flag)
    const isKnown = get(flag) !== undefined && get(FEATURE_GATES_FLAG) !== undefined
    return gates.get(gate) ?? (isKnown ? gates.get('AllAlpha') === true : undefined)
  }
  const isSetByGate = !names.includes(PERSIST)
  return conflictIf(
    isEnabled('LeaseCheckpointPersist', PERSIST) && isEnabled('LeaseCheckpoint', CHECKPOINT) === false,
    isSetByGate ? [FEATURE_GATES_FLAG, CHECKPOINT] : [PERSIST, CHECKPOINT, FEATURE_GATES_FLAG],
    'persists lease checkpoints, which are disabled',
    `also set ${isSetByGate ? 'LeaseCheckpoint' : `--${CHECKPOINT}`}=true`,
  )
}

/**
 * Checks whether etcd sees a gate in `--feature-gates`. SetFeatureGatesFromExperimentalFlags searches for a
 * substring, and on a command line, `AllAlpha` and `AllBeta` have already been expanded to their gates.
 */
const mentionsGate = ({ get, isCommandLine }: StartContext, gate: string): boolean => {
  const gates = get(FEATURE_GATES_FLAG) ?? ''
  const group = gate === 'TxnModeWriteWithSharedBuffer' ? 'AllBeta' : 'AllAlpha'
  return gates.includes(gate) || (isCommandLine && gates.includes(group))
}

/** Only 3.6 has both names. */
const oldAndNewName: Combination = (context) => {
  const { get, names } = context
  if (!isSinceMinor(context, '3.6')) return []
  return names.flatMap((name) => {
    const successor = name.startsWith('experimental-') ? successorOf({ name, value: 'true' }) : undefined
    if (successor === undefined || !names.includes(successor.name)) return []
    const flags = [name, successor.name] as const
    const gate = gateName(successor.value)
    if (successor.name === FEATURE_GATES_FLAG)
      return conflictIf(
        mentionsGate(context, gate),
        flags,
        `cannot be combined with ${gate} in --${FEATURE_GATES_FLAG}`,
        `set it only in --${FEATURE_GATES_FLAG}`,
      )
    // server/etcdmain/config.go, parseWarningUnaryRequestDuration: zero counts as unset.
    const areBothSet =
      !name.endsWith('unary-request-duration') || flags.every((flag) => parseDurationNs(get(flag) ?? ''))
    return conflictIf(
      areBothSet,
      flags,
      `cannot be combined with --${successor.name}`,
      `use only --${successor.name}`,
    )
  })
}

/** Returns the name under which a flag is set: with or without `experimental-`. */
const nameInUse = ({ names }: StartContext, name: string): string =>
  names.includes(name) ? name : `experimental-${name}`

/** server/embed/config_tracing.go, validateTracingConfig */
const samplingRate: Combination = (context) => {
  const rateFlag = nameInUse(context, 'distributed-tracing-sampling-rate')
  const enableFlag = nameInUse(context, 'enable-distributed-tracing')
  const rate = parseGoInteger(context.get(rateFlag) ?? '') ?? 0n
  return conflictIf(
    isFlagOn(context, enableFlag) && (rate < 0n || rate > 1_000_000n),
    [rateFlag, enableFlag],
    'is out of range',
    'use a number from 0 to 1000000',
  )
}

/** server/embed/etcd.go, serveClients */
const v2ApiNeedsStore: Combination = (context) =>
  conflictIf(
    isFlagOn(context, 'enable-v2') && /^(?:write-only|gone)/.test(context.get('v2-deprecation') ?? ''),
    ['enable-v2', 'v2-deprecation'],
    'requires --v2-deprecation=not-yet',
    'change or remove one of them',
  )

const logOutputsIn = ({ get }: StartContext): readonly string[] | undefined => {
  const outputs = get('log-outputs', 'default')
  return outputs === undefined ? undefined : [...new Set(outputs.split(','))]
}

const isStandardStream = (output: string): boolean => ['default', 'stderr', 'stdout'].includes(output)

/** embed/config_logging.go, setupLogging, in 3.4 */
const capnslogOutput: Combination = (context) => {
  if (isSinceMinor(context, '3.5') || context.get('logger', 'capnslog') !== 'capnslog') return []
  const outputs = logOutputsIn(context) ?? []
  return conflictIf(
    outputs.length > 1 || !outputs.every(isStandardStream),
    ['log-outputs', 'logger'],
    "is not supported by etcd 3.4's default logger",
    'also set --logger=zap',
  )
}

/** Checks JSON as Go decodes it into lumberjack.Logger: keys ignore case, and unknown ones are skipped. */
const isRotationConfig = (text: string, hasFile: boolean): boolean => {
  let config: unknown
  try {
    config = JSON.parse(text)
  } catch {
    return false
  }
  if (typeof config !== 'object' || Array.isArray(config)) return false
  const entries = Object.entries(config ?? {})
  // Without a known key, the logger stays nil, and etcd panics when it opens the file.
  if (
    hasFile &&
    !entries.some(([key]) => /^(?:max(?:size|age|backups)|localtime|compress|filename)$/i.test(key))
  )
    return false
  return entries.every(([key, value]) => {
    if (value === null) return true
    if (/^max(?:size|age|backups)$/i.test(key)) return Number.isInteger(value)
    return !/^(?:localtime|compress)$/i.test(key) || typeof value === 'boolean'
  })
}

/** server/embed/config_logging.go, setupLogRotation */
const logRotation: Combination = (context) => {
  if (!isFlagOn(context, 'enable-log-rotation')) return []
  const outputs = logOutputsIn(context) ?? []
  const config = context.get('log-rotation-config-json', '{"maxsize":100}')
  const files = outputs.filter((output) => !isStandardStream(output)).length
  return [
    ...conflictIf(
      files > 1 || (files === 0 && outputs.length === 1),
      ['enable-log-rotation', 'log-outputs'],
      'requires exactly one log file',
      'set --log-outputs=stderr,FILE',
    ),
    ...conflictIf(
      config !== undefined && !isRotationConfig(config, files > 0 && !outputs.includes('systemd/journal')),
      ['log-rotation-config-json', 'enable-log-rotation'],
      'is not a valid configuration',
      'use JSON such as {"maxsize":100,"maxbackups":5,"compress":true}',
    ),
  ]
}

export const COMBINATIONS: readonly Combination[] = [
  needsFiveHeartbeats,
  onlyTls13,
  http2CipherSuite,
  onePeerFilter,
  retentionNeedsMode,
  persistNeedsCheckpoint,
  oldAndNewName,
  samplingRate,
  v2ApiNeedsStore,
  capnslogOutput,
  logRotation,
]
