/** Classifies and describes other etcds on a member's host, running ("foreign") or stopped ("dormant"). */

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
export const relationOf = (desired: Desired, member: Member, locations: EtcdLocations): Relation => {
  const { etcd, layout } = desired
  const urls = [...locations.peerUrls, ...locations.clientUrls]
  const memberAddresses = [member.peerUrl, member.clientUrl].map(hostWithPort)
  if (urls.some((url) => memberAddresses.includes(hostWithPort(url)))) return 'member'
  const mine = [layout.dataDir, layout.walDir].filter((path) => path !== '')
  const theirs = [locations.dataDir, locations.walDir].filter((path) => path !== '')
  if (mine.some((path) => theirs.some((other) => isWithin(path, other) || isWithin(other, path))))
    return 'data'
  const ourPorts = [etcd.clientPort, etcd.peerPort, ...metricsPorts(etcd)]
  const theirPorts = [
    ...tcpPorts(locations.peerUrls, DEFAULT_PORTS.peer),
    ...tcpPorts(locations.clientUrls, DEFAULT_PORTS.client),
  ]
  return theirPorts.some((port) => ourPorts.includes(port)) ? 'ports' : 'beside'
}

/** A function that classifies an etcd. `owner` is the name of its unit or container. */
export type Classify = (desired: Desired, member: Member, locations: EtcdLocations, owner: string) => Relation

/** The values of inputs that are not set. */
const INPUT_DEFAULTS = { clientPort: 2379, peerPort: 2380, serviceName: 'etcd' }

/**
 * Like `relationOf`, but an etcd at the member's address counts as that member even at other ports. That does
 * not apply if the inputs ask for a second cluster, with other ports or another service name than the
 * defaults. Nor does it apply to Kubernetes' events cluster, with "events" in its name or data directory.
 */
export const relationBeforeBootstrap: Classify = (desired, member, locations, owner) => {
  const relation = relationOf(desired, member, locations)
  const { clientPort, peerPort } = desired.etcd
  const hasCustomInputs =
    clientPort !== INPUT_DEFAULTS.clientPort ||
    peerPort !== INPUT_DEFAULTS.peerPort ||
    desired.layout.serviceName !== INPUT_DEFAULTS.serviceName
  if (relation !== 'beside' || hasCustomInputs || /events/i.test(`${owner} ${locations.dataDir}`))
    return relation
  const ourHostname = urlHostname(member.peerUrl)
  return locations.peerUrls.some((url) => urlHostname(url) === ourHostname) ? 'member' : relation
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
  /** The run that `next` advises, as inputs. */
  readonly advice?: AdvisedRun
  /** A short description: "etcd-events.service (pid 99), data in /var/lib/etcd-events". */
  readonly name: string
}

/** Checks whether the other etcd and the member cannot both run. */
export const conflictsWithMember = ({ relation }: OtherEtcd): boolean => relation !== 'beside'

type EtcdFacts = Pick<HostObserved, 'otherRunningEtcds' | 'otherStoppedEtcds' | 'foundData' | 'process'>

const DEFAULT_DIRECTORY = 'its default directory'

/**
 * Returns the etcds that run on the host outside the member's service, each classified and with advice. `all`
 * includes those inside it, for a host that this action has not set up.
 */
export const runningOtherEtcds = (
  desired: Desired,
  member: Member,
  host: EtcdFacts,
  which: 'all' | 'outside-service' = 'outside-service',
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
  ...stoppedOtherEtcds(desired, member, host, relationBeforeBootstrap),
]

/** Returns the etcds that do not run: units, static pods, containers, and data that none of them explains. */
export const stoppedOtherEtcds = (
  desired: Desired,
  member: Member,
  host: EtcdFacts,
  classify: Classify = relationOf,
): readonly OtherEtcd[] => {
  const { otherRunningEtcds, otherStoppedEtcds = [], foundData = [] } = host
  const runningLocations = otherRunningEtcds.map((fact) => locationsOf(fact) ?? UNKNOWN_LOCATIONS)
  // The host's search skips the member's unit only if it is in /etc/systemd/system. A package's unit is
  // listed as stopped even while it runs the member.
  const isOwnService = (name: string): boolean =>
    host.process !== undefined && name === unitName(desired.layout)
  const stopped = otherStoppedEtcds.flatMap((fact) => {
    const locations = isOwnService(fact.name) ? undefined : locationsOf(fact)
    return locations === undefined || isRunningStaticPod(fact, locations, otherRunningEtcds, runningLocations)
      ? []
      : [{ fact, places: locations }]
  })
  const knownDirs = new Set([
    ...runningLocations.flatMap(({ dataDir, walDir }) => [dataDir, walDir]),
    ...stopped.flatMap(({ fact, places: locations }) => [
      ...fact.dataIn,
      locations.dataDir,
      locations.walDir,
    ]),
  ])
  // Data has another path inside a container, so it is matched by the process that has it open.
  const isOpen = ({ holder }: UnexplainedData): boolean =>
    otherRunningEtcds.some(({ pid }) => pid === holder?.pid)
  return [
    ...stopped.map(({ fact, places: locations }) =>
      describeStoppedEtcd(desired, member, fact, locations, classify),
    ),
    ...foundData
      .filter((fact) => !knownDirs.has(fact.dir) && !isOpen(fact))
      .map((fact) => describeOrphanData(desired, member, fact)),
  ]
}

