import { expect, onTestFinished, test } from 'vitest'
import { labUp } from '../../../lab/lab.js'
import { RELEASES } from '../support/lab.js'
import { makeVictims } from '../support/roll-kill.js'
import { tryAll, UNHURRIED } from './try-all.js'

/** Three clusters work side by side, because most of the time is spent waiting for timers. */
const CLUSTERS = [
  [1, 2, 3],
  [4, 5, 6],
  [7, 8, 9],
]

test(
  'a rolling change is killed at every point, the hosts recover, and the next run converges',
  UNHURRIED,
  async () => {
    const lab = await labUp(process.env['E2E_LAB'] ?? 'kill', CLUSTERS.flat().length, RELEASES)
    const clusters = await Promise.all(
      CLUSTERS.map((hosts) => makeVictims(lab, hosts, { calm: CLUSTERS.length })),
    )
    onTestFinished(async () => {
      await Promise.all(clusters.map((victims) => victims.close()))
    })
    expect(await tryAll({ clusters })).toEqual([])
  },
)
