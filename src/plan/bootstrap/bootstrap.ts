/** Checks the hosts of a new cluster, and plans its bootstrap. */
import { firstDestroyedMember } from '../../cluster/data/history.js'
import { type Desired, describeCluster } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { metricsPorts } from '../../etcd/flags/flags.js'
import { visibleLine } from '../../text.js'
import { blocked } from '../blocked.js'
import { checkHost } from '../checks/checks.js'
import { environmentFindings, environmentNotesAndWarnings } from '../checks/environment.js'
import { type HostTask, storageNotes, type WorkOnHost } from '../checks/space.js'
import { releaseDifferences, differencesOf } from '../differences/differences.js'
import { unitForFirstStart, unitForExistingMember } from '../differences/unit.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { sharedDirectoryFindings } from '../other-etcds/neighbours.js'
import { conflictsWithMember, runningOtherEtcds } from '../other-etcds/other-etcds.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { type FirstStartHost, NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { bootstrapMarker, sameMarker } from '../state/bootstrap-marker.js'
import { largestDatabase } from '../state/database.js'
import { hostOf } from '../state/hosts.js'
import { otherEtcdNotes, riskWarnings } from '../warnings/risks.js'

/**
 * Reports everything that would make a bootstrap fail half-way. Besides the checks of checks.ts, it requires
 * free ports, empty directories, and that the hosts reach each other.
 */
export const bootstrapFindings = (desired: Desired, observed: Observed): readonly Finding[] => [
  ...desired.members.flatMap((member) => newMemberFindings(desired, observed, member)),
  ...reachabilityFindings(desired.members, observed),
]

/**
 * Reports what would keep a new member from starting on its host. Its data and WAL directories must be empty,
 * unless `expectsFiles` says that an interrupted run or a replaced member has left files there.
 */
export const newMemberFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  { expectsFiles } = { expectsFiles: false },
): readonly Finding[] => {
  const host = hostOf(observed, member)
  return withSubject(aboutMembers(member.name), [
    ...portFindings(desired, host),
    ...conflictingEtcdFindings(desired, member, host),
    ...sharedDirectoryFindings(desired, host, 'ours'),
    ...(expectsFiles ? [] : contentFindings(desired, host)),
    ...checkHost({
      desired,
      observed,
      host,
      tasks: bootstrapTasks(desired, host),
      ...databaseFromLeader(desired, observed, host),
    }),
    ...(policyOf(desired.layout).setsAllFlags ? environmentFindings(desired, member, host) : []),
  ])
}

/** A member that joins a running cluster receives the whole database. */
const databaseFromLeader = (
  { operation, layout }: Desired,
  observed: Observed,
  host: HostObserved,
): Pick<WorkOnHost, 'copies'> => {
  const dbSize = largestDatabase(observed)
  if (operation === 'restore' || dbSize === 0 || host.process !== undefined) return {}
  const why = 'the member receives the database from the leader'
  return { copies: { dbSize, steps: [[{ path: layout.dataDir, fact: host.dataDir, bytes: dbSize, why }]] } }
}

const bootstrapTasks = (desired: Desired, host: HostObserved): ReadonlySet<HostTask> =>
  new Set<HostTask>(['bootstrap', ...when(releaseDifferences(desired, host).length > 0, 'install')])

const conflictingEtcdFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] =>
  runningOtherEtcds(desired, member, host)
    .filter(conflictsWithMember)
    .map(({ clause, next }) => ({ kind: 'other-etcd', problem: clause, next }))

const contentFindings = (desired: Desired, host: HostObserved): readonly HostFinding[] => {
  const marker = host.bootstrapMarker
  // If a first start by etcd-deploy failed early, it left files but no WAL.
  const hasOurMarker = marker !== undefined && sameMarker(marker, bootstrapMarker(desired))
  if (host.hasMemberData || hasOurMarker) return []
  const { dataDir, walDir } = desired.layout
  const directories = [
    { input: 'data-dir', path: dataDir, fact: host.dataDir },
    { input: 'wal-dir', path: walDir, fact: host.walDir },
  ]
  return directories
    .filter(({ fact }) => fact?.empty === false)
    .map(({ input, path, fact }) => ({
      kind: 'directory-not-empty',
      problem: `${path} is not empty, though it holds no etcd member${fact?.entries ? `: it has ${fact.entries.join(', ')}` : ''}`,
      next: `choose another ${input}, or find out who owns these files, and move them elsewhere if nobody needs them`,
    }))
}

