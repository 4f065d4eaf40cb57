/** Describes the change of a unit file for a plan: the checksums before and after, and a line diff. */
import { createHash } from 'node:crypto'
import { diffArrays } from 'diff/lib/diff/array.js'
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { unitPath } from '../../cluster/paths.js'
import { redactUnitLines } from '../../etcd/settings/redact.js'
import type { FileChange } from '../plan.js'

export const unitChange = (
  { layout }: Desired,
  { member, service }: HostObserved,
  after: string,
): FileChange => ({
  member,
  path: unitPath(layout),
  before: service.unit === undefined ? '' : sha256(service.unit.text),
  after: sha256(after),
  diff: diffLines(service.unit?.text ?? '', after),
})

/** Equal lines shown around each change. */
const CONTEXT = 2
/** Beyond this many changed lines, the texts are shown one after the other. No real unit is that long. */
const MAX_EDITS = 500
const MAX_LINES = 200

/**
 * Compares two units line by line, cut off after `MAX_LINES`. `-` marks old lines, `+` new ones, and `...`
 * omitted equal ones. Possible secrets are hidden (etcd/settings/redact.ts).
 */
export const diffLines = (before: string, after: string): readonly string[] => {
  if (before === after) return []
  const marked = markLines(splitLines(before), splitLines(after))
  const isNearChange = (index: number): boolean =>
    marked.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some((line) => !line.startsWith(' '))
  const shown = marked.flatMap((line, index) => {
    if (isNearChange(index)) return [line]
    return index === 0 || isNearChange(index - 1) ? ['...'] : []
  })
  return shown.length > MAX_LINES
    ? [...shown.slice(0, MAX_LINES), `... ${shown.length - MAX_LINES} more lines`]
    : shown
}

const splitLines = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'))

/** Marks each line as removed, added or equal. The real lines are compared, and the redacted ones shown. */
const markLines = (old: string[], fresh: string[]): readonly string[] => {
  const [oldShown, freshShown] = [[...redactUnitLines(old)], [...redactUnitLines(fresh)]]
  const changes = diffArrays(old, fresh, { maxEditLength: MAX_EDITS }) ?? [
    { removed: true, added: false, count: old.length },
    { removed: false, added: true, count: fresh.length },
  ]
  return changes.flatMap(({ added, removed, count }) => {
    const freshLines = removed ? [] : freshShown.splice(0, count)
    if (added) return freshLines.map((line) => `+${line}`)
    return oldShown.splice(0, count).map((line) => `${removed ? '-' : ' '}${line}`)
  })
}

/** Returns the SHA-256 of a text, in lower-case hex. */
export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
