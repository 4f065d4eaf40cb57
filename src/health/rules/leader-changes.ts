/** The rule that the leader rarely changes, from the members' metrics and, if they were read, journals. */
import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'
import { slownessAdvice } from '../advice.js'
import {
  combinedFinding,
  occursAtLeastEvery,
  metricsRule,
  MINUTE_MS,
  type MeasuredMember,
} from '../metrics.js'
import type { HealthRule } from '../rule.js'
import { electionBurst } from './last-hour.js'

/** etcd's metrics only count leader changes. raft's log lines have the times and reasons (raft.go). */
export const TRANSFER_HINT =
  'etcd also counts leadership transfers, as by a deploy, restart, reboot or defrag: in the journals, "became leader" has the time of each change, and "MsgTimeoutNow" just before it marks a transfer'

const LEADER_CHANGES = 'the leader changes, and writes wait during each election'
const LONGER_TIMEOUT = 'a longer --election-timeout in etcd-args outlasts short pauses'

const AVERAGE_TITLE = 'On average since the members started, the leader rarely changes'
/** Leader changes are frequent if they are, on average, at most this far apart. */
const FREQUENT_INTERVAL_MS = 8 * 60 * MINUTE_MS

/** Describes a member's leader changes if it saw some during the check, or sees them frequently. */
const evidenceOfChanges = ({ reading: metrics }: MeasuredMember, isDiagnosis = false): string | false => {
  const { window: duringCheck, sinceStart } = metrics.speed.leaderChanges
  // A scheduled check may coincide with the one transfer of a rolling restart, so only `diagnose` reports it.
  const isUnstable =
    duringCheck >= (isDiagnosis ? 1 : 2) ||
    (sinceStart >= 3 && occursAtLeastEvery(sinceStart, metrics, FREQUENT_INTERVAL_MS))
  return (
    isUnstable &&
    `${count(sinceStart, 'change')} in the ${formatAge(metrics.speed.uptimeMs)} since its start${duringCheck > 0 ? `, ${duringCheck} of them just now` : ''}`
  )
}

const METRICS_RULE = metricsRule({
  kind: 'leader-changes',
  title: 'The leader rarely changes',
  subject: 'leader changes',
  titleBySource: { metrics: AVERAGE_TITLE, endpoints: AVERAGE_TITLE },
  evaluate: (members, { isDiagnosis }) =>
    combinedFinding(
      members,
      (member) => evidenceOfChanges(member, isDiagnosis),
      (names, affected) => ({
        severity: 'warning',
        ...(members.some((other) => affected.every((member) => isLeaderWithFewerChanges(other, member)))
          ? {
              cause: `${names} keeps losing contact with the leader, and other members do not`,
              next: 'check that host for pauses, and its network for packet loss and a wrong MTU',
            }
          : {
              cause: LEADER_CHANGES,
              ...slownessAdvice((advice) => `${TRANSFER_HINT}; for the others, ${advice}; ${LONGER_TIMEOUT}`),
            }),
      }),
    ),
})

/** Prefers the journals to the metrics, whose average over a long uptime hides a burst of elections. */
export const STABLE_LEADER: HealthRule = {
  ...METRICS_RULE,
  check: (input) => {
    const [evaluation, evidence] = [METRICS_RULE.check(input), electionBurst(input)]
    if (evidence === undefined) return evaluation
    const finding = {
      kind: 'leader-changes',
      severity: 'warning',
      members: input.members.map(({ name }) => name),
      cause: LEADER_CHANGES,
      evidence,
      ...slownessAdvice((advice) => `${advice}; ${LONGER_TIMEOUT}`),
    } as const
    return { findings: [finding], uncheckedParts: evaluation?.uncheckedParts ?? [] }
  },
}

/**
 * Checks whether the first member is the leader and has counted fewer changes than the second. etcd also
 * counts a change when a member loses contact with the leader and then finds the same leader again.
 */
const isLeaderWithFewerChanges = (
  { health, reading: { speed } }: MeasuredMember,
  { reading: { speed: other } }: MeasuredMember,
): boolean =>
  health.isLeader &&
  speed.leaderChanges.window === 0 &&
  (other.leaderChanges.window > 0 ||
    (speed.uptimeMs >= other.uptimeMs &&
      speed.leaderChanges.sinceStart + 2 <= other.leaderChanges.sinceStart))
