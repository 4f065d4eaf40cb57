import { existsSync } from 'node:fs'
import { appendFile, readFile } from 'node:fs/promises'
import { type KillPoint, killPoints, oneOfEachKind, pointName } from '../support/roll-kill-points.js'
import { type Endured, lineOf, type Victims } from '../support/roll-kill.js'

/** Points whose name matches are tried. `script/kill-points` sets this variable and the next two. */
const FILTER = new RegExp(process.env['E2E_KILL_POINTS'] ?? '')
/** Has one line for each point. Points that passed are not tried again. */
const RESULTS_FILE = process.env['E2E_KILL_RESULTS'] ?? ''
/** No new point is started after this time. */
const MINUTES = Number(process.env['E2E_KILL_MINUTES'])

/** The options of a test that tries all points, which takes hours. */
export const UNHURRIED = { timeout: 24 * 3600_000 }

const say = (line: string): void => void process.stdout.write(`${line}\n`)

/** One line of the results. */
interface Tried extends Endured {
  readonly point: string
}

export interface Enumeration {
  /** Clusters that run in parallel, because most of the time is spent waiting for timers. */
  readonly clusters: readonly Pick<Victims, 'record' | 'kill'>[]
  /** The operation, which prefixes the name of each point. Absent for a rolling change. */
  readonly of?: string
  /** Selects some points, if all would take too long. */
  readonly choose?: (all: readonly KillPoint[]) => readonly KillPoint[]
}

/** Tries all points, prints each result and the totals, and returns the problems. */
export const tryAll = async ({
  clusters,
  of,
  choose = (all) => all,
}: Enumeration): Promise<readonly string[]> => {
  const nameOf = (point: KillPoint): string => `${of === undefined ? '' : `${of}: `}${pointName(point)}`
  const end = Date.now() + MINUTES * 60_000
  const all = choose(killPoints(await clusters[0]!.record()))
  const results = existsSync(RESULTS_FILE)
    ? (await readFile(RESULTS_FILE, 'utf8'))
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => JSON.parse(line) as Tried)
    : []
  const tried = new Map(results.map((result) => [result.point, result]))
  const isDue = (point: KillPoint): boolean => {
    const name = nameOf(point)
    return FILTER.test(name) && tried.get(name)?.problems.length !== 0
  }
  // One point of each kind comes first, so that problems show up sooner.
  const queue = [...new Set([...oneOfEachKind(all), ...all])].filter(isDue)
  say(`${all.length} points, ${queue.length} to try`)
  const work = async (victims: Enumeration['clusters'][number]): Promise<void> => {
    for (let point = queue.shift(); point && Date.now() < end; point = queue.shift()) {
      const result = { point: nameOf(point), ...(await victims.kill(point)) }
      tried.set(result.point, result)
      await appendFile(RESULTS_FILE, `${JSON.stringify(result)}\n`)
      say(lineOf(result.point, result))
    }
  }
  await Promise.all(clusters.map(work))
  const done = all.flatMap((point) => tried.get(nameOf(point)) ?? [])
  for (const [at, result] of done.entries()) say(`${at + 1}. ${lineOf(result.point, result)}`)
  const bad = done.flatMap(({ point, problems }) => problems.map((problem) => `${point}: ${problem}`))
  const healed = done.filter(({ healedAfterS }) => healedAfterS !== undefined)
  const converged = done.filter(({ problems }) => problems.length === 0)
  const spared = done.filter((result) => result.spared)
  const lost = bad.filter((problem) => / lost writers\//.test(problem)).length
  say(
    `${all.length} points, ${done.length} tried: ${healed.length} healed by themselves (the slowest in ` +
      `${Math.max(0, ...healed.map(({ healedAfterS = 0 }) => healedAfterS)).toFixed(1)} s), in ${done.length - healed.length} the next run ` +
      `began at once; ${converged.length} converged, ${lost} writes lost` +
      (spared.length === 0 ? '' : `; ${spared.length} were not killed, as they had no need of that look`),
  )
  return bad
}
