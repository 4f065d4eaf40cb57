/** Looks at a cluster that another tool has set up, for the operations that configure members. */
import type { MemberListed } from '../cluster/answers.js'
import { type Desired, everyoneIn, withEveryone } from '../cluster/desired.js'
import { isAddress, type Member } from '../cluster/member.js'
import type { AdoptedHost, EtcdCandidate, WantedFile } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import type { GivenPlaces, Places } from '../cluster/places.js'
import { startSettings, startsContainer } from '../etcd/found-start.js'
import { describePaths } from '../host/entries.js'
import { checkMemberFiles, findEtcds, readService } from '../host/find-etcds.js'
import { addressesOfName } from '../host/network.js'
import { observe } from '../observe/observe.js'
import {
  asRunning,
  describeAdopted,
  type Examined,
  wantedByAdopted,
  wantedConfigs,
} from '../plan/adopted/layout.js'
import { pathQuestions } from '../plan/members/model.js'
import { staysOurs } from '../plan/own/old-unit.js'
import { chooseCluster, peerPortOf, withFoundUrls, withListedNames } from '../plan/places.js'
import type { HostSession } from '../ssh/port.js'
import { describeCluster, examineHost, refusal, requireToolkits } from './places.js'
import { type Looking, runFor } from './run.js'

/** The result of a look. `places` is in the order of `hosts`, without a value for hosts in our layout. */
export interface Found {
  readonly desired: Desired
  readonly places: readonly (Places | undefined)[]
  readonly observed: Observed
}

/** Gives the sessions, which are in the order of `hosts`, the names and places of their members. */
export const placeSessions = (
  sessions: readonly HostSession[],
  found: Omit<Found, 'observed'>,
): readonly HostSession[] =>
  everyoneIn(found.desired).map(({ name }, index) => {
    const places = found.places[index]
    return {
      ...sessions[index]!,
      member: name,
      metricsPort: found.desired.etcd.metricsPort,
      ...(places && { places }),
    }
  })

interface FoundHost {
  readonly member: Member
  /** The name in its settings; empty if unknown. */
  readonly etcdName: string
  readonly places?: Places
  readonly facts?: AdoptedHost
}

/** Kubernetes keeps events in a second cluster, which is meant only if an input chooses it. */
const isUnaskedEvents = (etcd: EtcdCandidate, { serviceName, peerPort, clientPort }: GivenPlaces): boolean =>
  (serviceName ?? peerPort ?? clientPort) === undefined && /events/i.test(etcd.owner)

/**
 * Searches the hosts for the cluster that `given` describes, and observes it at its own places. Returns
 * undefined if no member is another tool's. Changes nothing. Throws Failure.
 */
export const lookAtAdopted = async (
  run: Looking,
  sessions: readonly HostSession[],
  given: GivenPlaces,
): Promise<Found | undefined> => {
  const members = everyoneIn(run.inputs.desired)
  const searched = await Promise.all(
    members.map(async (member, index) => ({
      member,
      etcds: (await findEtcds(sessions[index]!)).filter((etcd) => !isUnaskedEvents(etcd, given)),
    })),
  )
  const choice = chooseCluster(searched, given, 'running or stopped')
  if (choice.kind === 'several') throw refusal(choice.facts)
  if (choice.kind !== 'found') return undefined
  const { etcds, model } = choice
  const hosts = await Promise.all(
    members.map((member, index) =>
      examine(run, sessions[index]!, withFoundUrls(member, etcds[index], model), etcds[index]),
    ),
  )
  if (hosts.every(({ places }) => places === undefined)) return undefined
  const first = await observeAs(runFor(run, inputsFor(run, hosts, model, [])), sessions, hosts)
  // Only the member list has the name of a member whose host was wiped.
  const listed = inputsFor(run, hosts, model, first.observed.cluster?.members ?? [])
  const namesIn = (desired: Desired): string =>
    everyoneIn(desired)
      .map(({ name }) => name)
      .join()
  const found =
    namesIn(listed) === namesIn(first.desired) ? first : await observeAs(runFor(run, listed), sessions, hosts)
  const running = placeSessions(sessions, found).flatMap(({ places, ...session }, index) =>
    places && etcds[index]?.running ? { ...session, places } : [],
  )
  requireToolkits(run, running)
  return withPathFacts(found, placeSessions(sessions, found))
}

