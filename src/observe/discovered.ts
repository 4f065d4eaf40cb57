/**
 * Completes the facts of members that another tool installed, using what a search of their hosts found. A
 * member is adopted if etcd-deploy knows all of its paths and ports (its layout), and so can manage it.
 */
import { changedByChecksum, type ChecksumChanges } from '../cluster/facts/file-changes.js'
import type { AdoptedHost, HostObserved } from '../cluster/observed-host.js'
import { dataDirOnHost, unitName } from '../cluster/paths.js'
import type { Site } from '../host/site.js'
import { queryFreeSpace } from '../host/snapshot.js'

/** Checks whether a member's layout is known. Only then may root read the member's data. */
export const isLayoutKnown = ({ discovery }: Site): boolean =>
  discovery === undefined || discovery.layout !== undefined

/** Prefers recorded checksums over modification times to decide whether an adopted member's files changed. */
export const withChecksumChanges = (host: AdoptedHost, record: ChecksumChanges): AdoptedHost => {
  const { configChangedSince, ...adopted } = host.adopted
  const { ca, peerCa } = adopted.layout.adopted?.files ?? {}
  const isConfigChanged = record.get(host.configInUse) ?? configChangedSince
  return {
    ...host,
    adopted: { ...adopted, ...(isConfigChanged && { configChangedSince: true }) },
    caChangedSince: changedByChecksum(record, [ca?.path ?? '', peerCa?.path ?? '']) ?? host.caChangedSince,
  }
}

/**
 * Puts the unit, settings, quota, binaries and TLS files of an adopted member into its host's facts. The unit
 * is now the member's, so the facts that describe it as another etcd (`unitHolds`, `dormantEtcd`) go.
 */
export const withAdoptedFacts = (
  { stoppedUnitDataDirs, ...host }: HostObserved,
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
    otherStoppedEtcds: (host.otherStoppedEtcds ?? []).filter(({ name }) => name !== unitName(layout)),
  }
}

/**
 * Adds what the search found about a member whose layout is unknown: what runs it (`runBy`), unless a service
 * does, and its binaries, certificates, quota and free space, if the host has client tools. Throws Failure.
 */
export const withDiscoveredFacts = async (site: Site, facts: HostObserved): Promise<HostObserved> => {
  const { discovery } = site
  const host =
    discovery?.owner && discovery.serviceName === undefined
      ? { ...facts, container: discovery.owner, ...(discovery.isPod && { isPod: true }) }
      : facts
  if (typeof discovery?.toolsOrReason !== 'object') return host
  const { programs, tls } = discovery.toolsOrReason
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
