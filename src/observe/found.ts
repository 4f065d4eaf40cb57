/** Completes the facts of members that were found, with those that the facts script must not read as root. */
import type { AdoptedHost, HostObserved } from '../cluster/observed-host.js'
import { dataDirOnHost, unitName } from '../cluster/places.js'
import { queryFreeSpace } from '../host/snapshot.js'
import type { HostSession } from '../ssh/port.js'

/** Checks whether root may read the data of a host's member, which needs its layout (see `layoutOn`). */
export const hasLayout = ({ places }: HostSession): boolean =>
  places === undefined || places.layout !== undefined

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
export const withFoundFacts = async (session: HostSession, seen: HostObserved): Promise<HostObserved> => {
  const { places } = session
  const host = places?.owner && places.serviceName === undefined ? { ...seen, runBy: places.owner } : seen
  if (typeof places?.toolkit !== 'object') return host
  const { programs, tls } = places.toolkit
  const unversioned = { sha256: '-', version: '' }
  const file = (text: string) => tls && { path: '', mode: '', owner: '', text }
  return {
    ...host,
    hasMemberData: true,
    ...(places.quotaBytes ? { quotaBytes: places.quotaBytes } : {}),
    dataDir: { ...host.dataDir, availableBytes: await queryFreeSpace(session, dataDirOnHost(places)) },
    binaries: { etcdctl: unversioned, ...(programs.etcdutl !== '' && { etcdutl: unversioned }) },
    files: { ...host.files, ca: file(places.pems.ca), serverCertificate: file(places.pems.certificate) },
  }
}
