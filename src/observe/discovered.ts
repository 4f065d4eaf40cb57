/**
 * Completes the facts of members that another tool installed, using what a search of their hosts found. A
 * member is adopted if etcd-deploy knows all of its paths and ports (its layout), and so can manage it.
 */
import { changedByChecksum, type ChecksumChanges } from '../cluster/facts/file-changes.js'
import type { AdoptedHost, HostObserved } from '../cluster/observed-host.js'
import { caFilePaths, dataDirOnHost, unitName } from '../cluster/paths.js'
import { serviceSettings, type Settings } from '../etcd/settings/settings.js'
import { clientToolsOf } from '../host/as-member.js'
import type { FactsReply } from '../host/facts.js'
import type { Site } from '../host/site.js'
import { queryFreeSpace } from '../host/snapshot.js'

/** Checks whether a member's layout is known. Only then may root read the member's data. */
export const isLayoutKnown = ({ discovery }: Site): boolean =>
  discovery === undefined || discovery.layout !== undefined

/**
 * Updates whether an adopted member's config file and CA files have changed since its process started. The
 * checksums that an earlier run recorded take precedence over modification times.
 */
const withChecksumChanges = (host: AdoptedHost, checksumChanges: ChecksumChanges): AdoptedHost => {
  const { configChangedSince, ...adopted } = host.adopted
  const isConfigChanged = checksumChanges.get(host.configInUse) ?? configChangedSince
  return {
    ...host,
    adopted: { ...adopted, ...(isConfigChanged && { configChangedSince: true }) },
    caChangedSince: changedByChecksum(checksumChanges, caFilePaths(adopted.layout)) ?? host.caChangedSince,
  }
}

/**
 * Puts the unit, settings, quota, binaries and TLS files of an adopted member into its host's facts. Drops
 * the facts that describe the member's unit as another etcd: `stoppedUnitDataDirs` and its entry in
 * `otherStoppedEtcds`.
 */
export const withAdoptedFacts = (
  { stoppedUnitDataDirs, ...host }: HostObserved,
  { unitText, given: serviceVariables, caChangedSince, configInUse, ...facts }: AdoptedHost,
): HostObserved => {
  const { layout } = facts.adopted
  const quotaBytes = layout.adopted?.quotaBytes
  const releaseInBinDir = host.binaries.etcd?.version
  return {
    ...host,
    ...facts,
    ...(releaseInBinDir && { releaseInBinDir }),
    ...(quotaBytes && { quotaBytes }),
    service: { ...host.service, unit: { mode: '644', owner: 'root', text: unitText } },
    process: host.process && { ...host.process, caChangedSince },
    environment: { ...host.environment, given: serviceVariables },
    otherStoppedEtcds: (host.otherStoppedEtcds ?? []).filter(({ name }) => name !== unitName(layout)),
  }
}

/**
 * Adds what the search found about a member whose layout is unknown. Throws Failure.
 * - If no systemd service runs the member: the container or pod that does.
 * - If the host has client tools, such as etcdctl: the binaries, certificates, quota and free space.
 */
export const withDiscoveredFacts = async (site: Site, facts: HostObserved): Promise<HostObserved> => {
  const { discovery } = site
  const host =
    discovery?.owner && discovery.serviceName === undefined
      ? { ...facts, container: discovery.owner, ...(discovery.isPod && { isPod: true }) }
      : facts
  if (typeof discovery?.toolsOrReason !== 'object') return host
  const { programs, tls } = discovery.toolsOrReason
  const { ca, certificate } = discovery.pems
  const unversioned = { sha256: '-', version: '' }
  const file = (text: string) => tls && { path: '', mode: '', owner: '', text }
  return {
    ...host,
    hasMemberData: true,
    ...(discovery.quotaBytes ? { quotaBytes: discovery.quotaBytes } : {}),
    dataDir: { ...host.dataDir, availableBytes: await queryFreeSpace(site, dataDirOnHost(discovery)) },
    binaries: { etcdctl: unversioned, ...(programs.etcdutl !== '' && { etcdutl: unversioned }) },
    files: { ...host.files, ca: file(ca), serverCertificate: file(certificate) },
  }
}

/** Completes the facts of a host with what the search found there. Throws Failure. */
export const withDiscovery = async (
  site: Site,
  { host, checksumChanges }: Pick<FactsReply, 'host' | 'checksumChanges'>,
  adopted: AdoptedHost | undefined,
): Promise<HostObserved> =>
  adopted
    ? withAdoptedFacts(host, withChecksumChanges(adopted, checksumChanges))
    : withDiscoveredFacts(site, host)

/** Finds the adopted members whose host queries etcd with neither the server nor the peer certificate. */
export const membersWithOtherPair = (sites: readonly Site[]): readonly string[] =>
  sites.flatMap((site) => {
    const { files, clientPair } = site.layout.adopted ?? {}
    const pairCertificate = files && clientPair && files[`${clientPair}Certificate`].path
    return pairCertificate !== undefined && pairCertificate !== clientToolsOf(site)?.tls?.certificate
      ? site.member
      : []
  })

/** Returns a member's settings, with its config file from the facts, or else from the search. */
export const discoveredSettings = ({ discovery }: Site, host: HostObserved): Settings | undefined =>
  serviceSettings(host.adopted?.config ? host : { ...host, config: discovery?.config })
