/** Views of the input table in spec.ts, and the result and error types that all input parsers share. */
import { distance } from 'fastest-levenshtein'
import { shell } from '../advised-command.js'
import { Failure, type FailureFacts } from '../failure.js'
import action from './action.json'
import type { Choices, InputName, InputSpec, InputType } from './spec-types.js'
import { INPUTS } from './spec.js'

export type { InputName }

/** The names of all inputs, in the order of action.yml. `script/generate` makes action.json from it. */
export const INPUT_NAMES = Object.keys(action.names) as readonly InputName[]

export const isInputName = (name: string): name is InputName => Object.hasOwn(INPUTS, name)

export const specOf = (name: InputName): InputSpec => INPUTS[name]

export const inputsWhere = (matches: (spec: InputSpec) => boolean | undefined): readonly InputName[] =>
  INPUT_NAMES.filter((name) => matches(specOf(name)))

export const inputsOfType = (...types: readonly InputType[]): ReadonlySet<InputName> =>
  new Set(inputsWhere((spec) => types.some((type) => type === spec.type)))

export const choicesOf = (name: InputName): Choices | undefined => {
  const { type } = specOf(name)
  return typeof type === 'string' ? undefined : type
}

/** The inputs that are masked in logs. Certificates are public, so they are only in `SECRET_INPUTS`. */
export const MASKED_INPUTS = inputsOfType('private-key', 'password')

/** The inputs that error messages never quote, not even in part. */
export const SECRET_INPUTS = inputsOfType('private-key', 'password', 'certificate')

/** The inputs that CI systems usually supply from their secret store. */
export const CREDENTIAL_INPUTS: readonly InputName[] = [...SECRET_INPUTS, ...inputsOfType('known-hosts')]

/** The inputs that hold the contents of a file, which is never one short word. */
export const FILE_CONTENT_INPUTS = inputsOfType('private-key', 'certificate', 'known-hosts')

/** The inputs that are refused if they are empty, because that would disable a safeguard. */
export const GUARD_INPUTS = inputsWhere(({ guard }) => guard !== undefined)

/**
 * The value of a guard that is omitted. A runner passes an omitted input as an empty one, unless it has a
 * default, so this is the default of every guard in action.yml.
 */
export const OMITTED = '(omitted)'

/** The prefix of the variables that hold inputs outside of GitHub. */
export const VARIABLE_PREFIX = 'ETCD_DEPLOY_'

/** When `--all` plans each cluster in a child process, this variable has the operation that it will run. */
export const PLANNED_OPERATION_VARIABLE = `${VARIABLE_PREFIX}PLANS_FOR`

/** Returns the environment variable of an input: `ssh-port` -> `ETCD_DEPLOY_SSH_PORT`. */
export const variableOf = (name: string, prefix = VARIABLE_PREFIX): string =>
  `${prefix}${name.toUpperCase().replaceAll('-', '_')}`

/** The GitLab component passes each guard a second time in this variable, as the user wrote it. */
export const unexpandedVariableOf = (input: InputName): string => variableOf(input, 'UNEXPANDED_')

/** The built-in default of each input, or an empty string. */
export const DEFAULTS: ReadonlyMap<string, string> = new Map(
  action.inputs.map(({ name, default: text }) => [name, text ?? '']),
)

/**
 * The inputs whose default the runner fills in, so an empty value was set explicitly and is an error. They
 * cannot be set in etcd-clusters.yml, because the runner's default would override the file.
 */
export const DEFAULTED_BY_RUNNER: ReadonlySet<string> = new Set(action.defaultedByRunner)

/** The defaults that apply only to a new cluster. An existing cluster keeps its own values. */
export const NEW_CLUSTER_DEFAULTS: Readonly<Partial<Record<InputName, string>>> = Object.fromEntries(
  inputsWhere(({ retained }) => retained?.newClusterDefault !== undefined).map((name) => [
    name,
    specOf(name).retained?.newClusterDefault,
  ]),
)

/** Returns the default of an input, or an empty string if it has none. */
export const defaultOf = (name: InputName): string => NEW_CLUSTER_DEFAULTS[name] ?? DEFAULTS.get(name) ?? ''

/** A cluster name in etcd-clusters.yml. It is also used for a directory, a CI environment and an artifact. */
export const CLUSTER_NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/

/** The values of `operation` that work on the whole cluster file, and contact no host. */
export const FLEET_OPERATIONS = ['clusters', 'overview'] as const
export type FleetOperation = (typeof FLEET_OPERATIONS)[number]

export const isFleetOperation = (text: string): text is FleetOperation =>
  FLEET_OPERATIONS.some((word) => word === text)

/** The inputs on a command line. */
export interface GivenFlags {
  /** Every value that was given for a name, in order. */
  readonly flags: ReadonlyMap<string, readonly string[]>
  /** The invalid arguments, each with a clause that explains why. */
  readonly errors: readonly { readonly argument: string; readonly rule: string }[]
}

/** A problem that a parser found in a text. The caller knows which input it belongs to. */
export interface ParseError {
  /** The part that is wrong, as given. */
  readonly value: string
  /**
   * A clause that follows the value: "is not a port: a whole number from 1 to 65535". Never repeats the
   * value.
   */
  readonly rule: string
  readonly example: string
  /** Set if the value holds a secret, so that it is never shown. */
  readonly secret?: true
}

/** The result of a parser: a value, or the errors in the text. */
export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly errors: readonly ParseError[] }

export type Parser<T> = (text: string) => Parsed<T>

/** Also serves as a parser that accepts any text. */
export const good = <T>(value: T): Parsed<T> => ({ ok: true, value })

