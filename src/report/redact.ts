import { maskMessage } from '../advised-command.js'
import { singleQuoted } from '../text.js'

/** Lines of a multi-line secret below this length are too common to hide. */
const MIN_LINE_LENGTH = 8

/** Lines that all keys share. They stay visible because messages quote them. */
const COMMON_LINE = /^-----|^(?:Proc-Type|DEK-Info|Comment):/

const MASK = '***'

/**
 * Returns a function that replaces secrets in a text with `***`: each whole secret, and each of its lines of
 * 8 or more characters except PEM headers. Adjacent and overlapping matches are merged, so that no fragment
 * remains.
 */
export const makeRedactor = (secrets: readonly string[]): ((text: string) => string) => {
  const needles = [...new Set(secrets.flatMap(secretPartsToHide).flatMap(withQuotedForm))]
  if (needles.length === 0) return (text) => text
  const mask = (text: string): string =>
    maskSpans(
      text,
      needles.flatMap((needle) => findOccurrences(needle, text)),
    )
  return (text) => maskMessage(text, mask)
}

/** Quoting changes a secret that is part of an argument of an advised command. */
const withQuotedForm = (secret: string): readonly string[] => [secret, singleQuoted(secret).slice(1, -1)]

type Span = readonly [start: number, end: number]

/**
 * Returns the strings to hide for a secret: the whole of it, and each of its lines of 8 or more characters
 * except PEM headers.
 */
const secretPartsToHide = (secret: string): readonly string[] => {
  const whole = secret.trim()
  if (whole === '') return []
  // Output usually shows a key line by line. Some secrets have their line ends written as `\n`, which may
  // also be part of the secret itself.
  const lines = [/\r\n|\r|\n/, /\r\n|\r|\n|\\r|\\n/]
    .flatMap((end) => whole.split(end))
    .map((line) => line.trim())
  return [whole, ...lines.filter((line) => line.length >= MIN_LINE_LENGTH && !COMMON_LINE.test(line))]
}

/** Returns the ranges in which `needle` occurs, merging those that touch. */
const findOccurrences = (needle: string, text: string): readonly Span[] => {
  const spans: Span[] = []
  let [start, end] = [0, 0]
  for (let at = text.indexOf(needle); at !== -1; at = text.indexOf(needle, at + 1)) {
    if (at > end) {
      if (end > 0) spans.push([start, end])
      start = at
    }
    end = at + needle.length
  }
  return end > 0 ? [...spans, [start, end]] : spans
}

const maskSpans = (text: string, spans: readonly Span[]): string => {
  const pieces: string[] = []
  let end = -1
  for (const span of [...spans].sort(([a], [b]) => a - b)) {
    if (span[0] > end) pieces.push(text.slice(Math.max(end, 0), span[0]), MASK)
    end = Math.max(end, span[1])
  }
  return pieces.join('') + text.slice(Math.max(end, 0))
}

/** Returns the single-line parts of a secret, for a CI system that masks line by line. */
export const maskableLines = (secret: string): readonly string[] =>
  [...new Set(secretPartsToHide(secret))].filter((part) => !/[\r\n]/.test(part))

/** Functions that hide secrets in prose and in identifiers. */
export interface Redaction {
  readonly redact: (text: string) => string
  /** Hides only long secrets, so that a passphrase like `https` does not break an address. */
  readonly redactName: (name: string) => string
}

/** A secret of this length does not occur in an identifier by chance. */
const MIN_LENGTH_IN_NAMES = 12

/** Fields with fixed values that renderers branch on. They never contain a secret. */
const ENUM_FIELDS: ReadonlySet<string> = new Set([
  'kind',
  'kinds',
  'operation',
  'phase',
  'parts',
  'act',
  'asBefore',
  'latencyMethod',
  'severity',
  'result',
])

/** Fields that hold names, addresses, paths or numbers as text. */
const IDENTIFIER_FIELDS: ReadonlySet<string> = new Set(
  (
    'name of time member members memberId id endpoint clusterId leader peerUrls clientUrls version storageVersion to from took raftTerm raftIndex ' +
    'alarms path sha256 revision planDigest startedAt runUrl reportPath rolled reverted untouched before after keep onlyHosts'
  ).split(' '),
)

/**
 * Returns a copy of the data with secrets hidden in its strings. Fields with fixed values, such as `kind`,
 * stay, and in names, IDs and paths only long secrets are hidden. Call it before rendering: in a finished
 * document a secret could match a key, a number or markup.
 */
export const redactAll = <T>(data: T, redaction: Redaction): T => redactField('', data, redaction) as T

/** Redacts a value recursively. The name of its field decides how strictly. */
const redactField = (field: string, data: unknown, redaction: Redaction): unknown => {
  if (typeof data === 'string') {
    if (ENUM_FIELDS.has(field)) return data
    return IDENTIFIER_FIELDS.has(field) ? redaction.redactName(data) : redaction.redact(data)
  }
  if (Array.isArray(data)) return data.map((item: unknown) => redactField(field, item, redaction))
  if (typeof data !== 'object' || data === null || Object.getPrototypeOf(data) !== Object.prototype)
    return data
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, redactField(key, value, redaction)]),
  )
}

/** Collects the secrets of a run as they come up, and hides all those it knows. */
export interface SecretRegistry extends Redaction {
  /** Hides this secret from now on. */
  add(secret: string): void
}

export const makeSecretRegistry = (): SecretRegistry => {
  const secrets: string[] = []
  // A run can add hundreds of keys in a row, so each redactor is rebuilt only when it is next used.
  let textRedactor: ReturnType<typeof makeRedactor> | undefined
  let nameRedactor: typeof textRedactor
  const longSecrets = () => secrets.filter((known) => known.trim().length >= MIN_LENGTH_IN_NAMES)
  return {
    add: (secret) => {
      secrets.push(secret)
      textRedactor = nameRedactor = undefined
    },
    redact: (shown) => (textRedactor ??= makeRedactor(secrets))(shown),
    redactName: (shown) => (nameRedactor ??= makeRedactor(longSecrets()))(shown),
  }
}
