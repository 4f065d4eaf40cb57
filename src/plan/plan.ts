import type { EtcdFlag } from '../cluster/desired.js'
import { type Member, nameWithAddress } from '../cluster/member.js'
import { clusterNamed } from '../cluster/observed.js'
import type { MemberListed } from '../cluster/status/answers.js'
import type { CaStep } from '../cluster/target.js'
import type { AdvisedRun } from '../failure.js'
import type { Message } from '../message.js'
import type { KindWithoutAdvisedRun, KindWithAdvisedRun } from './finding-kind.js'
import type { MemberSetup } from './member-setup.js'
import { type Stage, membersIn, membersInNewLayout } from './stage.js'

export type FindingSubject =
  /** Members by name, or by id if the name is not known. */
  | { readonly kind: 'members'; readonly names: readonly string[] }
  /** A member as `hosts` declares it, which the cluster may not know. */
  | { readonly kind: 'requested-member'; readonly member: Member }
  /** A row of the member list, which may match no line of `hosts`. */
  | { readonly kind: 'listed-member'; readonly row: Pick<MemberListed, 'id' | 'name' | 'peerUrls'> }
  | { readonly kind: 'cluster' }
  | { readonly kind: 'cluster-id' }
  /** An input of the action, by its name. */
  | { readonly kind: 'input'; readonly name: string }

/** The remedy of a finding, for people and for programs. */
export interface Remedy {
  /** The remedy, one clause. */
  readonly next: string
  /** The run that `next` asks for, if the remedy is a run with other inputs. */
  readonly advice?: AdvisedRun
  /** The flags that `next` advises to set; absent if it does not advise setting `etcd-args`. */
  readonly advisedFlags?: readonly string[] | undefined
}

export type RunRemedy = Remedy & { readonly advice: AdvisedRun }

/** A finding without its kind and subject. */
export interface FindingDetails extends Remedy {
  /** The problem, one clause. */
  readonly problem: string
  /** The member's service is down, so its journal is shown with the failure. */
  readonly down?: boolean
}

/** A finding before its subject is added. */
export type HostFinding = FindingDetails &
  (
    | { readonly kind: KindWithoutAdvisedRun }
    | { readonly kind: KindWithAdvisedRun; readonly advice: AdvisedRun }
  )

/** A problem that must be fixed before the first change. All findings are reported together. */
export type Finding = HostFinding & { readonly about: FindingSubject }

/** Advises a first run that leaves every member at its address and ports. */
export const KEEP_URLS_FIRST_ADVICE: AdvisedRun = {
  asBefore: ['hosts', 'client-port', 'peer-port'], // These inputs get their earlier values back.
  isFirst: true, // The refused run is repeated afterwards.
}

/** Advises a first run in which each member keeps its release. */
export const WITHOUT_VERSION_FIRST_ADVICE: AdvisedRun = {
  set: { 'stop-after': '', version: '' },
  isFirst: true,
}

/** Only a member in this action's layout can get another address or port. */
export const MIGRATE_LAYOUT_FIRST_ADVICE: AdvisedRun = { set: { layout: 'own' }, ...KEEP_URLS_FIRST_ADVICE }

/** The advice of an operation that cannot finish what an earlier deploy has left. */
export const DEPLOY_FIRST_ADVICE: AdvisedRun = { set: { operation: 'deploy' }, isFirst: true }

/**
 * The part of a member that differs from the inputs. `flags`: the process has other flags than its unit.
 * `process`: the process does not match the files on the host, or there is none.
 */
export type Aspect =
  | 'user'
  | 'release'
  | 'tools'
  | 'ca'
  | 'certificate'
  | 'modes'
  | 'directories'
  | 'data'
  | 'boot'
  | 'unit'
  | 'flags'
  | 'process'

/** The fix of a difference. `live-change` needs no restart. `start` is the first start in a bootstrap. */
export type FixedBy = 'live-change' | 'start' | 'restart' | 'impossible'

/** One difference between a member and the inputs. */
export interface Difference {
  /** Member name. */
  readonly member: string
  readonly aspect: Aspect
  readonly fixedBy: FixedBy
  /** As a clause: "runs 3.5.16, expected 3.5.30". */
  readonly detail: string
}

/** The work of a run, or the reasons why it is refused. */
export type Plan = BlockedPlan | ReadyPlan

