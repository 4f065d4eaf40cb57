/** Checks whether the quorum and the hosts allow the planned restarts and certificate renewals. */

import { shell } from '../../advised-command.js'
import { desiredFor, layoutOf } from '../../cluster/desired.js'
import { faultTolerance, hasPeerAddress, isPlainUrl, quorumOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { tlsFilePaths } from '../../cluster/paths.js'
import { countVoters } from '../../cluster/status/answers.js'
import type { TargetState } from '../../cluster/target.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { urlsInEffect } from '../../etcd/settings/tls.js'
import { type Message, ofMember } from '../../message.js'
import { isTrustedBy } from '../../pki/trust.js'
import { count } from '../../text.js'
import { formatDuration } from '../../time/format.js'
import { describeFinding } from '../blocked.js'
import type { MemberChange } from '../changes.js'
import { checkHost, restartFindings, restartNotes } from '../checks/checks.js'
import { rejectedSourceCause } from '../checks/links.js'
import { type HostTask, type WorkOnHost, storageNotes } from '../checks/space.js'
import { extraTimeToStart } from '../state/database.js'
import { downtimeFindings } from '../downtime.js'
import { type ManualFinding, when, withSubject } from '../findings.js'
import { aboutMembers, type Finding, type QuorumPlan } from '../plan.js'

/**
 * Explains a member that is down because it uses a CA that no other member has. A start would not help it.
 * Returns fields that override those of the "member is down" finding, or {} if this is not the cause.
 */
export const differentCaCause = (
  { layout }: Pick<TargetState, 'layout'>,
  host: HostObserved,
  hosts: readonly HostObserved[],
): Partial<ManualFinding> => {
  const { files, process } = host
  const certificate = files.peerCertificate?.text ?? ''
  const trusts = (peer: HostObserved): boolean => isTrustedBy(certificate, peer.files.ca?.text ?? '')
  const others = hosts.filter((other) => other !== host && other.files.ca !== undefined)
  if (process === undefined || others.length === 0 || !trusts(host) || others.some(trusts)) return {}
  return {
    kind: 'different-ca',
    problem: 'uses a different CA than all other members, so they reject each other',
    next: `replace ${tlsFilePaths(layout).ca} there with a copy from another member and run ${shell`systemctl restart ${layout.serviceName}`} there; then run again: it gets a new certificate`,
  }
}

/** Returns a running member's peer URL in the member list, if it listens only with the other scheme. */
const listedWithOtherScheme = (
  { cluster, offlineData = [] }: Observed,
  { member, host }: MemberChange,
): string | undefined => {
  const settings = knownSettings(host)
  // Without a quorum, the member list comes from the member's data on disk.
  const list = cluster?.members ?? offlineData.find((one) => one.member === member.name)?.members ?? []
  const listed = list.find((entry) => hasPeerAddress(entry, member.peerUrl))?.peerUrls ?? []
  const isServed = (url: string): boolean =>
    urlsInEffect(settings ?? [], 'listen-peer-urls').some((own) => isPlainUrl(own) === isPlainUrl(url))
  return settings === undefined || listed.some(isServed) ? undefined : listed[0]
}

/**
 * Explains a member that is down because its peer scheme was changed by hand, but not in the member list.
 * Returns fields that override those of the finding, or {}. At least two members must be affected: a single
 * one, as after an interrupted run, still connects to the others.
 */
const peerSchemeCause = (
  observed: Observed,
  change: MemberChange,
  changes: readonly MemberChange[],
): Partial<ManualFinding> => {
  const url = listedWithOtherScheme(observed, change)
  if (url === undefined || changes.filter((one) => listedWithOtherScheme(observed, one)).length < 2) return {}
  const [scheme, how] = isPlainUrl(url) ? ['http', 'with'] : ['https', 'without']
  return {
    kind: 'peer-scheme-differs',
    problem: `is listed at ${url}, but listens there ${how} TLS, so the other members cannot connect`,
    next: `write ${scheme}:// again in its listen-peer-urls and initial-advertise-peer-urls, and restart it; once the cluster serves, a deploy with tls changes both the settings and the member list`,
  }
}

/** Starting a member that already runs would do nothing, so such a member gets different advice. */
const adviceToBringBack = (
  desired: TargetState,
  { member, host: { service, process } }: MemberChange,
): string =>
  process !== undefined && ['active', 'activating'].includes(service.activeState)
    ? 'its service runs, so check its journal for why it does not reach the others, and start those that are stopped'
    : `bring the members back first (${shell`systemctl start ${layoutOf(desired, member).serviceName}`})`

export interface QuorumCheck {
  readonly quorum: QuorumPlan
  /** True if the members that are up form a quorum. */
  readonly hasQuorum: boolean
  /** Reasons why no member may be restarted, and no certificate replaced, now. */
  readonly findings: readonly Finding[]
}

/**
 * Returns the cluster's quorum, whether it holds now, and the findings that block restarts or renewals: there
 * is no quorum, another member stays down, or writes would stop without `allow-downtime`.
 */
export const checkQuorum = (
  desired: TargetState,
  observed: Observed,
  changes: readonly MemberChange[],
  restarting: readonly MemberChange[],
): QuorumCheck => {
  const { members, roll, health } = desired
  const { cluster, hosts, silentMembers = [] } = observed
  const voters = cluster ? countVoters(cluster.members) : members.length
  const quorum = quorumOf(voters)
  const tolerance = faultTolerance(voters)
  const down = changes.filter((change) => change.down)
  const renewing = changes.filter(
    ({ renewalReasons, isCertRejected }) => renewalReasons.length > 0 && !isCertRejected,
  )
  const activeToRestart = restarting.filter(({ host }) => host.service.activeState === 'active')
  const hasQuorum = voters - down.length >= quorum
  const downClause = ({ member, host: { service } }: MemberChange): string => {
    if (service.activeState !== 'active') return `its service is ${service.activeState}`
    const why = silentMembers.find((one) => one.member === member.name)?.reason
    return `does not answer at its client URL${why === undefined ? '' : ` (${why})`}`
  }
  // A restart or a replacement of its rejected certificate brings a member back.
  const stayingDown = down.filter((change) => !restarting.includes(change) && !change.isCertRejected)
  // The only member that is down blocks no renewal if its own certificate is renewed too.
  const blockingRenewals = stayingDown.filter((one) => one.renewalReasons.length === 0 || down.length > 1)
  const downFinding = (change: MemberChange, consequence: string) => ({
    about: aboutMembers(change.member.name),
    problem: `${downClause(change)}, and ${consequence}`,
    next: 'check its journal and bring it back first',
    down: true,
  })
  const startLimitMs = health.timeoutMs + extraTimeToStart(health, observed)
  return {
    hasQuorum,
    quorum: {
      voters,
      quorum,
      tolerance,
      note: describeDowntime({ voters, quorum, tolerance }, activeToRestart.length, startLimitMs),
    },
    findings: [
      ...(!hasQuorum
        ? down.map((change) => ({
            kind: 'no-quorum' as const,
            about: aboutMembers(change.member.name),
            problem: `${downClause(change)}, and ${voters - down.length} of ${voters} voters are up, fewer than the quorum of ${quorum}`,
            down: true,
            next: `${adviceToBringBack(desired, change)}; nothing is restarted, and no certificate replaced, until there is a quorum`,
            ...differentCaCause(desiredFor(desired, change.member), change.host, hosts),
            ...rejectedSourceCause(change.host),
            ...peerSchemeCause(observed, change, changes),
          }))
        : []),
      ...(tolerance > 0 && hasQuorum && activeToRestart.some((change) => !change.down)
        ? stayingDown.map((change) => ({
            kind: 'restart-while-member-down' as const,
            ...downFinding(change, 'no member is restarted while another one is down'),
          }))
        : []),
      ...(hasQuorum && restarting.length === 0 && renewing.some((change) => !change.down)
        ? blockingRenewals.map((change) => ({
            kind: 'renewal-while-member-down' as const,
            ...downFinding(change, 'no certificate is replaced while another member is down'),
          }))
        : []),
      ...downtimeFindings(roll, {
        members: activeToRestart.map(({ member }) => member.name),
        voters,
        cause: 'must be restarted',
      }),
    ],
  }
}

const describeDowntime = (
  { voters, quorum, tolerance }: Omit<QuorumPlan, 'note'>,
  restarts: number,
  startLimitMs: number,
): string => {
  if (tolerance > 0) return `${count(voters, 'voter')}, 1 down at a time, quorum ${quorum} held`
  const times = restarts === 1 ? 'once, for' : `${restarts} times, each time for`
  return (
    `${count(voters, 'voter')}, quorum ${quorum}: writes stop ${times} as long as a restart takes: some seconds, more if the ` +
    `database is large, and up to ${formatDuration(startLimitMs)} (health-timeout) more if the member does not come up and is rolled back`
  )
}

export interface Readiness {
  /** Problems that block the planned changes. */
  readonly findings: readonly Finding[]
  /** Problems that block nothing now. */
  readonly notes: readonly Message[]
}

export interface UpcomingWork {
  /** The member on which a snapshot is taken first. */
  readonly snapshotOn: MemberChange | undefined
  /** The number of rolling restarts in the run, including this one. */
  readonly rollingRestarts: number
}

/**
 * Checks the hosts and the cluster. Returns findings that block these changes, and notes on risky storage and
 * on what would block only a later restart.
 */
export const checkReadiness = (
  desired: TargetState,
  observed: Observed,
  changes: readonly MemberChange[],
  { snapshotOn, rollingRestarts }: UpcomingWork,
): Readiness => {
  const hasRestarts = changes.some(({ restartCauses }) => restartCauses.size > 0)
  const hosts = changes.map((change) => ({
    change,
    planned: { ...plannedWork(desired, observed, change, change === snapshotOn), rollingRestarts },
  }))
  const clusterFindings = restartFindings(desired, observed)
  return {
    findings: [
      ...hosts.flatMap(({ change: { member }, planned }) =>
        withSubject(aboutMembers(member.name), checkHost(planned)),
      ),
      ...(hasRestarts ? clusterFindings : []),
    ],
    notes: [
      ...(hasRestarts
        ? []
        : clusterFindings.map(
            (finding) => `no member can be restarted until this is fixed: ${describeFinding(finding)}`,
          )),
      ...hosts.flatMap(({ change: { member, host }, planned }) => [
        ...restartNotes(planned).map((problem) =>
          ofMember(member.name, `${problem}, which would block a restart of its member`),
        ),
        ...storageNotes(host, layoutOf(desired, member)),
      ]),
    ],
  }
}

const plannedWork = (
  desired: TargetState,
  observed: Observed,
  { member, host, restartCauses, toolInstallReasons, renewalReasons, fileFixReasons }: MemberChange,
  isSnapshotTaken: boolean,
): WorkOnHost => {
  const tasks: readonly HostTask[] = [
    ...when(restartCauses.size > 0, 'restart'),
    ...when(restartCauses.has('release') || toolInstallReasons.length > 0, 'install'),
    ...when(renewalReasons.length > 0, 'renew'),
    ...when(fileFixReasons.length > 0, 'fix-files'),
  ]
  const dbSize = observed.cluster?.statuses?.find((status) => status.member === member.name)?.dbSize ?? 0
  return {
    desired: desiredFor(desired, member),
    observed,
    host,
    tasks: new Set(tasks),
    snapshotDbSize: isSnapshotTaken ? dbSize : undefined,
  }
}
