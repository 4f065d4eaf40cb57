import { type Desired, RETAINED_INPUTS, type Layout } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { effectiveWalDir, unitName } from '../../cluster/paths.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { runningSettings, type Settings, unitSettings } from '../../etcd/settings/settings.js'
import { unitRequiresWal } from '../../etcd/unit/unit.js'
import type { KindWithoutAdvisedRun } from '../finding-kind.js'
import {
  stoppedOtherEtcds,
  conflictsWithMember,
  type otherEtcdsBeforeBootstrap,
  runningOtherEtcds,
  adviceOnSameServiceName,
} from '../other-etcds/other-etcds.js'
import type { Finding } from '../plan.js'
import { bootstrapMarker, describeMarker, sameMarker } from '../state/bootstrap-marker.js'
import { managerOf, ourMemberHoldsData, currentMemberOn } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import { findListedMember } from '../state/member-list.js'
import { presentMemberOn } from '../state/present-members.js'
import { retainedDirectories } from '../unset-inputs/retained-inputs.js'

/**
 * The traces of etcd on one host. The marker is a file in which a bootstrap records its inputs.
 * - `bare`: none, or only our disabled unit of a member that has left the cluster or never joined it.
 * - `marked`: the marker of this bootstrap, and no data.
 * - `started`: that marker and data.
 * - `other-bootstrap`: data, and the marker of a bootstrap with other inputs.
 * - `member`: data without a marker.
 * - `lost`: no data, but a unit that requires a WAL, so the member once had data.
 * - `unlinked`: our member runs, but its data was deleted.
 * - `foreign`: no data in our directory, but some other etcd.
 */
export interface Evidence {
  readonly member: string
  readonly kind:
    | 'bare'
    | 'marked'
    | 'started'
    | 'other-bootstrap'
    | 'member'
    | 'lost'
    | 'unlinked'
    | 'foreign'
  /** A clause that follows the member's name. */
  readonly clause: string
  /** Advice in one clause; absent if it depends on the other hosts. */
  readonly next?: string | undefined
  readonly advice?: Finding['advice'] | undefined
  /** Overrides the finding kind in `FINDING_KINDS` with a more specific one. */
  readonly findingKind?: KindWithoutAdvisedRun
}

/** The kind of the finding that reports each kind of evidence. */
export const FINDING_KINDS: Readonly<Record<Evidence['kind'], KindWithoutAdvisedRun>> = {
  bare: 'no-data',
  marked: 'prepared-without-data',
  started: 'data-of-this-bootstrap',
  'other-bootstrap': 'data-of-other-bootstrap',
  member: 'has-data',
  lost: 'log-missing',
  unlinked: 'log-deleted-while-running',
  foreign: 'other-etcd',
}

/** Checks whether a host has a disabled etcd-deploy unit and no data, as after its member was removed. */
export const hasRetiredUnit = (host: HostObserved): boolean =>
  managerOf(host) === 'etcd-deploy' && host.service.unitFileState === 'disabled' && !ourMemberHoldsData(host)

/**
 * Returns the desired layout with the data and WAL directories from a host's unit. Returns it unchanged if
 * etcd-deploy did not write that unit.
 */
export const layoutInUnit = (desired: Desired, host: HostObserved): Layout => {
  // Without `migrateLayout`, only our own unit is read. With all inputs unset, the unit's values apply.
  const present = presentMemberOn({}, host)
  if (present === undefined) return desired.layout
  const { isLogInWalDir, ...layout } = desired.layout
  return { ...layout, ...retainedDirectories({ ...desired, unsetInputs: RETAINED_INPUTS }, [present]) }
}

/** Classifies a member's host by its traces of etcd: data, marker, unit, processes and peer port. */
export const classifyHost = (desired: Desired, observed: Observed, member: Member): Evidence => {
  const host = hostOf(observed, member)
  const { dataDir } = desired.layout
  const marker = host.bootstrapMarker
  const hasOurMarker = marker !== undefined && sameMarker(marker, bootstrapMarker(desired))
  const evidence = (kind: Evidence['kind'], clause: string, next?: string): Evidence => ({
    member: member.name,
    kind,
    clause,
    next,
  })
  if (host.hasMemberData) {
    if (marker === undefined) return evidence('member', `holds the data of an etcd member in ${dataDir}`)
    if (hasOurMarker)
      return evidence('started', `holds data of this bootstrap, which was not finished, in ${dataDir}`)
    const markerInputs = describeMarker(marker)
    return evidence(
      'other-bootstrap',
      `holds data in ${dataDir} from an unfinished bootstrap that was started with ${markerInputs}`,
    )
  }
  const { process } = host
  const { foundLayout } = installationOn(host)
  // These directories were read from its unit, so its data cannot be elsewhere.
  if (foundLayout) {
    const clause = `has ${unitName(foundLayout)}, but no log in ${effectiveWalDir(foundLayout)}`
    return host.service.activeState === 'active'
      ? evidence('unlinked', `${clause}, although it runs`)
      : evidence('lost', clause)
  }
  if (
    process !== undefined &&
    !hasOurMarker &&
    usesRequestedDirectories(desired, member, runningSettings(host))
  ) {
    const service = `${desired.layout.serviceName}.service (pid ${process.pid})`
    return evidence(
      'unlinked',
      `runs ${service}, and its log in ${effectiveWalDir(desired.layout)} was deleted while it was running`,
    )
  }
  // Only the member list can confirm that the unit's member is gone. Otherwise its disk may just be missing.
  const { cluster } = observed
  const wasRemoved =
    hasRetiredUnit(host) && cluster !== undefined && !findListedMember(cluster, member.peerUrl)
  const lostWal = wasRemoved ? undefined : describeLostWal(desired, member, host)
  if (lostWal !== undefined) return evidence('lost', lostWal)
  const running = runningOtherEtcds(desired, member, host, hasOurMarker ? 'outside-service' : 'all')
  const otherEtcd =
    running.find(conflictsWithMember) ??
    (wasRemoved ? undefined : serviceWithDataElsewhere(desired, member, host, hasOurMarker)) ??
    unexplainedListener(desired, observed, member, host, hasOurMarker)
  if (otherEtcd !== undefined)
    return { ...evidence('foreign', otherEtcd.clause, otherEtcd.next), advice: otherEtcd.advice }
  if (hasOurMarker) return evidence('marked', 'was prepared for this bootstrap and holds no data')
  return evidence('bare', `holds no data in ${dataDir}`)
}

