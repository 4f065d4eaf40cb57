import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type {
  DormantEtcdFact,
  ForeignEtcdFact,
  FoundDataFact,
  HostObserved,
} from '../cluster/observed-host.js'
import { unitName } from '../cluster/places.js'
import { givenVariables, processVariables, type Variable } from '../etcd/environment.js'
import { metricsPorts } from '../etcd/flags.js'
import { type EtcdPlaces, NOWHERE, placesOf } from '../etcd/found-start.js'

/**
 * How an etcd that was found stands to the member that is asked for. Those that run: `member ...`, the member itself, of another unit,
 * in a container, by a file of settings, or started by hand; `data in use`, `ports in use` and `name in use`, another one that is in the way. Those
 * at rest: `member at rest` and `another at rest`, with data; `static pod at rest`; `container at rest`; `unit alone`, without; `data alone`, of which
 * nothing tells whose they are. `moved`: our own service, with its data elsewhere than asked for. `beside`: it is in nobody's way.
 */
export type FoundSituation =
  | 'member elsewhere'
  | 'member in a container'
  | 'member by a file'
  | 'member by hand'
  | 'data in use'
  | 'ports in use'
  | 'name in use'
  | 'member at rest'
  | 'another at rest'
  | 'static pod at rest'
  | 'container at rest'
  | 'unit alone'
  | 'data alone'
  | 'moved'
  | 'beside'

export interface FoundFacts {
  readonly situation: FoundSituation
  readonly places: EtcdPlaces
  /** `etcd-main.service`, or the path of a static pod; empty where there is none. */
  readonly unit: string
}

/**
 * What to do about an etcd that was found, one clause. No advice ends one that runs, moves what one has open, or takes a member out
 * of its cluster: whoever reads it may be wrong about what it is.
 */
export const adviceOn = (desired: Desired, facts: FoundFacts): string =>
  ADVICE[facts.situation](desired, facts)

type Advice = (desired: Desired, facts: FoundFacts) => string

const LEAVE = 'leave it running'
const KEEP = 'keep its data, which may be the only copy of what was written'
const DOCS = 'see "Hosts that do not fit together" in docs/troubleshooting.md'
const PLAN = 'and run operation plan, which changes nothing and shows what would be changed'

const ADVICE: Readonly<Record<FoundSituation, Advice>> = {
  'member elsewhere': (desired, facts) =>
    `${LEAVE}: it is the member itself; ${inputsFor(desired, facts)} ${PLAN}`,
  'member in a container': () =>
    `${LEAVE}: it is the member itself, and this action cannot manage an etcd in a container; use other hosts`,
  'member by a file': (_, { places }) =>
    `${LEAVE}: it is the member itself, and this action cannot manage an etcd that uses a config file (${places.configFile}); use other hosts`,
  'member by hand': () =>
    `${LEAVE}: it is the member itself, and this action only manages systemd services; use other hosts`,
  'data in use': () => `${LEAVE}; choose another data-dir and wal-dir, or another host`,
  'ports in use': () => `${LEAVE}; choose another host, or another client-port and peer-port`,
  'name in use': () => `${LEAVE}; choose another service-name, or another host`,
  'member at rest': (desired, facts) =>
    `${KEEP}; if that is the cluster you mean, start it there (systemctl start ${facts.unit}) and ${
      facts.places.configFile === ''
        ? `${inputsFor(desired, facts)} ${PLAN}`
        : 'keep managing it with the tool that set it up, because this action cannot manage an etcd that uses a config file'
    }; otherwise use other hosts`,
  'another at rest': () => `${KEEP}; choose another host, or another data-dir, client-port and peer-port`,
  'static pod at rest': () => `${KEEP}: the kubelet starts it again; use other hosts`,
  'container at rest': (_, { unit }) =>
    `${KEEP}; if that is the cluster you mean, start its container again (${unit}), which this action cannot manage; otherwise use other hosts`,
  'unit alone': () =>
    `first check whether its disk is mounted, because the unit suggests that a member ran here; if nobody needs the unit, ${DOCS}`,
  'data alone': (_, { places }) =>
    `${KEEP}; if it belongs to this cluster, set data-dir to ${places.dataDir}; otherwise use another host, or ${DOCS}`,
  moved: (desired, facts) => {
    const inputs = setsFor(desired, facts)
    return inputs === ''
      ? `its data can stay where it is, in ${facts.places.dataDir} with the log in ${facts.places.walDir}, but no input can describe that layout; leave it as it is`
      : `its data can stay where it is: ${inputs}, as it runs now`
  },
  beside: () => 'no action is needed',
}

