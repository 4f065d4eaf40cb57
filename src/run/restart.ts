/** The operations `restart` and `reboot`, and their plans. Each observes the hosts once to plan its work. */
import { readFile } from 'node:fs/promises'
import { applyStages } from '../apply/apply-stages.js'
import type { Observed } from '../cluster/observed.js'
import type { RestartOperation } from '../cluster/operations.js'
import { withLayouts } from '../cluster/request.js'
import { NOTHING_CHANGED } from '../failure.js'
import { readBootFacts } from '../host/restarts.js'
import { pathsNeededToStart } from '../plan/restart/start-obstacles.js'
import { otherEtcdUnits } from '../plan/restart/neighbours.js'
import { membersIn } from '../plan/stage.js'
import { hostOf } from '../plan/state/hosts.js'
import { createApplyContext } from './context/context.js'
import { decideNextStep } from './deploy/decide.js'
import { finalChecks } from './deploy/final-checks.js'
import { withMemberHistories } from './deploy/upgrade-evidence.js'
import { createMemberFinder } from './locate/for-changes.js'
import type { ServiceLock } from './locate/sites.js'
import { type Observation, withCluster } from './observation.js'
import { type Run, withDesired } from './run.js'
import { withLocks } from './sessions.js'

/** Returns the boot ID of this machine, which its containers share; empty if it is not Linux. */
const ownBootId = (): Promise<string> =>
  readFile('/proc/sys/kernel/random/boot_id', 'utf8').then(
    (text) => text.trim(),
    () => '',
  )

/** Completes an observation with the facts that only these operations need. Throws Failure. */
const withBootFacts = async (
  operation: RestartOperation,
  { run, sites, observed }: Omit<Observation, 'cleanupSites'>,
): Promise<Observed> => {
  const runnerBootId = await ownBootId()
  const boots = sites.map(async (site) => {
    const paths = pathsNeededToStart(withLayouts(run.desired), hostOf(observed, { name: site.member }))
    const facts = await readBootFacts(site, operation, paths)
    // `runsAction` marks the host on which etcd-deploy itself is running.
    return facts.bootId === runnerBootId ? { ...facts, runsAction: true as const } : facts
  })
  return { ...observed, boots: await Promise.all(boots) }
}

/**
 * Returns the locks of the other etcds on the hosts. A run on their cluster must not take a member down while
 * a reboot takes another.
 */
const locksOfOtherEtcds = ({ run, sites, observed }: Observation): readonly ServiceLock[] =>
  sites.flatMap((session) =>
    otherEtcdUnits(hostOf(observed, { name: session.member }))
      .map((unit) => ({ session, serviceName: unit.slice(0, -'.service'.length) }))
      .filter(({ serviceName }) =>
        [...run.locks].every((held) => held.target !== session.target || held.serviceName !== serviceName),
      ),
  )

/** Returns the operation's handler, which plans and, unless the run only plans, applies. Throws Failure. */
const restartOrReboot =
  (operation: RestartOperation) =>
  (initialRun: Run): Promise<void> =>
    withCluster(initialRun, async (observe) => {
      const observation = await observe()
      // `cleanupSites` are SSH sessions to the same hosts that survive a cancel.
      const { sites, cleanupSites } = observation
      const { observed, plan, target } = await initialRun.group('Plan', async () => {
        const withBoots = await withBootFacts(operation, observation)
        const { restartsOnlyCrashed } = initialRun.desired
        const observed = restartsOnlyCrashed ? await withMemberHistories(withBoots, sites) : withBoots
        return { observed, ...decideNextStep(observation.run, observed) }
      })
      if (target.mode === 'plan') return
      const run = withDesired(observation.run, target)
      const checks = finalChecks(run, { plan, observed, sites })
      const hosts = { observed, sites, cleanupSites, rolledBack: [], unchangedState: NOTHING_CHANGED }
      const find = createMemberFinder(withDesired(initialRun, withLayouts(initialRun.desired)), sites)
      const observeAgain = async () => {
        const { desired, ...found } = await find()
        return {
          desired,
          observed: await withBootFacts(operation, { ...found, run: withDesired(initialRun, desired) }),
        }
      }
      const context = {
        ...createApplyContext(run, plan, hosts),
        verify: checks.verify,
        operation,
        locks: run.locks,
        caller: { run: run.environment.runUrl, actor: run.environment.actor },
        observeAgain,
      }
      const otherLocks = membersIn(plan.stages, 'reboot').length > 0 ? locksOfOtherEtcds(observation) : []
      await withLocks(run, otherLocks, () => applyStages(operation, plan.stages, context))
      await checks.finish()
    })

export const restart = restartOrReboot('restart')
export const reboot = restartOrReboot('reboot')
