/**
 * `restore` and `plan-restore`: observe the hosts, choose the snapshot, verify it in a temporary etcd, make
 * the plan, and apply it. Each host keeps a record of the restore, so that a later run can continue it. Until
 * the restore is committed, a failure rolls back to the old cluster. Afterwards it can only be finished.
 */
import { randomBytes } from 'node:crypto'
import { applyStages, removeAbandonedFiles } from '../../apply/apply-stages.js'
import { withState } from '../../apply/context.js'
import { type RestoreState, withAllScopes } from '../../apply/restore-state.js'
import { undoRestore } from '../../apply/stages/restore.js'
import { peerAddressOf } from '../../cluster/addresses.js'
import { firstDestroyedMember } from '../../cluster/data/history.js'
import {
  FINISH_RESTORE,
  isRestoreUnfinished,
  lostRevisions,
  type RestoreRecord,
  type RestoreHostFacts,
} from '../../cluster/data/restore-record.js'
import { withLayouts } from '../../cluster/request.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { authenticationInDatabase } from '../../etcd/storage/database.js'
import { Failure, nextStepOf, NOTHING_CHANGED, type StateFacts } from '../../failure.js'
import { clientToolsOf } from '../../host/as-member.js'
import { readMemberPages } from '../../host/data.js'
import { readTimeSinceRestore } from '../../host/history.js'
import { readRestoreHostFacts } from '../../host/restore.js'
import { unprivilegedTools, withScratchDir } from '../../host/scratch-member.js'
import type { Site } from '../../host/site.js'
import { readPastRevision } from '../../observe/past-revision.js'
import { blockedFailure } from '../../plan/blocked.js'
import { refusalByGuards } from '../../plan/guards/guards.js'
import { etcdsOn } from '../../plan/other-etcds/neighbours.js'
import type { Finding, Plan, ReadyPlan } from '../../plan/plan.js'
import { ownershipFindings, unchangeableFindings } from '../../plan/restore/hosts.js'
import {
  asksForSameRestore,
  uncommittedRestore,
  committedRestore,
  identityFindings,
  oldClusterId,
  repeatedRestore,
} from '../../plan/restore/old-cluster.js'
import { restoreVersion } from '../../plan/restore/release.js'
import {
  newRestoreRecord,
  planRestore,
  preflightFindings,
  refusalOfRestore,
  type SharedRecord,
  stateBeforeRestore,
  withRestoreTarget,
} from '../../plan/restore/restore.js'
import { planResumedRestore } from '../../plan/restore/resume.js'
import { membersIn } from '../../plan/stage.js'
import { REVERSIBLE_STAGES } from '../../plan/stages/restore.js'
import { hostOf } from '../../plan/state/hosts.js'
import { restoreInputsDigest } from '../../plan/steps/digest.js'
import { refusedDigestFailure } from '../../plan/steps/refused-digest.js'
import type { HostSession } from '../../ssh/host-session.js'
import { issueClientCertificates } from '../certificates/client-files.js'
import { createApplyContext } from '../context/context.js'
import { signCertificatesInAdvance } from '../context/file-provider.js'
import { publishPlan } from '../deploy/decide.js'
import { approvedPlan } from '../deploy/expected-plan.js'
import { finalChecks } from '../deploy/final-checks.js'
import { type Observation, withCluster } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import { type ChooseSource, prepareSource, type SourceContext } from './source.js'
import { type RestoreObservation, makeRestoreSource, testSnapshotBeforeRestore } from './test-snapshot.js'

/** Restores a snapshot as a new cluster on `hosts`, or only shows the plan. Throws Failure. */
export const restore = async (initialRun: Run): Promise<void> => {
  const chooseSource = await prepareSource(initialRun)
  await withCluster(initialRun, async (observe) => {
    const observation = await observe()
    const inputsDigest = restoreInputsDigest(withLayouts(initialRun.desired))
    const situation = await readRestoreSituation(observation, inputsDigest)
    const record = committedRestore(situation) ?? repeatedRestore(situation)
    return record
      ? continueRestore(withRestoreTarget(situation, record), record)
      : beginRestore(situation, chooseSource)
  })
}

