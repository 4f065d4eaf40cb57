import { withoutComment, listParser } from './list.js'
import { holdsPem, looksLikeKeyLine, looksSecret } from './looks-secret.js'
import { passwordLinesIn } from './secret-text.js'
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
  DEFAULT_PLACES,
  specOf,
  WHOLE_FILES,
} from './table.js'

/** A reader of inputs that collects every problem, so that all of them are reported together. */
export interface Form {
  /** The wording of advice about secrets on this CI system. */
  readonly secrets: SecretWords
  /** Returns the text of an input as given, or the default of a place that is left out. */
  text(input: InputName): string
  /** Checks whether an input has a text of its own. */
  isSet(input: InputName): boolean
  /** Checks whether a flag or a file gives an input without any text, which differs from omitting it. */
  isGivenEmpty(input: InputName): boolean
  /** Checks whether an input comes from etcd-clusters.yml, and so is there for every operation. */
  isStanding(input: InputName): boolean
  /** Warns that an input does nothing in this operation, unless it is a standing one. */
  warnUnused(input: InputName, why: string): void
  /** Parses an input that must not be empty. Returns undefined after recording a problem. */
  ask<T>(input: InputName, parse: Parser<T>): T | undefined
  /** Parses an optional input. Returns `empty` if it is empty, and undefined after recording a problem. */
  askOr<T, E>(input: InputName, parse: Parser<T>, empty: E): T | E | undefined
  /** Parses an input as a list, which may be empty. Returns undefined after recording a problem. */
  askList<T>(input: InputName, parse: Parser<T>): readonly T[] | undefined
  /** Records a problem with an input or a part of it. A secret in `value` is never kept. */
  fault(input: InputName, fault: Fault): void
  /**
   * Records a possible problem that depends on the hosts. It is only shown if other problems stop the run.
   */
  doubt(input: InputName, fault: Fault): void
  /** Records a warning. The run continues. */
  warn(warning: string): void
  readonly problems: readonly InputProblem[]
  readonly doubts: readonly InputProblem[]
  readonly warnings: readonly string[]
}

/** Shorter secrets occur in too many ordinary words to search for them. */
const MIN_SECRET_LENGTH = 4

/**
 * Creates a Form, which parses inputs and collects their problems. It reads each input at most once, and
 * keeps secrets out of the problems it records.
 */
export const openForm = (
  read: ReadInput,
  secrets: SecretWords = BY_WORKFLOW,
  givenEmpty: readonly InputName[] = [],
  standing: readonly string[] = [],
): Form => {
  const texts = new Map<InputName, string>()
  const problems: InputProblem[] = []
  const doubts: InputProblem[] = []
  const noted = new Set<string>()
  const warnings: string[] = []

  const givenText = (input: InputName): string => {
    const known = texts.get(input)
    if (known !== undefined) return known
    const fresh = read(input)
    texts.set(input, fresh)
    return fresh
  }
  const text = (input: InputName): string => givenText(input) || (DEFAULT_PLACES[input] ?? '')

  const judged = new Map<InputName, boolean>()
  const hasSecret = (input: InputName): boolean => {
    const found = judged.get(input) ?? (isDigest(input, text(input)) ? holdsPem : looksSecret)(text(input))
    judged.set(input, found)
    return found
  }

  // A long list may have thousands of faults, so the secrets are collected only once.
  let secretTexts: readonly string[] | undefined
  const mayRevealSecret = (input: InputName, value: string): boolean =>
    hasSecret(input) ||
    (!isDigest(input, text(input)) && looksSecret(value)) ||
    (secretTexts ??= collectSecrets(text)).some(
      (secret) => value.includes(secret) || isPartOfSecret(value, secret),
    )

  const record = (list: InputProblem[], input: InputName, { value, rule, example, secret }: Fault): void => {
    const problem =
      SECRET_INPUTS.has(input) || secret
        ? { input, value: value === '' ? '' : SECRET, rule, example }
        : mayRevealSecret(input, value)
          ? { input, value: SECRET, rule: STRAYED, example: '' }
          : { input, value, rule, example }
    const key = JSON.stringify([problem.input, problem.value, problem.rule])
    if (!noted.has(key)) list.push(problem)
    noted.add(key)
  }
  const fault = (input: InputName, found: Fault): void => record(problems, input, found)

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
    isSet: (input) => givenText(input) !== '',
    isGivenEmpty: (input) => givenEmpty.includes(input),
    isStanding: (input) => standing.includes(input),
    warnUnused: (input, why) => {
      if (!standing.includes(input)) warnings.push(`${input} does nothing here: ${why}`)
    },
    ask: <T>(input: InputName, parse: Parser<T>): T | undefined => {
      if (text(input) === '') fault(input, { value: '', rule: EMPTY, example: secrets.handedOn(input) })
      return askOr(input, parse, undefined)
    },
    askOr,
    askList: (input, parse) => askOr(input, listParser(parse), []),
    fault,
    doubt: (input, found) => record(doubts, input, found),
    warn: (warning) => void warnings.push(warning),
    problems,
    doubts,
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
    const words = specOf(input).freeText ? [] : text.split(/[\s,;:@="']+/)
    if (holdsPem(text) || words.some(looksLikeKeyLine)) {
      form.fault(input, { value: text, rule: STRAYED, example: '', secret: true })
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
    if (WHOLE_FILES.has(input) || !text.includes(REPLACEMENT_CHARACTER)) continue
    const line = text.split(/[\r\n]+/).find((each) => withoutComment(each).includes(REPLACEMENT_CHARACTER))
    if (line !== undefined) form.fault(input, { value: line, rule: NO_UTF8, example: '' })
  }
}

const NO_UTF8 = 'contains characters that are not valid UTF-8; save the file that it comes from in UTF-8'
const STRAYED = 'contains what looks like a key, a certificate or a password, which does not belong here'
const EMPTY = 'is empty; omit the input to use its default'

/** Detects one pasted line of a key. Values of fewer than 16 characters do not count. */
const isPartOfSecret = (value: string, secret: string): boolean =>
  value.length >= 16 && secret.includes(value)

export const ifComplete = <T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T | undefined =>
  Object.values(fields).includes(undefined) ? undefined : (fields as T)
