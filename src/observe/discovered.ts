/** Completes the facts of members that were found, with those that the facts script must not read as root. */
import { changedByRecord, type RecordedChanges } from '../cluster/facts/file-changes.js'
import type { AdoptedHost, HostObserved } from '../cluster/observed-host.js'
import { dataDirOnHost, unitName } from '../cluster/paths.js'
import type { Site } from '../host/site.js'
import { queryFreeSpace } from '../host/snapshot.js'

/**
 * Checks whether a member's whole layout is known: it is this action's own, or a search of the host has
 * worked it out. Only then may root read the member's data.
 */
export const hasLayout = ({ discovery }: Site): boolean =>
  discovery === undefined || discovery.layout !== undefined

/** Replaces what the times of an adopted member's files suggest with what their checksums show, if known. */
export const withRecordedChanges = (host: AdoptedHost, record: RecordedChanges): AdoptedHost => {
  const { configChangedSince, ...adopted } = host.adopted
  const { ca, peerCa } = adopted.layout.adopted?.files ?? {}
  const isConfigChanged = record.get(host.configInUse) ?? configChangedSince
  return {
    ...host,
    adopted: { ...adopted, ...(isConfigChanged && { configChangedSince: true }) },
    caChangedSince: changedByRecord(record, [ca?.path ?? '', peerCa?.path ?? '']) ?? host.caChangedSince,
  }
}

/**
 * Puts the unit, settings, quota, binaries and TLS files of an adopted member into its host's facts. Drops
 * `unitHolds`, and removes that unit from `dormantEtcd`.
 */
export const withAdoptedFacts = (
  { unitHolds, ...host }: HostObserved,
  { unitText, given, caChangedSince, configInUse, ...facts }: AdoptedHost,
): HostObserved => {
  const { layout } = facts.adopted
  const quotaBytes = layout.adopted?.quotaBytes
  return {
    ...host,
    ...facts,
    ...(quotaBytes && { quotaBytes }),
    service: { ...host.service, unit: { mode: '644', owner: 'root', text: unitText } },
    process: host.process && { ...host.process, caChangedSince },
    environment: { ...host.environment, given },
    dormantEtcd: (host.dormantEtcd ?? []).filter(({ name }) => name !== unitName(layout)),
  }
}

/**
 * Adds what a search has shown of a member whose layout is unknown: who runs it, unless a service does. With
 * a toolkit, also sets `hasMemberData`, tools, certificates and quota, and asks the host for its free space,
 * which may throw Failure.
 */
export const withDiscoveredFacts = async (site: Site, seen: HostObserved): Promise<HostObserved> => {
  const { discovery } = site
  const host =
    discovery?.owner && discovery.serviceName === undefined
      ? { ...seen, runBy: discovery.owner, ...(discovery.isPod && { isPod: true }) }
      : seen
  if (typeof discovery?.toolkit !== 'object') return host
  const { programs, tls } = discovery.toolkit
  const unversioned = { sha256: '-', version: '' }
  const file = (text: string) => tls && { path: '', mode: '', owner: '', text }
  return {
    ...host,
    hasMemberData: true,
    ...(discovery.quotaBytes ? { quotaBytes: discovery.quotaBytes } : {}),
    dataDir: { ...host.dataDir, availableBytes: await queryFreeSpace(site, dataDirOnHost(discovery)) },
    binaries: { etcdctl: unversioned, ...(programs.etcdutl !== '' && { etcdutl: unversioned }) },
    files: {
      ...host.files,
      ca: file(discovery.pems.ca),
      serverCertificate: file(discovery.pems.certificate),
    },
  }
}
