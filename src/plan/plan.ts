import type { MemberListed } from '../cluster/answers.js'
import type { CaStep } from '../cluster/desired.js'
import { type Member, nameOf } from '../cluster/member.js'
import { type Stage, membersIn, type StageKind } from './stage.js'

/** Whom, or what, a finding is about. */
export type About =
  /** By their names; by its id where a member has none that is known. */
  | { readonly kind: 'members'; readonly names: readonly string[] }
  /** A member as `hosts` asks for it, which the cluster may not know. */
  | { readonly kind: 'asked'; readonly member: Member }
  /** A row of the member list that may be of nobody in `hosts`. */
  | { readonly kind: 'listed'; readonly row: Pick<MemberListed, 'id' | 'name' | 'peerUrls'> }
  | { readonly kind: 'cluster' }
  | { readonly kind: 'cluster-id' }
  /** An input of the action, by its name. */
  | { readonly kind: 'input'; readonly name: string }

/** Something that is not as it has to be before the first change; all of them are reported together. */
export interface Finding {
  /** The stable kebab-case name of the rule that found it. Tests use it; the report does not have it. */
  readonly kind?: string
  readonly about: About
  /** What is wrong, one clause. */
  readonly problem: string
  /** What to do about it, one clause. */
  readonly next: string
  /** The service of that member is down: its journal tells why. */
  readonly down?: boolean
}

/**
 * What of a member is not as asked. `flags`: what runs has others than its unit; `process`: what runs is not what
 * the files on the host say, or nothing runs.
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

/** What it takes to make it so. `start`: of a member that is founded; `impossible`: no change of this kind does it. */
export type Takes = 'nothing' | 'start' | 'restart' | 'impossible'

/** One way in which a member is not as asked. */
export interface Difference {
  /** Member name. */
  readonly member: string
  readonly aspect: Aspect
  readonly takes: Takes
  /** As a clause: "runs 3.5.16, expected 3.5.30". */
  readonly detail: string
}

/** What is to be done in a world, or why nothing may be. */
export type Plan = BlockedPlan | ReadyPlan

/** Nothing may be done: at least one difference or finding says why. */
export interface BlockedPlan {
  readonly kind: 'blocked'
  /** One line for people: "the hosts are not ready for a bootstrap". */
  readonly summary: string
  /** Why it is blocked by what an existing cluster is. */
  readonly differences: readonly Difference[]
  /** Why it is blocked by what hosts are. */
  readonly findings: readonly Finding[]
}

/** A run that may be carried out. Its summary is of the whole run, the other fields are of its first step. */
export interface ReadyPlan extends StepPlan {
  readonly kind: 'ready'
  /** The unit of every member as it will be. The text that was compared and shown is the one written. */
  readonly units: readonly PlannedUnit[]
  /** All steps in order, the first one included; absent if there is only one. */
  readonly steps?: readonly RunStep[]
  /** Why the plan cannot show what follows its last step, one clause; absent if it shows the whole run. */
  readonly openEnd?: string
}

/** One step of a run, with the main facts of its target. */
export interface RunStep extends StepPlan {
  /** X.Y.Z that the step installs or keeps; empty if the step is not concerned with the release. */
  readonly version: string
  /** `NAME=PEER-URL` of each member of its target. */
  readonly members: readonly string[]
}

/** The work between two looks at the hosts. */
export interface StepPlan {
  /** In the order in which they are carried out; none where nothing is to be changed. */
  readonly stages: readonly Stage[]
  /** One line for people: "bootstrap 3 members with etcd 3.6.14". */
  readonly summary: string
  /** The cluster that is changed; absent where it is not known, or there is none yet. */
  readonly clusterId?: string
  /** Absent where no member is restarted. */
  readonly quorum?: QuorumPlan
  /** Absent where no version changes. */
  readonly upgrade?: UpgradePlan
  /** Text files that will be written differently; absent where there are none. */
  readonly files?: readonly FileChange[]
  /** What it comes to in a change of the CA; absent where there is none. */
  readonly caStep?: CaStep
  /** What is worth knowing before this plan is done; absent where there is nothing. */
  readonly notes?: readonly string[]
  /** What should not stay as it is, though this plan may be done; absent where there is nothing. */
  readonly warnings?: readonly string[]
}

/** A plan as people see it: of a unit its difference is told, not the whole text, which holds the token of its cluster. */
export type ShownPlan = BlockedPlan | Omit<ReadyPlan, 'units'>

