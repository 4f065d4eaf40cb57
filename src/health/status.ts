/** Builds the cluster overview that `status` and `health` print as a table and include in their reports. */
import type { StoredSnapshot } from '../cluster/data/snapshots.js'
import { isPlainUrl } from '../cluster/member.js'
import { isLockedOut, type MemberListed } from '../cluster/status/answers.js'
import { hasServedRead, latencyOverhead } from './latency.js'
import { isPortInaccessible } from './metrics-port.js'
import type { SignalSource } from './readings.js'
import { type EndpointHealth, type HealthVerdict, isInOtherCluster } from './verdict.js'

/** The default of `renew-before`: with fewer days left on a certificate, a deploy is due. */
export const RENEWAL_DUE_DAYS = 30

/** What a health check has read about a member besides etcd's answers. */
export interface MemberStatusDetails {
  /** The member's name, or its URL in `endpoints`. */
  readonly of: string
  readonly certificateDaysLeft?: number | undefined
  /** It listens for clients with TLS, whatever it advertises. */
  readonly servesTls?: boolean
  /** The quota in the settings of the member's process, in bytes; 0 if the quota is disabled. */
  readonly quota?: number | undefined
}

/** The result of looking for a cluster's newest complete snapshot on its hosts. */
export interface SnapshotSearch {
  /** The value of `snapshot-dir`. */
  readonly dir: string
  /** The number of hosts, and of those whose snapshots could be listed. */
  readonly hosts: number
  readonly hostsRead: number
  /** Null if the hosts that were read have none. */
  readonly newest: Pick<StoredSnapshot, 'time' | 'member' | 'path' | 'size' | 'clusterId'> | null
}

/** What a health check has read besides etcd's answers. */
export interface StatusDetails {
  readonly from: SignalSource
  readonly members: readonly MemberStatusDetails[]
  readonly snapshots?: SnapshotSearch | undefined
}

/** One member at a glance. Null stands for what is not known. */
export interface MemberAtAGlance {
  /** Its name; its URL or ID if it has none. */
  readonly name: string
  /**
   * `alarm`: it serves, but the cluster has an alarm. `failing`: it tells its status, but serves no read, as
   * without a quorum. `down`: it does not answer. `learner`: it runs, and cannot serve such a read yet.
   */
  readonly health: 'ok' | 'alarm' | 'failing' | 'down' | 'learner' | null
  readonly role: 'leader' | 'follower' | 'learner' | null
  readonly version: string | null
  /** Bytes. */
  readonly dbSize: number | null
  /** Bytes; 0 if the quota is disabled. */
  readonly quota: number | null
  /** The time that a read through the leader took. */
  readonly latencyMs: number | null
  /** `latencyMs` includes more than the read. */
  readonly isLatencyUpperBound?: true
  /** False if it serves its clients only without TLS. */
  readonly hasCertificate: boolean | null
  /** Whole days; negative if the certificate has expired. */
  readonly certificateDaysLeft: number | null
}

/** A cluster at a glance. */
export interface ClusterStatus {
  /** Where the facts were read: on the hosts as root, at their metrics ports only, or at `endpoints`. */
  readonly from: StatusDetails['from']
  readonly clusterId: string | null
  /** Those that were checked, in the order of the inputs, and then any others in the member list. */
  readonly members: readonly MemberAtAGlance[]
  /** Null if the hosts were not read, as with `endpoints` or without root. */
  readonly snapshots: SnapshotSearch | null
}

export const clusterStatus = (verdict: HealthVerdict, readings: StatusDetails): ClusterStatus => {
  const listed = verdict.endpoints.map((health) => findInMemberList(health, verdict.members))
  return {
    from: readings.from,
    clusterId: verdict.clusterId || null,
    members: [
      ...verdict.endpoints.map((health, index) => ({
        ...checkedMember(health, listed[index], readings),
        ...(isInOtherCluster(verdict, health) && { health: 'failing' as const }),
      })),
      ...verdict.members
        .filter((member) => !listed.includes(member))
        .map((member) => uncheckedMember(member, verdict)),
    ],
    snapshots: readings.snapshots ?? null,
  }
}

/** Finds an endpoint's member in the member list: by its ID or, if it did not answer, its name or URL. */
const findInMemberList = (
  { memberId, name, endpoint }: EndpointHealth,
  members: readonly MemberListed[],
): MemberListed | undefined =>
  members.find(({ id }) => id === memberId) ??
  members.find((member) => (name !== '' && member.name === name) || member.clientUrls.includes(endpoint))

const checkedMember = (
  health: EndpointHealth,
  listed: MemberListed | undefined,
  { from, members }: StatusDetails,
): MemberAtAGlance => {
  const reading = members.find(({ of }) => of === (from === 'endpoints' ? health.endpoint : health.name))
  const hasStatus = health.version !== ''
  const isLearner = health.isLearner || listed?.isLearner === true
  // The URL of a metrics port says nothing about the client port.
  const hasCertificate = from === 'metrics' ? null : reading?.servesTls || !isPlainUrl(health.endpoint)
  return {
    name: health.name || listed?.name || health.endpoint,
    health: healthLabel(health),
    role: isLearner ? 'learner' : !hasStatus ? null : health.isLeader ? 'leader' : 'follower',
    version: health.version || null,
    dbSize: hasStatus ? health.dbSize : null,
    quota: hasStatus ? quotaOrNull(health.dbSizeQuota || reading?.quota) : null,
    // The duration of a failed read is only its timeout.
    latencyMs: hasServedRead(health) ? (health.latencyMs ?? health.tookMs ?? null) : null,
    ...(latencyOverhead(health.latencyMethod) && { isLatencyUpperBound: true }),
    hasCertificate,
    certificateDaysLeft: hasCertificate ? (reading?.certificateDaysLeft ?? null) : null,
  }
}

/** etcd reports a disabled quota as a negative number. */
const quotaOrNull = (bytes: number | undefined): number | null =>
  bytes === undefined ? null : Math.max(0, bytes)

/** Returns null if the run could not reach the endpoint, or was denied access to it. */
export const healthLabel = ({
  healthy,
  down,
  error,
  version,
  isLearner,
}: EndpointHealth): MemberAtAGlance['health'] => {
  if (isLockedOut(error) || isPortInaccessible(error)) return null
  if (isLearner) return 'learner'
  if (healthy) return 'ok'
  if (!down) return 'alarm'
  return version === '' ? 'down' : 'failing'
}

const uncheckedMember = (
  { name, id, isLearner }: MemberListed,
  { leader }: HealthVerdict,
): MemberAtAGlance => ({
  name: name || id,
  health: null,
  role: isLearner ? 'learner' : id === leader ? 'leader' : null,
  version: null,
  dbSize: null,
  quota: null,
  latencyMs: null,
  hasCertificate: null,
  certificateDaysLeft: null,
})
