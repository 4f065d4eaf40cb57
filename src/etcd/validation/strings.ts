/**
 * Checks the flags whose value is a keyword, a list or a small language. `--metrics` and
 * `--backend-bbolt-freelist-type` are absent because etcd treats any unknown value as the default.
 */
import { splitOnce } from '../../text.js'
import { isOlderRelease } from '../flags/check-flag.js'
import { MAX_INT64, parseGoBoolean, parseDurationNs } from '../flags/go-syntax.js'
import { LATER_GATES } from '../releases/downgrade-flags.js'
import { isSinceMinor, type Objection, type ValueCheck } from './context.js'
import { durationAdvice } from './scalars.js'

/** Removes the differences between common spellings, such as OpenSSL's and Go's names of a cipher suite. */
const looseSpelling = (word: string): string => word.toLowerCase().replace(/^tlsv?|with|cbc|[^a-z\d]/g, '')

const keywordAdvice = (
  word: string,
  known: readonly string[],
  otherwise = `use one of: ${known.join(', ')}`,
): string => {
  const loose = looseSpelling(word)
  const intended = known.find((keyword) => looseSpelling(keyword) === loose)
  return intended === undefined ? otherwise : `use ${intended}`
}

const checkKeyword = (value: string, known: readonly string[]): Objection | undefined =>
  known.includes(value)
    ? undefined
    : { problem: 'is not a supported value', next: keywordAdvice(value, known) }

const emptyOrKeyword =
  (...known: readonly string[]): ValueCheck =>
  (value) =>
    value === '' ? undefined : checkKeyword(value, known)

const LOG_LEVELS = ['debug', 'info', 'warn', 'error', 'dpanic', 'panic', 'fatal']

/** client/pkg/logutil/log_level.go. Since 3.5, zap parses the level, and ignores its case. */
const checkLogLevel: ValueCheck = (value, context) => {
  if (!isSinceMinor(context, '3.5')) {
    const isIgnored = parseGoBoolean(context.get('debug') ?? '') && context.get('logger') !== 'zap'
    return isIgnored ? undefined : checkKeyword(value, LOG_LEVELS)
  }
  const level = value.toLowerCase()
  // zap 1.27.1 added "warning".
  if (level === 'warning' && (isSinceMinor(context, '3.7') || context.allowsUnknownValues)) return undefined
  return level === '' ? undefined : checkKeyword(level, LOG_LEVELS)
}

/** server/embed/etcd.go, parseCompactionRetention. Before 3.4.10, the number could be negative. */
const checkRetention: ValueCheck = (value, { version }) => {
  const number = /^[+-]?\d+$/.test(value) ? Number(value) : NaN
  const isCount = number <= Number(MAX_INT64) && (number >= 0 || isOlderRelease(version, '3.4.10'))
  return value === '' || isCount || parseDurationNs(value) !== undefined
    ? undefined
    : { problem: 'is not a duration, or a number of hours or revisions', next: durationAdvice(value) }
}

/** server/etcdmain/config.go, newConfig. Only the flag is checked against this list. */
const checkV2Deprecation: ValueCheck = (value, context) => {
  const isV2Gone = isSinceMinor(context, '3.6')
  if (isV2Gone && !context.isCommandLine) return undefined
  if (isV2Gone && value === 'not-yet') return { problem: 'was removed in etcd 3.6', next: 'use write-only' }
  if (context.allowsUnknownValues || (value === '' && !context.isCommandLine)) return undefined
  const known = [
    ...(isV2Gone ? [] : ['not-yet']),
    'write-only',
    ...(isOlderRelease(context.version, isV2Gone ? '3.6.13' : '3.5.32') ? [] : ['write-only-skip-check']),
    'write-only-drop-data',
    'gone',
  ]
  const unknown = value.split(',').find((stage) => !known.includes(stage))
  return unknown === undefined ? undefined : checkKeyword(unknown, known)
}

const AES_AND_RC4 = [
  'AES_128_GCM_SHA256',
  'AES_256_GCM_SHA384',
  'AES_128_CBC_SHA',
  'AES_128_CBC_SHA256',
  'AES_256_CBC_SHA',
  'RC4_128_SHA',
]
const CHACHA = ['CHACHA20_POLY1305_SHA256', 'CHACHA20_POLY1305']

/** Go's CipherSuites and InsecureCipherSuites, and two aliases (client/pkg/tlsutil/cipher_suites.go). */
export const CIPHER_SUITES: readonly string[] = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
  ...[...AES_AND_RC4, ...CHACHA].map((cipher) => `TLS_ECDHE_ECDSA_WITH_${cipher}`),
  ...[...AES_AND_RC4, ...CHACHA, '3DES_EDE_CBC_SHA'].map((cipher) => `TLS_ECDHE_RSA_WITH_${cipher}`),
  ...[...AES_AND_RC4, '3DES_EDE_CBC_SHA'].map((cipher) => `TLS_RSA_WITH_${cipher}`),
]

const checkCipherSuites: ValueCheck = (value, { isCommandLine }) => {
  // etcd-deploy drops empty entries when it writes this list to a config file.
  const unknown = value
    .split(',')
    .find((suite) => !CIPHER_SUITES.includes(suite) && (isCommandLine || suite !== ''))
  if (unknown === undefined) return undefined
  if (unknown === '') return { problem: 'has an empty entry', next: 'remove the extra comma, or the flag' }
  return {
    problem: `has the unknown cipher suite ${unknown}`,
    next: keywordAdvice(
      unknown,
      CIPHER_SUITES,
      "use Go's names, such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
    ),
  }
}

