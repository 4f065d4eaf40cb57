/**
 * Plans `destroy`. The cluster ID is read from the WALs, so `confirm` also works for a stopped cluster. A
 * member's `home` is its service name, directories and URLs.
 */
import type { MemberPaths, MemberToDestroy } from '../../cluster/data/destroy.js'
import type { Desired } from '../../cluster/desired.js'
import { urlHostname } from '../../cluster/member.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { isWithin } from '../../cluster/paths.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { type Message, ofMember } from '../../message.js'
import { count, visibleLine } from '../../text.js'
import { blocked } from '../blocked.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { refusalByGuards } from '../guards/guards.js'
import { confirmFindings } from '../guards/identity.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { goneMembersAdvice, isInGoneMembers, ranOnHost } from '../state/outdated-rows.js'
import { dependentEffects } from '../warnings/dependents.js'

export const CANNOT_DESTROY = 'the cluster cannot be destroyed'

/** `destroy` queries no etcd, and makes its own observation of the hosts. */
export const NOTHING_OBSERVED: Observed = { hosts: [], links: [], cluster: undefined }

/**
 * Returns a host's `present` etcds plus those that an earlier `destroy` removed. A destroyed etcd is left out
 * if a present one has its service name, which may now run a new cluster.
 */
export const withDestroyedEtcds = (
  present: readonly EtcdCandidate[],
  destroyed: readonly EtcdCandidate[],
): readonly EtcdCandidate[] => [
  ...present,
  ...destroyed.filter(({ serviceName }) => !present.some((etcd) => etcd.serviceName === serviceName)),
]

/**
 * Checks for an absolute path other than `/`, without `..`, control characters, or a `$` or `%` that was not
 * expanded.
 */
const isPlainPath = (path: string): boolean => /^\/./.test(path) && !/[$%\p{Cc}]|\/\.\.(?:\/|$)/u.test(path)

/**
 * Returns the service name, directories and advertised URLs of an etcd. Returns a finding if it is not a
 * systemd service, or if its settings do not show which directories hold only its data.
 */
export const serviceAndDirectoriesOf = (member: string, etcd: EtcdCandidate): MemberPaths | Finding => {
  const { serviceName, running, owner } = etcd
  const settings = startSettings(etcd)
  const refusal = { about: aboutMembers(member), next: 'remove it with the tool that set it up' }
  if (!serviceName || settings === undefined)
    return {
      ...refusal,
      kind: 'destroy-container',
      problem: `is run by ${owner}, which this action never changes`,
    }
  const { path, value } = settings
  const dataDir = running?.dataDir ?? settings.dataDir
  const walDir = isWithin(path('wal-dir'), `${dataDir}/member`) ? '' : path('wal-dir')
  if (!isPlainPath(dataDir) || (walDir !== '' && (!isPlainPath(walDir) || isWithin(dataDir, walDir))))
    return {
      ...refusal,
      kind: 'destroy-unknown-data',
      problem: `the settings of ${owner} do not show which directories hold only its data`,
    }
  const [peerUrls, clientUrls] = [value('initial-advertise-peer-urls'), value('advertise-client-urls')]
  return { serviceName, dataDir, logDir: walDir, peerUrls, clientUrls } // `logDir` is `--wal-dir`.
}

/**
 * Returns the other etcds of a host that have a member's data directory, each with whether it runs or is
 * enabled. Destroyed ones, and those that run in containers, do not count.
 */
export const etcdsSharingDataDir = (
  memberPaths: MemberPaths,
  etcds: readonly EtcdCandidate[],
): MemberToDestroy['dataDirSharers'] =>
  etcds
    .filter(({ serviceName }) => serviceName !== memberPaths.serviceName)
    // A destroyed etcd has neither a process nor a unit, so both fields are absent.
    .filter(({ running, enabled }) => (running ?? enabled) !== undefined)
    // A path inside a container is not that of the host.
    .filter(({ running }) => !running?.process.container)
    .filter((etcd) => (etcd.running?.dataDir ?? startSettings(etcd)?.dataDir) === memberPaths.dataDir)
    .map(({ owner, running, enabled }) => ({ owner, isInUse: running !== undefined || enabled === true }))