/** Adds the facts that are needed to set a member up like the others. */
const withPathFacts = async (found: Found, sessions: readonly HostSession[]): Promise<Found> => {
  const { desired, observed } = found
  const hosts = pathQuestions(desired, observed.hosts).map(async (questions, index) => {
    const [host, session] = [observed.hosts[index]!, sessions[index]!]
    if (questions.length === 0) return host
    const { address } = everyoneIn(desired)[index]!
    const [paths, addresses] = await Promise.all([
      describePaths(session, questions),
      host.hasMemberData || isAddress(address) ? undefined : addressesOfName(session, address),
    ])
    return { ...host, paths, ...(addresses && { addressesOfName: addresses }) }
  })
  return { ...found, observed: { ...observed, hosts: await Promise.all(hosts) } }
}

const observeAs = async (
  { inputs: { desired } }: Looking,
  sessions: readonly HostSession[],
  hosts: readonly FoundHost[],
): Promise<Found> => {
  const placed = { desired, places: hosts.map(({ places }) => places) }
  const facts = hosts.map((host) => host.facts)
  return { ...placed, observed: await observe(desired, placeSessions(sessions, placed), facts) }
}

/** Reads the service and the files of one host's member. A blank host and a unit of ours get no places. */
const examine = async (
  run: Looking,
  session: HostSession,
  member: Member,
  etcd: EtcdCandidate | undefined,
): Promise<FoundHost> => {
  if (etcd === undefined) return { member, etcdName: '' }
  const named = (start: EtcdCandidate) => ({ member, etcdName: startSettings(start)?.value('name') ?? '' })
  const { serviceName, ...container } = etcd
  if (serviceName === undefined || startsContainer(etcd))
    return { ...named(etcd), places: (await examineHost(run, session, member, container)).places }
  const service = await readService(session, serviceName)
  if (service === undefined || staysOurs(run.inputs.desired, service)) return named(etcd)
  const read = async (before: Examined, wanted: readonly WantedFile[]): Promise<Examined> => {
    const rights = etcd.running?.process ?? service.rights
    const files = wanted.length === 0 ? [] : await checkMemberFiles(session, rights, wanted, serviceName)
    return { ...before, files: [...before.files, ...files] }
  }
  // With `layout: own` the inputs say where the files must go, and not where they are.
  const given = run.inputs.desired.ownLayout ? {} : run.inputs.givenPlaces
  const unread = { etcd, service, files: [] }
  const configured = await read(unread, wantedConfigs(unread))
  const examined = await read(configured, wantedByAdopted(configured, given))
  return { ...named(asRunning(examined)), ...describeAdopted(member, examined, given) }
}

/** Returns the inputs with the names, URLs, ports and layouts that were found. */
const inputsFor = (
  { inputs: { desired, givenPlaces } }: Looking,
  hosts: readonly FoundHost[],
  model: EtcdCandidate,
  listed: readonly MemberListed[],
): Desired => {
  const own = hosts.flatMap(({ member, etcdName: name }) =>
    name === '' ? [] : { id: '', name, peerUrls: [member.peerUrl], clientUrls: [], isLearner: false },
  )
  const everyone = withListedNames(
    hosts.map(({ member }) => member),
    [...listed.filter(({ name }) => name !== ''), ...own],
  )
  const named = withEveryone(desired, everyone)
  const {
    layout: { serviceName },
    etcd: { clientPort },
  } = describeCluster(named, model)
  const located = {
    ...named,
    // A given name differs from the found one while the service is being renamed.
    layout: { ...desired.layout, serviceName: givenPlaces.serviceName ?? serviceName },
    etcd: { ...named.etcd, clientPort, peerPort: peerPortOf(model) },
  }
  const layouts = hosts.flatMap(({ facts }, index) =>
    facts ? [[everyone[index]!.name, facts.adopted.layout] as const] : [],
  )
  const [first] = layouts
  if (desired.ownLayout || first === undefined) return located
  const hasOurs = hosts.some(({ etcdName, places }) => etcdName !== '' && places === undefined)
  return {
    ...located,
    layout: hasOurs ? located.layout : first[1],
    layouts: Object.fromEntries(layouts),
    givenLayout: givenPlaces,
  }
}