/** server/features/etcd_features.go, and the two groups of pkg/featuregate. */
export const FEATURE_GATES: readonly string[] = [
  'AllAlpha',
  'AllBeta',
  'CompactHashCheck',
  'InitialCorruptCheck',
  'LeaseCheckpoint',
  'LeaseCheckpointPersist',
  'SetMemberLocalAddr',
  'StopGRPCServiceOnDefrag',
  'TxnModeWriteWithSharedBuffer',
  ...LATER_GATES.keys(),
]

/** Splits a value of `--feature-gates` (pkg/featuregate/feature_gate.go, Set). */
export const gateEntries = (value: string): readonly (readonly [name: string, isOn: boolean | undefined])[] =>
  value
    .split(',')
    .filter((entry) => entry !== '')
    .map((entry) => splitOnce(entry, '='))
    .map(([name, state]) => [name.trim(), parseGoBoolean(state.trim())])

const checkFeatureGates: ValueCheck = (value, context) => {
  const known = FEATURE_GATES.filter((gate) => isSinceMinor(context, LATER_GATES.get(gate) ?? '3.6'))
  for (const [gate, isOn] of gateEntries(value)) {
    if (!known.includes(gate) && !context.allowsUnknownValues)
      return {
        problem: `has the gate ${gate}, which etcd ${context.version} lacks`,
        next: keywordAdvice(gate, known),
      }
    if (isOn === undefined)
      return { problem: `has no boolean for ${gate}`, next: `use ${gate}=true or ${gate}=false` }
  }
  return undefined
}

/** client/pkg/types/urls.go, NewURLs. It requires the colon, but neither a host nor a valid port number. */
const ORIGIN = /^(?:unixs?:|https?:\/\/[^/?#]*:\d*(?:[?#]|$))/i

const checkOrigins: ValueCheck = (value, { isCommandLine }) => {
  if (value === '*' || (value === '' && !isCommandLine)) return undefined
  const invalid = value.split(',').find((origin) => !ORIGIN.test(origin.trim()))
  if (invalid === undefined) return undefined
  const url = new URL(/^https?:/.test(invalid) && URL.canParse(invalid) ? invalid : 'https://example.com')
  const port = url.port || (url.protocol === 'http:' ? '80' : '443')
  return {
    problem: 'is not * or a list of URLs with a port and no path',
    next: `write each origin like ${url.protocol}//${url.hostname}:${port}`,
  }
}

/** server/auth/store.go, NewTokenProvider, and server/auth/options.go. Only etcd can check the key files. */
const checkAuthToken: ValueCheck = (value, context) => {
  const [type = '', ...entries] = value.split(',')
  const objection = (problem: string): Objection => ({
    problem,
    next: 'use simple, or the form jwt,priv-key=FILE,sign-method=RS256,ttl=10m',
  })
  if (!['', 'simple', 'jwt'].includes(type)) return objection('has an unknown token type')
  if (entries.some((entry) => entry.split('=').length !== 2))
    return objection('has an option that is not NAME=VALUE')
  const options = new Map(entries.map((entry) => splitOnce(entry, '=')))
  if (options.size < entries.length) return objection('repeats an option')
  if (type !== 'jwt') return undefined
  const [ttl, method = ''] = [options.get('ttl'), options.get('sign-method')]
  if (ttl && parseDurationNs(ttl) === undefined)
    return { problem: 'has a ttl that is not a duration', next: durationAdvice(ttl) }
  const methods = ['RS', 'PS', 'ES', 'HS'].flatMap((family) =>
    [256, 384, 512].map((bits) => `${family}${bits}`),
  )
  if (isSinceMinor(context, '3.6') || context.allowsUnknownValues) methods.push('EdDSA')
  if (!methods.includes(method))
    return { problem: 'has no supported sign-method', next: keywordAdvice(method, methods) }
  const hasKey = options.get('priv-key') || (options.get('pub-key') && !method.startsWith('HS'))
  return hasKey ? undefined : objection('has no priv-key')
}

export const STRING_CHECKS: ReadonlyMap<string, ValueCheck> = new Map(
  Object.entries<ValueCheck>({
    'auth-token': checkAuthToken,
    // server/embed/config.go, Validate
    'auto-compaction-mode': (value, context) =>
      value === '' && !isSinceMinor(context, '3.6')
        ? undefined
        : checkKeyword(value, ['periodic', 'revision']),
    'auto-compaction-retention': checkRetention,
    'cipher-suites': checkCipherSuites,
    cors: checkOrigins,
    'feature-gates': checkFeatureGates,
    // client/pkg/logutil/log_format.go
    'log-format': emptyOrKeyword('json', 'console'),
    'log-level': checkLogLevel,
    // server/embed/config_logging.go, setupLogging
    logger: (value, context) =>
      checkKeyword(value, isSinceMinor(context, '3.5') ? ['zap'] : ['zap', 'capnslog']),
    // client/pkg/tlsutil/versions.go
    'tls-max-version': emptyOrKeyword('TLS1.2', 'TLS1.3'),
    'tls-min-version': emptyOrKeyword('TLS1.2', 'TLS1.3'),
    'v2-deprecation': checkV2Deprecation,
  }),
)