export const badSecret = (value: string, rule: string, example: string): Parsed<never> => ({
  ok: false,
  errors: [{ value, rule, example, secret: true }],
})

export const bad = (value: string, rule: string, example: string): Parsed<never> => ({
  ok: false,
  errors: [{ value, rule, example }],
})

/** The wording of advice about secrets and empty values, which depends on the CI system. */
export interface AdviceWording {
  readonly example: (input: InputName) => string
  readonly emptyBecause: string
  /** Advice to append if neither an input nor a file gives any hosts. */
  readonly noHostsAdvice: string
  /** Returns an expression that forwards a workflow input, or its default if empty. Empty outside GitHub. */
  readonly forwardingExample: (input: InputName) => string
}

/* eslint-disable no-restricted-syntax -- This wording is used only on GitHub. */
/** The wording for a GitHub workflow, where a secret often does not exist or is not visible to the run. */
export const GITHUB_WORDING: AdviceWording = {
  example: (input) => `\${{ secrets.${input.toUpperCase().replaceAll('-', '_')} }}`,
  emptyBecause:
    'the secret it comes from is probably not set, or not visible to this workflow ' +
    '(forks and other environments do not see it)',
  noHostsAdvice: '',
  // `inputs.soak` is empty unless the run was started by hand. `format` preserves an explicit false.
  forwardingExample: (input) => `\${{ format('{0}', inputs.${input}) || '${defaultOf(input)}' }}`,
}
/* eslint-enable no-restricted-syntax */

/** The wording for other systems and for a terminal, where secrets come from variables or files. */
export const GENERIC_WORDING: AdviceWording = {
  example: (input) => `--${input}=@FILE, or the variable ${variableOf(input)}`,
  emptyBecause: 'it was not given, or its variable is not set here',
  noHostsAdvice: `; pass --hosts, or run ${shell`etcd-deploy init`} to create etcd-clusters.yml`,
  forwardingExample: () => '',
}

export const GITLAB_WORDING: AdviceWording = {
  ...GENERIC_WORDING,
  example: (input) => `the CI/CD variable ${variableOf(input)}`,
  emptyBecause:
    'its CI/CD variable is not set, has another environment scope, or is protected while this branch is not',
}

/** `more` is inserted after "is empty". */
export const emptySecretError = (wording: AdviceWording, input: InputName, more = ''): ParseError => ({
  value: '',
  rule: `is empty${more}: ${wording.emptyBecause}`,
  example: wording.example(input),
})

/** A larger edit distance is not a typo. */
const MAX_TYPOS = 3

/** Returns the known word that a misspelled or shortened word probably means, if any is close. */
export const closestWord = (word: string, known: readonly string[]): string | undefined => {
  const maxTypos = Math.min(MAX_TYPOS, Math.floor(word.length / 3))
  const [best] = known
    .map((name) => ({ name, typos: distance(word.toLowerCase(), name) }))
    .filter(({ name, typos }) => typos <= maxTypos || isAbbreviation(word, name))
    .sort((a, b) => a.typos - b.typos)
  return best?.name
}

const isAbbreviation = (word: string, name: string): boolean => word.length >= 4 && name.startsWith(word)

/** Returns a suggestion like `: did you mean --hosts?`, or an empty string if no known word is close. */
export const didYouMean = (word: string, known: readonly string[], prefix = ''): string => {
  const suggestion = closestWord(word, known)
  return suggestion === undefined ? '' : `: did you mean ${prefix}${suggestion}?`
}

/** The replacement for a value that may hold a secret. */
export const SECRET = '(secret)'

export interface InputProblem {
  /** The name of the input, or of the flag or variable that should have set it. */
  readonly input: string
  /** The invalid part as given. Empty if nothing was given, and `(secret)` for secrets. */
  readonly value: string
  /** The problem, as a clause that follows the value: "is not a port, a whole number from 1 to 65535". */
  readonly rule: string
  /** An example of a valid value on one line, or empty. */
  readonly example: string
}

const MAX_VALUE_LENGTH = 80

/** Returns the headline of a failure because of invalid inputs. `items` are listed as part of it. */
export const invalidInputFacts = (
  total: number,
  items: readonly string[] = [],
  state = 'no host was contacted and nothing was changed',
): FailureFacts => {
  const what = `${total} invalid ${total === 1 ? 'input' : 'inputs'}`
  const list = items.map((item) => `\n- ${item}`).join('')
  return { what: `${what}; ${state}${list && `:${list}`}`, whatInParts: { what, state, items } }
}

export const inputFailure = (problems: readonly InputProblem[]): Failure =>
  new Failure(invalidInputFacts(problems.length, problems.map(renderProblem)))

/** The character is invisible in the quoted value, which would look correct. */
const NO_BREAK_NOTE = '; the value contains a non-breaking space (U+00A0)'

/** Formats a problem: `ssh-port "70000" is not a port, a whole number from 1 to 65535 (example: 22)`. */
export const renderProblem = ({ input, value, rule, example }: InputProblem): string =>
  `${input}${showValue(value)} ${rule}${value.includes('\u00a0') ? NO_BREAK_NOTE : ''}${example === '' ? '' : ` (example: ${example})`}`

const showValue = (value: string): string => {
  if (value === '') return ''
  return value === SECRET ? ` ${SECRET}` : ` ${quoted(value)}`
}

export const quoted = (text: string): string => {
  const characters = [...text]
  return JSON.stringify(
    characters.length <= MAX_VALUE_LENGTH ? text : `${characters.slice(0, MAX_VALUE_LENGTH).join('')}...`,
  )
}