/**
 * Describes a member that has lost its WAL: its unit uses the requested directories and requires a WAL, and
 * neither the member nor a conflicting etcd runs. Call this only for a host without data.
 */
const describeLostWal = (desired: Desired, member: Member, host: HostObserved): string | undefined => {
  const { service, process } = host
  const text = service.unit?.text
  const settings = unitSettings(host)
  const others = runningOtherEtcds(desired, member, host, 'all').filter(conflictsWithMember)
  if (text === undefined || settings === undefined || process !== undefined || others.length > 0)
    return undefined
  if (!unitRequiresWal(text, desired.layout) || !usesRequestedDirectories(desired, member, settings))
    return undefined
  const lost = `has lost the log of its member, which was in ${effectiveWalDir(desired.layout)}`
  return service.startRefused === 'assert' ? `${lost}, so systemd refuses to start it` : lost
}

type UnexpectedEtcd = Pick<Evidence, 'clause' | 'next' | 'advice'>

const serviceWithDataElsewhere = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  hasOurMarker: boolean,
): UnexpectedEtcd | undefined => {
  const service = unitName(desired.layout)
  const describeDataDir = (): string => currentMemberOn(host)?.dataDir || 'its default directory'
  if (
    host.process !== undefined &&
    !(hasOurMarker && usesRequestedDirectories(desired, member, runningSettings(host)))
  ) {
    return {
      clause: `runs ${service} (pid ${host.process.pid}) with data in ${describeDataDir()}`,
      next: adviceOnSameServiceName(desired, member, host),
    }
  }
  const settings = unitSettings(host)
  if (settings !== undefined && !usesRequestedDirectories(desired, member, settings)) {
    return {
      clause: `has a unit ${service} that keeps its data in ${describeDataDir()}`,
      next: adviceOnSameServiceName(desired, member, host),
    }
  }
  return undefined
}

/**
 * Describes the stopped etcd installations (units, static pods and data) that conflict with a member on its
 * host. Any of them may be all that is left of the intended cluster. A caller can pass its own `findOthers`
 * to include running ones.
 */
export const stoppedEtcdEvidence = (
  desired: Desired,
  observed: Observed,
  member: Member,
  findOthers: typeof otherEtcdsBeforeBootstrap = stoppedOtherEtcds,
): Evidence | undefined => {
  const conflicts = findOthers(desired, member, hostOf(observed, member)).filter(conflictsWithMember)
  const [first] = conflicts
  const clause = conflicts.map((other) => other.clause).join('; and ')
  return first && { member: member.name, kind: 'foreign', next: first.next, clause }
}

/**
 * Reports a peer address that answers although nothing on the host listens there: an etcd in a container, or
 * another machine. Reports nothing while the member of this bootstrap is starting.
 */
const unexplainedListener = (
  { etcd }: Desired,
  { links }: Observed,
  { name, peerUrl }: Member,
  host: HostObserved,
  hasOurMarker: boolean,
): UnexpectedEtcd | undefined => {
  const link = links.find(({ to, outcome }) => to === name && outcome === 'reached')
  const hasListener = host.process !== undefined || host.listeners.some(({ port }) => port === etcd.peerPort)
  // Between two attempts of a member that keeps failing, the port opens and closes during the observation.
  const restarting = hasOurMarker && host.service.activeState === 'activating'
  if (link === undefined || hasListener || restarting) return undefined
  return {
    clause: `runs no etcd, but ${peerUrl} answers (asked from ${link.from})`,
    next: 'first find out which machine has that address (ip neigh on the host that asked), or choose another host or peer-port',
  }
}

/**
 * Checks whether a service's flags set the requested data and WAL directories. The same paths in variables or
 * a config file do not count: such a service is not ours, and may have lost its data.
 */
const usesRequestedDirectories = (
  desired: Desired,
  member: Member,
  settings: Settings | undefined,
): boolean => {
  if (settings === undefined) return false
  const wanted = memberFlags(desired, member)
  return ['data-dir', 'wal-dir'].every((flag) => {
    const { value = '', from } = settings.get(flag)
    const requested = wanted.find(({ name }) => name === flag)?.value ?? ''
    return (from === 'flag' || from === 'default') && value === requested
  })
}
