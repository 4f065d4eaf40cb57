import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import { type ClusterView, PASSED, type RolloutTask, type ClusterDriver } from '../../src/engine/driver.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { RolloutFailure } from '../../src/engine/rollout-failure.js'
import { findLeader } from '../../src/engine/view.js'
import { nextMember } from '../../src/engine/state.js'
import { checkProperty } from '../check-property.js'
import { type Scenario, scenarios, unguarded } from '../simulation/scenario.js'
import { type Engine, simulate } from '../simulation/simulate.js'

/** Every member passes, regardless of its health. */
const withoutGate: Engine = (task, policy, driver, signal) =>
  rollingRestartEngine(task, policy, driver, signal, {
    ...DEFAULT_RULES,
    checkMember: () => PASSED,
    checkCluster: () => PASSED,
  })

const leaderFirst: Engine = (task, policy, driver, signal) =>
  rollingRestartEngine(task, policy, driver, signal, {
    ...DEFAULT_RULES,
    nextMember: (view, asked, done, unhealthy) => {
      const next = nextMember(view, asked, done, unhealthy)
      const leader = findLeader(view)?.name
      const waits = asked.members.some(
        ({ name, needsChange }) => needsChange && name === leader && !done.includes(name),
      )
      return next.kind === 'next' && waits && leader !== undefined ? { ...next, member: leader } : next
    },
  })

/** Observes the cluster only after a restart, and reuses that observation until the next restart. */
const withOldEyes: Engine = (task, policy, driver, signal) => {
  let seen: ClusterView | undefined
  const restart = (member: string): Promise<void> => {
    seen = undefined
    return driver.restart(member)
  }
  const disarm: ClusterDriver['confirmChange'] = async (member) => {
    const outcome = await driver.confirmChange(member)
    seen = await driver.observe()
    return outcome
  }
  const observe = async (): Promise<ClusterView> => seen ?? driver.observe()
  return rollingRestartEngine(task, policy, { ...driver, restart, confirmChange: disarm, observe }, signal)
}

/** Continues with the remaining members after one fails, as if it had succeeded. */
const withoutStop: Engine = async (task, policy, driver, signal) => {
  try {
    return await rollingRestartEngine(task, policy, driver, signal)
  } catch (error) {
    const failed = error instanceof RolloutFailure && !error.cancelled ? error.result.reverted : undefined
    if (failed === undefined) throw error
    const view = await driver.observe()
    const members: RolloutTask['members'] = task.members.map((member) => {
      const version = view.members.find(({ name }) => name === member.name)?.status?.version
      return member.name === failed
        ? { ...member, needsChange: false, version: version ?? member.version }
        : member
    })
    return withoutStop({ ...task, members }, policy, driver, signal)
  }
}

/** Assumes that every member belongs to the cluster that answers, even if that was bootstrapped again. */
const intoAnyLife: Engine = (task, policy, driver, signal) =>
  rollingRestartEngine(task, policy, driver, signal, {
    ...DEFAULT_RULES,
    checkCluster: (view, want) => {
      const listed = view.memberList?.map((row) => ({ ...row, clientUrls: ['https://somewhere:2379'] }))
      return DEFAULT_RULES.checkCluster({ ...view, memberList: listed }, want)
    },
  })

/** Checks whether any scenario shows that the engine violates this invariant. */
const isCaught = async (
  engine: Engine,
  invariant: RegExp,
  among: fc.Arbitrary<Scenario> = scenarios,
): Promise<boolean> => {
  let caught = false
  const { failed, errorInstance } = await checkProperty(
    fc.property(among, async (scenario) => {
      const { violations } = await simulate(scenario, engine)
      caught = violations.some((violation) => invariant.test(violation))
      return !caught
    }),
    { numRuns: WITHIN, endOnFailure: true },
  )
  // An error in the simulation itself does not count as detection.
  if (failed && !caught) throw errorInstance
  return caught
}

const WITHIN = 500

describe('the simulation detects an engine that violates an invariant', () => {
  it.each([
    {
      name: 'no health gate',
      engine: withoutGate,
      invariant: /durability|one voter at a time|stop on failure|convergence/,
    },
    {
      name: 'restarting the leader first',
      engine: leaderFirst,
      invariant: /the leader etcd-\d was not rolled last/,
    },
    { name: 'continuing after a failure', engine: withoutStop, invariant: /stop on failure/ },
    {
      name: 'stale observations',
      engine: withOldEyes,
      invariant: /one voter at a time: \S+ was restarted without a look/,
    },
  ])(
    `$name, within ${WITHIN} scenarios`,
    async ({ engine, invariant }) => {
      expect(await isCaught(engine, invariant)).toBe(true)
    },
    120_000,
  )
})

const BOOTSTRAPPED_AGAIN = /durability: \S+ leads a cluster founded anew/
const INTO_ANOTHER = /durability: \S+ was started with its data into a cluster that was founded anew/

describe('with replaced disks and units that do not check for the WAL', () => {
  it('the simulation detects lost writes when a quorum bootstraps an empty cluster', async () => {
    expect(await isCaught(rollingRestartEngine, BOOTSTRAPPED_AGAIN, unguarded)).toBe(true)
  }, 120_000)

  it('the simulation detects an engine that starts the surviving member in the empty cluster', async () => {
    expect(await isCaught(intoAnyLife, INTO_ANOTHER, unguarded)).toBe(true)
  }, 120_000)

  it('the real engine never starts the surviving member in the empty cluster', async () => {
    expect(await isCaught(rollingRestartEngine, INTO_ANOTHER, unguarded)).toBe(false)
  }, 120_000)
})
