/**
 * Chooses the etcd cluster on the hosts that the inputs refer to, and finds its members' URLs and names. An
 * input that is set always takes precedence.
 */
import { urlHost, localAddress } from '../../cluster/addresses.js'
import type { Desired, Layout } from '../../cluster/desired.js'
import {
  bareHost,
  defaultMemberName,
  isIpAddress,
  type Member,
  originOf,
  portOf,
  hasPeerAddress,
  isPlainUrl,
} from '../../cluster/member.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { adoptedTlsDir, parentOf, type GivenPaths, DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { METRICS_PORT } from '../../etcd/flags/flags.js'
import { QUOTA_FLAG } from '../../etcd/settings/quota.js'
import { listensAt, resolveSettings } from '../../etcd/settings/settings.js'
import { startsContainer, startSettings } from '../../etcd/unit/found-start.js'
import { inputsFromUnit, settingsFromUnit } from '../../etcd/unit/read-unit.js'
import { type FailureFacts, listOfProblems, type ProblemList } from '../../failure.js'

/**
 * Returns the value of an etcd's `--quota-backend-bytes`, or 0 if it is not set. `quotaFor` turns that into
 * the quota in force.
 */
export const quotaOf = (etcd: EtcdCandidate): number => Number(startSettings(etcd)?.value(QUOTA_FLAG)) || 0

const urlsIn = (etcd: EtcdCandidate, flag: string): readonly URL[] =>
  (startSettings(etcd)?.urls(flag) ?? []).flatMap((url) =>
    /^https?:/.test(url) && URL.canParse(url) ? new URL(url) : [],
  )

/**
 * Returns the peer URLs that an etcd advertises. A member of ours keeps its first address in
 * `--initial-advertise-peer-urls` after a change of address, so its URL is then built from its client address
 * and peer port.
 */
const peerUrlsOfEtcd = (etcd: EtcdCandidate): readonly URL[] => {
  const advertised = urlsIn(etcd, 'initial-advertise-peer-urls')
  const settings =
    etcd.argv.length > 0 ? resolveSettings({ argv: etcd.argv }) : settingsFromUnit(etcd.unitText ?? '')
  const { hasOurTlsPaths, metricsPort, peerPort } = inputsFromUnit('', settings)
  const isOurs = etcd.serviceName !== undefined && hasOurTlsPaths && metricsPort !== undefined
  const movedUrl = `https://${clientUrls(etcd)[0]?.hostname}:${peerPort}`
  const hasMoved =
    isOurs && URL.canParse(movedUrl) && !advertised.some(({ href }) => listensAt(settings, href))
  return hasMoved ? [new URL(movedUrl)] : advertised
}

/** Returns the client URLs that an etcd advertises. One that sets no URL at all has etcd's default. */
const clientUrls = (etcd: EtcdCandidate): readonly URL[] =>
  startSettings(etcd)?.urls('advertise-client-urls', 'listen-client-urls').length === 0
    ? [new URL('http://localhost:2379')]
    : urlsIn(etcd, 'advertise-client-urls')
const hostnameOf = ({ peerUrl }: Member): string => new URL(peerUrl).hostname
const matchesGivenPort = (urls: readonly URL[], port: number | undefined): boolean =>
  port === undefined || urls.some((url) => portOf(url) === port)
/** Checks whether `hosts` gives a member another name than the default for its address. */
const hasCustomName = ({ name, address }: Member): boolean => name !== defaultMemberName(address)

/**
 * Reads the cluster's layout from its units, which avoids a search of the hosts. Returns the layout of the
 * first unit that follows our conventions and has the inputs' ports; undefined if no unit follows them.
 * Returns `other`, which asks for a search, if none has those ports, or if a member without `name=` has
 * another name in its unit.
 */
export const layoutInUnits = (
  { layout, etcd }: Pick<Desired, 'layout' | 'etcd'>,
  units: readonly { readonly member: Member; readonly unit: string }[],
): Layout | 'other' | undefined => {
  const candidates = units.flatMap(({ member, unit }) => {
    const found = inputsFromUnit(unit)
    const { binDir, caDir, dataDir, walDir, serviceUser, hasOurTlsPaths } = found
    if (!hasOurTlsPaths || binDir === undefined || caDir === undefined) return []
    const paths = { binDir, caDir, dataDir: dataDir ?? layout.dataDir, walDir: walDir ?? '' }
    return {
      layout: { ...layout, ...paths, serviceUser },
      nameMatches: hasCustomName(member) || found.name === member.name,
      portsMatch:
        found.peerPort === etcd.peerPort &&
        found.clientPort === etcd.clientPort &&
        // The metrics port must be the default. A unit without one would get the default, which is safe only
        // at the default peer port: at another, the host may have a second cluster that uses it.
        (found.metricsPort === undefined
          ? etcd.peerPort === DEFAULT_PEER_PORT
          : found.metricsPort === METRICS_PORT),
    }
  })
  if (candidates.length === 0) return undefined
  if (!candidates.every(({ nameMatches }) => nameMatches)) return 'other'
  return candidates.find(({ portsMatch }) => portsMatch)?.layout ?? 'other'
}

