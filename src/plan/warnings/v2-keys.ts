/**
 * Reports what a run means for keys of the v2 API: a snapshot lacks them, a restore drops them, and a deploy
 * may disable their API. The last two need `allow-v2-loss` while clients can use such keys.
 */
import type { Desired } from '../../cluster/desired.js'
import type { V2Keys } from '../../cluster/keys/v2-keys.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { describeV2Keys, ENABLE_V2, servesV2 } from '../../etcd/storage/v2-keys.js'
import type { MessageParts } from '../../message.js'
import { blocked } from '../blocked.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding, type Plan, type ReadyPlan } from '../plan.js'
import { membersIn } from '../stage.js'
import { installationOn } from '../state/installation.js'
import type { PlanWithTarget } from '../step.js'
import { predictObservedAfter } from '../steps/forecast.js'

const SEE_DOCS = 'see docs/backup.md#keys-of-the-v2-api'
const SAVE_ADVICE = 'save them with a GET of /v2/keys/?recursive=true'

/**
 * Returns a phrase for the keys of the v2 API that a cluster has, or may have if they could not be listed.
 * Returns undefined if a listing showed none.
 */
const describeV2KeysAtStake = ({ enabledOn, listed, stored, error }: V2Keys): string | undefined => {
  if (listed) return listed.keys > 0 ? describeV2Keys(listed) : undefined
  const why = enabledOn.length === 0 ? 'that API is off' : (error ?? 'no member that enables it answers')
  const earlier = stored ? `; the last raft snapshot has at least ${describeV2Keys(stored)}` : ''
  return `any keys of the v2 API (they could not be listed: ${why}${earlier})`
}

/**
 * Returns a phrase for the keys of the v2 API that a cluster has or may have outside its database, and so in
 * no snapshot; undefined if there are none.
 */
const describeV2KeysOutsideDatabase = ({ v2Keys }: Observed): string | undefined =>
  v2Keys && !v2Keys.areInDatabase ? describeV2KeysAtStake(v2Keys) : undefined

/**
 * Checks whether the user must still set `allow-v2-loss` before keys of the v2 API are lost. False if it is
 * set, the v2 API is off, or the cluster is down: keys that cannot be listed must not delay a recovery.
 */
const v2LossNeedsConsent = ({ allowV2Loss }: Desired, { v2Keys, cluster }: Observed): boolean =>
  !allowV2Loss &&
  (v2Keys?.listed !== undefined ||
    (v2Keys?.error !== undefined && cluster?.statuses?.some(({ raft }) => raft !== undefined) === true))

export const v2KeysNotInSnapshot = (observed: Observed): readonly MessageParts[] => {
  const keys = describeV2KeysOutsideDatabase(observed)
  if (keys === undefined) return []
  const isEnabled = Boolean(observed.v2Keys?.enabledOn.length)
  const next = isEnabled
    ? `${SAVE_ADVICE}, or move their clients to the v3 API`
    : `if they are needed, deploy with --${ENABLE_V2}=true in etcd-args and ${SAVE_ADVICE}`
  const text = `it lacks ${keys}, which no snapshot of etcd holds: ${next} (${SEE_DOCS})`
  return [isEnabled ? { text } : { text, advisedFlags: [ENABLE_V2] }]
}

export const v2RestoreFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const keys = describeV2KeysOutsideDatabase(observed)
  if (keys === undefined || !v2LossNeedsConsent(desired, observed)) return []
  return [
    {
      kind: 'v2-keys-dropped',
      about: ABOUT_CLUSTER,
      problem: `would lose ${keys}, which no snapshot of etcd holds`,
      next: `${SAVE_ADVICE} if they are needed, then set allow-v2-loss: true (${SEE_DOCS})`,
    },
  ]
}

export const v2RestoreWarnings = (observed: Observed): readonly string[] => {
  const keys = describeV2KeysOutsideDatabase(observed)
  return keys === undefined
    ? []
    : [
        `the restore drops ${keys}: they remain only in the old data, which is kept as member.removed-* in each member's data directory`,
      ]
}

const startsWithV2 = (host: HostObserved): boolean => {
  const settings = installationOn(host).nextStart
  return servesV2(host.binaries.etcd?.version ?? '', settings?.get(ENABLE_V2).value)
}

/**
 * Returns the members that serve the v2 API before a step, and that the step restarts without it. If no
 * member serves it after the step, those that leave count too.
 */
const membersLosingV2 = (plan: ReadyPlan, target: Desired, observed: Observed): readonly string[] => {
  const { v2Keys: { enabledOn = [] } = {}, cluster = { clusterId: '', members: [] } } = observed
  const started = membersIn(plan.stages, 'roll', 'relocate', 'join')
  const leaving = membersIn(plan.stages, 'remove', 'take-out')
  if (enabledOn.length === 0 || started.length + leaving.length === 0) return []
  const serving = predictObservedAfter({ ...observed, cluster }, { ...plan, target })
    .hosts.filter((host) =>
      started.includes(host.member)
        ? startsWithV2(host)
        : enabledOn.includes(host.member) && !leaving.includes(host.member),
    )
    .map(({ member }) => member)
  // Members may also be replaced by new ones that never served the API.
  return enabledOn.filter((name) => !serving.includes(name) && (started.includes(name) || !serving.length))
}

const withV2DisablingChecked = (plan: ReadyPlan, target: Desired, observed: Observed): Plan => {
  const keys = observed.v2Keys && describeV2KeysAtStake(observed.v2Keys)
  const members = keys === undefined ? [] : membersLosingV2(plan, target, observed)
  if (members.length === 0) return plan
  if (!v2LossNeedsConsent(target, observed)) {
    const effect = `${members.join(', ')} will no longer serve ${keys}: they stay in the data until they are deleted or expire`
    return { ...plan, clientEffects: [...(plan.clientEffects ?? []), effect] }
  }
  const finding = {
    kind: 'v2-switched-off' as const,
    about: aboutMembers(...members),
    problem: `would no longer serve ${keys}`,
    next: `keep --${ENABLE_V2}=true in etcd-args until their clients use the v3 API and the keys are deleted, or set allow-v2-loss: true; etcd 3.6 does not start while they exist (${SEE_DOCS})`,
    advisedFlags: [ENABLE_V2],
  }
  return blocked('the v2 API would be disabled while it may be in use', { findings: [finding] })
}

/**
 * Adds to a step the warning that its snapshot lacks keys of the v2 API, and a note if the step disables that
 * API. Blocks the step if disabling the API needs `allow-v2-loss`.
 */
export const withV2KeyChecks = (step: PlanWithTarget, observed: Observed): PlanWithTarget => {
  if (step.plan.kind === 'blocked' || observed.v2Keys === undefined) return step
  const { stages, warnings = [] } = step.plan
  const lacking = membersIn(stages, 'snapshot').flatMap((member) =>
    v2KeysNotInSnapshot(observed).map((lack) => ({ ...lack, text: `snapshot of ${member}: ${lack.text}` })),
  )
  const plan = lacking.length === 0 ? step.plan : { ...step.plan, warnings: [...warnings, ...lacking] }
  return { ...step, plan: withV2DisablingChecked(plan, step.target, observed) }
}