/** Plans or refuses `destroy` for the members found on the hosts. Skips those with nothing left to remove. */
export const planDestroy = (desired: Desired, found: readonly MemberToDestroy[]): Plan => {
  const { confirm = '', removeData = false } = desired.destroy ?? {}
  const clusterId = clusterIdToDestroy(found, confirm)
  const refusal = refusalByGuards(desired, {
    cluster: clusterId === '' ? undefined : { clusterId },
    hosts: found.map(({ member, isMoving }) => ({ member, ...(isMoving && { isMovingData: true }) })),
  })
  if (refusal) return refusal
  const findings = [
    ...(clusterId === '' ? [] : confirmFindings(confirm, clusterId)),
    ...found.flatMap((one) => destroyFindings(one, clusterId)),
    ...unlistedMemberFindings(desired, found, clusterId),
  ]
  if (findings.length > 0) return blocked(CANNOT_DESTROY, { findings })
  const willDelete = (path: string): boolean =>
    removeData && path.includes(`.removed-${clusterId || confirm}-`)
  const act = removeData ? ('delete' as const) : ('set-aside' as const)
  const destructions = found.flatMap(({ member, home, isOurUnit, ...state }) => {
    const paths = [...state.data, ...state.oldData.filter(willDelete)]
    // A destroyed member can still start if another tool's unit is only disabled, and not blocked.
    // `unit` is the path of the unit file, or empty if there is none.
    const canStart = state.unit !== '' && state.recordedClusterId !== '' && !state.isStartBlocked
    const hasWorkLeft =
      paths.length > 0 || isOurUnit || canStart || state.isActive || state.isEnabled || state.hasOurFiles
    return hasWorkLeft ? { member, home, act, isOurUnit, reason: listPaths(paths) || 'no data is left' } : []
  })
  const dataAction = removeData ? 'delete the data permanently' : 'rename and keep the data'
  const observed = NOTHING_OBSERVED
  const stages = planStages({ ...NO_WORK, desired, observed, destructions, skipsVerify: true })
  const clientEffects = dependentEffects(
    stages,
    found.map((one) => ({ member: one.member, service: one })),
  )
  return {
    kind: 'ready',
    stages,
    ...(clientEffects.length > 0 && { clientEffects }),
    summary:
      destructions.length === 0
        ? 'there is nothing to destroy'
        : `destroy ${clusterNamed(clusterId)}: stop ${count(destructions.length, 'member')}, and ${dataAction}`,
    units: [],
    ...(clusterId !== '' && { clusterId, needsConfirm: clusterId }),
    warnings: destructions.length === 0 ? [] : found.flatMap(dependentWarnings),
    notes: [
      ...(destructions.length === 0 ? [] : generalDestroyNotes(clusterId, confirm)),
      ...desired.members.flatMap(({ name }) =>
        destroyNotesForHost(
          found.find(({ member }) => member === name),
          willDelete,
        ).map((note) => ofMember(name, note)),
      ),
    ],
  }
}

/** Joins paths with commas into one line that is safe to print, cut off at about 1000 characters. */
const listPaths = (paths: readonly string[]): string => visibleLine(paths.join(', '), 1000)

/**
 * Returns the cluster ID in the members' WALs or, once those are moved aside, in the marker files of earlier
 * runs. Returns an empty string if there is none. If there are several IDs, `confirm` takes precedence.
 */
const clusterIdToDestroy = (found: readonly MemberToDestroy[], confirm: string): string => {
  const inWals = found.flatMap(({ clusterId }) => clusterId || [])
  const ids = inWals.length > 0 ? inWals : found.flatMap(({ recordedClusterId }) => recordedClusterId || [])
  return ids.includes(confirm) ? confirm : (ids[0] ?? '')
}

const destroyFindings = (toDestroy: MemberToDestroy, clusterId: string): readonly Finding[] =>
  withSubject(aboutMembers(toDestroy.member), [
    ...toDestroy.unrenamable.map((path) => ({
      kind: 'destroy-fixed-data' as const,
      problem: `${visibleLine(path)} cannot be renamed: it is a link or a mount point, is read-only, or another user controls the path to it`,
      next: 'correct that, or stop the member and remove its data manually',
    })),
    ...sharedDataFindings(toDestroy),
    ...when(toDestroy.clusterId !== '' && toDestroy.clusterId !== clusterId, {
      kind: 'destroy-mixed',
      problem: `has data of cluster ${toDestroy.clusterId}, not of cluster ${clusterId}`,
      next: 'destroy each cluster in a run of its own',
    }),
    ...when(clusterId === '' && (toDestroy.isActive || toDestroy.data.length > 0), {
      kind: 'destroy-unknown-id',
      problem: "runs or has data, but no member has a readable log with the cluster's ID",
      next: 'stop the member and remove its data manually',
    }),
  ])