export interface HostEtcds {
  readonly member: Member
  readonly etcds: readonly EtcdCandidate[]
  /** The host names that its etcds advertise, and that resolve to the member's address on its host. */
  readonly aliases?: readonly string[]
}

export type ClusterChoice =
  /** `etcds` has each host's member, if any. `sampleEtcd` is one of them, preferably a running one. */
  | {
      readonly kind: 'found'
      readonly etcds: readonly (EtcdCandidate | undefined)[]
      readonly sampleEtcd: EtcdCandidate
    }
  | { readonly kind: 'none' | 'several' | 'stopped'; readonly facts: FailureFacts }

/**
 * Chooses each host's etcd among those that advertise its address in `hosts` or a name for it, and have the
 * given ports and service name. Of several clusters, it takes the one at peer port 2380, running or not.
 * Returns a failure if none or several remain, or if the cluster is stopped and `state` is `running`.
 */
export const chooseCluster = (
  hosts: readonly HostEtcds[],
  given: GivenPaths,
  state: 'running' | 'running or stopped' = 'running',
): ClusterChoice => {
  if (hosts.every(({ etcds }) => etcds.length === 0)) {
    const what = 'no cluster was found on these hosts'
    const why = 'no systemd service or container runs etcd'
    return { kind: 'none', facts: { what, why, next: 'to create the cluster, run the deploy operation' } }
  }
  const matching = filterEtcds(
    hosts,
    (etcd, host) => advertisesHost(etcd, host) && hasGivenServiceAndPorts(etcd, given),
  )
  const ports = new Set(matching.flatMap(({ etcds }) => etcds.map(peerPortOf)))
  if (ports.size === 0) {
    const what = 'no etcd on the hosts matches the inputs'
    const advertisesWildcard = hosts.some(({ etcds }) =>
      etcds.flatMap(advertisedHostnames).includes('0.0.0.0'),
    )
    const next = advertisesWildcard
      ? "an etcd that advertises 0.0.0.0 needs its host's address in advertise-client-urls and initial-advertise-peer-urls, and a restart; list that address in hosts"
      : 'list the addresses that the members advertise in hosts, as ADDRESS ssh=HOST if the login is elsewhere, and check service-name, client-port and peer-port if they are set'
    return { kind: 'none', facts: { what, next, ...describeHosts(hosts) } }
  }
  const chosen = filterEtcds(matching, (etcd) => ports.size === 1 || peerPortOf(etcd) === DEFAULT_PEER_PORT)
  const running = filterEtcds(chosen, (etcd) => etcd.running !== undefined)
  if (chosen.every(({ etcds }) => etcds.length === 0) || running.some(({ etcds }) => etcds.length > 1)) {
    const what = 'the hosts have several etcd clusters'
    const next = 'choose one with peer-port, client-port or service-name'
    return { kind: 'several', facts: { what, next, ...describeHosts(matching) } }
  }
  const [sampleEtcd] = [...running, ...(state === 'running' ? [] : chosen)].flatMap(({ etcds }) => etcds)
  if (sampleEtcd === undefined) {
    const areServices = chosen.every(({ etcds }) => etcds.every(({ serviceName }) => serviceName))
    const next = `start its members${areServices ? ' (the deploy operation does that)' : ''}, or check their logs if they do not stay up`
    return { kind: 'stopped', facts: { what: 'the cluster is stopped', next, ...describeHosts(chosen) } }
  }
  const etcds = chosen.map((host, index) => running[index]?.etcds[0] ?? host.etcds[0])
  return { kind: 'found', sampleEtcd, etcds }
}

/**
 * Chooses the cluster that a deploy would collide with if no etcd has the given ports: its services have the
 * requested name or one of the requested ports. The given ports are then a change to that cluster, and must
 * not hide it. Returns undefined if there is none.
 */
