/** Decides which etcd on the hosts is meant, and where its members live. A given input always wins. */
import type { MemberListed } from '../../cluster/answers.js'
import type { Desired, Layout } from '../../cluster/desired.js'
import {
  bareHost,
  defaultMemberName,
  type Member,
  originOf,
  portOf,
  hasPeerUrl,
} from '../../cluster/member.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import type { GivenPlaces } from '../../cluster/places.js'
import { METRICS_PORT } from '../../etcd/flags.js'
import { startSettings } from '../../etcd/found-start.js'
import { QUOTA_FLAG } from '../../etcd/quota.js'
import { inputsFromUnit, settingsIn } from '../../etcd/read-unit.js'
import { listensAt, resolveSettings } from '../../etcd/settings.js'
import type { FailureFacts } from '../../failure.js'

export const USUAL_PEER_PORT = 2380

/**
 * Returns the value of an etcd's `--quota-backend-bytes`, or 0 if it is not set. `quotaFor` turns that into
 * the quota in force.
 */
export const quotaOf = (etcd: EtcdCandidate): number => Number(startSettings(etcd)?.value(QUOTA_FLAG)) || 0

/** Returns the HTTP and HTTPS URLs in a setting of an etcd. */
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
    etcd.argv.length > 0 ? resolveSettings({ argv: etcd.argv }) : settingsIn(etcd.unitText ?? '')
  const { hasOurNames, metricsPort, peerPort } = inputsFromUnit('', settings)
  const isOurs = etcd.serviceName !== undefined && hasOurNames && metricsPort !== undefined
  const moved = `https://${clientUrls(etcd)[0]?.hostname}:${peerPort}`
  const hasMoved = isOurs && URL.canParse(moved) && !advertised.some(({ href }) => listensAt(settings, href))
  return hasMoved ? [new URL(moved)] : advertised
}

const clientUrls = (etcd: EtcdCandidate) => urlsIn(etcd, 'advertise-client-urls')
const hostnameOf = ({ peerUrl }: Member): string => new URL(peerUrl).hostname
/** Checks whether one of the URLs has this port; true if no port is given. */
const matchesGivenPort = (urls: readonly URL[], port: number | undefined): boolean =>
  port === undefined || urls.some((url) => portOf(url) === port)
/** Checks whether `hosts` gives a member another name than the default for its address. */
const hasOwnName = ({ name, address }: Member): boolean => name !== defaultMemberName(address)

/**
 * Returns the layout of the first unit that is written like ours and has the inputs' ports; undefined if none
 * is written like ours. Returns `other`, so that the hosts are searched, if none has the ports, or a member's
 * default name differs.
 */
export const layoutInUnits = (
  { layout, etcd }: Pick<Desired, 'layout' | 'etcd'>,
  units: readonly { readonly member: Member; readonly unit: string }[],
): Layout | 'other' | undefined => {
  const described = units.flatMap(({ member, unit }) => {
    const { binDir, caDir, dataDir, walDir, hasOurNames, serviceUser, ...found } = inputsFromUnit(unit)
    if (!hasOurNames || binDir === undefined || caDir === undefined) return []
    return {
      layout: {
        ...layout,
        binDir,
        caDir,
        dataDir: dataDir ?? layout.dataDir,
        walDir: walDir ?? '',
        serviceUser,
      },
      hasName: hasOwnName(member) || found.name === member.name,
      hasPorts:
        found.peerPort === etcd.peerPort &&
        found.clientPort === etcd.clientPort &&
        // The usual metrics port would be that of the host's first cluster.
        (found.metricsPort === undefined
          ? etcd.peerPort === USUAL_PEER_PORT
          : found.metricsPort === METRICS_PORT),
    }
  })
  if (described.length === 0) return undefined
  if (!described.every(({ hasName }) => hasName)) return 'other'
  return described.find(({ hasPorts }) => hasPorts)?.layout ?? 'other'
}

export interface HostEtcds {
  readonly member: Member
  readonly etcds: readonly EtcdCandidate[]
}

export type Choice =
  /** `etcds` has the member of each host, if it has one. `model` is one that runs, if any does. */
  | {
      readonly kind: 'found'
      readonly etcds: readonly (EtcdCandidate | undefined)[]
      readonly model: EtcdCandidate
    }
  | { readonly kind: 'none' | 'several' | 'stopped'; readonly facts: FailureFacts }

/**
 * Chooses each host's etcd among those that advertise its address in `hosts`, and have the given ports and
 * service name. Of several clusters, it takes the one at peer port 2380, running or not. Returns a failure if
 * none or several remain, or if the cluster is stopped and `state` asks for a running one.
 */
export const chooseCluster = (
  hosts: readonly HostEtcds[],
  given: GivenPlaces,
  state: 'running' | 'running or stopped' = 'running',
): Choice => {
  const fitting = filterEtcds(hosts, (etcd, member) => fitsInputs(etcd, member, given))
  const ports = new Set(fitting.flatMap(({ etcds }) => etcds.map(peerPortOf)))
  if (ports.size === 0) {
    const what = 'no etcd on the hosts matches the inputs'
    const next =
      'list the addresses that the members advertise in hosts, and check service-name, client-port and peer-port if they are set'
    return { kind: 'none', facts: { what, next, each: describeHosts(hosts) } }
  }
  const meant = filterEtcds(fitting, (etcd) => ports.size === 1 || peerPortOf(etcd) === USUAL_PEER_PORT)
  const running = filterEtcds(meant, (etcd) => etcd.running !== undefined)
  if (meant.every(({ etcds }) => etcds.length === 0) || running.some(({ etcds }) => etcds.length > 1)) {
    const what = 'the hosts have several etcd clusters'
    const next = 'choose one with peer-port, client-port or service-name'
    return { kind: 'several', facts: { what, next, each: describeHosts(fitting) } }
  }
  const [model] = [...running, ...(state === 'running' ? [] : meant)].flatMap(({ etcds }) => etcds)
  if (model === undefined) {
    const areServices = meant.every(({ etcds }) => etcds.every(({ serviceName }) => serviceName))
    const next = `start its members${areServices ? ' (operation deploy does that)' : ''}, or look at their logs if they do not stay up`
    return { kind: 'stopped', facts: { what: 'the cluster is stopped', next, each: describeHosts(meant) } }
  }
  return {
    kind: 'found',
    model,
    etcds: meant.map(({ etcds }, index) => running[index]?.etcds[0] ?? etcds[0]),
  }
}

