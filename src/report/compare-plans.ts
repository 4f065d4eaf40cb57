/** Compares two plans in their JSON form by what they do. */
import { isObjectOrArray } from './publish.js'

/** Fields with text for people, which any release may reword. */
const WORDING = [
  'summary',
  'reason',
  'note',
  'notes',
  'warnings',
  'clientEffects',
  'openEnd',
  'problem',
  'next',
  'what',
  'detail',
]

/** These repeat the file hashes and the stages, in a form that differs between releases. */
const DERIVED = ['diff', 'anew', 'restartsNext']

/** Every release reports these fields, and omits them only when they are empty. */
const EMPTY_FIELDS = { files: [], later: [] }

export interface PlanComparison {
  /** One line for each value that differs. */
  readonly differences: readonly string[]
  /** Paths of the fields that only the new plan has, usually because a later release added them. */
  readonly unreported: readonly string[]
}

/** Compares the plan of a report with the one that was made again from its recorded facts. */
export const comparePlans = (reported: object, replayed: object): PlanComparison => {
  const differences: string[] = []
  const unreported = new Set<string>()
  const compare = (before: unknown, after: unknown, path: string): void => {
    if (
      !isObjectOrArray(before) ||
      !isObjectOrArray(after) ||
      Array.isArray(before) !== Array.isArray(after)
    ) {
      if (before !== after)
        differences.push(`${path}: was ${jsonOrMissing(before)}, is ${jsonOrMissing(after)}`)
      return
    }
    for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
      if (Array.isArray(before) || name in before) compare(before[name], after[name], `${path}.${name}`)
      else unreported.add(`${path.replace(/\.\d{1,9}/g, '[]')}.${name}`)
    }
  }
  compare(
    withoutWording({ ...EMPTY_FIELDS, ...reported }),
    withoutWording({ ...EMPTY_FIELDS, ...replayed }),
    'plan',
  )
  return { differences, unreported: [...unreported] }
}

const withoutWording = (value: unknown): unknown => {
  if (!isObjectOrArray(value)) return value
  if (Array.isArray(value)) return value.map(withoutWording)
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name, inner]) => inner !== undefined && !WORDING.includes(name) && !DERIVED.includes(name))
      .map(([name, inner]) => [name, withoutWording(inner)]),
  )
}

const jsonOrMissing = (value: unknown): string => (value === undefined ? 'missing' : JSON.stringify(value))
