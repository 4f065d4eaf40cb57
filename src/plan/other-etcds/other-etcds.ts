/** Classifies and describes the other etcds on a member's host, whether they run or not. */

import type { Desired } from '../../cluster/desired.js'
import type { DormantEtcdFact, ForeignEtcdFact, UnexplainedData } from '../../cluster/facts/etcds.js'
import { type Member, urlHostname, portOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { unitName, isWithin } from '../../cluster/paths.js'
import { metricsPorts } from '../../etcd/flags/flags.js'
import { type EtcdLocations, UNKNOWN_LOCATIONS, locationsOf } from '../../etcd/unit/found-start.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import type { AdvisedRun } from '../../failure.js'
import { currentMemberOn } from '../state/current-member.js'
import { adviceOnOtherEtcd, type OtherEtcdSituation, renameFirstAdvice } from './advice.js'

/**
 * The relation between an etcd that was found and the requested member.
 * - `member`: it has the member's peer or client address, so it is that member.
 * - `data`: their directories overlap.
 * - `ports`: their ports collide.
 * - `beside`: it is independent, like the events cluster of Kubernetes.
 */
export type Relation = 'member' | 'data' | 'ports' | 'beside'

/** etcd's default ports (server/embed/config.go). */
const DEFAULT_PORTS = { client: 2379, peer: 2380 }

/** Classifies an etcd by its URLs and directories. Unknown addresses count as etcd's default ports. */
export const relationOf = (desired: Desired, member: Member, places: EtcdLocations): Relation => {
  const { etcd, layout } = desired
  const urls = [...places.peerUrls, ...places.clientUrls]
  if (
    urls.some((url) =>
      [member.peerUrl, member.clientUrl].some((own) => hostWithPort(own) === hostWithPort(url)),
    )
  ) {
    return 'member'
  }
  const mine = [layout.dataDir, layout.walDir].filter((path) => path !== '')
  const theirs = [places.dataDir, places.walDir].filter((path) => path !== '')
  if (mine.some((path) => theirs.some((other) => isWithin(path, other) || isWithin(other, path))))
    return 'data'
  const ourPorts = [etcd.clientPort, etcd.peerPort, ...metricsPorts(etcd)]
  const theirPorts = [
    ...tcpPorts(places.peerUrls, DEFAULT_PORTS.peer),
    ...tcpPorts(places.clientUrls, DEFAULT_PORTS.client),
  ]
  return theirPorts.some((port) => ourPorts.includes(port)) ? 'ports' : 'beside'
}

/** A function that classifies an etcd. `owner` is the name of its unit or container. */
export type Classify = (desired: Desired, member: Member, places: EtcdLocations, owner: string) => Relation

/** The values of inputs that are not set. */
const INPUT_DEFAULTS = { clientPort: 2379, peerPort: 2380, serviceName: 'etcd' }

/**
 * Like `relationOf`, but an etcd at the member's address counts as that member even at other ports. That does
 * not apply if the inputs ask for a second cluster, with other ports or another service name than the
 * defaults. Nor does it apply to Kubernetes' events cluster, with "events" in its name or data directory.
 */
export const relationBeforeBootstrap: Classify = (desired, member, places, owner) => {
  const relation = relationOf(desired, member, places)
  const { clientPort, peerPort } = desired.etcd
  const hasCustomInputs =
    clientPort !== INPUT_DEFAULTS.clientPort ||
    peerPort !== INPUT_DEFAULTS.peerPort ||
    desired.layout.serviceName !== INPUT_DEFAULTS.serviceName
  if (relation !== 'beside' || hasCustomInputs || /events/i.test(`${owner} ${places.dataDir}`))
    return relation
  const ourHostname = urlHostname(member.peerUrl)
  return places.peerUrls.some((url) => urlHostname(url) === ourHostname) ? 'member' : relation
}

/** Returns `10.0.0.1:2380` for a URL of any scheme. */
const hostWithPort = (url: string): string => (URL.canParse(url) ? new URL(url).host.toLowerCase() : url)

/** Returns the ports of these URLs, or the standard port if they are unknown. */
const tcpPorts = (urls: readonly string[], standard: number): readonly number[] => {
  const tcp = urls.filter((url) => !url.startsWith('unix'))
  if (tcp.length === 0 || tcp.some((url) => !URL.canParse(url))) return [standard]
  return tcp.map(portOf)
}

/** An etcd on the host of a member that is not the one its service runs. */
export interface OtherEtcd {
  readonly relation: Relation
  /** True if it runs, or a process has its data open. */
  readonly inUse: boolean
  /** A clause that follows the member's name: "runs another etcd (pid 99) with data in /data/etcd3". */
  readonly clause: string
  /** Advice in one clause, from `adviceOnOtherEtcd`. */
  readonly next: string
  readonly advice?: AdvisedRun
  /** A short description: "etcd-events.service (pid 99), data in /var/lib/etcd-events". */
  readonly name: string
}

/** Checks whether the other etcd and the member cannot both run. */
export const conflictsWithMember = ({ relation }: OtherEtcd): boolean => relation !== 'beside'

type EtcdFacts = Pick<HostObserved, 'otherRunningEtcds' | 'otherStoppedEtcds' | 'foundData' | 'process'>

const DEFAULT_DIRECTORY = 'its default directory'

/**
 * Returns the etcds that run on the host outside the member's service (`strangers`), each classified and with
 * advice. `all` includes those inside it, for a host that this action has not set up.
 */
export const runningOtherEtcds = (
  desired: Desired,
  member: Member,
  host: EtcdFacts,
  which: 'all' | 'strangers' = 'strangers',
): readonly OtherEtcd[] =>
  (which === 'all' ? host.otherRunningEtcds : outsideOwnService(desired, host)).map((fact) =>
    describeRunningEtcd(desired, member, fact),
  )

/** Returns all etcds on a host, running or not, classified by `relationBeforeBootstrap`. */
export const otherEtcdsBeforeBootstrap = (
  desired: Desired,
  member: Member,
  host: EtcdFacts,
): readonly OtherEtcd[] => [
  ...host.otherRunningEtcds.map((fact) =>
    describeRunningEtcd(desired, member, fact, relationBeforeBootstrap),
  ),
  ...dormantOtherEtcds(desired, member, host, relationBeforeBootstrap),
]

/** Returns the etcds that do not run: units, static pods, containers, and data that none of them explains. */
export const dormantOtherEtcds = (
  desired: Desired,
  member: Member,
  host: EtcdFacts,
  classify: Classify = relationOf,
): readonly OtherEtcd[] => {
  const { otherRunningEtcds, otherStoppedEtcds = [], foundData = [] } = host
  const runningLocations = otherRunningEtcds.map((fact) => locationsOf(fact) ?? UNKNOWN_LOCATIONS)
  // Our own running service is among these facts if its unit is not one that an administrator wrote.
  const isOwnService = (name: string): boolean =>
    host.process !== undefined && name === unitName(desired.layout)
  const dormant = otherStoppedEtcds.flatMap((fact) => {
    const places = isOwnService(fact.name) ? undefined : locationsOf(fact)
    return places === undefined || isRunningStaticPod(fact, places, otherRunningEtcds, runningLocations)
      ? []
      : [{ fact, places }]
  })
  const knownDirs = new Set([
    ...runningLocations.flatMap(({ dataDir, walDir }) => [dataDir, walDir]),
    ...dormant.flatMap(({ fact, places }) => [...fact.dataIn, places.dataDir, places.walDir]),
  ])
  // Data has another path inside a container, so it is matched by the process that has it open.
  const isOpen = ({ holder }: UnexplainedData): boolean =>
    otherRunningEtcds.some(({ pid }) => pid === holder?.pid)
  return [
    ...dormant.map(({ fact, places }) => describeDormantEtcd(desired, member, fact, places, classify)),
    ...foundData
      .filter((fact) => !knownDirs.has(fact.dir) && !isOpen(fact))
      .map((fact) => describeOrphanData(desired, member, fact)),
  ]
}

const isRunningStaticPod = (
  { kind }: DormantEtcdFact,
  { dataDir, peerUrls }: EtcdLocations,
  facts: readonly ForeignEtcdFact[],
  live: readonly EtcdLocations[],
): boolean =>
  kind === 'manifest' &&
  live.some(
    (places, at) =>
      facts[at]?.container !== undefined &&
      (places.dataDir === dataDir || places.peerUrls.some((url) => peerUrls.includes(url))),
  )

const describeRunningEtcd = (
  desired: Desired,
  member: Member,
  fact: ForeignEtcdFact,
  classify: Classify = relationOf,
): OtherEtcd => {
  const places = locationsOf(fact) ?? UNKNOWN_LOCATIONS
  const { pid, unit, container, byHand } = fact
  const relation = classify(desired, member, places, container ?? unit)
  const where =
    container !== undefined
      ? ` in the container ${container}`
      : byHand === true
        ? `, started by hand in ${unit}`
        : unit === ''
          ? ''
          : ` in ${unit}`
  const data = `data in ${places.dataDir || DEFAULT_DIRECTORY}`
  const what = relation === 'member' ? "an etcd at this member's address" : 'another etcd'
  const advice = relation === 'member' && fact.hasOurUnit ? renameFirstAdvice(desired, places) : undefined
  return {
    relation,
    inUse: true,
    clause: `runs ${what} (pid ${pid}${where}) with ${data}${configFileClause(places)}`,
    next:
      adviceOnOtherEtcd(desired, {
        situation: runningSituation(relation, fact, places),
        locations: places,
        unit,
      }) +
      secondClusterAdvice(desired, member, places, relation) +
      (advice ? '; to rename it, first deploy the new service-name with its present ports' : ''),
    ...(advice && { advice }),
    name: `${container ?? (unit === '' || byHand === true ? 'an etcd' : unit)} (pid ${pid}), ${data}`,
  }
}

const secondClusterAdvice = (
  desired: Desired,
  member: Member,
  places: EtcdLocations,
  relation: Relation,
): string =>
  relation === 'member' && relationOf(desired, member, places) === 'beside'
    ? '; for a new cluster beside it, give that one a service-name, client-port and peer-port of its own'
    : ''

const runningSituation = (
  relation: Relation,
  { unit, container, byHand }: ForeignEtcdFact,
  { configFile }: EtcdLocations,
) => {
  if (relation === 'beside') return 'beside' as const
  if (relation === 'data') return 'data in use' as const
  if (relation === 'ports') return 'ports in use' as const
  if (container !== undefined) return 'member in a container' as const
  if (configFile !== '') return 'member by a file' as const
  return unit === '' || byHand === true || !unit.endsWith('.service')
    ? ('member by hand' as const)
    : ('member elsewhere' as const)
}

/** The name and situation of a stopped etcd that is not a systemd unit. */
const STOPPED_KINDS = {
  manifest: { what: 'static pod', situation: 'static pod at rest' },
  container: { what: 'container', situation: 'container at rest' },
} as const

/**
 * Classifies and describes a stopped unit, static pod or container, with advice. One that is disabled and has
 * no data may count as `beside` despite a conflict.
 */
const describeDormantEtcd = (
  desired: Desired,
  member: Member,
  fact: DormantEtcdFact,
  places: EtcdLocations,
  classify: Classify,
): OtherEtcd => {
  const { kind, name, state, enabled, dataIn } = fact
  const rawRelation = classify(desired, member, places, name)
  // For example, a package that was installed only for its etcdctl, and whose service was never started.
  const isUnused = rawRelation !== 'data' && (rawRelation !== 'member' || places.dataDir === '')
  // A member that has left leaves our unit behind, and the service may have been renamed since.
  const isHarmless = dataIn.length === 0 && !enabled && (isUnused || isOurUnit(fact.unitText ?? ''))
  const relation = isHarmless ? 'beside' : rawRelation
  const holds = dataIn.length > 0 ? `, which hold${dataIn.length === 1 ? 's' : ''} a member's data` : ''
  const data = `data in ${dataIn.join(' and ') || places.dataDir || DEFAULT_DIRECTORY}${holds}`
  const what =
    kind !== 'unit'
      ? `has the ${STOPPED_KINDS[kind].what} of an etcd (${name}), which is not running,`
      : `has ${relation === 'member' ? "the unit of an etcd at this member's address" : 'the unit of another etcd'} (${name}, ${state})`
  const situation =
    relation === 'beside'
      ? ('beside' as const)
      : kind !== 'unit'
        ? STOPPED_KINDS[kind].situation
        : dataIn.length > 0
          ? relation === 'member'
            ? ('member at rest' as const)
            : ('another at rest' as const)
          : ('unit alone' as const)
  return {
    relation,
    inUse: false,
    clause: `${what} with ${data}${configFileClause(places)}`,
    next:
      adviceOnOtherEtcd(desired, {
        situation,
        locations: { ...places, dataDir: dataIn[0] ?? places.dataDir },
        unit: name,
      }) + secondClusterAdvice(desired, member, places, relation),
    name: `${name}${state === '' ? '' : ` (${state})`}, data in ${places.dataDir || DEFAULT_DIRECTORY}`,
  }
}

const describeOrphanData = (
  desired: Desired,
  member: Member,
  { dir, holder }: UnexplainedData,
): OtherEtcd => {
  const places = { ...UNKNOWN_LOCATIONS, dataDir: dir }
  const relation = relationOf(desired, member, places)
  const who =
    holder === undefined ? '' : `, which ${holder.command || 'a process'} (pid ${holder.pid}) has open`
  return {
    relation,
    inUse: holder !== undefined,
    clause: `holds the data of an etcd member in ${dir}${ownerSuffix(dir)}${who}`,
    next: adviceOnOtherEtcd(desired, {
      situation: relation === 'beside' ? 'beside' : holder === undefined ? 'data alone' : 'data in use',
      locations: places,
      unit: '',
    }),
    name: `a member's data in ${dir}${ownerSuffix(dir)}`,
  }
}

const configFileClause = ({ configFile }: EtcdLocations): string =>
  configFile === '' ? '' : `, according to its config file ${configFile}`

/** Products that keep etcd data in well-known directories. */
const OWNERS: readonly (readonly [RegExp, string])[] = [
  [/^\/var\/lib\/rancher\//, "k3s' or RKE2's"],
  [/^\/var\/lib\/minikube\//, "minikube's"],
  [/^\/var\/lib\/k0s\//, "k0s'"],
  [/^\/var\/snap\//, "a snap's"],
  [/^\/var\/lib\/docker\//, "a container's"],
  [/^\/var\/lib\/origin\//, "OpenShift's"],
]

const ownerSuffix = (dir: string): string => {
  const owner = OWNERS.find(([pattern]) => pattern.test(dir))?.[1]
  return owner === undefined ? '' : ` (${owner})`
}

/**
 * Returns the etcd processes outside the member's service. One inside it is ours: systemd may have restarted
 * the member while the facts were collected.
 */
const outsideOwnService = (
  { layout }: Pick<Desired, 'layout'>,
  { otherRunningEtcds }: Pick<HostObserved, 'otherRunningEtcds'>,
): readonly ForeignEtcdFact[] => otherRunningEtcds.filter(({ unit }) => unit !== unitName(layout))

export const adviceOnMovedData = (desired: Desired, host: HostObserved): string =>
  adviceOnOtherEtcd(desired, {
    situation: 'moved',
    locations: currentMemberOn(host) ?? UNKNOWN_LOCATIONS,
    unit: unitName(desired.layout),
  })

export const adviceOnSameServiceName = (desired: Desired, member: Member, host: HostObserved): string => {
  const places = currentMemberOn(host) ?? UNKNOWN_LOCATIONS
  const relation = relationOf(desired, member, places)
  const isRunning = host.process !== undefined
  const unit = unitName(desired.layout)
  const SITUATIONS: Readonly<Record<typeof relation, OtherEtcdSituation>> = {
    member: 'moved',
    data: isRunning ? 'data in use' : 'another at rest',
    ports: isRunning ? 'ports in use' : 'another at rest',
    beside: 'name in use',
  }
  return adviceOnOtherEtcd(desired, { situation: SITUATIONS[relation], locations: places, unit })
}