/** A refused run. At least one difference or finding gives the reason. */
export interface BlockedPlan {
  readonly kind: 'blocked'
  /** One line for people: "the hosts are not ready for a bootstrap". */
  readonly summary: string
  /** Differences that cannot be removed while a bootstrap is unfinished. */
  readonly differences: readonly Difference[]
  /** Problems of the hosts, the cluster or the inputs. */
  readonly findings: readonly Finding[]
}

/** A plan that may be applied. `summary` describes the whole run, and the step's fields its first step. */
export interface ReadyPlan extends StepPlan {
  readonly kind: 'ready'
  /** The new unit of every member. The text that was compared and shown is the text that is written. */
  readonly units: readonly PlannedUnit[]
  /** `summary` without the cluster's name, for a step that follows another. `planRun` removes it. */
  readonly shortSummary?: string
  /** Clauses for the work that follows `summary`. `planRun` moves them into the run's summary. */
  readonly laterSummaries?: readonly string[]
  /** All steps in order, the first one included; absent if there is only one. */
  readonly steps?: readonly RunStep[]
  /** Why the plan cannot show what follows its last step, one clause; absent if it shows the whole run. */
  readonly openEnd?: string
  /** The members that `stop-after` leaves for a later run; absent if there are none. */
  readonly remaining?: readonly string[]
}

/** One step of a run, with the main facts of its target. */
export interface RunStep extends StepPlan {
  /** X.Y.Z that the step installs or keeps; empty if the step is not concerned with the release. */
  readonly version: string
  /** `NAME=PEER-URL` of each member of its target. */
  readonly members: readonly string[]
}

/** The work between two observations of the hosts. */
export interface StepPlan<S = Stage, M = Message> {
  /** The stages in the order in which they are carried out; empty if nothing changes. */
  readonly stages: readonly S[]
  /** One line for people: "bootstrap 3 members with etcd 3.6.14". */
  readonly summary: string
  /** The cluster that is changed; absent if it is not known, or there is none yet. */
  readonly clusterId?: string | undefined
  /** The value that `confirm` must have; absent if the operation needs none. */
  readonly needsConfirm?: string | undefined
  /** Absent if no member is restarted. */
  readonly quorum?: QuorumPlan | undefined
  /** Absent if no version changes. */
  readonly upgrade?: UpgradePlan | undefined
  /** Absent unless the step passes the point of no return of a minor upgrade. */
  readonly completesUpgrade?: CompletedUpgrade
  /** Absent unless members are held back in this step, which then never completes an upgrade. */
  readonly rollout?: Rollout | undefined
  /** Text files that will be written differently; absent if there are none. */
  readonly files?: readonly FileChange[]
  /** The part of this step in a change of the CA; absent if there is none. */
  readonly caStep?: CaStep | undefined
  /** What clients will notice, one sentence each. It is not part of the digest. */
  readonly clientEffects?: readonly M[]
  /** Facts worth knowing before the step is carried out. */
  readonly notes?: readonly M[]
  /** Problems that should be fixed, but do not stop the step. */
  readonly warnings?: readonly M[]
}

/** A plan as it may be printed. It lacks the full texts of units, which contain the cluster token. */
export type ShownPlan = BlockedPlan | Omit<ReadyPlan, 'units'>

/** The effect of a step on the quorum. */
export interface QuorumPlan {
  readonly voters: number
  /** Voters that have to be up for a write. */
  readonly quorum: number
  /** Voters that may be down while writes go on. */
  readonly tolerance: number
  /** "3 voters, 1 down at a time, quorum 2 held". */
  readonly note: string
}

export interface UpgradePlan {
  /** X.Y.Z that each member has now; empty if it could not be told. */
  readonly from: readonly { readonly member: string; readonly version: string }[]
  readonly to: string
  /** The upgrade reaches a newer minor version. After the last member, there is no going back. */
  readonly minor: boolean
}

/** A minor upgrade that leaves no member on the older minor version. */
export interface CompletedUpgrade {
  /** The older minor version, X.Y. */
  readonly from: string
  /** The oldest version that a member runs afterwards, X.Y.Z. */
  readonly to: string
  /** The members whose removal completes the upgrade; empty if a restart does. */
  readonly removed: readonly string[]
  /** Set if neither a member's version nor the cluster version could be read, so `from` is a precaution. */
  readonly isMinorGuessed?: true
}

/** The progress of a staged rollout, as member names in the order of `hosts`. */
export interface Rollout {
  /** The members that had the requested version and settings before the step. */
  readonly updated: readonly string[]
  /** The members that still need them after the step. */
  readonly remaining: readonly string[]
}

