import { distance } from 'fastest-levenshtein'
import { Failure } from '../failure.js'
import action from './action.json'

export type InputName = keyof typeof action.names

/** The names of all inputs, in the order of action.yml. `npm run docs` generates action.json from it. */
export const INPUT_NAMES = Object.keys(action.names) as readonly InputName[]

/** Inputs whose text is never shown, not even in part and not even when it is wrong. */
export const SECRET_INPUTS: ReadonlySet<InputName> = new Set<InputName>([
  'ssh-private-key',
  'ssh-passphrase',
  'ssh-certificate',
  'ca-cert',
  'ca-key',
  'client-cert',
  'client-key',
])

/** Of these, the ones that are secrets: a certificate may be a text that nobody should have to see, but it is public. */
export const HIDDEN_INPUTS: ReadonlySet<InputName> = new Set(
  [...SECRET_INPUTS].filter((input) => !/-cert(?:ificate)?$/.test(input)),
)

/** Of the variables that hold inputs anywhere but on GitHub. */
export const VARIABLE_PREFIX = 'ETCD_DEPLOY_'

/** The variable of an input: `ssh-port` is `ETCD_DEPLOY_SSH_PORT`. */
export const variableOf = (name: string, prefix = VARIABLE_PREFIX): string =>
  `${prefix}${name.toUpperCase().replaceAll('-', '_')}`

/** What action.yml gives inputs that nobody sets. */
export const DEFAULTS: ReadonlyMap<string, string> = new Map(
  action.inputs.map(({ name, default: text }) => [name, text ?? '']),
)

export const defaultOf = (name: InputName): string => DEFAULTS.get(name) ?? ''

/** What stands on a command line about inputs. */
export interface GivenFlags {
  /** Every value that was given for a name, in order. */
  readonly flags: ReadonlyMap<string, readonly string[]>
  /** What is wrong with it, as clauses about a word of it. */
  readonly faults: readonly { readonly word: string; readonly rule: string }[]
}

/** What is wrong with a text; the input it came from is known to the caller. */
export interface Fault {
  /** The part that is wrong, as given. */
  readonly value: string
  /** A clause that follows the value: "is not a port: a whole number from 1 to 65535". Never repeats the value. */
  readonly rule: string
  /** Something that would be right. */
  readonly example: string
  /** Set where the value holds a secret, so that it is never shown. */
  readonly secret?: true
}

/** What a parser says of a text: the value it means, or what is wrong with it. */
export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly faults: readonly Fault[] }

export type Parser<T> = (text: string) => Parsed<T>

export const good = <T>(value: T): Parsed<T> => ({ ok: true, value })

/** A text that is wrong because it holds a secret in a place where it would be seen. */
export const badSecret = (value: string, rule: string, example: string): Parsed<never> => ({
  ok: false,
  faults: [{ value, rule, example, secret: true }],
})

export const bad = (value: string, rule: string, example: string): Parsed<never> => ({
  ok: false,
  faults: [{ value, rule, example }],
})

/** How secrets are handed over where we run, and what it means where one arrives empty. */
export interface SecretWords {
  readonly example: (input: InputName) => string
  readonly emptyBecause: string
  /** How an input gets its default where a value that is handed on may be empty; empty where it can be left out. */
  readonly handedOn: (input: InputName) => string
}

/** By a workflow: `${{ secrets.CA_KEY }}`. The usual mistake is a secret that does not exist, or that this run may not see. */
export const BY_WORKFLOW: SecretWords = {
  example: (input) => `\${{ secrets.${input.toUpperCase().replaceAll('-', '_')} }}`,
  emptyBecause:
    'the secret it comes from is probably not set, or not visible to this workflow ' +
    '(forks and other environments do not see it)',
  // `inputs.soak` is empty on runs that nobody started by hand. `format` keeps a false that was chosen.
  handedOn: (input) => `\${{ format('{0}', inputs.${input}) || '${defaultOf(input)}' }}`,
}

/** By a variable or a file, on any other system and at a terminal. */
export const BY_VARIABLE: SecretWords = {
  example: (input) => `--${input}=@FILE, or the variable ${variableOf(input)}`,
  emptyBecause: 'it was not given, or the variable it comes from is not set or not visible to this job',
  handedOn: () => '',
}

export const emptySecret = (words: SecretWords, input: InputName, more = ''): Fault => ({
  value: '',
  rule: `is empty${more}: ${words.emptyBecause}`,
  example: words.example(input),
})

/** Of more letters than this, no slip of the fingers is made. */
const MAX_SLIPS = 3

/** The word that was probably meant by another one, which is none of them; undefined where none comes close. */
export const nearest = (word: string, known: readonly string[]): string | undefined => {
  const most = Math.min(MAX_SLIPS, Math.floor(word.length / 3))
  const [best] = known
    .map((name) => ({ name, slips: distance(word.toLowerCase(), name) }))
    .filter(({ name, slips }) => slips <= most || isBeginning(word, name))
    .sort((a, b) => a.slips - b.slips)
  return best?.name
}

/** A word that somebody has cut short: `--host` for `--hosts`, `--ssh-known` for `--ssh-known-hosts`. */
const isBeginning = (word: string, name: string): boolean => word.length >= 4 && name.startsWith(word)

/** `: did you mean --hosts?`, or nothing. */
export const didYouMean = (word: string, known: readonly string[], prefix = ''): string => {
  const meant = nearest(word, known)
  return meant === undefined ? '' : `: did you mean ${prefix}${meant}?`
}

/** Shown instead of a value that is or may hold a secret. */
export const SECRET = '(secret)'

/** One thing that is wrong with the inputs. */
export interface InputProblem {
  /** Its name, or that of the flag or variable it was to come from. */
  readonly input: string
  /** The part of the input that is wrong, as given; empty where nothing was given; `(secret)` for secrets. */
  readonly value: string
  /** What is wrong, as a clause that follows the value: "is not a port, a whole number from 1 to 65535". */
  readonly rule: string
  /** Something that would be right, on one line; empty where there is none to give. */
  readonly example: string
}

const MAX_VALUE_LENGTH = 80

/** The one failure that stands for all problems, one line each. */
export const inputFailure = (problems: readonly InputProblem[]): Failure => {
  const headline =
    problems.length === 1
      ? '1 invalid input; no host was contacted and nothing was changed'
      : `${problems.length} invalid inputs; no host was contacted and nothing was changed`
  return new Failure({
    what: [`${headline}:`, ...problems.map((problem) => `- ${renderProblem(problem)}`)].join('\n'),
  })
}

/** `ssh-port "70000" is not a port, a whole number from 1 to 65535 (example: 22)`. */
export const renderProblem = ({ input, value, rule, example }: InputProblem): string =>
  `${input}${showValue(value)} ${rule}${example === '' ? '' : ` (example: ${example})`}`

const showValue = (value: string): string => {
  if (value === '') return ''
  return value === SECRET ? ` ${SECRET}` : ` ${quoted(value)}`
}

/** A text between quotes, on one line and shortened. */
export const quoted = (text: string): string => {
  const characters = [...text]
  return JSON.stringify(
    characters.length <= MAX_VALUE_LENGTH ? text : `${characters.slice(0, MAX_VALUE_LENGTH).join('')}...`,
  )
}
