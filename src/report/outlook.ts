/** The parts of a plan's overview that depend on the cluster: its health now, and the duration. */
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { DIVERGED } from '../cluster/status/divergence.js'
import { when } from '../plan/findings.js'
import { allStages, stepsIn } from '../plan/plan.js'
import { type StageKind } from '../plan/stage.js'
import { largestDatabase } from '../plan/state/database.js'
import { count } from '../text.js'
import type { ShownReadyPlan } from './plan-steps.js'

/** What an overview needs besides the plan. None of it is part of the digest. */
export interface PlanContext extends Pick<Desired, 'roll' | 'health'> {
  /** Absent if the plan was made without observing the hosts. */
  readonly observed?: Pick<Observed, 'cluster' | 'silentMembers'>
  /** The size of the largest database, or of the snapshot to restore. */
  readonly dataBytes?: number
}

export const planContext = (
  { roll, health }: Desired,
  { hosts, cluster, silentMembers = [] }: Observed,
  snapshotBytes?: number,
): PlanContext => ({
  roll,
  health,
  ...(hosts.length > 0 && { observed: { cluster, silentMembers } }),
  dataBytes: snapshotBytes ?? largestDatabase({ cluster }),
})

/** Describes the health as the plan has observed it. A health check evaluates many more rules. */
export const describeHealth = ({
  cluster,
  silentMembers = [],
}: NonNullable<PlanContext['observed']>): string => {
  if (cluster === undefined) return 'not healthy (no cluster responds)'
  const { members, statuses = [], answering = [], elsewhere = [], alarms = [], divergence } = cluster
  const failing = [...silentMembers, ...elsewhere].map(({ member }) => member)
  const serving = statuses.filter(({ member, raft }) => raft && !failing.includes(member)).length
  const share = `${serving + answering.length} of ${count(members.length, 'member')} in service`
  const problems = [
    ...when(
      members.some(({ isLearner }) => isLearner),
      'a member is still a learner',
    ),
    ...new Set(alarms.map(({ alarm }) => `the alarm ${alarm} is raised`)),
    ...when(divergence !== undefined, DIVERGED),
  ]
  return serving + answering.length >= members.length && problems.length === 0
    ? `healthy (${share}, no alarms)`
    : `not healthy (${[share, ...problems].join(', ')})`
}

/** The engine waits for `soak` after each member of these stages. */
export const WITH_SOAK: readonly StageKind[] = ['roll', 'restart', 'reboot', 'defragment', 'join']
export const RENEWALS: readonly StageKind[] = ['certificates', 'late-certificates']

type Cost = readonly [seconds: number, secondsPerGb: number]

/** The time for one item of the slow stages. The figures for restarts follow docs/performance.md. */
const COSTS: Partial<Record<StageKind, Cost>> = {
  roll: [5, 12],
  restart: [5, 12],
  relocate: [5, 20],
  reboot: [60, 12],
  defragment: [5, 20],
  join: [10, 30],
  remove: [5, 0],
  snapshot: [2, 20],
  'restore-prove': [3, 50],
  'write-keys': [0, 30],
}
const SECONDS_PER_STEP = 5

/** Estimates the duration in whole minutes, because disks and networks vary too much for a finer figure. */
export const describeDuration = (plan: ShownReadyPlan, { roll, dataBytes = 0 }: PlanContext): string => {
  const seconds = allStages(plan).reduce(
    (sum, { kind, items }) => {
      const [fixed, perGb] = COSTS[kind] ?? [0, 0]
      const soak = [...WITH_SOAK, ...RENEWALS].includes(kind) ? roll.soakMs / 1000 : 0
      return sum + items.length * (fixed + (perGb * dataBytes) / 1e9 + soak)
    },
    SECONDS_PER_STEP * stepsIn(plan).length,
  )
  return seconds < 60 ? 'less than 1 min' : `about ${Math.round(seconds / 60)} min`
}
