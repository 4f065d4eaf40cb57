/** The operation `backup`, and its plan. */
import { applyStages } from '../../apply/apply-stages.js'
import type { Observed } from '../../cluster/observed.js'
import { countVoters } from '../../cluster/status/answers.js'
import { NOTHING_CHANGED } from '../../failure.js'
import type { Site } from '../../host/site.js'
import {
  sortResponsiveFirst,
  compareSnapshotSource,
  memberQueries,
  queriesForUnreached,
} from '../../observe/snapshot-source.js'
import { agreeingMajority } from '../../plan/data/backup.js'
import { makePlan } from '../../plan/make-plan.js'
import { membersIn } from '../../plan/stage.js'
import { createApplyContext } from '../context/context.js'
import { decideNextStep } from '../deploy/decide.js'
import { findOldData, withRequestedDirectories } from '../locate/old-data.js'
import { observeHosts } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import { withLocatedMembers } from '../sessions.js'
import { backupFromRunner } from './from-runner.js'
import { snapshotsForPlan } from './snapshots.js'

/**
 * Observes the reachable members, and plans and prints the backup: which member provides the snapshot, and
 * which snapshots and old data are deleted. Throws Failure if no member can provide it, or if the plan does
 * not match `expect-plan`.
 */
const decideBackup = async (initialRun: Run, run: Run, sites: readonly Site[]) => {
  const { members, snapshot, ...desired } = run.inputs.desired
  const reached = members.filter(({ name }) => sites.some(({ member }) => member === name))
  // The input `snapshot` only applies to changes. A backup always takes one.
  const always = { ...snapshot, when: 'always' } as const
  const reachedRun = withDesired(run, { ...desired, members: reached, snapshot: always })
  const facts = await observeHosts(reachedRun, sites)
  return run.group('Plan', async () => {
    const [compared, listing, oldData] = await Promise.all([
      withSourceCompared(run, sites, facts),
      snapshotsForPlan(run, sites),
      desired.removeOldDataMs === undefined
        ? undefined
        : findOldData(
            withDesired(run, withRequestedDirectories(run.inputs.desired, initialRun.inputs.desired)),
            sites,
          ),
    ])
    const observed = { ...compared, snapshots: listing, ...(oldData && { oldData }) }
    return { observed, ...decideNextStep(run, observed) }
  })
}

/**
 * Compares the data of the backup's source with the others', and returns `observed` with `source`, and with
 * `cluster.divergence` if they differ. Members without a session are queried from the source's host.
 */
const withSourceCompared = async (
  run: Run,
  sites: readonly Site[],
  observed: Observed,
): Promise<Observed> => {
  const { desired } = run.inputs
  const { cluster } = observed
  const plan = makePlan(desired, observed, { now: run.startedAt })
  const [name] = plan.kind === 'ready' ? membersIn(plan.stages, 'snapshot') : []
  const reached = desired.members.flatMap((member) =>
    sites.filter((site) => site.member === member.name).map((site) => ({ member, site })),
  )
  const source = reached.find(({ member }) => member.name === name)
  if (cluster === undefined || source === undefined) return observed
  const agreeing = agreeingMajority(cluster)
  if (agreeing && cluster.divergence?.shownBy === 'hashes')
    return { ...observed, source: { kind: 'same', members: agreeing } }
  const others = [
    ...reached.filter((one) => one !== source).map(({ member, site }) => memberQueries(member, site)),
    ...queriesForUnreached(
      cluster,
      reached.map(({ member }) => member),
      source.site,
    ),
  ].filter((other) => agreeing?.includes(other.name) ?? true)
  const compared = await compareSnapshotSource(
    memberQueries(source.member, source.site),
    sortResponsiveFirst(others, cluster),
    { voters: countVoters(cluster.members) },
  )
  if (compared.kind !== 'differ') return { ...observed, source: compared }
  const diverged = { ...cluster, divergence: compared.divergence }
  const members = agreeingMajority(diverged)
  return { ...observed, cluster: diverged, ...(members && { source: { kind: 'same', members } }) }
}

/** Prints the plan of `backup`, and changes nothing. Throws Failure if the plan is refused. */
export const showBackupPlan = (initialRun: Run): Promise<void> =>
  initialRun.inputs.desired.endpoints.length > 0
    ? backupFromRunner(initialRun)
    : withLocatedMembers(initialRun, async (run, sites) => void (await decideBackup(initialRun, run, sites)))

/**
 * Takes and verifies a snapshot on a healthy member's host, and deletes as planned. With `endpoints`, it goes
 * straight to the runner. Throws Failure.
 */
export const backup = (initialRun: Run): Promise<void> =>
  initialRun.inputs.desired.endpoints.length > 0
    ? backupFromRunner(initialRun)
    : withLocatedMembers(initialRun, async (run, sites, cleanupSites) => {
        const { observed, plan } = await decideBackup(initialRun, run, sites)
        const hosts = { observed, sites, cleanupSites, rolledBack: [], unchangedState: NOTHING_CHANGED }
        await applyStages('backup', plan.stages, createApplyContext(run, plan, hosts))
      })