const isRunningStaticPod = (
  { kind }: DormantEtcdFact,
  { dataDir, peerUrls }: EtcdLocations,
  facts: readonly ForeignEtcdFact[],
  runningLocations: readonly EtcdLocations[],
): boolean =>
  kind === 'manifest' &&
  runningLocations.some(
    (locations, at) =>
      facts[at]?.container !== undefined &&
      (locations.dataDir === dataDir || locations.peerUrls.some((url) => peerUrls.includes(url))),
  )

const describeRunningEtcd = (
  desired: Desired,
  member: Member,
  fact: ForeignEtcdFact,
  classify: Classify = relationOf,
): OtherEtcd => {
  const locations = locationsOf(fact) ?? UNKNOWN_LOCATIONS
  const { pid, unit, container, byHand } = fact
  const relation = classify(desired, member, locations, container ?? unit)
  const where =
    container !== undefined
      ? ` in the container ${container}`
      : byHand === true
        ? `, started by hand in ${unit}`
        : unit === ''
          ? ''
          : ` in ${unit}`
  const data = `data in ${locations.dataDir || DEFAULT_DIRECTORY}`
  const what = relation === 'member' ? "an etcd at this member's address" : 'another etcd'
  const advice = relation === 'member' && fact.hasOurUnit ? renameFirstAdvice(desired, locations) : undefined
  return {
    relation,
    inUse: true,
    clause: `runs ${what} (pid ${pid}${where}) with ${data}${configFileClause(locations)}`,
    next:
      adviceOnOtherEtcd(desired, {
        situation: runningSituation(relation, fact, locations),
        locations,
        unit,
      }) +
      secondClusterAdvice(desired, member, locations, relation) +
      (advice ? '; to rename it, first deploy the new service-name with its present ports' : ''),
    ...(advice && { advice }),
    name: `${container ?? (unit === '' || byHand === true ? 'an etcd' : unit)} (pid ${pid}), ${data}`,
  }
}

const secondClusterAdvice = (
  desired: Desired,
  member: Member,
  locations: EtcdLocations,
  relation: Relation,
): string =>
  relation === 'member' && relationOf(desired, member, locations) === 'beside'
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
  if (configFile !== '') return 'member with a config file' as const
  return unit === '' || byHand === true || !unit.endsWith('.service')
    ? ('member started by hand' as const)
    : ('member in another unit' as const)
}

/** The name and situation of a stopped etcd that is not a systemd unit. */
const STOPPED_KINDS = {
  manifest: { what: 'static pod', situation: 'stopped static pod' },
  container: { what: 'container', situation: 'stopped container' },
} as const

/**
 * Classifies and describes a stopped unit, static pod or container, with advice. One that is disabled and has
 * no data may count as `beside` despite a conflict.
 */
const describeStoppedEtcd = (
  desired: Desired,
  member: Member,
  fact: DormantEtcdFact,
  locations: EtcdLocations,
  classify: Classify,
): OtherEtcd => {
  const { kind, name, state, enabled, dataIn } = fact
  const rawRelation = classify(desired, member, locations, name)
  // A unit that owns no data may be a package that was installed only for its etcdctl, and never started.
  const mayOwnData = rawRelation === 'data' || (rawRelation === 'member' && locations.dataDir !== '')
  // A member that has left leaves our unit behind, and the service may have been renamed since.
  const isHarmless = dataIn.length === 0 && !enabled && (!mayOwnData || isOurUnit(fact.unitText ?? ''))
  const relation = isHarmless ? 'beside' : rawRelation
  const holds = dataIn.length > 0 ? `, which hold${dataIn.length === 1 ? 's' : ''} a member's data` : ''
  const data = `data in ${dataIn.join(' and ') || locations.dataDir || DEFAULT_DIRECTORY}${holds}`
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
            ? ('stopped member' as const)
            : ('stopped other etcd' as const)
          : ('unit without data' as const)
  return {
    relation,
    inUse: false,
    clause: `${what} with ${data}${configFileClause(locations)}`,
    next:
      adviceOnOtherEtcd(desired, {
        situation,
        locations: { ...locations, dataDir: dataIn[0] ?? locations.dataDir },
        unit: name,
      }) + secondClusterAdvice(desired, member, locations, relation),
    name: `${name}${state === '' ? '' : ` (${state})`}, data in ${locations.dataDir || DEFAULT_DIRECTORY}`,
  }
}

const describeOrphanData = (
  desired: Desired,
  member: Member,
  { dir, holder }: UnexplainedData,
): OtherEtcd => {
  const locations = { ...UNKNOWN_LOCATIONS, dataDir: dir }
  const relation = relationOf(desired, member, locations)
  const who =
    holder === undefined ? '' : `, which ${holder.command || 'a process'} (pid ${holder.pid}) has open`
  return {
    relation,
    inUse: holder !== undefined,
    clause: `holds the data of an etcd member in ${dir}${ownerSuffix(dir)}${who}`,
    next: adviceOnOtherEtcd(desired, {
      situation:
        relation === 'beside' ? 'beside' : holder === undefined ? 'data of unknown owner' : 'data in use',
      locations,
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
  const locations = currentMemberOn(host) ?? UNKNOWN_LOCATIONS
  const relation = relationOf(desired, member, locations)
  const isRunning = host.process !== undefined
  const unit = unitName(desired.layout)
  const SITUATIONS: Readonly<Record<typeof relation, OtherEtcdSituation>> = {
    member: 'moved',
    data: isRunning ? 'data in use' : 'stopped other etcd',
    ports: isRunning ? 'ports in use' : 'stopped other etcd',
    beside: 'name in use',
  }
  return adviceOnOtherEtcd(desired, { situation: SITUATIONS[relation], locations, unit })
}
