// Takes the health readings that need root on each member's host: settings, certificates, journal and
// service.

import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import type { LockHolder } from '../../cluster/lock-holder.js'
import type { DiscoveredMember, MemberPems } from '../../cluster/paths.js'
import { withLayouts, type ResolvedSettings } from '../../cluster/request.js'
import { waitsForHook } from '../../cluster/roll/turn.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import { timeoutsInSettings } from '../../etcd/api/vital-signs.js'
import { compareWithSettings, servesClientsWithTls, misadvertisedUrls } from '../../etcd/settings/in-force.js'
import { quotaInSettings } from '../../etcd/settings/quota.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { listenersBesideMutualTls } from '../../etcd/settings/tls.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { errorClause } from '../../failure.js'
import { certificateDaysLeft } from '../../health/certificate-expiry.js'
import { unavailable, type MissingReading, readingOf, failedReading } from '../../health/reading.js'
import type { MemberReadings } from '../../health/readings.js'
import type { MemberStatusDetails } from '../../health/status.js'
import { lockFilePath } from '../../host/lock.js'
import type { RunFiles } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { turnMarkerPath } from '../../host/turn-marker.js'
import { renderMessage } from '../../message.js'
import { type InspectedHost, inspectMemberHost } from '../../observe/health/host-readings.js'
import { readMemberJournal } from '../../observe/health/journal.js'
import { riskySettings } from '../../plan/warnings/risks.js'
import {
  otherSettingWarnings,
  plainListenerWarnings,
  sandboxWarning,
  unverifiedAuthenticationWarning,
} from '../../plan/warnings/weak-settings.js'
import { locksToTake } from '../locate/sites.js'
import type { Run } from '../run.js'

export interface HostInspection {
  /** The readings for the health rules, in the order of the input `hosts`. */
  readonly members: readonly MemberReadings[]
  readonly certificates: readonly MemberPems[]
  /** etcd's own request timeout, in milliseconds. */
  readonly requestMs: number
  /** The extra columns of the `status` table, for the hosts that could be read. */
  readonly statusDetails: readonly MemberStatusDetails[]
  /** False if every host has reported that it has no record of an unfinished restore. */
  readonly mayBeRestoring: boolean
  /** Another run, which holds the lock on one of the hosts. */
  readonly lockHolder: LockHolder | undefined
}

/** The risky flags that lose data at the next restart or power loss. The others only expose a member. */
const LOSES_DATA = ['force-new-cluster', 'unsafe-no-fsync']

const runningWarnings = (
  desired: ResolvedSettings,
  host: InspectedHost,
  discovery: DiscoveredMember | undefined,
): Readonly<Record<'warnings' | 'advice', readonly string[]>> => {
  const [config, isInContainer] = [discovery?.config, discovery?.pems.isInContainer]
  const isOurs = isOurUnit(host.unitHeading)
  const settings = knownSettings(host, config)
  const { mismatches } = compareWithSettings({ settings, sockets: host.sockets, quotaBytes: undefined })
  const service = host.readings.service.ok ? host.readings.service.value : undefined
  const risks = riskySettings(withLayouts(desired), { ...host, config }, !isOurs)
  const openUrls = listenersBesideMutualTls(settings ?? [])
  const advice = [
    ...risks.flatMap(({ name, text }) => (LOSES_DATA.includes(name) ? [] : text)),
    ...(openUrls.length > 0 ? [] : plainListenerWarnings(settings ?? [], isInContainer)),
    ...otherSettingWarnings(settings ?? [], isInContainer).map(renderMessage),
    ...(host.isUnconfined ? [sandboxWarning(isOurs, settings)] : []),
  ]
  const warnings = [
    ...risks.flatMap(({ name, text }) => (LOSES_DATA.includes(name) ? text : [])),
    // A member opens some of its ports only at the end of its start.
    ...(service?.activeState === 'activating' ? [] : mismatches.map(({ problem }) => problem)),
    ...misadvertisedUrls(settings ?? []).map(
      (url) =>
        `it advertises ${url}, but serves only TLS on that port, so clients that use the member list fail; ${isOurs ? 'the deploy operation corrects the unit' : 'correct --advertise-client-urls, then restart it'}`,
    ),
    ...(openUrls.length > 0 ? [openListenerWarning(openUrls, !isOurs && !isInContainer)] : []),
    ...(service?.forcesNewClusterIn ? [forcedStartWarning(service.forcesNewClusterIn)] : []),
    ...(host.authRollbackTimer && desired.operation !== 'deploy'
      ? [unverifiedAuthenticationWarning(host.authRollbackTimer)]
      : []),
    // A marker file records that a run began a member's turn, such as its restart, and that the user's
    // `after-member` hook is still due. That is normal while the run holds the lock.
    ...(!host.lockHolder && host.turnMarkers.some(waitsForHook) ? [MAY_BE_DRAINED] : []),
  ]
  return { warnings, advice }
}

