/** Measures members for `diagnose`. It needs neither a leader nor a login to etcd, and makes no proposal. */
import { parseAlarms } from '../../cluster/alarms.js'
import {
  adviceOnAuthenticationError,
  type Answer,
  authenticationRefusal,
  type StatusEntry,
} from '../../cluster/answers.js'
import { lastFlag } from '../../cluster/desired.js'
import type { DatabaseContents, MemberExamined } from '../../cluster/diagnosis.js'
import { bareHost, canonicalAddress, type Member, urlHostname } from '../../cluster/member.js'
import { DEFAULT_ELECTION_MS, ELECTION_FLAG } from '../../etcd/etcdctl.js'
import { keySizesReader } from '../../etcd/key-sizes.js'
import { quotaInSettings } from '../../etcd/quota.js'
import { knownSettings } from '../../etcd/settings.js'
import { METRICS_PATTERN, parseSocketRoundTrips, parseVitalMetrics } from '../../etcd/vital-signs.js'
import { errorClause, Failure } from '../../failure.js'
import { streamKeySizes, watchVitalSigns } from '../../host/diagnosis.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import { readRunningFacts } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { visibleLine } from '../../text.js'
import { askEndpoint, STATUS } from '../ask.js'

/** etcd's default (server/embed/config.go). */
const DEFAULT_HEARTBEAT_MS = 100

/** One member as it was watched. Its round trips still lead to member IDs. */
export interface MemberWatched {
  readonly member: Member
  readonly examined: MemberExamined
  /** Empty if it did not tell. */
  readonly id: string
  readonly alarms: readonly string[]
  /** The kernel's round trips in milliseconds, by address. */
  readonly roundTrips: ReadonlyMap<string, number>
  readonly unchecked: readonly string[]
}

/** Returns a member of which nothing is known, and why. */
export const unwatchedMember = (member: Member, why: string): MemberWatched => ({
  member,
  examined: {
    name: member.name,
    role: 'unknown',
    why,
    heartbeatMs: DEFAULT_HEARTBEAT_MS,
    electionMs: DEFAULT_ELECTION_MS,
  },
  id: '',
  alarms: [],
  roundTrips: new Map(),
  unchecked: [],
})

/** Returns what a status says, for a member whose metrics cannot be read. */
const examinedByStatus = (status: Answer<StatusEntry>) => {
  if (!status.ok) {
    if (authenticationRefusal(status.reason)) return { id: '', role: 'running' } as const
    return { id: '', role: 'unknown', why: `it tells neither metrics nor status: ${status.reason}` } as const
  }
  const { leader, memberId, isLearner, version, dbSize, dbSizeInUse } = status.value
  const role =
    leader === '' ? 'no leader' : leader === memberId ? 'leader' : isLearner ? 'learner' : 'follower'
  return { id: memberId, role, version, dbSize, dbSizeInUse } as const
}

/**
 * Watches a member for `windowMs`. Its status is asked afterwards, so that the start of etcdctl is not in the
 * figures. Throws Failure if its host is lost.
 */
export const watchMember = async (site: Site, member: Member, windowMs: number): Promise<MemberWatched> => {
  const settings = knownSettings(await readRunningFacts(site), site.discovery?.config)
  const setting = (name: string): string => lastFlag(settings ?? [], name) ?? ''
  const heartbeatMs = Number(setting('heartbeat-interval')) || DEFAULT_HEARTBEAT_MS
  const electionMs = Number(setting(ELECTION_FLAG)) || DEFAULT_ELECTION_MS
  const signs = await watchVitalSigns(site, member, { windowMs, pattern: METRICS_PATTERN })
  const metrics = parseVitalMetrics(signs.metrics, { now: signs.now, heartbeatMs })
  const access = { endpoint: member.clientUrl, commandTimeoutMs: 3000 }
  const status = await askEndpoint({ run: etcdctlOn(site), access }, STATUS)
  const { id, ...told } = metrics ?? examinedByStatus(status)
  const onLogin = metrics || status.ok ? undefined : adviceOnAuthenticationError(status.reason)
  const [retention, quota] = [setting('auto-compaction-retention'), quotaInSettings(settings)]
  const mode = setting('auto-compaction-mode') || 'periodic'
  // A bare number means hours.
  const kept = mode === 'periodic' && Number(retention) ? `${retention}h` : retention
  return {
    member,
    id,
    examined: {
      name: member.name,
      ...(quota !== undefined && { quota }),
      ...told,
      ...(signs.freeBytes !== undefined && { diskFreeBytes: signs.freeBytes }),
      heartbeatMs,
      electionMs,
      ...(settings && { autoCompaction: /[1-9]/.test(retention) ? visibleLine(`${mode} ${kept}`, 40) : '' }),
    },
    alarms: status.ok ? parseAlarms(status.value.errors).map(({ alarm }) => alarm) : [],
    roundTrips: parseSocketRoundTrips(signs.sockets),
    unchecked: [
      metrics === undefined &&
        `the speed of ${member.name}: its host could not read ${signs.url}/metrics${signs.complaint ? ` (${visibleLine(signs.complaint, 160)})` : ''}; that takes bash for http, and openssl for https or else an http URL in --listen-metrics-urls`,
      onLogin !== undefined && `the size and the role of ${member.name}, which refuses this run: ${onLogin}`,
      settings === undefined &&
        `the timeouts and the compaction of ${member.name}: its settings could not be read`,
    ].filter((clause) => clause !== false),
  }
}

/** Returns the members with names in their round trips, and the kernel's figure beside etcd's. */
export const withNamedRoundTrips = (watched: readonly MemberWatched[]): readonly MemberExamined[] =>
  watched.map(({ examined, member, roundTrips: byAddress }) => {
    if (examined.speed === undefined) return examined
    const probed = examined.speed.roundTrips
    // etcd keeps the figures of members that were removed, so only those of known ones are shown.
    const roundTrips = watched
      .filter((other) => other.member !== member)
      .map(({ id, member: { name, peerUrl } }) => {
        const nowMs = byAddress.get(canonicalAddress(bareHost(urlHostname(peerUrl))))
        const sinceStart = probed.find(({ to }) => to === id)?.sinceStart ?? { samples: 0, overHeartbeat: 0 }
        return { to: name, ...(nowMs !== undefined && { nowMs }), sinceStart }
      })
    return { ...examined, speed: { ...examined.speed, roundTrips } }
  })

/** Stands in for the size of a database whose member does not tell it: the most that etcd recommends. */
const LARGE_DATABASE = 8 * 1024 ** 3

/** Measures the keys in a member's database. `onRows` hears how many revisions are read. Never rejects. */
export const measureDatabase = async (
  site: Site,
  { dbSize = LARGE_DATABASE }: MemberExamined,
  onRows: (rows: number) => void,
): Promise<Answer<DatabaseContents>> => {
  const reader = keySizesReader(dbSize)
  let rows = 0
  try {
    await streamKeySizes(site, dbSize, (line) => {
      reader.take(line)
      if (++rows % 10_000 === 0) onRows(rows)
    })
  } catch (error) {
    return { ok: false, reason: (error instanceof Failure && error.facts.why) || errorClause(error) }
  }
  const value = reader.contents()
  return value ? { ok: true, value } : { ok: false, reason: 'the reading broke off' }
}