export const reachabilityFindings = (members: readonly Member[], { links }: Observed): readonly Finding[] =>
  links.flatMap(({ from, to, outcome, reason }): Finding | readonly Finding[] => {
    const member = members.find(({ name }) => name === to)
    if (outcome !== 'failed' || member === undefined || !members.some(({ name }) => name === from)) return []
    if (from === to) {
      return {
        kind: 'client-port-blocked',
        about: aboutMembers(from),
        problem: `cannot reach its own ${member.clientUrl}, where the action checks it: ${reason}`,
        next: 'let the firewall of that host accept connections from the host itself to that port',
      }
    }
    return [
      {
        kind: 'peer-unreachable',
        about: aboutMembers(from),
        problem: `cannot reach ${member.peerUrl} of ${to}: ${reason}`,
        next: 'check routes and firewalls between them',
      },
    ]
  })

const portFindings = ({ etcd }: Desired, { listeners, service }: HostObserved): readonly HostFinding[] => {
  const ports = [
    { port: etcd.clientPort, next: 'stop that process, or choose another client-port or host' },
    { port: etcd.peerPort, next: 'stop that process, or choose another peer-port or host' },
    ...metricsPorts(etcd).map((port, index) => ({
      port,
      next:
        index === 0
          ? 'choose another host, or give that process another port: etcd serves its metrics on this one'
          : 'choose another port in metrics-urls, or another host',
    })),
  ]
  return listeners.flatMap(({ port, pid, command }) => {
    const conflict = ports.find((needed) => needed.port === port)
    const isOwnService = service.mainPid !== 0 && pid === service.mainPid
    if (conflict === undefined || isOwnService) return []
    const who = pid === 0 ? 'an unknown process' : `${command || 'a process'} (pid ${pid})`
    return [{ kind: 'port-in-use', problem: `port ${port} is taken by ${who}`, next: conflict.next }]
  })
}

export interface BootstrapOptions {
  readonly now: Date
  readonly kind: 'fresh' | 'unfinished'
  /** The inputs with the real token for `TOKEN_PLACEHOLDER`. Only units, which are not shown, use it. */
  readonly withRealToken: Desired
}

/**
 * Plans a new cluster, or the rest of an interrupted bootstrap. Refuses if the hosts are not ready. Members
 * that have formed a cluster accept writes, so the plan leaves them running and starts only the missing ones.
 */
export const planBootstrap = (
  desired: Desired,
  observed: Observed,
  { now, kind, withRealToken }: BootstrapOptions,
): Plan => {
  const isFormed = hasFormedCluster(desired, observed)
  const hosts = desired.members.map((member): FirstStartHost => {
    const host = hostOf(observed, member)
    const unit = unitForFirstStart(desired, member, host)
    const phase = isFormed && host.process !== undefined ? 'formed' : 'starting'
    return { member, host, differences: differencesOf(desired, member, host, { phase, unit, now }) }
  })
  const differences = hosts.flatMap((host) =>
    host.differences.filter(({ fixedBy }) => fixedBy === 'impossible'),
  )
  if (differences.length > 0) {
    return blocked(
      'the members of an unfinished bootstrap are already running, but do not match the inputs',
      { differences },
    )
  }
  const findings = bootstrapFindings(desired, observed)
  if (findings.length > 0) return blocked('the hosts are not ready for a bootstrap', { findings })
  const verb = kind === 'fresh' ? 'bootstrap' : 'finish the bootstrap of'
  const remarks = environmentNotesAndWarnings(desired, observed)
  const notes = [
    ...desired.members.flatMap((member) => storageNotes(hostOf(observed, member), desired.layout)),
    ...remarks.notes,
    ...otherEtcdNotes(desired, observed),
    ...destroyedNotes(observed),
  ]
  const warnings = [...remarks.warnings, ...observed.hosts.flatMap((host) => riskWarnings(desired, host))]
  return {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, firstStartHosts: hosts, skipsVerify: false }),
    summary: `${verb} ${describeCluster(desired)}`,
    units: hosts.map(({ member, host }) => ({
      member: member.name,
      firstStartText: unitForFirstStart(withRealToken, member, host),
      text: unitForExistingMember(withRealToken, member, host, observed.cluster),
    })),
    ...(notes.length > 0 && { notes }),
    ...(warnings.length > 0 && { warnings }),
  }
}

const destroyedNotes = ({ hosts }: Observed): readonly string[] => {
  const destroyed = firstDestroyedMember(hosts)
  return destroyed
    ? [
        `cluster ${destroyed.clusterId}, with its data in ${visibleLine(destroyed.dataDir)}, was destroyed on these hosts: the new one is empty and has none of its settings, whereas the restore operation brings it back`,
      ]
    : []
}

/**
 * Checks whether the members have had a quorum. With Type=notify, a unit is active only after that (etcd
 * server/etcdmain/etcd.go).
 */
const hasFormedCluster = (desired: Desired, observed: Observed): boolean =>
  observed.cluster !== undefined ||
  desired.members.some((member) => hostOf(observed, member).service.activeState === 'active')
