/** Computes the digest by which `expect-plan` approves a plan. Hashed keys must never be renamed. */
import type { Desired } from '../../cluster/desired.js'
import type { TargetState, Target } from '../../cluster/target.js'
import { renderUnit } from '../../etcd/unit/unit.js'
import { sha256 } from '../differences/text-diff.js'
import type { Plan, ReadyPlan, RunStep } from '../plan.js'
import { toReportedStage, membersIn, type Stage } from '../stage.js'
import { STAGES } from '../stages/planners.js'
import { canonicalJson, hashOf } from './canonical-json.js'
import { actionsIn } from './compare.js'
import { deletionsOf, oldDataHash } from './deletions.js'
import { digestedWrittenInputs, digestedRestoreInputs, type PlanInputs } from './digest-contents.js'
import { formatDigest, MAX_SNAPSHOTS } from './digest-format.js'
import type { DigestOrigin } from './digest-origin.js'

/** The target of a plan's first step. A plan with one step needs no intermediate targets. */
export type FirstStepTarget = TargetState & Partial<Target>

/** The origin hashes the inputs and etcd-deploy's version, only to explain why a digest differs. */
const NO_ORIGIN: DigestOrigin = { release: '', version: '', hosts: '', otherInputs: '' }

/**
 * Returns the digest that approves a whole run; empty for a blocked plan. Its `work` part covers the cluster,
 * the stages, and what they write. It omits what changes by itself: reasons, the time, the leader, the host
 * of the snapshot, and housekeeping. It also omits an unconfirmed change of an earlier run. The hosts roll
 * that back, so a plan that was approved before that run died stays approved.
 */
export const planDigest = (
  plan: Plan,
  target: FirstStepTarget,
  inputs: PlanInputs,
  origin = NO_ORIGIN,
): string => {
  if (plan.kind === 'blocked') return ''
  const { snapshotCount, oldData } = deletionsOf(plan)
  return formatDigest({
    work: workHash(plan, target, inputs),
    snapshots: Math.min(snapshotCount, MAX_SNAPSHOTS).toString(16),
    oldData: oldDataHash(oldData),
    ...origin,
  })
}

/** Returns the `work` part of a digest. */
export const workHash = (plan: ReadyPlan, target: FirstStepTarget, inputs: PlanInputs): string =>
  hashOf({ ...digestedFacts(plan, target, inputs), removeOldDataMs: inputs.runDesired.removeOldDataMs })

/**
 * Returns the SHA-256 of the settings in the inputs. The plan of an interrupted restore changes as it makes
 * progress, so its approval is tied to this digest instead.
 */
export const restoreInputsDigest = (desired: Desired): string => hashOf(digestedRestoreInputs(desired))

/** Raising this voids every approval. */
const DIGEST_SCHEMA = 2

/** The lines for log directories follow from the flags, and not every existing unit has them. */
const DIGESTED_UNIT = { requiresWal: true, omitsLogDirectories: true }

/** A new fact must be absent by default, or it voids the digests that users have already approved. */
const digestedFacts = (
  plan: ReadyPlan,
  target: FirstStepTarget,
  { runDesired, hosts }: PlanInputs,
): object => ({
  schema: DIGEST_SCHEMA,
  clusterId: plan.clusterId ?? '',
  // The target may have a generated token, which differs in each run.
  clusterToken: runDesired.etcd.clusterToken,
  version: target.release.version,
  versions: (plan.upgrade?.from ?? []).map(({ member, version }) => `${member} ${version}`).sort(),
  caCertificates: sha256(target.certificates.caPem),
  units: target.members.map((member) => [
    member.name,
    sha256(renderUnit({ ...target, etcd: runDesired.etcd }, member, DIGESTED_UNIT)),
  ]),
  // A move of data is approved by its directories and by `units`.
  files: (membersIn(plan.stages, 'relocate').length > 0 ? [] : (plan.files ?? []))
    .map(({ member, path, before, after }) => [member, path, before, after])
    .sort(),
  ...digestedLaterSteps(plan, target.laterTargets ?? []),
  ...digestedWrittenInputs(plan, { runDesired, hosts }),
  stages: workFingerprint(digestedStages(plan)),
})

const digestedStages = ({ stages }: ReadyPlan): readonly Stage[] => {
  // The digests of `restart` and `reboot` cover `finish-turns` (finishing an interrupted member). Only those
  // operations have the stage `forget-turns`, which deletes their progress markers.
  const isRestart = membersIn(stages, 'forget-turns').length > 0
  return stages.filter(
    ({ kind }) => STAGES[kind].digestCovers !== 'nothing' || (isRestart && kind === 'finish-turns'),
  )
}

/**
 * Returns what the digest covers of the steps after the first. For steps that only follow an upgrade path or
 * a CA rotation, that is their etcd version and CA step. For any other run it is also every action.
 */
const digestedLaterSteps = ({ steps = [] }: ReadyPlan, laterTargets: readonly TargetState[]): object => {
  const laterSteps = steps.slice(1)
  // A step of an upgrade or rotation has its own target, ends with a health check, and changes no user.
  const isUpgradeOrRotation =
    laterSteps.length <= laterTargets.length &&
    laterSteps.every(({ stages }) => membersIn(stages, 'verify').length > 0) &&
    laterSteps.every(({ stages }) => membersIn(stages, 'users', 'authentication').length === 0)
  const later = laterTargets.map(({ release: { version }, certificates: { caChange } }) =>
    caChange === undefined ? version : `${version} ${caChange.step}`,
  )
  return {
    ...(later.length > 0 && { later }),
    ...(!isUpgradeOrRotation && { steps: laterSteps.map(sortedActionKeys) }),
  }
}

const sortedActionKeys = (step: RunStep): readonly string[] =>
  actionsIn(step)
    .map(({ key }) => key)
    .sort()

/** Returns what stages do and where, as JSON without reasons. The same work gives the same text. */
export const workFingerprint = (stages: readonly Stage[]): string =>
  canonicalJson(stages.map((stage) => [toReportedStage(stage).kind, ...digestedItems(stage)]))

/** Fields of items that only explain, order or group the work, and may differ between two equal plans. */
const UNHASHED_FIELDS = { reason: undefined, turn: undefined, cutOff: undefined, among: undefined }

/** Returns a stage's items as sorted JSON; none if the digest covers only the stage's kind. */
const digestedItems = ({ kind, items }: Stage): readonly string[] =>
  STAGES[kind].digestCovers === 'kind'
    ? []
    : items.map((item) => canonicalJson({ ...item, ...UNHASHED_FIELDS })).sort()