/**
 * Adds to an observation the inputs of the restore, and each host's records of earlier restores and old data.
 * If the members cannot be changed, prints a blocked plan and throws Failure.
 */
const readRestoreSituation = async (
  observation: Observation,
  inputsDigest: string,
): Promise<RestoreObservation> => {
  const { progress } = observation.run
  const desired = withLayouts(observation.run.desired)
  const restoreRequest = desired.restore!
  // A file on the runner is identified by its hash, because its path or content may differ in the next run.
  const restoreFromKey = progress.restored?.snapshot.sha256 ?? JSON.stringify(restoreRequest.from)
  const situation = { ...observation, desired, restoreRequest, restoreFromKey, inputsDigest, hostFacts: [] }
  const refusal = refusalByGuards(desired, observation.observed)
  if (refusal) publishRestorePlan(situation, refusal)
  refuseRestoreOnFindings(situation, unchangeableFindings(situation))
  return {
    ...situation,
    hostFacts: await Promise.all(observation.sites.map((site) => readRestoreFactsOfHost(situation, site))),
  }
}

const readRestoreFactsOfHost = async (
  { desired, observed }: RestoreObservation,
  site: Site,
): Promise<RestoreHostFacts> => {
  const { destroyed, restored, hasMemberData } = hostOf(observed, { name: site.member })
  const [hostFacts, sinceRestore, destroyedRevision, oldAuthState] = await Promise.all([
    readRestoreHostFacts(site),
    restored &&
      readTimeSinceRestore(site, {
        ...restored,
        serviceName: site.layout.serviceName,
        snapshotDir: desired.snapshot.dir,
      }),
    destroyed && readPastRevision(site, destroyed),
    // A restore is the fix for a damaged database, so it must work even if this read fails.
    hasMemberData ? readMemberPages(site).then(authenticationInDatabase, () => undefined) : undefined,
  ])
  return {
    ...hostFacts,
    ...(sinceRestore && { sinceRestore }),
    ...(destroyedRevision && { destroyedRevision }),
    ...(oldAuthState && { oldAuthState }),
  }
}

const unchangedStateOfRestore = ({ hostFacts }: RestoreObservation): StateFacts => {
  if (!hostFacts.some(({ record }) => isRestoreUnfinished(record))) return NOTHING_CHANGED
  const state = 'this run changed nothing, and the earlier restore is still unfinished'
  return hostFacts.some(({ record }) => record?.phase === 'committed')
    ? { state }
    : {
        state: `${state} (while no host has committed it, deploy with cancel-restore: true keeps the old cluster)`,
      }
}

/** Prints a plan, and returns it with its digest (the hash for `expect-plan`). Throws if it is blocked. */
const publishRestorePlan = (
  situation: RestoreObservation,
  plan: Plan,
): { readonly plan: ReadyPlan; readonly digest: string } => {
  // Unlike a deploy, a restore reaches its desired state in a single step.
  const target = { ...situation.desired, laterTargets: [], isFinal: true }
  const digest = publishPlan(situation.run, situation.observed, { plan, target, logLines: [] })
  // `etcd-deploy replay` cannot make this plan again without the snapshot, so no facts are recorded for it.
  situation.run.progress.recorded = undefined
  if (plan.kind === 'blocked') throw blockedFailure(plan, unchangedStateOfRestore(situation))
  return { plan, digest }
}

const refuseRestoreOnFindings = (situation: RestoreObservation, findings: readonly Finding[]): void => {
  const refusal = refusalOfRestore(findings)
  if (refusal) publishRestorePlan(situation, refusal)
}

/**
 * Prints the plan of a restore, and returns it with the digest to record on the hosts. Throws Failure if the
 * plan is blocked, or if `expect-plan` does not approve it. If this run continues an interrupted restore,
 * whose record is `resumed`, that restore's digest stays valid as long as the inputs are the same.
 */
