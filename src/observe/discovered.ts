/** Completes the facts of members that were found, with those that the facts script must not read as root. */
import type { AdoptedHost, HostObserved } from '../cluster/observed-host.js'
import { dataDirOnHost, unitName } from '../cluster/places.js'
import type { Site } from '../host/site.js'
import { queryFreeSpace } from '../host/snapshot.js'

/** Checks whether root may read the data of a host's member, which needs to know its whole layout. */
export const hasLayout = ({ discovery }: Site): boolean =>
  discovery === undefined || discovery.layout !== undefined

/** Adds the unit, programs and TLS files of an adopted member. */
export const withAdoptedFacts = (
  { unitHolds, ...host }: HostObserved,
  { unitText, given, caChangedSince, ...facts }: AdoptedHost,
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

/** Adds what the places of a member without a layout show. */
export const withFoundFacts = async (site: Site, seen: HostObserved): Promise<HostObserved> => {
  const { discovery } = site
  const host =
    discovery?.owner && discovery.serviceName === undefined ? { ...seen, runBy: discovery.owner } : seen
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
