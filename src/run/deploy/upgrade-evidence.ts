// A rollout of a new version or new settings can pause after some members (the input `stop-after`). This file
// gathers the evidence for continuing it: whether the updated members have crashed, and their health.
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import type { MemberEvidence, MemberHistory } from '../../cluster/roll/history.js'
import { compareMinors, isDowngrade } from '../../cluster/version.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import { errorClause } from '../../failure.js'
import { causeWithEvidence } from '../../health/finding.js'
import type { Site } from '../../host/site.js'
import { type MemberHistories, readMemberHistory } from '../../host/start-history.js'
import { allStages, type Plan, type ReadyPlan, stepsIn } from '../../plan/plan.js'
import { completedUpgrades } from '../../plan/release/point-of-no-return.js'
import {
  historiesOfUpdatedMembers,
  membersRestartedFor,
  membersWithNewUnit,
} from '../../plan/release/staged-settings.js'
import { membersIn } from '../../plan/stage.js'
import { ourMemberHoldsData } from '../../plan/state/current-member.js'
import { currentVersionOf } from '../../plan/state/versions.js'
import { evidenceLines } from '../../report/upgrade-evidence.js'
import { assessHealth, type HealthResult } from '../health/check.js'
import { hostCollector } from '../health/host-collector.js'
import { type Run, withDesired } from '../run.js'

/**
 * Returns `observed` with each member's history of starts and crashes, if an upgrade is unfinished or
 * `draft`, the plan made without histories, changes versions or settings or removes a member. Without a
 * draft, it always reads them.
 */
export const withMemberHistories = async (
  observed: Observed,
  sites: readonly Site[],
  previous?: ReadyPlan,
  draft?: Plan,
): Promise<Observed> => {
  const versions = memberVersions(observed)
  // If the last member on the old version is lost, only the plan shows that the others have been upgraded.
  const [upgrade] = draft?.kind === 'ready' ? completedUpgrades(stepsIn(draft)) : []
  const isUpgraded = (version: string): boolean =>
    versions.some((other) => isDowngrade([version], other.version)) ||
    (upgrade !== undefined && !upgrade.isMinorGuessed && compareMinors(version, `${upgrade.from}.0`) > 0)
  if (draft && !versions.some(({ version }) => isUpgraded(version)) && !dependsOnHistories(draft))
    return observed
  const replies = await Promise.all(
    versions.flatMap(({ member, version }) =>
      sites.filter((site) => site.member === member).map((site) => readHistory(site, version)),
    ),
  )
  // Keeps the history of an upgraded member, and that of a version that crashed and no longer runs.
  const histories = replies
    .map(({ release }) => release)
    .filter(({ member, version, crashes = 0 }) =>
      versions.some((current) => current.member === member && current.version === version)
        ? isUpgraded(version) || version === previous?.upgrade?.to
        : crashes > 0,
    )
  const hasData = ({ member }: MemberHistory): boolean =>
    observed.hosts.some((host) => host.member === member && (host.hasMemberData || ourMemberHoldsData(host)))
  // A replacement inherits the staged settings' crashes from its host's journal, which blocks a later step.
  const joining = draft?.kind === 'ready' ? membersIn(allStages(draft), 'join') : []
  const settingsHistories = replies
    .map(({ settings }) => settings)
    .filter((history) => hasData(history) || (history.state === 'staged' && joining.includes(history.member)))
  return { ...observed, ...(histories.length > 0 && { histories }), settingsHistories }
}

const dependsOnHistories = (plan: Plan): boolean =>
  plan.kind === 'ready' &&
  [
    ...(plan.remaining ?? []),
    ...membersRestartedFor(allStages(plan), 'release'),
    ...membersWithNewUnit(allStages(plan)),
    ...membersIn(allStages(plan), 'remove'),
  ].length > 0

/** Never rejects: a history that cannot be read has the reason in `unread`. */
const readHistory = (site: Site, version: string): Promise<Pick<MemberHistories, 'release' | 'settings'>> =>
  readMemberHistory(site, version).catch((error: unknown) => {
    const release = { member: site.member, version, unread: errorClause(error) }
    return { release, settings: { ...release, state: 'unknown' } }
  })

const memberVersions = ({ hosts, cluster }: Observed): readonly Pick<MemberHistory, 'member' | 'version'>[] =>
  hosts.map((host) => ({ member: host.member, version: currentVersionOf(host, cluster) }))

/** Checks the health once, and shows it with the histories. None of this is part of the plan's digest. */
export const showUpgradeEvidence = async (
  run: Run,
  sites: readonly Site[],
  observed: Observed,
  draft: Plan,
): Promise<void> => {
  const pending =
    draft.kind === 'ready'
      ? [...membersRestartedFor(allStages(draft), 'unit'), ...(draft.remaining ?? [])]
      : []
  const histories = observed.histories ?? historiesOfUpdatedMembers(observed, pending)
  if (histories.length === 0) return
  const { desired } = run
  const members = currentMembers(desired, observed)
  const singleCheck = withDesired(run, {
    ...desired,
    members,
    operation: 'health',
    mode: 'do',
    health: { ...desired.health, timeoutMs: 0 },
  })
  const memberSites = sites.filter(({ member }) => members.some(({ name }) => name === member))
  const resultOrError = await assessHealth(singleCheck, hostCollector(singleCheck, memberSites)).catch(
    (error: unknown) => errorClause(error),
  )
  run.signal.throwIfAborted()
  const evidence = memberVersions(observed).map(({ member, version }): MemberEvidence => ({
    member,
    version,
    // Without histories of a version change, the rollout is one of settings.
    ...(observed.histories === undefined && { ofSettings: true }),
    history: histories.find((history) => history.member === member),
    ...healthOf(member, resultOrError),
  }))
  run.progress.upgradeEvidence = evidence
  for (const line of evidenceLines(evidence)) run.ci.info(line)
}

/** Returns the members as they are now, even if the inputs request other members, addresses or ports. */
const currentMembers = (desired: RunSettings, { hosts, cluster }: Observed): readonly Member[] =>
  stayingAndLeavingMembers(desired).flatMap((member) => {
    const host = hosts.find((candidate) => candidate.member === member.name)
    const isListed = cluster?.members.some(({ name }) => name === member.name) ?? true
    return isListed ? (host ? atCurrentAddress(member, host) : member) : []
  })

const healthOf = (
  member: string,
  resultOrError: HealthResult | string,
): Pick<MemberEvidence, 'findings' | 'latencyMs' | 'memoryBytes'> => {
  if (typeof resultOrError === 'string') return { findings: [`not checked: ${resultOrError}`] }
  const { findings, endpoints } = resultOrError.verdict
  const endpoint = endpoints.find(({ name }) => name === member)
  if (endpoint === undefined) return { findings: ['not checked: it is not in the member list'] }
  const metrics = resultOrError.readings.members?.[endpoints.indexOf(endpoint)]?.metrics
  return {
    findings: findings
      // An unfinished upgrade and a past outage say nothing about the release. Crashes have their own column.
      .filter(({ kind }) => kind !== 'cluster-version' && kind !== 'recent-outage')
      .filter(({ members }) => members.length === 0 || members.includes(member))
      .map(causeWithEvidence),
    latencyMs: endpoint.healthy ? endpoint.latencyMs : undefined,
    memoryBytes: metrics?.ok ? metrics.value.memoryBytes : undefined,
  }
}