/** "set service-name to etcd-main, data-dir to /srv/etcd": the inputs that make this action look at that etcd; empty where they do. */
const setsFor = ({ layout, etcd }: Desired, { places, unit }: FoundFacts): string => {
  const name = unit.replace(/\.service$/, '')
  const wal = walInput(places)
  const [clientPort, peerPort] = [portIn(places.clientUrls), portIn(places.peerUrls)]
  const sets = [
    ...(name === '' || name === layout.serviceName ? [] : [`service-name to ${name}`]),
    ...(places.dataDir === '' || places.dataDir === layout.dataDir ? [] : [`data-dir to ${places.dataDir}`]),
    ...(wal === undefined || wal === layout.walDir || wal === '' ? [] : [`wal-dir to ${wal}`]),
    ...(clientPort === undefined || clientPort === etcd.clientPort ? [] : [`client-port to ${clientPort}`]),
    ...(peerPort === undefined || peerPort === etcd.peerPort ? [] : [`peer-port to ${peerPort}`]),
  ]
  const drops = wal === '' && layout.walDir !== '' ? ['leave wal-dir out'] : []
  return [...(sets.length === 0 ? [] : [`set ${sets.join(', ')}`]), ...drops].join(' and ')
}

const inputsFor = (desired: Desired, facts: FoundFacts): string =>
  `${setsFor(desired, facts) || 'check service-name, data-dir and wal-dir'},`

/** The port of the first URL, which is the one that others are told; undefined where it has none. */
const portIn = ([url = '']: readonly string[]): number | undefined =>
  URL.canParse(url) && new URL(url).port !== '' ? Number(new URL(url).port) : undefined

/** The log is in the folder `wal` of `wal-dir`; undefined where no input can say where it is. */
const walInput = ({ walDir }: EtcdPlaces): string | undefined => {
  if (walDir === '') return ''
  return /^(\/.+)\/wal$/.exec(walDir)?.[1]
}

/**
 * What an etcd that was found is to the member that is asked for. `member`: it is at the member's own peer or client address, so it
 * is that member. `data`: its directories are the member's, or one inside of the other. `ports`: the two cannot listen side by side.
 * `beside`: none of these, as with Kubernetes' cluster for events.
 */
export type Relation = 'member' | 'data' | 'ports' | 'beside'

/** etcd's own, where it is told nothing (etcd server/embed/config.go). */
const DEFAULT_PORTS = { client: 2379, peer: 2380 }

/** The relation of an etcd with these places; one that tells nothing of its addresses may have etcd's default ports. */
export const relationOf = (desired: Desired, member: Member, places: EtcdPlaces): Relation => {
  const { etcd, layout } = desired
  const urls = [...places.peerUrls, ...places.clientUrls]
  if (urls.some((url) => [member.peerUrl, member.clientUrl].some((own) => placeIn(own) === placeIn(url)))) {
    return 'member'
  }
  const mine = [layout.dataDir, layout.walDir].filter((path) => path !== '')
  const theirs = [places.dataDir, places.walDir].filter((path) => path !== '')
  if (mine.some((path) => theirs.some((other) => isWithin(path, other) || isWithin(other, path))))
    return 'data'
  const wanted = [etcd.clientPort, etcd.peerPort, ...metricsPorts(etcd)]
  const taken = [
    ...portsOf(places.peerUrls, DEFAULT_PORTS.peer),
    ...portsOf(places.clientUrls, DEFAULT_PORTS.client),
  ]
  return taken.some((port) => wanted.includes(port)) ? 'ports' : 'beside'
}

/** The relation of an etcd to a member, by its places and what it is called. */
export type Relate = (desired: Desired, member: Member, places: EtcdPlaces, called: string) => Relation

/** Of inputs that nobody gave. */
const LEFT_OUT = { clientPort: 2379, peerPort: 2380, serviceName: 'etcd' }

