import { createHash } from 'node:crypto'
import type { Desired, Target } from '../cluster/desired.js'
import type { Plan, ReadyPlan } from './plan.js'
import { membersIn, type Stage, type StageKind } from './stage.js'
import { actionsIn } from './steps/compare.js'
import { wantedUnit } from './unit-differs.js'

/**
 * SHA-256 (lower-case hex) over what matters of a plan: its stages, the cluster, versions and units before and after. Empty
 * for a plan that may not be done. Two runs against a world that did not change give the same, whatever the time is and whoever
 * leads: reasons, summaries, the order inside a stage and the host of the snapshot are not in it. Nor is what an earlier run left
 * unconfirmed, which the hosts revert on their own: a plan that was approved before that run died is still approved.
 */
export const planDigest = (plan: Plan, desired: Desired & Partial<Target>): string =>
  plan.kind === 'blocked' ? '' : sha256(canonical(essenceOf(plan, desired)))

/** SHA-256 of a text, lower-case hex. */
export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Goes up when the same plan gets another digest. */
const DIGEST_SCHEMA = 2

/**
 * No matter of an approval: what earlier runs have left, what every change ends with, and raft snapshots, which restart nothing and which etcd may have saved
 * by itself since the plan was made.
 */
const PASSING: ReadonlySet<StageKind> = new Set([
  'revert-leftovers',
  'cancel-downgrade',
  'save-snapshots',
  'late-save-snapshots',
  'verify',
] as const)

const essenceOf = (plan: ReadyPlan, desired: Desired & Partial<Target>): unknown => ({
  schema: DIGEST_SCHEMA,
  clusterId: plan.clusterId ?? '',
  clusterToken: desired.etcd.clusterToken,
  version: desired.release.version,
  versions: (plan.upgrade?.from ?? []).map(({ member, version }) => `${member} ${version}`).sort(),
  caCertificates: sha256(desired.certificates.caPem),
  units: desired.members.map((member) => [member.name, sha256(wantedUnit(desired, member))]),
  // A move of data is approved by its directories and by `units`.
  files: (membersIn(plan.stages, 'relocate').length > 0 ? [] : (plan.files ?? []))
    .map(({ member, path, before, after }) => [member, path, before, after])
    .sort(),
  ...laterEssence(plan, desired.waypoints ?? []),
  stages: stagesEssence(plan.stages.filter(({ kind }) => !PASSING.has(kind))),
})

/**
 * Returns what the digest covers of the steps after the first. Steps that only go from waypoint to waypoint
 * follow from the first one, so release and CA identify them. Any other run is covered action by action.
 */
const laterEssence = ({ steps = [] }: ReadyPlan, waypoints: readonly Desired[]): object => {
  const following = steps.slice(1)
  const isOnlyWaypoints =
    following.length <= waypoints.length &&
    following.every(({ stages }) => membersIn(stages, 'verify').length > 0)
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

/** What stages do and where, without why: the same text for the same work. */
export const stagesEssence = (stages: readonly Stage[]): string =>
  canonical(stages.map((stage) => [stage.kind, ...itemEssences(stage)]))

/** What a stage does and where, in no order; the snapshot is of the cluster, wherever it is taken. */
const itemEssences = ({ kind, items }: Stage): readonly string[] =>
  kind === 'snapshot'
    ? []
    : items
        .map((item) => canonical({ ...item, reason: undefined, turn: undefined, cutOff: undefined }))
        .sort()

/** JSON with the keys of every object in order. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_, inner: unknown) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  )