const MAY_BE_DRAINED =
  'it may still be drained, because after-member has not succeeded since an earlier run began its turn; repeat that run with the hook, or with the command true as after-member if the member is back in service'

const openListenerWarning = (urls: readonly string[], canSetTls: boolean): string =>
  `it requires client certificates, but also listens without TLS at ${urls.join(', ')}, where anyone who can connect needs no certificate; ${canSetTls ? 'once every client uses TLS, deploy with tls: only (docs/enable-tls.md)' : 'remove that listener from its settings, then restart it'}`

const forcedStartWarning = (source: string): string =>
  `its service sets force-new-cluster in ${source}, so its next start removes all other members; delete that setting and run ${shell`systemctl daemon-reload`}; if members are already missing, the deploy operation then adds them again`

const allMissing = (missing: MissingReading): MemberReadings => ({
  certificates: missing,
  settingRisks: missing,
  host: missing,
  journal: missing,
})

/** Returns the readings of a member for a check that does not inspect hosts. */
export const withoutHostReadings = (reason: string): MemberReadings => allMissing(unavailable(reason))

const filesOfOtherRuns = (desired: Desired, site: Site): RunFiles => ({
  lock: lockFilePath(locksToTake({ desired, sites: [site] })[0]!.serviceName),
  turn: turnMarkerPath(site.layout.serviceName, {}),
})

/** Inspects every member's host. Never rejects. */
export const inspectRunningMembers = async (
  { desired, startedAt, locks }: Run,
  sites: readonly Site[],
): Promise<HostInspection> => {
  const errors = new Map<string, string>()
  const replies = await Promise.all(
    sites.map((site) =>
      Promise.all([
        inspectMemberHost(site, locks.size === 0 ? filesOfOtherRuns(withLayouts(desired), site) : {}),
        readMemberJournal(site),
      ]).then(
        ([host, journal]) => ({
          ...host,
          journal,
          pems: site.discovery?.pems ?? host.pems,
          ...runningWarnings(desired, host, site.discovery),
          settings: knownSettings(host, site.discovery?.config),
        }),
        (error: unknown) => void errors.set(site.member, errorClause(error)),
      ),
    ),
  )
  const hosts = replies.filter((host) => host !== undefined)
  return {
    members: desired.members.map(({ name }): MemberReadings => {
      const host = hosts.find(({ member }) => member === name)
      if (host === undefined)
        return allMissing(failedReading(errors.get(name) ?? 'there is no login as root to the host'))
      return {
        certificates: { ok: true, value: host.pems },
        settings: host.settings,
        settingRisks:
          host.settings || host.warnings.length > 0
            ? readingOf(host.warnings)
            : unavailable('the settings of etcd could not be read'),
        settingAdvice: host.advice,
        host: { ok: true, value: host.readings },
        journal: host.journal,
        quota: quotaInSettings(host.settings),
        timeouts: host.settings && timeoutsInSettings(host.settings),
      }
    }),
    certificates: hosts.map(({ pems }) => pems),
    requestMs: requestTimeoutMs(desired, hosts),
    mayBeRestoring: errors.size > 0 || hosts.some(({ isRestoring }) => isRestoring),
    lockHolder: hosts.find(({ lockHolder }) => lockHolder)?.lockHolder,
    statusDetails: hosts.map(({ member, pems, settings }) => ({
      of: member,
      certificateDaysLeft: certificateDaysLeft([pems], startedAt),
      quota: quotaInSettings(settings),
      servesTls: servesClientsWithTls(settings ?? []),
    })),
  }
}
