import { withoutComment, listOf } from './list.js'
import { settled, withoutPercent } from './secret-text.js'
import type { ReadInput } from './source.js'
import {
  BY_WORKFLOW,
  type SecretWords,
  type Fault,
  type Parser,
  SECRET,
  type InputProblem,
  INPUT_NAMES,
  SECRET_INPUTS,
  type InputName,
} from './table.js'

/** How deep keys are wrapped: base64 of a base64, as a Kubernetes secret that was put into a variable. */
const MAX_LAYERS = 3

/** Beginnings of private keys, also without their blanks. */
const PRIVATE = /PRIVATE KEY|PRIVATEKEY---|---- BEGIN SSH2 ENC|PuTTY-User-Key-File|openssh-key-v1/i

/** Of anything in PEM. */
const PEM = /-----BEGIN/

/** A password inside a URL; the user of an SSH login is none. */
const holdsUserInUrl = (text: string): boolean =>
  text.split(/\s/).some((word) => {
    const slashes = word.indexOf('://')
    return slashes >= 0 && word.lastIndexOf('@') > slashes && !/ssh:\/\/[^:@]*@[^@]*$/.test(word)
  })

/** DER of a private key: a SEQUENCE that begins with its version 0 or 1 (PKCS#1, PKCS#8, SEC 1). */
// eslint-disable-next-line no-control-regex -- the bytes are meant
const DER_KEY = /^\x30(?:\x82[\s\S]{2}|\x81[\s\S]|[\x20-\x7f])\x02\x01[\x00\x01][\x02\x04\x30]/