const publishAndCheckApproval = (situation: RestoreObservation, plan: Plan, resumed?: SharedRecord) =>
  situation.run.group('Plan', async () => {
    const { run, observed, desired } = situation
    const { expectPlan } = desired
    const published = publishRestorePlan(situation, plan)
    const isStillApproved =
      expectPlan === resumed?.digest && [undefined, situation.inputsDigest].includes(resumed.settings)
    if (!isStillApproved && !approvedPlan(run, observed, { plan: published.plan, target: desired }))
      throw refusedDigestFailure(published.plan, published.digest, desired)
    await run.terminal?.checkNewHosts(run, published.plan, observed)
    return { ...published, digest: expectPlan || published.digest }
  })

const recordRestoreForReport = ({ progress }: Run, record: SharedRecord): void => {
  const { snapshot, revision } = record
  progress.restored = { ...progress.restored, snapshot, revision, lostRevisions: lostRevisions(record) }
}

/**
 * Plans the rest of a committed restore and, unless the run only plans, applies it. If nothing is left of it,
 * only checks the cluster's health.
 */
const continueRestore = async (situation: RestoreObservation, record: RestoreRecord): Promise<void> => {
  const { run, desired } = situation
  const { plan } = await publishAndCheckApproval(
    situation,
    planResumedRestore(situation, record, run.startedAt),
    record,
  )
  recordRestoreForReport(run, record)
  if (desired.mode === 'do') await applyRestore(situation, plan, { record })
}

/**
 * Chooses and tests the snapshot, shows the plan and, unless the run only plans, applies the restore from its
 * start. It also takes over from a restore that was interrupted before its commit. Throws Failure.
 */
const beginRestore = async (initial: RestoreObservation, chooseSource: ChooseSource): Promise<void> => {
  const { run, sites } = initial
  refuseRestoreOnFindings(initial, ownershipFindings(initial))
  refuseRestoreOnFindings(initial, identityFindings(initial))
  const interrupted = uncommittedRestore(initial)
  const earlierChoice =
    interrupted && asksForSameRestore(initial, interrupted) ? interrupted.snapshot : undefined
  const source = await chooseSource(sites, { ...factsForSnapshotChoice(initial), earlierChoice })
  const token = randomBytes(16).toString('hex')
  const situation = withRestoreTarget(initial, { version: restoreVersion(initial, source.snapshot), token })
  refuseRestoreOnFindings(situation, preflightFindings(situation, source.snapshot, run.startedAt))
  const { members, mode } = situation.desired
  const receivers = sites.slice(0, mode === 'plan' ? 1 : members.length)
  await withAllScopes<HostSession, string, void>(receivers, withScratchDir, async (dirs, deleteDirs) => {
    const copies = receivers.map((session, index) => ({ session, path: `${dirs[index]}/snapshot.db` }))
    const verified = await run.group('Test the snapshot in a temporary etcd', () =>
      testSnapshotBeforeRestore(situation, source, copies[0]!).catch((error: unknown) => {
        throw withState(error, unchangedStateOfRestore(situation))
      }),
    )
    const record = newRestoreRecord(situation, verified, token)
    recordRestoreForReport(run, record)
    const resumed = interrupted && isSameRestore(interrupted, record) ? interrupted : undefined
    const { plan, digest } = await publishAndCheckApproval(
      situation,
      planRestore(situation, verified, run.startedAt),
      resumed,
    )
    if (mode === 'plan') return
    await applyRestore(situation, plan, {
      record: { ...record, digest, settings: situation.inputsDigest },
      source: await makeRestoreSource(situation, { ...source, ...verified }, copies, deleteDirs),
    })
  })
}

const factsForSnapshotChoice = (situation: RestoreObservation): SourceContext => {
  const [{ members }, { hosts }] = [situation.desired, situation.observed]
  const addresses = [
    ...members.flatMap((member) => [member.address, peerAddressOf(member)]),
    ...hosts.flatMap(etcdsOn).flatMap((etcd) => etcd.addresses),
  ]
  const unitPeerUrls = hosts.flatMap((host) =>
    ['initial-advertise-peer-urls', 'listen-peer-urls'].flatMap(
      (flag) => unitSettings(host)?.urls(flag) ?? [],
    ),
  )
  return {
    locatedRun: withDesired(situation.run, situation.desired),
    clusterId: oldClusterId(situation) ?? '',
    machines: hosts.map(({ machine }) => machine),
    destroyedId: firstDestroyedMember(hosts)?.clusterId,
    restoredPeers: { peerUrls: members.map(({ peerUrl }) => peerUrl), addresses, unitPeerUrls },
  }
}

