import { expect, test } from 'vitest'
import { e2eLab } from '../support/lab.js'
import { MEMBER_CHANGES, memberVictims } from '../support/members-kill.js'
import { tryAll, UNHURRIED } from './try-all.js'

test.each(MEMBER_CHANGES)(
  'a run to %s is killed at every command, and the next run converges',
  UNHURRIED,
  async (change) => {
    const victims = await memberVictims(await e2eLab(), change)
    try {
      expect(await tryAll({ clusters: [victims], of: change })).toEqual([])
    } finally {
      await victims.close()
    }
  },
)
