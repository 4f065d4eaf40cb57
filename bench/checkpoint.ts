/** Saves each finished part of a benchmark, so that a run of several hours can be resumed. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

/** Everything that must be equal for parts of two runs to be reported together. */
export type Conditions = Readonly<Record<string, unknown>>

/** Returns the saved result of a part, or measures and saves it. The result must be JSON. */
export type Checkpoint = <T>(part: string, measure: () => Promise<T>) => Promise<T>

interface Saved {
  readonly conditions: Conditions
  readonly parts: Record<string, unknown>
}

/** With `resume`, throws unless `file` holds a run under the same conditions. */
export const openCheckpoint = (file: string, conditions: Conditions, resume: boolean): Checkpoint => {
  const parts = resume ? readParts(file, conditions) : {}
  const save = (): void => {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.new`, JSON.stringify({ conditions, parts } satisfies Saved))
    renameSync(`${file}.new`, file)
  }
  // Otherwise a run that is interrupted in its first part would resume from the run before it.
  save()
  return async <T>(part: string, measure: () => Promise<T>): Promise<T> => {
    if (!Object.hasOwn(parts, part)) {
      parts[part] = await measure()
      save()
    }
    return parts[part] as T
  }
}

const readParts = (file: string, conditions: Conditions): Saved['parts'] => {
  const refusal = (reason: string): Error =>
    new Error(`Cannot resume from ${file}: ${reason}. Omit --resume to start again.`)
  if (!existsSync(file)) throw refusal('it does not exist')
  const saved = JSON.parse(readFileSync(file, 'utf8')) as Saved
  const differences = Object.keys({ ...saved.conditions, ...conditions }).flatMap((name) => {
    const [before, now] = [saved.conditions, conditions].map((one) => JSON.stringify(one[name]))
    return before === now ? [] : `${name} was ${before} and is now ${now}`
  })
  if (differences.length > 0) throw refusal(differences.join('; '))
  return saved.parts
}
