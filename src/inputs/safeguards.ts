/** Keeps an empty variable from silently disabling an input that protects the cluster or its data. */
import { type OperationAndMode, OPERATIONS } from '../cluster/operations.js'
import type { Form } from './form.js'
import { itemsWithEmpty } from './list.js'
import { parseClusterId } from './parse.js'
import { pluginVariables } from './source.js'
import { bad, INPUT_NAMES, type InputName, type Parser, variableOf } from './table.js'

type Environment = Readonly<Partial<Record<string, string>>>

export const GUARD_INPUTS = [
  'restore-keys',
  'expect-plan',
  'snapshot-encrypt-to',
  'expect-cluster-id',
] as const

/** The GitLab component passes each guard a second time in this variable, as the user wrote it. */
export const unexpandedVariableOf = (input: InputName): string => variableOf(input, 'UNEXPANDED_')

/**
 * Reports each guard input that is set but empty, if that disables a safeguard of this run. An empty flag is
 * an error, which catches `--expect-plan "$DIGEST"` with an unset variable. An empty variable is only a
 * warning, because some pipelines leave it empty on purpose.
 */
export const reportEmptyGuards = (
  form: Form,
  requested: OperationAndMode | undefined,
  env: Environment,
): void => {
  const risks = {
    'restore-keys': requested?.operation === 'restore' && 'the whole cluster would be replaced',
    'expect-plan':
      requested?.mode === 'do' && OPERATIONS[requested.operation].locks && 'any plan would be applied',
    'snapshot-encrypt-to': form.isSet('snapshot-download') && 'the copy would not be encrypted',
    'expect-cluster-id': 'any cluster would be accepted',
  }
  for (const input of GUARD_INPUTS) {
    if (!risks[input]) continue
    const rule = `is given, but empty, so ${risks[input]}; if that is what you want, omit it`
    const variable = form.isSet(input) ? undefined : emptyVariableOf(input, env)
    if (variable !== undefined) form.warn(`${input} (${variable}) ${rule}`)
    // Scripts leave this flag empty until the cluster exists, and an empty flag already causes a warning.
    if (input === 'expect-cluster-id') continue
    if (form.isSetEmpty(input) || hasOnlyEmptyItems(form.text(input)))
      form.reject(input, { value: '', rule, example: '' })
  }
}

/** Returns the variable in which the user set an input to an empty value, if there is one. */
const emptyVariableOf = (input: InputName, env: Environment): string | undefined => {
  const isEmpty = (variable: string): boolean => env[variable]?.trim() === ''
  // The GitLab component sets a variable for every input, also for those that the user omits.
  const setsEveryInput = INPUT_NAMES.filter((name) => variableOf(name) in env).length > INPUT_NAMES.length / 2
  const isOmitted = setsEveryInput && !env[unexpandedVariableOf(input)]
  return [...pluginVariables(input), ...(isOmitted ? [] : [variableOf(input)])].find(isEmpty)
}

const hasOnlyEmptyItems = (text: string): boolean => {
  const items = itemsWithEmpty(text)
  return items.length > 0 && items.every((item) => item === '')
}

/**
 * Wraps a parser so that it explains the value `missing`. GitHub passes an empty input like an omitted one,
 * so workflows write `${{ VALUE || 'missing' }}` to fail instead.
 */
export const rejectingMissingPlaceholder =
  <T>(parse: Parser<T>): Parser<T> =>
  (text) =>
    text === 'missing' ? bad(text, FALLBACK_RULE, '') : parse(text)

const FALLBACK_RULE =
  'is the fallback for an empty value; check that the variable or output it reads is set and available to this step'

/** `none` overrides the cluster file on purpose, so it causes no warning, unlike an empty value. */
export const readExpectedClusterId = (form: Form): string | undefined =>
  form.text('expect-cluster-id').toLowerCase() === 'none'
    ? ''
    : form.parseOr('expect-cluster-id', parseClusterId, '')
