import { withoutComment, listParser } from './list.js'
import { containsPem, looksLikeKeyLine, looksSecret } from './looks-secret.js'
import { passwordLinesIn } from './secret-text.js'
import type { ReadInput } from './source.js'
import {
  GITHUB_WORDING,
  type AdviceWording,
  type ParseError,
  type Parser,
  SECRET,
  type InputProblem,
  INPUT_NAMES,
  SECRET_INPUTS,
  type InputName,
  NEW_CLUSTER_DEFAULTS,
  specOf,
  FILE_CONTENT_INPUTS,
} from './table.js'

/** Parses inputs and collects every problem, so that all of them are reported together. */
export interface Form {
  /** The wording of advice about secrets on this CI system. */
  readonly wording: AdviceWording
  /** Returns the text of an input. An omitted directory, service name, user or port gets its default. */
  text(input: InputName): string
  /** Checks whether an input is not empty, before any default from `text` applies. */
  isSet(input: InputName): boolean
  /** Checks whether an input is given but empty, which differs from omitting it. */
  isSetEmpty(input: InputName): boolean
  /** Checks whether an input comes from etcd-clusters.yml, and is therefore set for every operation. */
  isFromFile(input: InputName): boolean
  /** Warns that an input has no effect in this operation, unless it comes from etcd-clusters.yml. */
  warnUnused(input: InputName, why: string): void
  /** Parses an input that must not be empty. Returns undefined after recording a problem. */
  parse<T>(input: InputName, parse: Parser<T>): T | undefined
  /** Parses an optional input. Returns `empty` if it is empty, and undefined after recording a problem. */
  parseOr<T, E>(input: InputName, parse: Parser<T>, empty: E): T | E | undefined
  /** Parses an input as a list, which may be empty. Returns undefined after recording a problem. */
  parseList<T>(input: InputName, parse: Parser<T>): readonly T[] | undefined
  /** Records a problem with an input or a part of it. A secret in `value` is never stored. */
  reject(input: InputName, error: ParseError): void
  /** Records a problem that only the hosts can confirm. It is shown only if other problems stop the run. */
  rejectTentatively(input: InputName, error: ParseError): void
  /** Records a warning. The run continues. */
  warn(warning: string): void
  readonly problems: readonly InputProblem[]
  readonly tentativeProblems: readonly InputProblem[]
  readonly warnings: readonly string[]
}

/** Shorter secrets occur in too many ordinary words to search for them. */
const MIN_SECRET_LENGTH = 4

/** The Form reads each input at most once, and keeps secrets out of the problems that it records. */
export const createForm = (
  read: ReadInput,
  wording: AdviceWording = GITHUB_WORDING,
  emptyInputs: readonly InputName[] = [],
  fromFile: readonly string[] = [],
): Form => {
  const texts = new Map<InputName, string>()
  const problems: InputProblem[] = []
  const tentativeProblems: InputProblem[] = []
  const recorded = new Set<string>()
  const warnings: string[] = []

  const givenText = (input: InputName): string => {
    const cached = texts.get(input)
    if (cached !== undefined) return cached
    const fresh = read(input)
    texts.set(input, fresh)
    return fresh
  }
  const text = (input: InputName): string => givenText(input) || (NEW_CLUSTER_DEFAULTS[input] ?? '')

  const hasSecretCache = new Map<InputName, boolean>()
  const hasSecret = (input: InputName): boolean => {
    const found =
      hasSecretCache.get(input) ?? (isDigest(input, text(input)) ? containsPem : looksSecret)(text(input))
    hasSecretCache.set(input, found)
    return found
  }

  // A long list may have thousands of errors, so the secrets are collected only once.
  let secretTexts: readonly string[] | undefined
  const mayRevealSecret = (input: InputName, value: string): boolean =>
    hasSecret(input) ||
    (!isDigest(input, text(input)) && looksSecret(value)) ||
    (secretTexts ??= collectSecrets(text)).some(
      (secret) => value.includes(secret) || isPartOfSecret(value, secret),
    )

  const record = (
    list: InputProblem[],
    input: InputName,
    { value, rule, example, secret }: ParseError,
  ): void => {
    const problem =
      SECRET_INPUTS.has(input) || secret
        ? { input, value: value === '' ? '' : SECRET, rule, example }
        : mayRevealSecret(input, value)
          ? { input, value: SECRET, rule: MISPLACED_SECRET, example: '' }
          : { input, value, rule, example }
    const key = JSON.stringify([problem.input, problem.value, problem.rule])
    if (!recorded.has(key)) list.push(problem)
    recorded.add(key)
  }
  const reject = (input: InputName, error: ParseError): void => record(problems, input, error)

  const parseOr = <T, E>(input: InputName, parse: Parser<T>, empty: E): T | E | undefined => {
    if (text(input) === '') return empty
    const parsed = parse(text(input))
    if (parsed.ok) return parsed.value
    for (const one of parsed.errors) reject(input, one)
    return undefined
  }

  return {
    wording,
    text,
    isSet: (input) => givenText(input) !== '',
    isSetEmpty: (input) => emptyInputs.includes(input),
    isFromFile: (input) => fromFile.includes(input),
    warnUnused: (input, why) => {
      if (!fromFile.includes(input)) warnings.push(`${input} does nothing here: ${why}`)
    },
    parse: <T>(input: InputName, parse: Parser<T>): T | undefined => {
      if (text(input) === '')
        reject(input, { value: '', rule: EMPTY, example: wording.forwardingExample(input) })
      return parseOr(input, parse, undefined)
    },
    parseOr,
    parseList: (input, parse) => parseOr(input, listParser(parse), []),
    reject,
    rejectTentatively: (input, error) => record(tentativeProblems, input, error),
    warn: (warning) => void warnings.push(warning),
    problems,
    tentativeProblems,
    warnings,
  }
}