const sharedDataFindings = (toDestroy: MemberToDestroy): readonly HostFinding[] => {
  // A migration to a new unit leaves the old one disabled. That is harmless unless the member has no unit.
  const sharer = toDestroy.dataDirSharers.find(({ isInUse }) => isInUse || toDestroy.unit === '')
  if (sharer === undefined) return []
  return when(toDestroy.data.length > 0, {
    kind: 'destroy-shared-data',
    problem: `${visibleLine(toDestroy.home.dataDir)} is the data directory of ${visibleLine(sharer.owner)} too`,
    next: 'if that is the cluster you mean, set service-name to its name; if both run the same member, stop and disable one of them',
  })
}

/**
 * Reports members of the cluster that are neither in `hosts` nor in `gone-members`. Destroying only the
 * others could cost them their quorum.
 */
const unlistedMemberFindings = (
  { members, destroy }: Desired,
  found: readonly MemberToDestroy[],
  clusterId: string,
): readonly Finding[] => {
  // A listed member counts as found if its peer URL is on one of the hosts. `ranOnHost` alone would miss
  // hosts whose data has no readable ID, and it matches by address only members without a name.
  const urls = [
    ...members.map(({ peerUrl }) => peerUrl),
    ...found.flatMap(({ home }) => home.peerUrls.split(',')),
  ]
  const hostnames = urls.map(urlHostname)
  // The list of a stopped member may be out of date.
  const running = found.filter((one) => one.isActive && one.members.length > 0)
  const memberList = (running.length > 0 ? running : found).flatMap((one) => one.members)
  const emptyHosts = found
    .filter(({ data }) => data.length === 0)
    .map(({ member, recordedClusterId, addresses }) => ({
      member: members.find(({ name }) => name === member)!,
      hasRecordOfName: recordedClusterId === clusterId, // A record of this cluster shows that it ran here.
      addresses,
    }))
  return [...new Map(memberList.map((row) => [row.id, row])).values()]
    .filter(({ id }) => !found.some(({ memberId }) => memberId === id))
    .filter(({ peerUrls }) => !peerUrls.some((url) => hostnames.includes(urlHostname(url))))
    .filter(
      (row) =>
        !isInGoneMembers(destroy?.gone ?? [], row) &&
        !emptyHosts.some((host) => ranOnHost(host, row, memberList)),
    )
    .map((row) => ({
      kind: 'destroy-unlisted' as const,
      about: { kind: 'listed-member', row },
      problem: 'is a member, but is not in hosts',
      next: `add it to hosts; ${goneMembersAdvice(members, row)}`,
    }))
}

const dependentWarnings = ({ member, home, wantedBy: wantingUnits }: MemberToDestroy): readonly Message[] =>
  wantingUnits.map((unit) =>
    ofMember(
      member,
      `${visibleLine(unit)} wants ${home.serviceName}.service, and will not be able to start it`,
    ),
  )

const generalDestroyNotes = (clusterId: string, confirm: string): readonly string[] => [
  'snapshots, certificates, releases and the service user stay on the hosts',
  ...when(
    confirm === '',
    clusterId === '' ? 'no host has data, so confirm accepts any ID' : `destroy needs confirm: ${clusterId}`,
  ),
]

/** `toDestroy` is undefined if the host has no service of the cluster. */
const destroyNotesForHost = (
  toDestroy: MemberToDestroy | undefined,
  willDelete: (path: string) => boolean,
): readonly string[] => {
  if (toDestroy === undefined) return ['no service of this cluster was found, so nothing is changed there']
  const remaining = toDestroy.oldData.filter((path) => !willDelete(path))
  return [
    ...when(
      remaining.length > 0,
      `old data from earlier runs stays, and only rm -r deletes it afterwards: ${listPaths(remaining)}`,
    ),
    ...(toDestroy.unit !== '' && !toDestroy.isOurUnit
      ? [
          `${toDestroy.unit} belongs to another tool and stays; remove it before deploy bootstraps a new cluster there`,
          `the drop-in etcd-deploy-destroyed.conf keeps ${toDestroy.home.serviceName}.service from starting; restore and deploy remove it, but another tool does not`,
        ]
      : []),
    ...when(
      toDestroy.keepsDropIn,
      'the drop-in zz-etcd-deploy.conf stays, so that a restore finds the release and the TLS settings that this action gave it; remove it before a new cluster is set up there',
    ),
  ]
}