/** Keeps on each host only the etcds that pass `keep`. Hosts without any stay in the list. */
const filterEtcds = (hosts: readonly HostEtcds[], keep: (etcd: EtcdCandidate, member: Member) => boolean) =>
  hosts.map(({ member, etcds }) => ({ member, etcds: etcds.filter((etcd) => keep(etcd, member)) }))

/** Returns the port of an etcd's first peer URL, or 2380. It tells the etcds of one host apart. */
export const peerPortOf = (etcd: EtcdCandidate): number => portOf(peerUrlsOfEtcd(etcd)[0] ?? DEFAULT_PEER_URL)

/**
 * Checks whether an etcd advertises the member's address, and has the ports and the service name that are
 * given.
 */
const fitsInputs = (etcd: EtcdCandidate, member: Member, given: GivenPlaces): boolean =>
  [...peerUrlsOfEtcd(etcd), ...clientUrls(etcd)].some(({ hostname }) => hostname === hostnameOf(member)) &&
  matchesGivenPort(peerUrlsOfEtcd(etcd), given.peerPort) &&
  matchesGivenPort(clientUrls(etcd), given.clientPort) &&
  (given.serviceName === undefined || given.serviceName === etcd.serviceName)

/** Returns a line for each host that names its etcds. */
const describeHosts = (hosts: readonly HostEtcds[]): readonly string[] =>
  filterEtcds(hosts, (etcd) => startSettings(etcd) !== undefined).map(({ member, etcds }) => {
    const names = etcds.map(
      (etcd) => `${etcd.owner} at ${peerUrlsOfEtcd(etcd).map((url) => originOf(url))[0] ?? 'localhost'}`,
    )
    return `${member.name}: ${[...new Set(names)].join(', ') || 'no systemd service or container has an etcd'}`
  })

const LOCAL_HOSTNAMES = ['0.0.0.0', '[::]', '127.0.0.1', 'localhost']

/**
 * Returns a member with the client and peer URL that its etcd advertises. Without such a URL, or for a local
 * client URL, it gets its own address with the scheme and port of `model`, another etcd.
 */
export const withAdvertisedUrls = (
  member: Member,
  etcd: EtcdCandidate | undefined,
  model: EtcdCandidate,
): Member => {
  const hostname = hostnameOf(member)
  const atAddress = (url: URL | undefined) => url && originOf(url, hostname)
  const best = (urls: readonly URL[]) => {
    const url = urls.find((one) => one.hostname === hostname) ?? urls[0]
    return url && originOf(url)
  }
  const clients = (etcd ? clientUrls(etcd) : []).filter((url) => !LOCAL_HOSTNAMES.includes(url.hostname))
  const clientUrl = best(clients) ?? atAddress(clientUrls(model)[0]) ?? member.clientUrl
  const peerUrl =
    best(etcd ? peerUrlsOfEtcd(etcd) : []) ?? atAddress(peerUrlsOfEtcd(model)[0]) ?? DEFAULT_PEER_URL
  return { ...member, clientUrl, peerUrl }
}

/** The peer URL of an etcd that sets none (server/embed/config.go). */
const DEFAULT_PEER_URL = 'http://localhost:2380'

/** Returns the member's plain HTTP metrics URL, if it has one and runs in its host's network. */
export const metricsUrlOf = (member: Member, etcd: EtcdCandidate): string | undefined => {
  if (!etcd.running?.hasHostNetwork) return undefined
  const urls = urlsIn(etcd, 'listen-metrics-urls').filter(({ protocol }) => protocol === 'http:')
  const local = urls.find(({ hostname }) => LOCAL_HOSTNAMES.includes(hostname))
  if (local) return `http://127.0.0.1:${portOf(local)}`
  const own = urls.find(({ hostname }) => bareHost(hostname) === member.address)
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
    const name = listed.find((row) => hasPeerUrl(row, member.peerUrl))?.name ?? ''
    return hasOwnName(member) || !/^[\w.:@-]{1,253}$/.test(name) ? member.name : name
  })
  return members.map((member, index) => ({
    ...member,
    name: new Set(names).size === names.length ? names[index]! : member.name,
    address: bareHost(new URL(member.clientUrl).hostname),
  }))
}

/** Returns a line for each member that only `hosts` or only the member list has. */
export const listMismatches = (
  members: readonly Member[],
  listed: readonly MemberListed[],
): readonly string[] => [
  ...members
    .filter(({ peerUrl }) => !listed.some((row) => hasPeerUrl(row, peerUrl)))
    .map(({ name, peerUrl }) => `${name} (${peerUrl}) is not in the member list`),
  ...listed
    .filter((row) => !members.some(({ peerUrl }) => hasPeerUrl(row, peerUrl)))
    .map(({ id, name, peerUrls }) => `${name || id} (${peerUrls.join(', ')}) is not in hosts`),
]