const collectSecrets = (text: Form['text']): readonly string[] => {
  const secrets = [...SECRET_INPUTS].flatMap((name) =>
    // The names in `user-passwords` may be shown.
    name === 'user-passwords' ? passwordLinesIn(text(name)).map(({ password }) => password) : text(name),
  )
  return [...new Set(secrets)].filter((secret) => secret.length >= MIN_SECRET_LENGTH)
}

const isDigest = (input: InputName, text: string): boolean =>
  specOf(input).type === 'digest' && /^[0-9a-f]*$/i.test(text)

/**
 * Reports each input that is not meant for secrets, but holds PEM, a private key or a line of a key. Such a
 * value would appear in logs.
 */
export const rejectMisplacedSecrets = (form: Form): void => {
  for (const input of INPUT_NAMES) {
    if (SECRET_INPUTS.has(input)) continue
    const text = form.text(input)
    const words = specOf(input).mayLookLikeKey ? [] : text.split(/[\s,;:@="']+/)
    if (containsPem(text) || words.some(looksLikeKeyLine)) {
      form.reject(input, { value: text, rule: MISPLACED_SECRET, example: '', secret: true })
    }
  }
}

/** Node.js puts this character in place of bytes that are not valid UTF-8. */
const REPLACEMENT_CHARACTER = '\ufffd'

/**
 * Reports each input that has invalid UTF-8 outside of `#` comments, as from a Latin-1 or GBK file: a name or
 * path would silently lose characters. Skips PEM and known_hosts, which may contain unused text.
 */
export const rejectInvalidUtf8 = (form: Form): void => {
  for (const input of INPUT_NAMES) {
    const text = form.text(input)
    if (FILE_CONTENT_INPUTS.has(input) || !text.includes(REPLACEMENT_CHARACTER)) continue
    const line = text.split(/[\r\n]+/).find((each) => withoutComment(each).includes(REPLACEMENT_CHARACTER))
    if (line !== undefined) form.reject(input, { value: line, rule: INVALID_UTF8, example: '' })
  }
}

const INVALID_UTF8 = 'contains characters that are not valid UTF-8; save the file that it comes from in UTF-8'
const MISPLACED_SECRET =
  'contains what looks like a key, a certificate or a password, which does not belong here'
const EMPTY = 'is empty; omit the input to use its default'

/** Detects one pasted line of a key. Values of fewer than 16 characters do not count. */
const isPartOfSecret = (value: string, secret: string): boolean =>
  value.length >= 16 && secret.includes(value)

/** Returns the fields as a `T`, or undefined if any of them is undefined. */
export const ifComplete = <T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T | undefined =>
  Object.values(fields).includes(undefined) ? undefined : (fields as T)
