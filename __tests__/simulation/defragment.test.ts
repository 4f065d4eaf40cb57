import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { defragmentEngine, DEFRAGMENT_RULES } from '../../src/engine/defragment.js'
import { PASSED, type RolloutResult, type RolloutTask } from '../../src/engine/driver.js'
import { checkProperty } from '../check-property.js'
import { simulateDefragment } from './defragment.js'
import { playDefragmentations } from './play.js'
import { scenarios } from './scenario.js'
import type { Engine } from './simulate.js'

// slow/simulations.test.ts runs more scenarios.
it('simulated defragmentations hold the invariants in 200 random scenarios', () => playDefragmentations(200))

const waiting = ({ members }: RolloutTask): readonly string[] =>
  members.filter(({ needsChange }) => needsChange).map(({ name }) => name)
const over = (task: RolloutTask): RolloutResult => ({
  rolled: waiting(task),
  reverted: undefined,
  untouched: [],
})

/** Behaves like a script that runs `etcdctl defrag` on one endpoint after another. */
const asAScript: Engine = async (task, _, driver, signal) => {
  for (const member of waiting(task)) await driver.defragment(member, 60_000, signal)
  return over(task)
}

/** Defragments all followers at the same time. */
const together: Engine = async (task, _, driver, signal) => {
  const { members } = await driver.observe()
  const leader = members.find(({ status }) => status?.leader === status?.memberId)?.name
  const followers = waiting(task).filter((member) => member !== leader)
  await Promise.all(followers.map((member) => driver.defragment(member, 60_000, signal)))
  return over(task)
}

const withoutGate: Engine = (task, policy, driver, signal) =>
  defragmentEngine(task, policy, driver, signal, {
    ...DEFRAGMENT_RULES,
    checkMember: () => PASSED,
    checkCluster: () => PASSED,
  })

describe('the simulation catches a defragmentation that breaks an invariant', () => {
  it.each([
    {
      name: 'defragmenting the leader without a leadership transfer',
      engine: asAScript,
      invariant: /one voter at a time: \S+ was defragmented while it led/,
    },
    {
      name: 'defragmenting two members at a time',
      engine: together,
      invariant: /one voter at a time: down by our hand at once/,
    },
    {
      name: 'defragmenting without health gates',
      engine: withoutGate,
      invariant: /one voter at a time: \S+ defragmented while \S+ was unhealthy/,
    },
  ])(
    '$name',
    async ({ engine, invariant }) => {
      let caught = ''
      const { failed } = await checkProperty(
        fc.property(scenarios, async (scenario) => {
          // These naive engines throw on a lost connection.
          const { violations } = await simulateDefragment(scenario, engine).catch(() => ({ violations: [] }))
          caught = violations.find((violation: string) => invariant.test(violation)) ?? caught
          return caught === ''
        }),
        { numRuns: 500, endOnFailure: true },
      )
      expect(failed).toBe(true)
    },
    120_000,
  )
})