export const chooseClusterAtOtherPorts = (
  hosts: readonly HostEtcds[],
  { clientPort, peerPort, ...given }: GivenPaths,
  { layout, etcd: requested }: Pick<Desired, 'layout' | 'etcd'>,
): ClusterChoice | undefined => {
  if ((clientPort ?? peerPort) === undefined) return undefined
  const collides = (etcd: EtcdCandidate): boolean =>
    etcd.serviceName === layout.serviceName ||
    peerPortOf(etcd) === requested.peerPort ||
    matchesGivenPort(clientUrls(etcd), requested.clientPort)
  const services = filterEtcds(
    hosts,
    (etcd) => etcd.serviceName !== undefined && !startsContainer(etcd) && collides(etcd),
  )
  const choice = chooseCluster(services, given, 'running or stopped')
  const isInUse = choice.kind === 'found' && choice.etcds.some((etcd) => etcd?.running ?? etcd?.enabled)
  return isInUse ? choice : undefined
}

/** Keeps on each host only the etcds that pass `keep`. Hosts without any stay in the list. */
const filterEtcds = (hosts: readonly HostEtcds[], keep: (etcd: EtcdCandidate, host: HostEtcds) => boolean) =>
  hosts.map((host) => ({ ...host, etcds: host.etcds.filter((etcd) => keep(etcd, host)) }))

/** Returns the port of an etcd's first peer URL, or 2380. It tells the etcds of one host apart. */
export const peerPortOf = (etcd: EtcdCandidate): number => portOf(peerUrlsOfEtcd(etcd)[0] ?? DEFAULT_PEER_URL)

const advertisedHostnames = (etcd: EtcdCandidate): readonly string[] =>
  [...peerUrlsOfEtcd(etcd), ...clientUrls(etcd)].map(({ hostname }) => hostname)

const advertisesHost = (etcd: EtcdCandidate, { member, aliases = [] }: HostEtcds): boolean =>
  advertisedHostnames(etcd).some(
    (hostname) =>
      hostname === hostnameOf(member) || hostname === urlHost(member.address) || aliases.includes(hostname),
  )

/** Returns the names that may be aliases of a member's IP address; none if an etcd advertises that itself. */
export const possibleAliases = (host: HostEtcds): readonly string[] =>
  !isIpAddress(host.member.address) || host.etcds.some((etcd) => advertisesHost(etcd, host))
    ? []
    : [...new Set(host.etcds.flatMap(advertisedHostnames))].filter(
        (hostname) => !isIpAddress(bareHost(hostname)) && !LOCAL_HOSTNAMES.includes(hostname),
      )

/**
 * Checks whether `hosts` probably refers to a running cluster, but by addresses that it does not advertise.
 * That is so if an etcd has the given service name and ports, and advertises only host names or, on a single
 * host, loopback.
 */
export const seemsMisaddressed = (
  hosts: readonly HostEtcds[],
  given: GivenPaths,
  peerPort: number,
): boolean =>
  hosts
    .flatMap(({ etcds }) => etcds)
    .filter((etcd) => etcd.running && hasGivenServiceAndPorts(etcd, given) && peerPortOf(etcd) === peerPort)
    .map(advertisedHostnames)
    .some(
      (hostnames) =>
        hostnames.length > 0 &&
        hostnames.every((name) =>
          LOCAL_HOSTNAMES.includes(name) ? hosts.length === 1 : !isIpAddress(bareHost(name)),
        ),
    )

const hasGivenServiceAndPorts = (etcd: EtcdCandidate, given: GivenPaths): boolean =>
  matchesGivenPort(peerUrlsOfEtcd(etcd), given.peerPort) &&
  matchesGivenPort(clientUrls(etcd), given.clientPort) &&
  (given.serviceName === undefined || given.serviceName === etcd.serviceName)

const describeHosts = (hosts: readonly HostEtcds[]): ProblemList =>
  listOfProblems(
    filterEtcds(hosts, (etcd) => startSettings(etcd) !== undefined).map(({ member, etcds }) => {
      const names = etcds.map(
        (etcd) =>
          `${etcd.owner} at ${[...peerUrlsOfEtcd(etcd), ...clientUrls(etcd)].map((url) => originOf(url))[0] ?? 'localhost'}`,
      )
      return {
        where: member.name,
        what: [...new Set(names)].join(', ') || 'no systemd service or container has an etcd',
      }
    }),
  )

const LOCAL_HOSTNAMES = ['0.0.0.0', '[::]', '127.0.0.1', 'localhost']

/**
 * Returns a member with the client and peer URL that its etcd advertises. If there is no such URL, or the
 * client URL is local, it uses the member's address with the scheme and port of `sampleEtcd`, another etcd.
 */
