import { expect, it } from 'vitest'
import { outline, planFor, POINTS, WISHES } from '../plan/members/interrupted.js'

it('law 22: plans each pair of an interruption and a next wish', async () => {
  const lines = Object.entries(POINTS).flatMap(([point, world]) =>
    Object.entries(WISHES).map(([wish, asked]) => {
      const planned = outline(planFor(asked, world))
      const isWhole = world.cluster!.members.every(
        ({ name, isLearner }) =>
          !isLearner && world.hosts.some((host) => host.member === name && host.process),
      )
      // The health checks of a restart would not pass.
      if (!isWhole) expect(planned, `${point}, ${wish}`).not.toMatch(/^(?:roll|relocate) /)
      return `${point} | ${wish} | ${planned}\n`
    }),
  )
  await expect(lines.join('')).toMatchFileSnapshot('../plan/wording/interrupted-then.txt')
})
