/** `restore-keys` and `plan-restore-keys`. The cluster keeps running. */
import { applyStages } from '../../apply/apply-stages.js'
import { withState } from '../../apply/context.js'
import type { ChosenSnapshot, RestoreRequest } from '../../cluster/data/snapshots.js'
import { describeSnapshotContents, prefixRange, widestPrefixes } from '../../cluster/keys/keys.js'
import { candidatePrefixes, resolvePrefixes } from '../../cluster/keys/prefixes.js'
import type { Member } from '../../cluster/member.js'
import { withLayouts } from '../../cluster/request.js'
import { NOTHING_CHANGED } from '../../failure.js'
import { canQuery } from '../../host/as-member.js'
import { withScratchDir } from '../../host/scratch-member.js'
import type { Site } from '../../host/site.js'
import { surveyPrefixes } from '../../observe/compare-keys.js'
import { countKeysInRanges, type KeyStore, servingMemberKeysIn } from '../../observe/keys.js'
import {
  doAllMembersServe,
  planRestoreKeys,
  refusalOfWrites,
  refusalToOpenSnapshot,
  writableMembers,
} from '../../plan/restore/keys.js'
import { chooseBinariesForSnapshot } from '../../plan/restore/binaries.js'
import { createApplyContext } from '../context/context.js'
import { finalChecks } from '../deploy/final-checks.js'
import { showPlan } from '../deploy/show-plan.js'
import { type Observation, observeHosts } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import { withLocatedMembers } from '../sessions.js'
import { type SnapshotServer, withScratchMember } from './scratch.js'
import { prepareSource, type SnapshotSource } from './source.js'

/** The host that opens the snapshot, and whose member gets the writes. */
interface TargetHost {
  readonly member: Member
  readonly site: Site
}

/**
 * Shows the keys of a snapshot that would be written into the running cluster and, unless this is a plan,
 * writes them. Throws Failure.
 */
export const restoreKeys = async (initialRun: Run): Promise<void> => {
  const chooseSource = await prepareSource(initialRun)
  return withLocatedMembers(initialRun, async (run, sites, cleanupSites) => {
    const { desired } = run
    const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name))
    const observed = await observeHosts(withDesired(run, { ...desired, members }), sites)
    const refusal = refusalOfWrites(withLayouts(desired), observed)
    if (refusal) await showPlan(run, observed, refusal)
    const source = await chooseSource(sites, {
      locatedRun: run,
      clusterId: observed.cluster?.clusterId ?? '',
      machines: observed.hosts.map(({ machine }) => machine),
    })
    const observation = { run, sites, cleanupSites, observed }
    const target = chooseHostForKeyRestore(observation, source.snapshot)
    const lackOfSpace = refusalToOpenSnapshot(withLayouts(desired), observed, target.member, source.snapshot)
    if (lackOfSpace) await showPlan(run, observed, lackOfSpace)
    await withOpenSnapshot(observation, target, source, (scratch) =>
      planAndWriteKeys(observation, target, source.snapshot, scratch),
    ).catch((error: unknown) => {
      throw run.progress.plan === undefined ? withState(error, NOTHING_CHANGED) : error
    })
  })
}

/**
 * Chooses the member that gets the writes of `restore-keys`, and whose host opens the snapshot. Prefers a
 * host that can query the cluster and has the space, and among those the one with the snapshot. Ignores which
 * member leads, so that an election does not change the plan's digest.
 */
const chooseHostForKeyRestore = (
  { run, sites, observed }: Observation,
  snapshot: ChosenSnapshot,
): TargetHost => {
  const candidates = writableMembers(withLayouts(run.desired), observed).map((member) => ({
    member,
    site: sites.find((site) => site.member === member.name)!,
  }))
  const usable = candidates
    .filter(({ site }) => canQuery(site))
    .toSorted((a, b) => Number(b.member.name === snapshot.member) - Number(a.member.name === snapshot.member))
  const hasSpace = ({ member }: TargetHost): boolean =>
    !refusalToOpenSnapshot(withLayouts(run.desired), observed, member, snapshot)
  return usable.find(hasSpace) ?? usable[0] ?? candidates[0]!
}

