/** Word wrapping for terminals. Pipes and CI logs keep whole lines, so that they can be searched. */
import { unbreakableUnits } from './advised-command.js'
import { isInCi } from './ci/port.js'
import { escapeForLog, escapeInvisible } from './text.js'

/** Wraps text. Redact it first, because a secret that is split across lines can no longer be found. */
export type Wrapper = (text: string) => string

type BreakLines = (text: string, columns: number) => string

/** Returns the wrapper for a stream. It follows the terminal's current width, if that is known. */
export const wrapperFor = async (
  stream: { readonly isTTY?: boolean; readonly columns?: number },
  env: NodeJS.ProcessEnv,
): Promise<Wrapper> => {
  if (!stream.isTTY || isInCi(env)) return (text) => text
  const { wrapAnsi } = await import('fast-wrap-ansi')
  return (text) => {
    const { columns } = stream
    if (!columns) return text
    const lines = escapeInvisible(text)
      .split('\n')
      .flatMap((line) => wrapLine(line, columns, wrapAnsi))
    // Wrapping can move a host's `::` to the start of a line, where it would be a workflow command.
    return escapeForLog(lines.join('\n'))
  }
}

/** Lines that must not be broken. The terminal folds them without a line end, so they can still be copied. */
const VERBATIM = [
  /^\S+ +(?:ssh|ecdsa|sk)-\S+ AAAA/, // A line of known_hosts
  /^ +\S+ {2}\S+ {2}SHA256:/, // A host key's fingerprint
  /^ +\| /, // Quoted output
  /^ {4,}[-+](?! \S)/, // A line of a diff
]

/** The indentation and the label or bullet of a line. Its continuation lines are aligned after it. */
const LEAD = /^ *(?:(?:Error|Warning|Cause|State|Next|note|[-+~]|\d+\.):? +)?/

const MIN_TEXT_COLUMNS = 20

/** Keeps `took = 2ms` on one line. */
const joinEquations = (units: readonly string[]): readonly string[] => {
  const joined: string[] = []
  for (const [index, unit] of units.entries())
    if (index > 0 && (unit === '=' || units[index - 1] === '=')) joined[joined.length - 1] += ` ${unit}`
    else joined.push(unit)
  return joined
}

const wrapLine = (line: string, columns: number, breakLines: BreakLines): readonly string[] => {
  if (VERBATIM.some((pattern) => pattern.test(line))) return [line]
  const lead = LEAD.exec(line)![0]
  const units = joinEquations(unbreakableUnits(line.slice(lead.length)))
  // The library gets placeholders, because it would break inside a unit, and normalizes Unicode in paths.
  const placeholders = units.map((unit) => unit.replace(/\s/g, '_') || '_').join(' ')
  const rowsAfter = (indent: number): readonly string[] =>
    breakLines(placeholders, Math.max(columns - indent, MIN_TEXT_COLUMNS)).split('\n')
  if (rowsAfter(lead.length).length === 1) return [line]
  // In a plan, the continuation of an entry without a bullet would look like the next entry.
  const indent = lead.length + (/^ {1,7}$/.test(lead) ? 2 : 0)
  const rows = rowsAfter(indent)
  let end = 0
  return rows.map((row, index) => {
    const start = end
    end = index === rows.length - 1 ? units.length : start + row.split(' ').length
    return (index === 0 ? lead : ' '.repeat(indent)) + units.slice(start, end).join(' ')
  })
}
