import { existsSync } from 'node:fs'
import { appendFile, readFile } from 'node:fs/promises'
import { type KillPoint, killPoints, oneOfEachKind, pointName } from '../support/roll-kill-points.js'
import type { Endured, Victims } from '../support/roll-kill.js'

/** One line of the results. */
interface Tried extends Endured {
  readonly point: string
}

export interface Enumeration {
  /** Clusters that work side by side: most of the time is spent waiting for timers. */
  readonly clusters: readonly Pick<Victims, 'record' | 'kill'>[]
  /** What is done to them, before the name of each point; absent: a roll. */
  readonly of?: string
  /** Points whose name it matches are tried. */
  readonly filter: RegExp
  /** A line for each point; those in it that went well are not tried again. */
  readonly resultsFile: string
  /** No point is begun after so long. */
  readonly minutes: number
  readonly say: (line: string) => void
}

/** Tries all points, says how each went, and how many there were. Gives what is not as it should be. */
export const tryAll = async ({
  clusters,
  of,
  filter,
  resultsFile,
  minutes,
  say,
}: Enumeration): Promise<readonly string[]> => {
  const nameOf = (point: KillPoint): string => `${of === undefined ? '' : `${of}: `}${pointName(point)}`
  const end = Date.now() + minutes * 60_000
  const all = killPoints(await clusters[0]!.record())
  const results = existsSync(resultsFile)
    ? (await readFile(resultsFile, 'utf8'))
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => JSON.parse(line) as Tried)
    : []
  const tried = new Map(results.map((result) => [result.point, result]))
  const isDue = (point: KillPoint): boolean => {
    const name = nameOf(point)
    return filter.test(name) && tried.get(name)?.problems.length !== 0
  }
  // One of each kind first: what is wrong shows sooner.
  const queue = [...new Set([...oneOfEachKind(all), ...all])].filter(isDue)
  say(`${all.length} points, ${queue.length} to try`)
  const work = async (victims: Enumeration['clusters'][number]): Promise<void> => {
    for (let point = queue.shift(); point && Date.now() < end; point = queue.shift()) {
      const result = { point: nameOf(point), ...(await victims.kill(point)) }
      tried.set(result.point, result)
      await appendFile(resultsFile, `${JSON.stringify(result)}\n`)
      say(lineOf(result))
    }
  }
  await Promise.all(clusters.map(work))
  const done = all.flatMap((point) => tried.get(nameOf(point)) ?? [])
  for (const [at, result] of done.entries()) say(`${at + 1}. ${lineOf(result)}`)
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

/** How the hosts got over one point: "NAME: healed after 71.2 s, converged", or all that is not as it should be. */
export const lineOf = ({ point, healedAfterS, problems, spared }: Tried): string =>
  `${point}: ${[
    spared ? 'not killed, as it had no need of that look' : '',
    healedAfterS === undefined ? '' : `healed after ${healedAfterS.toFixed(1)} s`,
    ...(problems.length === 0 ? ['converged'] : problems),
  ]
    .filter((clause) => clause !== '')
    .join(', ')}`
