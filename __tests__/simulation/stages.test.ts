import { expect, it } from 'vitest'
import { rollEngine } from '../../src/engine/roll.js'
import { playEveryPoint, threeMembers } from './every-point.js'
import { playStagedRolls } from './play.js'
import { QUIET } from './scenario.js'
import { simulate } from './simulate.js'

// slow/simulations.test.ts plays more scenarios, and slow/turns.test.ts the other faults.
it('staged rollouts hold the invariants in 100 random scenarios', () => playStagedRolls(100))

it('each stage finishes its turns after a hook or another call fails at any point', () =>
  playEveryPoint({ operation: 'staged upgrade', kind: 'lost-before', hooks: [true, true] }))

it('restarts one member in each of three stages', async () => {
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

it('the simulation catches an engine that restarts members beyond the limit', async () => {
  const { violations } = await simulate(
    { ...threeMembers('3.6.14', [QUIET]), stages: [1] },
    (task, ...rest) =>
      rollEngine({ ...task, members: task.members.map((member) => ({ ...member, roll: true })) }, ...rest),
  )
  expect(violations).toContainEqual(expect.stringMatching(/^restarted .*, expected were etcd-1$/))
})