/** What a roll does to the quorum. */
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
  /** X.Y.Z that each member has now; empty where it could not be told. */
  readonly from: readonly { readonly member: string; readonly version: string }[]
  readonly to: string
  /** It crosses a minor version upwards: after the last member there is no way back to the old one. */
  readonly minor: boolean
}

export interface FileChange {
  readonly member: string
  readonly path: string
  /** SHA-256 of the text, lower-case hex; empty where there is no file. */
  readonly before: string
  readonly after: string
  /** Lines that begin with `-`, `+` or a blank; `...` where equal lines are left out. */
  readonly diff: readonly string[]
}

/** A unit, rendered once. */
export interface PlannedUnit {
  readonly member: string
  /** The text that it is founded with; absent in a cluster that exists. */
  readonly founding?: string
  /** The text that it has from when it was first active. */
  readonly settled: string
}

export interface PlanOptions {
  /** The runner's clock, for certificates near their end. */
  readonly now: Date
  /** The token of a cluster that is founded, where nobody asks for one and none was begun with; absent: a word in its place. */
  readonly newToken?: string
}

export const aboutMembers = (...names: readonly string[]): About => ({ kind: 'members', names })

export const ABOUT_CLUSTER: About = { kind: 'cluster' }

export const aboutInput = (name: string): About => ({ kind: 'input', name })

/** How sentences and documents name whom it is about. */
export const nameOfAbout = (about: About): string => {
  switch (about.kind) {
    case 'members':
      return about.names.join(', ')
    case 'asked':
      return nameOf(about.member)
    case 'listed':
      return nameOfRow(about.row)
    case 'cluster':
      return 'the cluster'
    case 'cluster-id':
      return 'cluster id'
    case 'input':
      return about.name
  }
}

const nameOfRow = ({ id, name, peerUrls }: Extract<About, { kind: 'listed' }>['row']): string =>
  name === '' ? `${id} (${peerUrls.join(', ')}, never started)` : `${name} (${id})`

/**
 * What a plan comes to. `none`: all is as asked. `bootstrap`: a cluster is founded, or the bootstrap of one is finished. `change`: a
 * cluster that exists is changed. `blocked`: nothing may be done.
 */
export const PLAN_KINDS = ['none', 'bootstrap', 'change', 'blocked'] as const
export type PlanKind = (typeof PLAN_KINDS)[number]

export const planKind = (plan: ShownPlan): PlanKind => {
  if (plan.kind === 'blocked') return 'blocked'
  if (plan.stages.length === 0) return 'none'
  return founds(plan.stages) || finishes(plan.stages) ? 'bootstrap' : 'change'
}

/** Whoever founds a member waits for it. */
const founds = (stages: readonly Stage[]): boolean => stages.some(({ kind }) => kind === 'guard')

/** Stages that leave members as they are. */
const CLOSING: ReadonlySet<StageKind> = new Set([
  'revert-leftovers',
  'cancel-downgrade',
  'verify',
  'confirm',
] as const)

/** All members are started, and the notes of their bootstrap are all that is left of it. */
const finishes = (stages: readonly Stage[]): boolean =>
  changesNothing(stages) && stages.some(({ kind }) => kind === 'confirm')

/** Is nothing done but to finish what earlier runs have left behind? */
export const changesNothing = (stages: readonly Stage[]): boolean =>
  stages.every(({ kind }) => CLOSING.has(kind))

/** Is a member started, restarted or given another pair? */
export const touchesMembers = (plan: ReadyPlan): boolean =>
  planKind(plan) === 'bootstrap' ||
  membersIn(plan.stages, 'start', 'roll', 'certificates', 'late-certificates').length > 0

/** Checks whether a step only brings members back that are stopped or rejected. It may have no quorum. */
export const bringsMembersBack = ({ stages }: Pick<StepPlan, 'stages'>): boolean =>
  membersIn(stages, 'verify').length === 0 &&
  membersIn(stages, 'start', 'certificates', 'tools', 'roll').length > 0

/** Returns the steps of a run, also if there is only one. */
export const stepsIn = (plan: Omit<ReadyPlan, 'units'>): readonly StepPlan[] => plan.steps ?? [plan]

/** Returns the stages of all steps of a run, in order. */
export const allStages = (plan: Omit<ReadyPlan, 'units'>): readonly Stage[] =>
  stepsIn(plan).flatMap(({ stages }) => stages)

/** A plan without the texts of units. */
export const shownPlan = (plan: Plan): ShownPlan => {
  if (plan.kind === 'blocked') return plan
  const { units, ...shown } = plan
  return shown
}
