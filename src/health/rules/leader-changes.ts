import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'
import { diagnoseSlowness } from '../advice.js'
import { findingAmong, isFrequent, metricsRule, MINUTE_MS, type MeasuredMember } from '../metrics.js'
import type { HealthRule } from '../rule.js'
import { electionBurst } from './last-hour.js'

/** etcd's metrics only count the changes. Times and reasons are in the lines of raft (raft.go). */
export const ON_TRANSFERS =
  'etcd also counts leadership transfers, as by a deploy, restart, reboot or defrag: in the journals, "became leader" has the time of each change, and "MsgTimeoutNow" just before it marks a transfer'

const LEADER_CHANGES = 'the leader changes, and writes wait during each election'
const LONGER_TIMEOUT = 'a longer --election-timeout in etcd-args outlasts short pauses'

const ON_AVERAGE = 'On average since the members started, the leader rarely changes'
const THREE_A_DAY_MS = 8 * 60 * MINUTE_MS

const BY_METRICS = metricsRule({
  kind: 'leader-changes',
  title: 'The leader rarely changes',
  subject: 'leader changes',
  narrowerTitles: { metrics: ON_AVERAGE, endpoints: ON_AVERAGE },
  evaluate: (members, { reportsPast }) =>
    findingAmong(
      members,
      ({ signal }) => {
        const { window, sinceStart } = signal.speed.leaderChanges
        // A scheduled check may coincide with the one transfer of a rolling restart.
        const isUnstable =
          window >= (reportsPast ? 1 : 2) ||
          (sinceStart >= 3 && isFrequent(sinceStart, signal, THREE_A_DAY_MS))
        return (
          isUnstable &&
          `${count(sinceStart, 'change')} in the ${formatAge(signal.speed.uptimeMs)} since its start${window > 0 ? `, ${window} of them just now` : ''}`
        )
      },
      (names, ill) => ({
        severity: 'warning',
        ...(members.some((other) => ill.every((one) => hasSeenFewer(other, one)))
          ? {
              cause: `${names} keeps losing contact with the leader, and other members do not`,
              next: 'check that host for pauses, and its network for packet loss and a wrong MTU',
            }
          : {
              cause: LEADER_CHANGES,
              ...diagnoseSlowness(
                (clause) => `${ON_TRANSFERS}; for the others, ${clause}; ${LONGER_TIMEOUT}`,
              ),
            }),
      }),
    ),
})

/** A long uptime hides a burst in the average of the metrics, so the journals take precedence. */
export const STABLE_LEADER: HealthRule = {
  ...BY_METRICS,
  check: (input) => {
    const [evaluation, evidence] = [BY_METRICS.check(input), electionBurst(input)]
    if (evidence === undefined) return evaluation
    const finding = {
      kind: 'leader-changes',
      severity: 'warning',
      members: input.members.map(({ name }) => name),
      cause: LEADER_CHANGES,
      evidence,
      ...diagnoseSlowness((clause) => `${clause}; ${LONGER_TIMEOUT}`),
    } as const
    return { findings: [finding], gaps: evaluation?.gaps ?? [] }
  },
}

/** etcd also counts a change when a member loses its leader and then finds the same one again. */
const hasSeenFewer = (
  { health, signal: { speed } }: MeasuredMember,
  { signal: { speed: than } }: MeasuredMember,
): boolean =>
  health.isLeader &&
  speed.leaderChanges.window === 0 &&
  (than.leaderChanges.window > 0 ||
    (speed.uptimeMs >= than.uptimeMs && speed.leaderChanges.sinceStart + 2 <= than.leaderChanges.sinceStart))
