import { expect, test } from 'vitest'
import { e2eLab } from '../support/lab.js'
import { MEMBER_CHANGES, memberVictims } from '../support/members-kill.js'
import { tryAll } from './try-all.js'

/** Set by `script/kill-points`, as there are too many for every day: `members-killed` tries some. */
const FILTER = process.env['E2E_KILL_POINTS']

test.skipIf(FILTER === undefined).each(MEMBER_CHANGES)(
  'a run is killed at every command, to %s, and the next one converges',
  { timeout: 24 * 3600_000 },
  async (change) => {
    const victims = await memberVictims(await e2eLab(), change)
    try {
      const bad = await tryAll({
        clusters: [victims],
        of: change,
        filter: new RegExp(FILTER ?? ''),
        resultsFile: process.env['E2E_KILL_RESULTS'] ?? '',
        minutes: Number(process.env['E2E_KILL_MINUTES']),
        say: (line) => process.stdout.write(`${line}\n`),
      })
      expect(bad).toEqual([])
    } finally {
      await victims.close()
    }
  },
)
