import { expect, it } from 'vitest'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { playEveryPoint, threeMembers } from './every-point.js'
import { playStagedRolls } from './play.js'
import { QUIET } from './scenario.js'
import { simulate } from './simulate.js'

// slow/simulations.test.ts plays more scenarios, and slow/turns.test.ts the other faults.
it('simulated rollouts with stop-after hold the invariants in 100 random scenarios', () =>
  playStagedRolls(100))

it('a simulated upgrade with stop-after finishes each member it began, after a hook or another call fails at any point', () =>
  playEveryPoint({ operation: 'staged upgrade', kind: 'lost-before', hooks: [true, true] }))

it('a simulated upgrade with stop-after: 1, then all-but-one, then no limit restarts the three members one by one', async () => {
  const { story, violations } = await simulate({
    ...threeMembers('3.6.14', [QUIET]),
    stages: [1, 'all-but-one'],
  })
  expect(violations).toEqual([])
  expect(story.filter((line) => line.startsWith('rolled'))).toEqual([
    'rolled: etcd-1',
    'rolled: etcd-2',
    'rolled: etcd-3',
  ])
})

it('the simulation catches an engine that restarts more members than stop-after allows', async () => {
  const { violations } = await simulate(
    { ...threeMembers('3.6.14', [QUIET]), stages: [1] },
    (task, ...rest) =>
      rollingRestartEngine(
        { ...task, members: task.members.map((member) => ({ ...member, needsChange: true })) },
        ...rest,
      ),
  )
  expect(violations).toContainEqual(expect.stringMatching(/^restarted .*, expected were etcd-1$/))
})