export interface FileChange {
  readonly member: string
  readonly path: string
  /** SHA-256 of the text, lower-case hex; empty if there is no file. */
  readonly before: string
  readonly after: string
  /** Lines that begin with `-`, `+` or a blank; `...` where equal lines are left out. */
  readonly diff: readonly string[]
}

/** A member's systemd unit. It is rendered only once, during planning. */
export interface PlannedUnit {
  readonly member: string
  /** The text for the member's first start; absent for a member that exists. */
  readonly firstStartText?: string
  /** The text once the member has been active. For an adopted member it is our drop-in; empty for none. */
  readonly text: string
  /** The copy of a config file that the drop-in names. It may hold secrets. */
  readonly config?: string | undefined
  /** The flags that the release must accept: at least those that the drop-in adds. */
  readonly flags?: readonly EtcdFlag[]
  /** Replaces the unit texts for a member that joins in another tool's layout. */
  readonly adoptedSetup?: MemberSetup
}

export interface PlanOptions {
  /** The runner's clock, to find certificates that expire soon. */
  readonly now: Date
  /** The token for a new cluster, if neither the inputs nor the hosts have one. Defaults to a placeholder. */
  readonly newToken?: string
}

/** Returns the summary "cluster 8149bcdbc6aad324: WORK". */
export const clusterSummary = (
  clusterId: string | undefined,
  work: string,
): Pick<ReadyPlan, 'summary' | 'shortSummary'> => ({
  summary: `${clusterNamed(clusterId)}: ${work}`,
  shortSummary: work,
})

export const describeRemaining = (names: readonly string[]): string =>
  `stop-after leaves ${names.join(', ')} for a later run`

export const aboutMembers = (...names: readonly string[]): FindingSubject => ({ kind: 'members', names })

export const ABOUT_CLUSTER: FindingSubject = { kind: 'cluster' }

export const aboutInput = (name: string): FindingSubject => ({ kind: 'input', name })

export const subjectName = (about: FindingSubject): string => {
  switch (about.kind) {
    case 'members':
      return about.names.join(', ')
    case 'requested-member':
      return nameWithAddress(about.member)
    case 'listed-member':
      return nameOfRow(about.row)
    case 'cluster':
      return 'the cluster'
    case 'cluster-id':
      return 'cluster id'
    case 'input':
      return about.name
  }
}

const nameOfRow = ({
  id,
  name,
  peerUrls,
}: Extract<FindingSubject, { kind: 'listed-member' }>['row']): string =>
  name === '' ? `${id} (${peerUrls.join(', ')}, never started)` : `${name} (${id})`

/**
 * The kinds of plan. `none`: nothing needs to change. `bootstrap`: a cluster is created, or its creation is
 * finished. `change`: an existing cluster is changed. `blocked`: the run is refused.
 */
export const PLAN_KINDS = ['none', 'bootstrap', 'change', 'blocked'] as const
export type PlanKind = (typeof PLAN_KINDS)[number]

/**
 * Checks whether a step only brings back members that are stopped, or whose certificates are rejected. The
 * cluster may have no quorum then, so the step has no `verify` stage.
 */
export const bringsMembersBack = ({ stages, rollout }: Pick<StepPlan, 'stages' | 'rollout'>): boolean =>
  rollout === undefined &&
  membersIn(stages, 'verify').length === 0 &&
  membersInNewLayout(stages).length === 0 &&
  membersIn(stages, 'start', 'certificates', 'tools', 'roll').length > 0 &&
  !stages.every(renewsServingMembers)

/** Checks whether a stage only renews certificates that nobody rejects now. */
const renewsServingMembers = (stage: Stage): boolean =>
  stage.kind === 'certificates' && !stage.items.some(({ cutOff }) => cutOff)

/** Returns the steps of a run. A plan without `steps` is its own only step. */
export const stepsIn = (plan: Omit<ReadyPlan, 'units'>): readonly StepPlan[] => plan.steps ?? [plan]

/** Returns the stages of all steps of a run, in order. */
export const allStages = (plan: Omit<ReadyPlan, 'units'>): readonly Stage[] =>
  stepsIn(plan).flatMap(({ stages }) => stages)

/** Returns the plan as it may be printed: without the texts of units, which contain the cluster token. */
export const shownPlan = (plan: Plan): ShownPlan => {
  if (plan.kind === 'blocked') return plan
  const { units, ...shown } = plan
  return shown
}
