import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { sameMembers } from '../../cluster/status/raft-members.js'
import type { TargetState, Target } from '../../cluster/target.js'
import { sha256 } from '../differences/text-diff.js'
import { wantedUnit } from '../differences/unit.js'
import type { Plan, ReadyPlan } from '../plan.js'
import { asReported, membersIn, type Stage } from '../stage.js'
import { STAGES } from '../stages/planners.js'
import { actionsIn } from './compare.js'
import { digestedContents, digestedSettings, type PlannedFrom } from './digest-contents.js'

/** The target of a plan's first step. A plan with one step needs no waypoints. */
type FirstTarget = TargetState & Partial<Target>

/**
 * Returns the SHA-256 by which a whole run is approved; empty for a blocked plan. It covers the cluster, the
 * stages, and what they write. It omits what changes by itself: reasons, the time, the leader, and the host
 * of the snapshot. It also omits an unconfirmed change of an earlier run. The hosts roll that back, so a plan
 * that was approved before that run died stays approved.
 */
export const planDigest = (plan: Plan, target: FirstTarget, from: PlannedFrom): string =>
  plan.kind === 'blocked' ? '' : digestOf(digestedFacts(plan, target, from), countSnapshotDeletions(plan))

/**
 * The names of the deleted snapshots are left out, because each backup changes which snapshots are the
 * oldest.
 */
const digestOf = (facts: object, deletions: number): string =>
  sha256(canonicalJson({ ...facts, ...(deletions > 0 && { deletions }) }))

const countSnapshotDeletions = ({ stages }: ReadyPlan): number =>
  stages.flatMap((stage) =>
    stage.kind === 'snapshot' ? stage.items.flatMap(({ deletes = [] }) => deletes) : [],
  ).length

/**
 * Returns the SHA-256 of the settings in the inputs. The plan of an interrupted restore changes as it makes
 * progress, so its approval is tied to this digest instead.
 */
export const settingsDigest = (asked: Desired): string => sha256(canonicalJson(digestedSettings(asked)))

/** The most snapshots that a host can have to lose, by the limit of `snapshot-keep`. */
const MAX_DELETIONS = 1000

/**
 * Checks whether `digest` approves a plan. The approved plan may have had more snapshots to delete, or the
 * stage `member-rows` for other members (see `plansIfBusy`).
 */
export const isApprovedBy = (
  digest: string,
  plan: ReadyPlan,
  target: FirstTarget,
  observed: Observed,
  asked: Desired,
): boolean => {
  const variants = [plan, ...plansIfBusy(plan, observed)].map((variant) =>
    digestedFacts(variant, target, { asked, hosts: observed.hosts }),
  )
  const least = countSnapshotDeletions(plan)
  const most = least + (membersIn(plan.stages, 'snapshot').length > 0 ? MAX_DELETIONS : 0)
  for (let deletions = least; deletions <= most; deletions++)
    if (variants.some((facts) => digestOf(facts, deletions) === digest)) return true
  return false
}

/**
 * Returns the variants of a minor upgrade's plan that differ only in who gets the stage `member-rows`. A
 * member gets it as a precaution if its database is too busy to be read. That rewrites the member list
 * unchanged, and must not void an approval.
 */
const plansIfBusy = (plan: ReadyPlan, { upgrade, cluster }: Observed): readonly ReadyPlan[] => {
  if (!plan.upgrade?.minor || !upgrade?.rows || !cluster) return []
  const choices = upgrade.rows.reduce<readonly (readonly string[])[]>(
    (before, { member, rows }) => {
      const isIncomplete = rows.length > 0 && !sameMembers(rows, cluster.members)
      return [...(isIncomplete ? [] : before), ...before.map((members) => [...members, member])]
    },
    [[]],
  )
  const others: readonly Stage[] = plan.stages.filter(({ kind }) => kind !== 'member-rows')
  const at = others.findIndex(({ kind }) => kind === 'snapshot' || kind === 'staging')
  return choices.map((members) => {
    const items = members.map((member) => ({ member, reason: '' }))
    const stages = items.length === 0 ? others : others.toSpliced(at, 0, { kind: 'member-rows', items })
    return { ...plan, stages }
  })
}

/** Raising this voids every approval. */
const DIGEST_SCHEMA = 2

/** Returns what the digest covers, except the number of deleted snapshots. */
const digestedFacts = (plan: ReadyPlan, target: FirstTarget, { asked, hosts }: PlannedFrom): object => ({
  schema: DIGEST_SCHEMA,
  clusterId: plan.clusterId ?? '',
  // The target may have a generated token, which differs in each run.
  clusterToken: asked.etcd.clusterToken,
  version: target.release.version,
  versions: (plan.upgrade?.from ?? []).map(({ member, version }) => `${member} ${version}`).sort(),
  caCertificates: sha256(target.certificates.caPem),
  units: target.members.map((member) => [
    member.name,
    sha256(wantedUnit({ ...target, etcd: asked.etcd }, member)),
  ]),
  // A move of data is approved by its directories and by `units`.
  files: (membersIn(plan.stages, 'relocate').length > 0 ? [] : (plan.files ?? []))
    .map(({ member, path, before, after }) => [member, path, before, after])
    .sort(),
  ...digestedLaterSteps(plan, target.waypoints ?? []),
  ...digestedContents(plan, { asked, hosts }),
  stages: workFingerprint(plan.stages.filter(({ kind }) => STAGES[kind].digest !== 'nothing')),
})

/**
 * Returns what the digest covers of the steps after the first. For steps that only follow an upgrade path or
 * a CA change, that is their release and phase. For any other run it is also every action.
 */
const digestedLaterSteps = ({ steps = [] }: ReadyPlan, waypoints: readonly TargetState[]): object => {
  const following = steps.slice(1)
  const isOnlyWaypoints =
    following.length <= waypoints.length &&
    following.every(({ stages }) => membersIn(stages, 'verify').length > 0) &&
    following.every(({ stages }) => membersIn(stages, 'users', 'authentication').length === 0)
  const later = waypoints.map(({ release: { version }, certificates: { caChange } }) =>
    caChange === undefined ? version : `${version} ${caChange.step}`,
  )
  return {
    ...(later.length > 0 && { later }),
    ...(!isOnlyWaypoints && {
      steps: following.map((step) =>
        actionsIn(step)
          .map(({ key }) => key)
          .sort(),
      ),
    }),
  }
}

/** Returns what stages do and where, without reasons. The same work gives the same text. */
export const workFingerprint = (stages: readonly Stage[]): string =>
  canonicalJson(stages.map((stage) => [asReported(stage).kind, ...digestedItems(stage)]))

/** Returns a stage's items as sorted JSON without short-lived fields; none if only its kind counts. */
const digestedItems = ({ kind, items }: Stage): readonly string[] =>
  STAGES[kind].digest === 'kind'
    ? []
    : items
        .map((item) =>
          canonicalJson({ ...item, reason: undefined, turn: undefined, cutOff: undefined, among: undefined }),
        )
        .sort()

const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, inner: unknown) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  )