/**
 * Runs `work` with a temporary etcd that has the snapshot's data on the chosen host. First copies the file to
 * a temporary directory there if it is on another host, or is old data.
 */
const withOpenSnapshot = (
  { run, observed }: Observation,
  { site }: TargetHost,
  source: SnapshotSource,
  work: (scratch: SnapshotServer) => Promise<void>,
): Promise<void> => {
  const { snapshot } = source
  const binaries = chooseBinariesForSnapshot(run.desired, observed, site.member, snapshot)
  const open = (path: string, isTemporary: boolean): Promise<void> => {
    run.ci.info(`${site.member}: opening the snapshot in a temporary etcd`)
    return withScratchMember(run, site, { path, isTemporary, binaries, skipHash: !snapshot.hasHash }, work)
  }
  // Old data (a renamed data directory) is copied too, because etcd's Unix user could swap it for another
  // file.
  if (snapshot.member === site.member && !snapshot.isOldData) return open(snapshot.path, false)
  return withScratchDir(site, async (dir) => {
    const path = `${dir}/snapshot.db`
    await run.group('Send the snapshot', () => source.copyToHosts([{ session: site, path }]))
    return open(path, true)
  })
}

/**
 * Compares the snapshot's keys with the cluster's under the prefixes in `restore-keys`. If a line of that
 * input is ambiguous and the snapshot's keys do not decide it, compares nothing and returns that line.
 */
const compareRequestedKeys = async (
  snapshot: KeyStore,
  { site, member }: TargetHost,
  request: RestoreRequest,
) => {
  const { keys, unclear = [] } = request
  const candidates = candidatePrefixes(unclear)
  const totals = await countKeysInRanges(snapshot, candidates.map(prefixRange))
  const withKeys = new Set(candidates.filter((_, at) => totals[at]! > 0))
  const { prefixes, unresolvedLines } = resolvePrefixes(keys, unclear, (prefix) => withKeys.has(prefix))
  const compared = unresolvedLines.length > 0 ? [] : widestPrefixes(prefixes)
  const cluster = await servingMemberKeysIn(site, member.clientUrl, compared.map(prefixRange), snapshot)
  const stores = { snapshot, cluster }
  return { stores, unresolvedLines, surveys: await surveyPrefixes(stores, compared, request) }
}

/**
 * Compares the keys of an open snapshot with the cluster's, shows the plan and, unless the run only plans,
 * writes them. Ends with the final checks if every member serves. Throws Failure.
 */
const planAndWriteKeys = async (
  { run, ...hosts }: Observation,
  { member, site }: TargetHost,
  snapshot: ChosenSnapshot,
  { contents, keys }: SnapshotServer,
): Promise<void> => {
  const { desired } = run
  const { observed } = hosts
  run.ci.info(`${snapshot.name}: ${describeSnapshotContents(contents)}`)
  const { stores, unresolvedLines, surveys } = await run.group('Compare the keys', () =>
    compareRequestedKeys(keys, { member, site }, desired.restore!),
  )
  const differences = surveys.map(({ prefix, added, missing, different }) => ({
    prefix,
    onlyInCluster: added,
    onlyInSnapshot: missing.count,
    changed: different.count,
  }))
  const onWritten = (keysWritten: number): void => {
    run.progress.restored = { snapshot, revision: contents.revision, differences, keysWritten }
  }
  onWritten(0)
  const surveyed = { member: member.name, snapshot, contents, unresolvedLines, surveys }
  const plan = await showPlan(run, observed, planRestoreKeys(withLayouts(desired), observed, surveyed))
  if (desired.mode === 'plan') return
  const { verify, finish } = finalChecks(run, { ...hosts, plan })
  const context = createApplyContext(run, plan, { ...hosts, rolledBack: [], unchangedState: NOTHING_CHANGED })
  await applyStages('restore-keys', plan.stages, { ...context, verify, stores, surveys, onWritten })
  if (doAllMembersServe(withLayouts(desired), observed)) await finish()
}
