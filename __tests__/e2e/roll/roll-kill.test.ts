import { describe, expect, test } from 'vitest'
import { e2eLab } from '../support/lab.js'
import { changes, type KillPoint, killPoints, oneOfEachKind, pointName } from '../support/roll-kill-points.js'
import { lineOf, makeVictims, type Victims } from '../support/roll-kill.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

/** The commands at which the runner is always killed. `script/kill-points roll` tries all points. */
const USUAL = ['check whether the login runs commands', 'restart etcd', 'run etcdctl move-leader']

describe('the hosts recover and the next run converges if the runner is killed in a rolling change', () => {
  let victims: Victims
  /** One point in each kind of command that changes something. */
  let points: readonly KillPoint[]

  shareUntilFailure(async () => {
    victims = await makeVictims(await e2eLab(), [1, 2, 3])
    points = oneOfEachKind(killPoints(await victims.record()).filter(changes))
    return () => victims.close()
  })

  /** Kills a rolling change at each of these points, and returns the problems found afterwards. */
  const problemsAt = async (chosen: readonly KillPoint[]): Promise<readonly string[]> => {
    const problems: string[] = []
    for (const point of chosen) {
      const endured = await victims.kill(point)
      console.log(lineOf(pointName(point), endured))
      problems.push(...endured.problems.map((problem) => `${pointName(point)}: ${problem}`))
    }
    return problems
  }

  test('during the login, a restart and the leadership transfer', async () => {
    const chosen = points.filter(({ command }) => USUAL.includes(command))
    expect(new Set(chosen.map(({ command }) => command))).toEqual(new Set(USUAL))
    expect(await problemsAt(chosen)).toEqual([])
  })

  test('during each other kind of modifying command', { tags: ['long'], timeout: 2_400_000 }, async () => {
    const chosen = points.filter(({ command }) => !USUAL.includes(command))
    expect(chosen.length).toBeGreaterThan(8)
    expect(await problemsAt(chosen)).toEqual([])
  })
})
