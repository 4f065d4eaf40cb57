import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labUp } from '../../../lab/lab.js'
import { IS_LONG_RUN } from '../../long.js'
import { e2eLab, RELEASES } from '../support/lab.js'
import { lineOf, tryAll } from '../kill-points/try-all.js'
import { changes, killPoints, oneOfEachKind, pointName, restarts } from '../support/roll-kill-points.js'
import { makeVictims, type Victims } from '../support/roll-kill.js'

/** Set by `script/kill-points`: which points to try; not set: one of each kind of change. */
const FILTER = process.env['E2E_KILL_POINTS']
/** Where it may not take long, one kind of so many is tried, and the restart. */
const STEP = 16
const CLUSTERS = [
  [1, 2, 3],
  [4, 5, 6],
  [7, 8, 9],
]

describe('a roll whose runner is killed leaves hosts that heal, and the next run converges', () => {
  let clusters: readonly Victims[]

  beforeAll(async () => {
    const lab = FILTER === undefined ? await e2eLab() : await labUp('kill', 9, RELEASES)
    const numbers = FILTER === undefined ? CLUSTERS.slice(0, 1) : CLUSTERS
    const calm = numbers.length > 1 ? 3 : 1
    clusters = await Promise.all(numbers.map((hosts) => makeVictims(lab, hosts, { calm })))
  })
  afterAll(async () => {
    await Promise.all((clusters ?? []).map((victims) => victims.close()))
  })

  if (FILTER === undefined) {
    test('inside a change of any kind', { timeout: 2_400_000 }, async () => {
      const all = killPoints(await clusters[0]!.record())
      const kinds = oneOfEachKind(all.filter(changes))
      const chosen = IS_LONG_RUN
        ? kinds
        : kinds.filter((point, place) => place % STEP === 0 || restarts(point))
      const bad: string[] = []
      for (const point of chosen) {
        const endured = await clusters[0]!.kill(point)
        console.log(lineOf({ point: pointName(point), ...endured }))
        bad.push(...endured.problems.map((problem) => `${pointName(point)}: ${problem}`))
      }
      console.log(`${chosen.length} of ${all.length} points`)
      expect(bad).toEqual([])
      expect(kinds.length).toBeGreaterThan(8)
    })
  } else {
    test('at every point', { timeout: 24 * 3600_000 }, async () => {
      const bad = await tryAll({
        clusters,
        filter: new RegExp(FILTER),
        resultsFile: process.env['E2E_KILL_RESULTS'] ?? '',
        minutes: Number(process.env['E2E_KILL_MINUTES']),
        say: (line) => process.stdout.write(`${line}\n`),
      })
      expect(bad).toEqual([])
    })
  }
})
