/** The operation `backup`, and its plan. */
import { applyStages } from '../../apply/apply-stages.js'
import type { Observed } from '../../cluster/observed.js'
import { withLayouts } from '../../cluster/request.js'
import { countVoters } from '../../cluster/status/answers.js'
import { NOTHING_CHANGED } from '../../failure.js'
import type { Site } from '../../host/site.js'
import { dataSourceOn, observedComparison } from '../../observe/data.js'
import { compareSnapshotSource, unreachedMembers } from '../../observe/snapshot-source.js'
import { agreeingMajority } from '../../plan/data/backup.js'
import { makePlan } from '../../plan/make-plan.js'
import { membersIn } from '../../plan/stage.js'
import { createApplyContext } from '../context/context.js'
import { decideNextStep } from '../deploy/decide.js'
import { findOldData, withRequestedDirectories } from '../locate/old-data.js'
import { observeHosts } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import { withLocatedMembers } from '../sessions.js'
import { failIfDiverged, withComparison } from './comparison.js'
import { backupFromRunner } from './from-runner.js'
import { snapshotsForPlan } from './snapshots.js'

/**
 * Observes the reachable members, and plans and prints the backup: which member provides the snapshot, and
 * which snapshots and old data are deleted. Throws Failure if no member can provide the snapshot, or if the
 * plan does not match `expect-plan`.
 */
const decideBackup = async (run: Run, sites: readonly Site[]) => {
  const { members, snapshot, ...desired } = run.desired
  const reached = members.filter(({ name }) => sites.some(({ member }) => member === name))
  // The input `snapshot` only applies to changes. A backup always takes one.
  const always = { ...snapshot, when: 'always' } as const
  const runOnReached = withDesired(run, { ...desired, members: reached, snapshot: always })
  const hostsAndCluster = await observeHosts(runOnReached, sites)
  return run.group('Plan', async () => {
    // The stored snapshots decide which member provides the next one.
    const snapshots = await snapshotsForPlan(run, sites)
    const [compared, oldData] = await Promise.all([
      withSourceCompared(run, sites, { ...hostsAndCluster, snapshots }),
      desired.removeOldDataMs === undefined ? undefined : findOldData(withRequestedDirectories(run), sites),
    ])
    const observed = { ...compared, ...(oldData && { oldData }) }
    return { observed, ...decideNextStep(run, observed) }
  })
}

/**
 * Returns `observed` with a comparison of all keys. Members without a session are queried from the host of
 * the member that provides the snapshot.
 */
const withSourceCompared = async (
  run: Run,
  sites: readonly Site[],
  observed: Observed,
): Promise<Observed> => {
  const { desired } = run
  const { cluster } = observed
  const plan = makePlan(withLayouts(desired), observed, { now: run.startedAt })
  const [name] = plan.kind === 'ready' ? membersIn(plan.stages, 'snapshot') : []
  const reached = desired.members.flatMap((member) =>
    sites.filter((site) => site.member === member.name).map((site) => ({ member, site })),
  )
  const provider = reached.find(({ member }) => member.name === name)
  if (cluster === undefined || provider === undefined) return observed
  const earlier = observedComparison(observed)
  if (earlier?.keys !== undefined)
    return { ...observed, ...withComparison(cluster, provider.member.name, earlier) }
  const agreeing = agreeingMajority(cluster)
  const members = [
    ...reached.map(({ member, site }) => dataSourceOn(site, member)),
    ...unreachedMembers(
      cluster,
      reached.map(({ member }) => member),
      provider.site,
    ),
  ].filter((member) => agreeing?.includes(member.name) ?? true)
  const options = { voters: countVoters(cluster.members), signal: run.signal }
  const compared = await compareSnapshotSource(provider.member.name, members, options)
  return { ...observed, ...withComparison(cluster, provider.member.name, compared) }
}

/** Prints the plan of `backup`, and changes nothing. Throws Failure wherever the backup would. */
export const showBackupPlan = (initialRun: Run): Promise<void> =>
  initialRun.desired.endpoints.length > 0
    ? backupFromRunner(initialRun)
    : withLocatedMembers(initialRun, async (run, sites) => {
        const { observed } = await decideBackup(run, sites)
        failIfDiverged(run, observed.cluster)
      })

/**
 * Takes and verifies a snapshot on a healthy member's host, and deletes as planned. With `endpoints`, the
 * snapshot is downloaded straight to the machine that runs etcd-deploy. Throws Failure.
 */
export const backup = (initialRun: Run): Promise<void> =>
  initialRun.desired.endpoints.length > 0
    ? backupFromRunner(initialRun)
    : withLocatedMembers(initialRun, async (run, sites, cleanupSites) => {
        const { observed, plan } = await decideBackup(run, sites)
        const hosts = { observed, sites, cleanupSites, rolledBack: [], unchangedState: NOTHING_CHANGED }
        await applyStages('backup', plan.stages, createApplyContext(run, plan, hosts))
        failIfDiverged(run, observed.cluster)
      })