/**
 * The same where a cluster would be founded: an etcd whose peers know it by the member's address is that member, at whatever ports. Whoever wants
 * another cluster beside it says so, by ports or a service name of its own. Kubernetes' cluster for events is called so, and
 * is always beside the one that is meant.
 */
export const relationBeforeFounding: Relate = (desired, member, places, called) => {
  const relation = relationOf(desired, member, places)
  const { clientPort, peerPort } = desired.etcd
  const asked =
    clientPort !== LEFT_OUT.clientPort ||
    peerPort !== LEFT_OUT.peerPort ||
    desired.layout.serviceName !== LEFT_OUT.serviceName
  if (relation !== 'beside' || asked || /events/i.test(`${called} ${places.dataDir}`)) return relation
  const own = hostIn(member.peerUrl)
  return places.peerUrls.some((url) => hostIn(url) === own) ? 'member' : relation
}

const hostIn = (url: string): string => (URL.canParse(url) ? new URL(url).hostname.toLowerCase() : url)

/** Host and port, whatever the scheme: `10.0.0.1:2380`. */
const placeIn = (url: string): string => (URL.canParse(url) ? new URL(url).host.toLowerCase() : url)

const portsOf = (urls: readonly string[], standard: number): readonly number[] => {
  const tcp = urls.filter((url) => !url.startsWith('unix'))
  if (tcp.length === 0 || tcp.some((url) => !URL.canParse(url))) return [standard]
  return tcp.map((url) => Number(new URL(url).port || standard))
}

const isWithin = (path: string, folder: string): boolean => path === folder || path.startsWith(`${folder}/`)

/** An etcd on the host of a member that is not the one its service runs. */
export interface Other {
  readonly relation: Relation
  /** It runs, or somebody has its data open. */
  readonly lives: boolean
  /** As a clause that follows the member's name: "runs another etcd (pid 99 in etcd3.service) with data in /data/etcd3". */
  readonly says: string
  /** What to do about it, one clause; never one that ends an etcd that runs, or that takes data away from it. */
  readonly next: string
  /** In a few words: "etcd-events.service (pid 99), data in /var/lib/etcd-events". */
  readonly name: string
}

/** It cannot live beside the member. */
export const inTheWay = ({ relation }: Other): boolean => relation !== 'beside'

type Seen = Pick<HostObserved, 'foreignEtcd' | 'dormantEtcd' | 'foundData' | 'process'>

const DEFAULT_PLACE = 'its default directory'

/** The etcds that run on the host of a member outside of its service. `all`: those of its service too, as on a host that holds nothing of ours. */
export const runningOthers = (
  desired: Desired,
  member: Member,
  host: Seen,
  which: 'all' | 'strangers' = 'strangers',
): readonly Other[] =>
  (which === 'all' ? host.foreignEtcd : strangersOf(desired, host)).map((fact) =>
    running(desired, member, fact),
  )

/** Those in whose place a cluster would be founded, on a host that holds nothing of ours: at rest, or running at other ports of the member's address. */
export const othersBeforeFounding = (desired: Desired, member: Member, host: Seen): readonly Other[] => [
  ...host.foreignEtcd.map((fact) => running(desired, member, fact, relationBeforeFounding)),
  ...dormantOthers(desired, member, host, relationBeforeFounding),
]

/** What is there of etcds that do not run: units, static pods and containers of any name, and data that none of them explains. */
export const dormantOthers = (
  desired: Desired,
  member: Member,
  host: Seen,
  relate: Relate = relationOf,
): readonly Other[] => {
  const { foreignEtcd, dormantEtcd = [], foundData = [] } = host
  const live = foreignEtcd.map((fact) => placesOf(fact) ?? NOWHERE)
  // Of our own service, where its unit is not one that an administrator wrote.
  const own = (name: string): boolean => host.process !== undefined && name === unitName(desired.layout)
  const dormant = dormantEtcd.flatMap((fact) => {
    const places = own(fact.name) ? undefined : placesOf(fact)
    return places === undefined || isStaticPodOf(fact, places, foreignEtcd, live) ? [] : [{ fact, places }]
  })
  const explained = new Set([
    ...live.flatMap(({ dataDir, walDir }) => [dataDir, walDir]),
    ...dormant.flatMap(({ fact, places }) => [...fact.dataIn, places.dataDir, places.walDir]),
  ])
  // In a container its data have another path.
  const isOpen = ({ holder }: FoundDataFact): boolean => foreignEtcd.some(({ pid }) => pid === holder?.pid)
  return [
    ...dormant.map(({ fact, places }) => sleeping(desired, member, fact, places, relate)),
    ...foundData
      .filter((fact) => !explained.has(fact.dir) && !isOpen(fact))
      .map((fact) => dataAlone(desired, member, fact)),
  ]
}

