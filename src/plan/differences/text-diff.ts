/** Describes the change of a unit file for a plan: the checksums before and after, and a line diff. */
import { createHash } from 'node:crypto'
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
/** Beyond this many pairs of lines, the texts are shown one after the other. No real unit is that long. */
const MAX_PAIRS = 1_000_000
const MAX_LINES = 200

/**
 * Compares two units line by line, cut off after `MAX_LINES`. `-` marks old lines, `+` new ones, and `...`
 * omitted equal ones. Possible secrets are hidden (etcd/settings/redact.ts).
 */
export const diffLines = (before: string, after: string): readonly string[] => {
  if (before === after) return []
  const marked = markLines(splitAndRedactUnit(before), splitAndRedactUnit(after))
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

const splitLines = (text: string): readonly string[] =>
  text === '' ? [] : text.replace(/\n$/, '').split('\n')

/** One text of a comparison: its real lines, and the same with secrets hidden. */
interface Side {
  readonly lines: readonly string[]
  readonly shown: readonly string[]
}

/** Returns the lines of a unit twice: as they are, to compare, and with possible secrets hidden, to show. */
const splitAndRedactUnit = (text: string): Side => {
  const lines = splitLines(text)
  return { lines, shown: redactUnitLines(lines) }
}

/** Marks each line as removed, added or equal. Above `MAX_PAIRS` pairs of lines, none counts as equal. */
const markLines = (
  { lines: old, shown: oldShown }: Side,
  { lines: fresh, shown: freshShown }: Side,
): readonly string[] => {
  if (old.length * fresh.length > MAX_PAIRS) {
    return [...oldShown.map((line) => `-${line}`), ...freshShown.map((line) => `+${line}`)]
  }
  // A table of the longest common subsequence of each pair of suffixes.
  const width = fresh.length + 1
  const lengths = new Uint32Array((old.length + 1) * width)
  const commonLength = (i: number, j: number): number => lengths[i * width + j] ?? 0
  for (let i = old.length - 1; i >= 0; i--) {
    for (let j = fresh.length - 1; j >= 0; j--) {
      lengths[i * width + j] =
        old[i] === fresh[j]
          ? commonLength(i + 1, j + 1) + 1
          : Math.max(commonLength(i + 1, j), commonLength(i, j + 1))
    }
  }
  const marks: string[] = []
  let [i, j] = [0, 0]
  while (i < old.length || j < fresh.length) {
    if (i < old.length && j < fresh.length && old[i] === fresh[j]) {
      marks.push(` ${oldShown[i]}`)
      i++
      j++
    } else if (j >= fresh.length || (i < old.length && commonLength(i + 1, j) >= commonLength(i, j + 1)))
      marks.push(`-${oldShown[i++]}`)
    else marks.push(`+${freshShown[j++]}`)
  }
  return marks
}

/** Returns the SHA-256 of a text, in lower-case hex. */
export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
