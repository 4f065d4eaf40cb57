/** Keeps an empty variable from silently disabling an input that protects the cluster or its data. */
import type { Asked } from '../cluster/operations.js'
import type { Form } from './form.js'
import { itemsWithEmpty } from './list.js'
import { bad, type Parser } from './table.js'

/**
 * Reports `restore-keys`, `expect-plan` or `snapshot-encrypt-to` if it is given but empty, and the run would
 * so lose a safeguard. This catches `--expect-plan "$DIGEST"` with an unset variable.
 */
export const reportEmptySafetyFlags = (form: Form, asked: Asked | undefined): void => {
  const guards = [
    ['restore-keys', asked?.operation === 'restore', 'the whole cluster would be replaced'],
    ['expect-plan', asked?.mode === 'do', 'any plan would be applied'],
    ['snapshot-encrypt-to', form.isSet('snapshot-download'), 'the copy would not be encrypted'],
  ] as const
  for (const [input, applies, otherwise] of guards) {
    const rule = `is given, but empty, so ${otherwise}; if that is what you want, omit it`
    if (applies && (form.isGivenEmpty(input) || hasOnlyEmptyItems(form.text(input))))
      form.fault(input, { value: '', rule, example: '' })
  }
}

const hasOnlyEmptyItems = (text: string): boolean => {
  const items = itemsWithEmpty(text)
  return items.length > 0 && items.every((item) => item === '')
}

/**
 * Wraps a parser so that it explains the value `missing`. GitHub passes an empty input like an omitted one,
 * so workflows write `${{ VALUE || 'missing' }}` to fail instead.
 */
export const rejectingFallback =
  <T>(parse: Parser<T>): Parser<T> =>
  (text) =>
    text === 'missing' ? bad(text, FALLBACK_RULE, '') : parse(text)

const FALLBACK_RULE =
  'is the fallback for an empty value; check that the variable or output it reads is set and available to this step'