/** The kubelet runs it, and its process was found. */
const isStaticPodOf = (
  { kind }: DormantEtcdFact,
  { dataDir, peerUrls }: EtcdPlaces,
  facts: readonly ForeignEtcdFact[],
  live: readonly EtcdPlaces[],
): boolean =>
  kind === 'manifest' &&
  live.some(
    (places, at) =>
      facts[at]?.container !== undefined &&
      (places.dataDir === dataDir || places.peerUrls.some((url) => peerUrls.includes(url))),
  )

const running = (
  desired: Desired,
  member: Member,
  fact: ForeignEtcdFact,
  relate: Relate = relationOf,
): Other => {
  const places = placesOf(fact) ?? NOWHERE
  const { pid, unit, container, byHand } = fact
  const relation = relate(desired, member, places, container ?? unit)
  const where =
    container !== undefined
      ? ` in the container ${container}`
      : byHand === true
        ? `, started by hand in ${unit}`
        : unit === ''
          ? ''
          : ` in ${unit}`
  const data = `data in ${places.dataDir || DEFAULT_PLACE}`
  const what = relation === 'member' ? "an etcd at this member's address" : 'another etcd'
  return {
    relation,
    lives: true,
    says: `runs ${what} (pid ${pid}${where}) with ${data}${fromFile(places)}`,
    next:
      adviceOn(desired, { situation: runningSituation(relation, fact, places), places, unit }) +
      orBeside(desired, member, places, relation),
    name: `${container ?? (unit === '' || byHand === true ? 'an etcd' : unit)} (pid ${pid}), ${data}`,
  }
}

/** What else may be meant where the two could live side by side. */
const orBeside = (desired: Desired, member: Member, places: EtcdPlaces, relation: Relation): string =>
  relation === 'member' && relationOf(desired, member, places) === 'beside'
    ? '; for a new cluster beside it, give that one a service-name, client-port and peer-port of its own'
    : ''