export const withAdvertisedUrls = (
  member: Member,
  etcd: EtcdCandidate | undefined,
  sampleEtcd: EtcdCandidate,
): Member => {
  const hostname = hostnameOf(member)
  // `member.peer` is a separate address for peers (`peer=` in `hosts`).
  const clientHost = member.peer === undefined ? hostname : urlHost(member.address)
  const atAddress = (url: URL | undefined, at = hostname) => url && originOf(url, at)
  const pickUrl = (urls: readonly URL[], at = hostname) => {
    const url = urls.find((one) => one.hostname === at) ?? urls[0]
    return url && originOf(url)
  }
  const clients = (etcd ? clientUrls(etcd) : []).filter((url) => !LOCAL_HOSTNAMES.includes(url.hostname))
  const clientUrl =
    pickUrl(clients, clientHost) ?? atAddress(clientUrls(sampleEtcd)[0], clientHost) ?? member.clientUrl
  const peerUrl = etcd
    ? (pickUrl(peerUrlsOfEtcd(etcd)) ?? atAddress(peerUrlsOfEtcd(sampleEtcd)[0]) ?? DEFAULT_PEER_URL)
    : originOf(peerUrlsOfEtcd(sampleEtcd)[0] ?? new URL(DEFAULT_PEER_URL), hostname)
  return { ...member, clientUrl, peerUrl }
}

/** Checks whether a URL has a loopback or wildcard address, so that no other host can use it. */
export const isLocalUrl = (url: string): boolean =>
  URL.canParse(url) && LOCAL_HOSTNAMES.includes(new URL(url).hostname)

/**
 * Replaces a loopback or wildcard peer URL, such as etcd's default, with one at the host of the client URL,
 * so that other hosts can reach it. The URL stays if the member has another tool's certificate, which may not
 * cover that host.
 */
export const withReachablePeerUrl = (member: Member, etcd: EtcdCandidate): Member => {
  const certificate = startSettings(etcd)?.value('peer-cert-file') ?? ''
  const hasOurCertificate = parentOf(certificate) === adoptedTlsDir(etcd.serviceName ?? '')
  const mayMove = isPlainUrl(member.peerUrl) || hasOurCertificate
  return mayMove && isLocalUrl(member.peerUrl) && !isLocalUrl(member.clientUrl)
    ? { ...member, peerUrl: originOf(new URL(member.peerUrl), new URL(member.clientUrl).hostname) }
    : member
}

/** The peer URL of an etcd that sets none (server/embed/config.go). */
const DEFAULT_PEER_URL = 'http://localhost:2380'

/** Returns the member's plain HTTP metrics URL, if it has one and runs in its host's network. */
export const metricsUrlOf = (member: Member, etcd: EtcdCandidate): string | undefined => {
  if (!etcd.running?.hasHostNetwork) return undefined
  const urls = urlsIn(etcd, 'listen-metrics-urls').filter(({ protocol }) => protocol === 'http:')
  const local = urls.find(({ hostname }) => LOCAL_HOSTNAMES.includes(hostname))
  if (local) return `http://127.0.0.1:${portOf(local)}`
  const own = urls.find(({ hostname }) => bareHost(hostname) === localAddress(member))
  return own && originOf(own)
}

/**
 * Returns the members renamed as in the member list, except those that `hosts` names. None is renamed if two
 * would share a name. Each `address` becomes the host of the client URL, where the client port is probed.
 */
export const withListedNames = (
  members: readonly Member[],
  listed: readonly MemberListed[],
): readonly Member[] => {
  const names = members.map((member) => {
    const name = listed.find((row) => hasPeerAddress(row, member.peerUrl))?.name ?? ''
    return hasCustomName(member) || !/^[\w.:@-]{1,253}$/.test(name) ? member.name : name
  })
  return members.map((member, index) => ({
    ...member,
    name: new Set(names).size === names.length ? names[index]! : member.name,
    address: bareHost(new URL(member.clientUrl).hostname),
  }))
}

/**
 * Returns a line for each member that only `hosts` or only the member list has. The scheme does not count: an
 * interrupted change to TLS may leave a member listed with the other one, and it still serves.
 */
export const listMismatches = (
  members: readonly Member[],
  listed: readonly MemberListed[],
): readonly string[] => [
  ...members
    .filter(({ peerUrl }) => !listed.some((row) => hasPeerAddress(row, peerUrl)))
    .map(({ name, peerUrl }) => `${name} (${peerUrl}) is not in the member list`),
  ...listed
    .filter((row) => !members.some(({ peerUrl }) => hasPeerAddress(row, peerUrl)))
    .map(({ id, name, peerUrls }) => `${name || id} (${peerUrls.join(', ')}) is not in hosts`),
]