/** A line of a key on its own. */
const KEY_LINE = /^(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[A-Za-z0-9+/]{40,}={0,2}$/

/** A part of a line of a key between two slashes, of which every 64th character is one; names in paths are shorter, or plainer. */
const KEY_PART = /^(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[A-Za-z0-9+]{20,}$/

/** The same in the alphabet for URLs, and hexadecimal. */
const OTHER_LINE =
  /^(?![/.])(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[\w-]{40,}={0,2}$|^(?:[0-9a-f]{2}){32,}$|^(?:[0-9A-F]{2}){32,}$/

/**
 * Is a private key in it, however it was wrapped: base64 or base64url or hexadecimal of it (once or more often, on one line or several,
 * in quotes, percent-encoded), its line ends written out?
 */
export const holdsPrivateKey = (text: string): boolean =>
  holds(text, (inside) => PRIVATE.test(inside) || DER_KEY.test(inside), MAX_LAYERS)

/** Is that in it, or anything else that comes as PEM? */
export const holdsPem = (text: string): boolean =>
  holds(text, (inside) => PRIVATE.test(inside) || PEM.test(inside) || DER_KEY.test(inside), MAX_LAYERS)

const holds = (text: string, found: (inside: string) => boolean, layers: number): boolean => {
  if (found(text)) return true
  const whole = unfolded(text)
  return (
    found(whole) || (layers > 0 && unwrapped(text, whole).some((inside) => holds(inside, found, layers - 1)))
  )
}

/** Line ends and quotes, written out or not: they break a code up, and are no part of it. */
const JOINTS = /\\{1,16}[nrt]|[\s"'`\\]+/g

/** In one piece, and without percent signs, even where a line ended in the middle of `%0A`. */
const unfolded = (given: string): string => settled(given, (text) => withoutPercent(text.replace(JOINTS, '')))

/** What a text may be the coded form of, as Latin-1; empty where it is too short to be a key. */
const unwrapped = (text: string, whole: string): readonly string[] => {
  // Blanks may also stand before a code.
  const texts = [whole, withoutPercent(text)]
  const runs = [...new Set(texts.flatMap((each) => each.match(/[A-Za-z0-9+/_=-]{32,}/g) ?? []))]
  return runs.flatMap((run) => [
    ...starts(run).map((code) => Buffer.from(code, 'base64').toString('latin1')),
    ...(/^[0-9a-f]+$/i.test(run) ? [Buffer.from(run, 'hex').toString('latin1')] : []),
  ])
}

/** A name in front of the key, as in `KEY=LS0t`, is in the alphabet too. */
const starts = (run: string): readonly string[] => {
  const behind = run.search(/=(?=[^=])/) + 1
  return behind > 0 ? [run, run.slice(behind)] : [run]
}

/** Has a value, in which something is wrong, to be kept out of the message? It may be a key, a part of one, or hold a password. */
export const looksSecret = (text: string): boolean =>
  holdsUserInUrl(text) || holdsPem(text) || looksLikeKeyLine(text) || OTHER_LINE.test(text)

/** A line out of a key, or a key without any mark. */
export const looksLikeKeyLine = (text: string): boolean =>
  KEY_LINE.test(text) && (!text.startsWith('/') || text.split('/').some((part) => KEY_PART.test(part)))

/** Where texts become values and everything that is wrong is noted down, so that all of it is reported together. */
export interface Form {
  /** How secrets are handed over, in words. */
  readonly secrets: SecretWords
  /** The text of an input as given. */
  text(input: InputName): string
  /** The value of an input that must not be empty; undefined once a problem was noted. */
  ask<T>(input: InputName, parse: Parser<T>): T | undefined
  /** The same where an empty input means `empty`. */
  askOr<T, E>(input: InputName, parse: Parser<T>, empty: E): T | E | undefined
  /** The items of a list, empty where the input is. */
  askList<T>(input: InputName, parse: Parser<T>): readonly T[] | undefined
  /** Notes a problem with (a part of) an input; secrets in `value` are never kept. */
  fault(input: InputName, fault: Fault): void
  /** Notes what may be a problem, as a look at the hosts will tell: it stops no run, and is reported with the problems that do. */
  doubt(input: InputName, fault: Fault): void
  /** Notes something the user should know though the run goes on. */
  warn(warning: string): void
  readonly problems: readonly InputProblem[]
  readonly doubts: readonly InputProblem[]
  readonly warnings: readonly string[]
}

/** Shorter texts are in too many ordinary words to be looked for. */
const MIN_SECRET_LENGTH = 4

export const openForm = (read: ReadInput, secrets: SecretWords = BY_WORKFLOW): Form => {
  const texts = new Map<InputName, string>()
  const problems: InputProblem[] = []
  const doubts: InputProblem[] = []
  const noted = new Set<string>()
  const warnings: string[] = []

  const text = (input: InputName): string => {
    const known = texts.get(input)
    if (known !== undefined) return known
    const fresh = read(input)
    texts.set(input, fresh)
    return fresh
  }

  const judged = new Map<InputName, boolean>()
  const hasSecret = (input: InputName): boolean => {
    const found = judged.get(input) ?? (isDigest(input, text(input)) ? holdsPem : looksSecret)(text(input))
    judged.set(input, found)
    return found
  }

  const strayedSecret = (input: InputName, value: string): boolean =>
    hasSecret(input) ||
    (!isDigest(input, text(input)) && looksSecret(value)) ||
    [...SECRET_INPUTS]
      .map(text)
      .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
      .some((secret) => value.includes(secret) || isPart(value, secret))

  const noteIn = (list: InputProblem[], input: InputName, { value, rule, example, secret }: Fault): void => {
    const problem =
      SECRET_INPUTS.has(input) || secret
        ? { input, value: value === '' ? '' : SECRET, rule, example }
        : strayedSecret(input, value)
          ? { input, value: SECRET, rule: STRAYED, example: '' }
          : { input, value, rule, example }
    const key = JSON.stringify([problem.input, problem.value, problem.rule])
    if (!noted.has(key)) list.push(problem)
    noted.add(key)
  }
  const fault = (input: InputName, of: Fault): void => noteIn(problems, input, of)

  const askOr = <T, E>(input: InputName, parse: Parser<T>, empty: E): T | E | undefined => {
    if (text(input) === '') return empty
    const parsed = parse(text(input))
    if (parsed.ok) return parsed.value
    for (const one of parsed.faults) fault(input, one)
    return undefined
  }

  return {
    secrets,
    text,
    ask: <T>(input: InputName, parse: Parser<T>): T | undefined => {
      if (text(input) === '') fault(input, { value: '', rule: EMPTY, example: secrets.handedOn(input) })
      return askOr(input, parse, undefined)
    },
    askOr,
    askList: (input, parse) => askOr(input, listOf(parse), []),
    fault,
    doubt: (input, of) => noteIn(doubts, input, of),
    warn: (warning) => void warnings.push(warning),
    problems,
    doubts,
    warnings,
  }
}

/** Digests look like keys in hexadecimal, and are public. */
const PUBLIC_DIGESTS: ReadonlySet<InputName> = new Set(['archive-sha256', 'expect-plan'])

const isDigest = (input: InputName, text: string): boolean =>
  PUBLIC_DIGESTS.has(input) && /^[0-9a-f]*$/i.test(text)

/** Commands, tokens and places may hold long words of anybody's making. */
const FREE_WORDS: ReadonlySet<InputName> = new Set<InputName>([
  'ssh-known-hosts',
  'ssh-proxy-command',
  'ca-sign-command',
  'cluster-token',
  'etcd-args',
  'download-base-url',
  'archive',
  'snapshot-download',
  'before-member',
  'after-member',
])

/** Notes each input that holds a key, or a line of one, which belongs elsewhere: taken for a name it would be shown in every log. */
export const refuseStrays = (form: Form): void => {
  for (const input of INPUT_NAMES) {
    if (SECRET_INPUTS.has(input)) continue
    const text = form.text(input)
    const words = FREE_WORDS.has(input) ? [] : text.split(/[\s,;:@="']+/)
    if (holdsPem(text) || words.some(looksLikeKeyLine)) {
      form.fault(input, { value: text, rule: STRAYED, example: '', secret: true })
    }
  }
}

/** What Node.js makes of bytes that are no UTF-8. */
const LOST_LETTER = '\ufffd'

/** Texts in which letters outside of what is read are anybody's: known_hosts has remarks, and PEM stands among words. */
const WITH_REMARKS: ReadonlySet<InputName> = new Set<InputName>([
  'ssh-known-hosts',
  ...[...SECRET_INPUTS].filter((input) => input !== 'ssh-passphrase'),
])

/** Notes each input that has lost letters, as a file in Latin-1 or GBK does: they would be missing in a name, a path or a passphrase. */
export const refuseLostLetters = (form: Form): void => {
  for (const input of INPUT_NAMES) {
    const text = form.text(input)
    if (WITH_REMARKS.has(input) || !text.includes(LOST_LETTER)) continue
    const line = text.split(/[\r\n]+/).find((each) => withoutComment(each).includes(LOST_LETTER))
    if (line !== undefined) form.fault(input, { value: line, rule: NO_UTF8, example: '' })
  }
}

const NO_UTF8 = 'contains characters that are not valid UTF-8; save the file that it comes from in UTF-8'
const STRAYED = 'contains what looks like a key, a certificate or a password, which does not belong here'
const EMPTY = 'is empty; omit the input to use its default'

/** A line of a secret, pasted alone. */
const isPart = (value: string, secret: string): boolean => value.length >= 16 && secret.includes(value)

/** The fields as an object once none of them is missing; undefined while one is. */
export const complete = <T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T | undefined =>
  Object.values(fields).includes(undefined) ? undefined : (fields as T)
