import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { PASSED, type ClusterDriver } from '../../src/engine/driver.js'
import { RENEW_RULES, createRenewalEngine } from '../../src/engine/renew.js'
import { RolloutFailure } from '../../src/engine/rollout-failure.js'
import { checkProperty } from '../check-property.js'
import { SEED } from '../simulation/play.js'
import { ENGINES, type Engines, renewals, simulateRenewal } from '../simulation/renew.js'

type Renew = Engines['renew']

/** The real engine, with some of its calls replaced. */
const withCalls =
  (calls: (driver: ClusterDriver) => Partial<ClusterDriver>): Renew =>
  (task, policy, run) =>
    ENGINES.renew(task, policy, { ...run, driver: { ...run.driver, ...calls(run.driver) } })

const withRestart = withCalls((driver) => ({
  swapFiles: (member) => driver.swapFiles(member).then(() => driver.restart(member)),
}))

const withoutRollback = withCalls(() => ({ rollBack: () => Promise.resolve() }))

const withoutConfirmation = withCalls((driver) => ({
  confirmChange: () => Promise.resolve('confirmed'),
  observe: async (queryHosts) => {
    const view = await driver.observe(queryHosts)
    return { ...view, members: view.members.map((member) => ({ ...member, hasRollbackTimer: false })) }
  },
}))

const deafToTimer = withCalls((driver) => ({
  confirmChange: (member) => driver.confirmChange(member).then(() => 'confirmed'),
}))

const withoutVerification: Renew = (task, policy, run) =>
  ENGINES.renew(task, policy, { ...run, prove: () => Promise.resolve() })

const withoutCancel: Renew = (task, policy, run) =>
  ENGINES.renew(task, policy, { ...run, signal: new AbortController().signal })

const withoutGate: Renew = (task, policy, { driver, prove, signal }) =>
  createRenewalEngine(prove)(task, policy, driver, signal, {
    ...RENEW_RULES,
    checkMember: () => PASSED,
    checkCluster: () => PASSED,
  })

/** Continues with the other members after a rollback. */
const withoutStop: Renew = (task, policy, run) =>
  ENGINES.renew(task, policy, run).catch((error: unknown) => {
    if (!(error instanceof RolloutFailure) || error.result.reverted === undefined) throw error
    const { untouched } = error.result
    const members = task.members.map((member) => ({
      ...member,
      needsChange: untouched.includes(member.name),
    }))
    return withoutStop({ ...task, members }, policy, run)
  })

/** Treats isolated members like ordinary ones, which wait for a healthy cluster. */
const withoutRepair: Renew = (task, policy, run) =>
  ENGINES.renew(
    { ...task, members: task.members.map((member) => ({ ...member, isCertRejected: false })) },
    policy,
    run,
  )

const confirmingLeftovers: Engines['settle'] = (task, policy, run) =>
  ENGINES.settle(task, policy, {
    ...run,
    driver: { ...run.driver, inspectUnconfirmed: () => Promise.resolve(undefined) },
  })

it.each<[what: string, engines: Partial<Engines>, invariant: RegExp]>([
  ['restarts members', { renew: withRestart }, /was restarted for a new pair/],
  ['leaves a rejected certificate in place', { renew: withoutRollback }, /neither confirmed nor reverted/],
  [
    'has unconfirmed certificates on two members at once',
    { renew: withoutConfirmation },
    /was armed while \S+ was unconfirmed/,
  ],
  ['leaves a rollback timer armed', { renew: withoutConfirmation }, /is armed after success/],
  ['ignores that the rollback timer has fired', { renew: deafToTimer }, /is not as asked after success/],
  ['skips verification', { renew: withoutVerification }, /the refused pair of \S+ was confirmed/],
  ['continues after cancellation', { renew: withoutCancel }, /after the run was cancelled/],
  ['has no health gate', { renew: withoutGate }, /got a new pair while \S+ was unhealthy/],
  ['continues after a rollback', { renew: withoutStop }, /was touched after \S+ was reverted/],
  ['waits for the quorum that the renewal itself must restore', { renew: withoutRepair }, /resumability/],
  [
    'confirms the unverified change of a killed run',
    { settle: confirmingLeftovers },
    /the refused pair of \S+ was confirmed/,
  ],
])(
  'the simulation detects a renewal that %s',
  async (_, engines, invariant) => {
    const { failed, errorInstance } = await checkProperty(
      fc.property(renewals, async (renewal) => {
        const { violations } = await simulateRenewal(renewal, { ...ENGINES, ...engines })
        if (violations.some((violation) => invariant.test(violation))) throw new Error('caught')
      }),
      { numRuns: 2_000, seed: SEED, endOnFailure: true },
    )
    // An error in the simulation itself does not count as detection.
    expect({ failed, errorInstance }).toEqual({ failed: true, errorInstance: new Error('caught') })
  },
  120_000,
)