const runningSituation = (
  relation: Relation,
  { unit, container, byHand }: ForeignEtcdFact,
  { configFile }: EtcdPlaces,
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

/** What is said of one that no unit would start. */
const AT_REST = {
  manifest: { what: 'static pod', situation: 'static pod at rest' },
  container: { what: 'container', situation: 'container at rest' },
} as const

const sleeping = (
  desired: Desired,
  member: Member,
  fact: DormantEtcdFact,
  places: EtcdPlaces,
  relate: Relate,
): Other => {
  const { kind, name, state, enabled, dataIn } = fact
  const related = relate(desired, member, places, name)
  // A package that somebody installed for its etcdctl, perhaps: never started, and not about to be.
  const idle =
    dataIn.length === 0 && !enabled && related !== 'data' && (related !== 'member' || places.dataDir === '')
  const relation = idle ? 'beside' : related
  const holds = dataIn.length > 0 ? `, which hold${dataIn.length === 1 ? 's' : ''} a member's data` : ''
  const data = `data in ${dataIn.join(' and ') || places.dataDir || DEFAULT_PLACE}${holds}`
  const what =
    kind !== 'unit'
      ? `has the ${AT_REST[kind].what} of an etcd (${name}), which is not running,`
      : `has ${relation === 'member' ? "the unit of an etcd at this member's address" : 'the unit of another etcd'} (${name}, ${state})`
  const situation =
    relation === 'beside'
      ? ('beside' as const)
      : kind !== 'unit'
        ? AT_REST[kind].situation
        : dataIn.length > 0
          ? relation === 'member'
            ? ('member at rest' as const)
            : ('another at rest' as const)
          : ('unit alone' as const)
  return {
    relation,
    lives: false,
    says: `${what} with ${data}${fromFile(places)}`,
    next:
      adviceOn(desired, {
        situation,
        places: { ...places, dataDir: dataIn[0] ?? places.dataDir },
        unit: name,
      }) + orBeside(desired, member, places, relation),
    name: `${name}${state === '' ? '' : ` (${state})`}, data in ${places.dataDir || DEFAULT_PLACE}`,
  }
}

const dataAlone = (desired: Desired, member: Member, { dir, holder }: FoundDataFact): Other => {
  const places = { ...NOWHERE, dataDir: dir }
  const relation = relationOf(desired, member, places)
  const who =
    holder === undefined ? '' : `, which ${holder.command || 'a process'} (pid ${holder.pid}) has open`
  return {
    relation,
    lives: holder !== undefined,
    says: `holds the data of an etcd member in ${dir}${ownerOf(dir)}${who}`,
    next: adviceOn(desired, {
      situation: relation === 'beside' ? 'beside' : holder === undefined ? 'data alone' : 'data in use',
      places,
      unit: '',
    }),
    name: `a member's data in ${dir}${ownerOf(dir)}`,
  }
}

const fromFile = ({ configFile }: EtcdPlaces): string =>
  configFile === '' ? '' : `, according to its config file ${configFile}`

/** Whose places these are. */
const OWNERS: readonly (readonly [RegExp, string])[] = [
  [/^\/var\/lib\/rancher\//, "k3s' or RKE2's"],
  [/^\/var\/lib\/minikube\//, "minikube's"],
  [/^\/var\/lib\/k0s\//, "k0s'"],
  [/^\/var\/snap\//, "a snap's"],
  [/^\/var\/lib\/docker\//, "a container's"],
  [/^\/var\/lib\/origin\//, "OpenShift's"],
]

const ownerOf = (dir: string): string => {
  const owner = OWNERS.find(([pattern]) => pattern.test(dir))?.[1]
  return owner === undefined ? '' : ` (${owner})`
}

/**
 * Every etcd of a host but those of its service: systemd may have started another one between the look at its main process and
 * that at all others. For hosts that are known to hold our member; on others nothing is ours.
 */
const strangersOf = (
  { layout }: Pick<Desired, 'layout'>,
  { foreignEtcd }: Pick<HostObserved, 'foreignEtcd'>,
): readonly ForeignEtcdFact[] => foreignEtcd.filter(({ unit }) => unit !== unitName(layout))

/** Where the etcd of the member's own service keeps its data and listens: as it runs, else as its unit would start it. */
export const ownPlaces = ({ process, service, environment }: HostObserved): EtcdPlaces | undefined => {
  const byName = (variables: readonly Variable[] = []): Readonly<Record<string, string>> =>
    Object.fromEntries(variables.map(({ name, value = '' }) => [name, value]))
  if (process !== undefined) {
    return placesOf({ argv: process.argv, variables: byName(environment && processVariables(environment)) })
  }
  const unitText = service.unit?.text
  return unitText === undefined
    ? undefined
    : placesOf({ argv: [], unitText, variables: byName(environment && givenVariables(environment)) })
}

/** What to do about the member's own etcd where it keeps its data elsewhere than asked for. */
export const adviceOnMoved = (desired: Desired, host: HostObserved): string =>
  adviceOn(desired, {
    situation: 'moved',
    places: ownPlaces(host) ?? NOWHERE,
    unit: unitName(desired.layout),
  })

/** What to do about an etcd of that service name that keeps its data elsewhere than asked for. */
export const adviceOnOwn = (desired: Desired, member: Member, host: HostObserved): string => {
  const places = ownPlaces(host) ?? NOWHERE
  const relation = relationOf(desired, member, places)
  const lives = host.process !== undefined
  const unit = unitName(desired.layout)
  const SITUATIONS: Readonly<Record<typeof relation, FoundSituation>> = {
    member: 'moved',
    data: lives ? 'data in use' : 'another at rest',
    ports: lives ? 'ports in use' : 'another at rest',
    beside: 'name in use',
  }
  return adviceOn(desired, { situation: SITUATIONS[relation], places, unit })
}