const isSameRestore = (...records: readonly SharedRecord[]): boolean =>
  new Set(
    records.map(({ snapshot, members, version, revokesLeases }) =>
      JSON.stringify([snapshot.sha256, members, version, revokesLeases]),
    ),
  ).size === 1

/** The suffix of a host's old data directory contains no member ID if the host had no data. */
const suffixHasMemberId = (suffix: string): boolean => !suffix.startsWith('removed-unknown-')

/** An adopted member's first backup must be tested with its new release, not with the one that was found. */
const withBinariesInBinDir = (site: Site): Site => {
  const [{ discovery, layout }, tools] = [site, clientToolsOf(site)]
  if (!discovery || !tools) return site
  const { programs } = unprivilegedTools(layout.binDir)
  return { ...site, discovery: { ...discovery, toolsOrReason: { ...tools, programs } } }
}

/**
 * Applies the stages of a restore, then runs the final checks and issues any client certificates. Skips both
 * if the plan has no health check, because it covers only some of the members. Throws Failure.
 */
const applyRestore = async (
  situation: RestoreObservation,
  plan: ReadyPlan,
  prepared: Pick<RestoreState, 'record' | 'source'>,
): Promise<void> => {
  const { desired, observed, sites } = situation
  const { clusterId: expectClusterId, token } = prepared.record
  const run = withDesired(situation.run, { ...desired, health: { ...desired.health, expectClusterId } })
  const state: RestoreState = {
    ...prepared,
    hasBegun: uncommittedRestore(situation) !== undefined,
    stateBeforeRestore: (name) => stateBeforeRestore(situation, name, { token, now: run.startedAt }),
  }
  const checks = finalChecks(run, { plan, observed, sites })
  const unchangedState = unchangedStateOfRestore(situation)
  const base = createApplyContext(run, plan, { ...situation, rolledBack: [], unchangedState })
  const withNewRelease = membersIn(plan.stages, 'fetch')
  // The restored members have the addresses in `hosts`, whatever the old ones had.
  const context = {
    ...base,
    verify: checks.verify,
    restore: state,
    hosts: base.hosts.map((host) => ({
      ...host,
      currentMember: host.member,
      site: withNewRelease.includes(host.member.name) ? withBinariesInBinDir(host.site) : host.site,
    })),
  }
  await signCertificatesInAdvance(run, plan.stages, context)
  const reversible = plan.stages.filter(({ kind }) => prepared.source && REVERSIBLE_STAGES.includes(kind))
  await applyStages('restore', reversible, context).catch(async (error: unknown) => {
    throw await undoRestore(context, error)
  })
  recordRestoreForReport(run, state.record)
  const suffix = observed.hosts
    .map(({ member }) => state.stateBeforeRestore(member).suffix)
    .find(suffixHasMemberId)
  if (suffix) run.progress.undoInputs = { name: `member.${suffix}`, confirm: expectClusterId }
  await applyStages('restore', plan.stages.slice(reversible.length), context).catch((error: unknown) => {
    throw withStateAfterCommit(error, run)
  })
  // An interrupted restore leaves its copy of the snapshot behind.
  await removeAbandonedFiles(context)
  if (plan.stages.length > 0 && membersIn(plan.stages, 'verify').length === 0) return
  await checks.finish()
  await issueClientCertificates(run, sites)
}

/**
 * Rewords a Failure that came after the commit of a restore: its `state` becomes whether the restored cluster
 * serves or the restore is unfinished. Adds the advice to finish the restore if the Failure has no advice.
 * Returns any other error unchanged.
 */
const withStateAfterCommit = (error: unknown, { progress }: Run): unknown =>
  error instanceof Failure
    ? error.withFacts({
        state: progress.verdict?.healthy
          ? 'the cluster is restored and serves clients'
          : 'the restore is unfinished: any member that runs has the new data, and the old data is kept in a renamed directory',
        ...(nextStepOf(error.facts) ?? { next: FINISH_RESTORE }),
      })
    : error
