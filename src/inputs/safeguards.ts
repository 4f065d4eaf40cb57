/** Keeps an empty variable from silently disabling an input that protects the cluster or its data. */
import { type OperationAndMode, OPERATIONS } from '../cluster/operations.js'
import { pinnedDigest } from '../etcd/releases/release.js'
import type { Form } from './form.js'
import { itemsWithEmpty } from './list.js'
import { parseVersionInput } from './parse-release.js'
import { bad, GUARD_INPUTS, type InputName, type Parser, specOf } from './table.js'

/** Reports each guard that is given but empty, if that disables a safeguard of this run. */
export const reportEmptyGuards = (form: Form, requested: OperationAndMode | undefined): void => {
  if (requested === undefined) return
  for (const input of GUARD_INPUTS) {
    if (!lacksValue(input, form) || !isNeeded(input, form, requested)) continue
    const { risk, optOut } = specOf(input).guard!
    const rule = `is given, but empty, so ${risk}; check the variable or output that it comes from, or set it to ${optOut} if you want that`
    form.reject(input, { value: '', rule, example: '' })
  }
}

/** An empty variable is harmless if the cluster file has a value that protects the run. */
const lacksValue = (input: InputName, form: Form): boolean => {
  // Its parser reports an empty flag, and its other values may all create a cluster.
  if (input === 'cluster-state') return form.isSetEmpty(input) && !['', 'existing'].includes(form.text(input))
  if (!form.isSet(input)) return form.isSetEmpty(input)
  return itemsWithEmpty(form.text(input)).every((item) => item === '')
}

/** Checks whether a value of a guard would protect this run. */
const isNeeded = (input: InputName, form: Form, { operation, mode }: OperationAndMode): boolean => {
  if (input === 'restore-keys') return operation === 'restore'
  if (!specOf(input).usedBy.includes(operation)) return false
  if (input === 'stop-after') return operation !== 'restart'
  if (input === 'snapshot-encrypt-to') return form.isSet('snapshot-download')
  if (input === 'archive-sha256') return asksForUnpinnedRelease(form)
  if (input !== 'expect-plan') return true
  // A backup's plan limits only deletions, and every scheduled backup makes those of the cluster file.
  const setsRetention = (['snapshot-keep', 'remove-old-data'] as const).some(
    (retention) => form.isSet(retention) && !form.isFromFile(retention),
  )
  return mode === 'do' && (OPERATIONS[operation].reportsChange || setsRetention)
}

const asksForUnpinnedRelease = (form: Form): boolean => {
  const version = parseVersionInput(form.text('version'))
  return (
    version.ok &&
    (['amd64', 'arm64'] as const).some((arch) => pinnedDigest(version.value, arch) === undefined)
  )
}

/** Wraps a parser so that it explains the value `missing`, which workflows pass in place of an empty one. */
export const rejectingMissingPlaceholder =
  <T>(parse: Parser<T>): Parser<T> =>
  (text) =>
    text === 'missing' ? bad(text, FALLBACK_RULE, '') : parse(text)

const FALLBACK_RULE =
  'is the fallback for an empty value; check that the variable or output it reads is set and available to this step'
