import { expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { blockedFailure } from '../../src/plan/blocked.js'
import { following, outline, planFor, POINTS, REQUESTED_CHANGES } from '../plan/members/interrupted.js'

/** Returns the outline of a plan, then those of the advised runs, until one is not refused. */
const advisedOutlines = (asked: Desired, observed: Observed, left = 4): readonly string[] => {
  const plan = planFor(asked, observed)
  const [advice] = (plan.kind === 'blocked' && blockedFailure(plan).facts.advice) || []
  return [
    outline(plan),
    ...(advice && left > 0 ? advisedOutlines(following(asked, advice), observed, left - 1) : []),
  ]
}

/**
 * Outside the configured directories, the owner of this data is unknown. The refusal gives a manual command.
 */
const BY_HAND = 'removed, not cleared, new folder'

it('unfinished work first and actionable advice: after any interrupted change, every new request gets a plan, or advice that leads to one', async () => {
  const lines = Object.entries(POINTS).flatMap(([point, observed]) =>
    Object.entries(REQUESTED_CHANGES).map(([wish, asked]) => {
      const way = advisedOutlines(asked, observed)
      const isWhole = observed.cluster!.members.every(
        ({ name, isLearner }) =>
          !isLearner && observed.hosts.some((host) => host.member === name && host.process),
      )
      // The health checks of a restart would not pass.
      if (!isWhole) expect.soft(way.at(-1), `${point}, ${wish}`).not.toMatch(/^(?:roll|relocate) /)
      if (`${point}, ${wish}` !== BY_HAND)
        expect.soft(way.at(-1), `${point}, ${wish}`).not.toMatch(/^refused/)
      return `${point} | ${wish} | ${way.join(' | ')}\n`
    }),
  )
  await expect(lines.join('')).toMatchFileSnapshot('../plan/wording/interrupted-then.txt')
})
