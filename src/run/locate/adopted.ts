// Observes an adopted cluster (one that another tool has set up), for the operations that configure members.
// A member's layout is its service name, user and directories. `migrateLayout` moves it to etcd-deploy's.
import { type Desired, stayingAndLeavingMembers, withMembersReplaced } from '../../cluster/desired.js'
import { isIpAddress, type Member } from '../../cluster/member.js'
import type { AdoptedHost, EtcdCandidate, FileToCheck } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { GivenPaths, DiscoveredMember } from '../../cluster/paths.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { startSettings, startsContainer } from '../../etcd/unit/found-start.js'
import { describePaths } from '../../host/entries.js'
import { checkMemberFiles, readService } from '../../host/find-etcds.js'
import { resolveOwnAddresses } from '../../host/network.js'
import { startObservation } from '../../observe/observe.js'
import {
  asRunningEtcd,
  describeAdopted,
  type ExaminedService,
  filesToCheckForAdopted,
  configFilesToCheck,
} from '../../plan/locate/adopted-layout.js'
import {
  chooseClusterAtOtherPorts,
  chooseCluster,
  seemsMisaddressed,
  withAdvertisedUrls,
  withListedNames,
  withReachablePeerUrl,
} from '../../plan/locate/choose-cluster.js'
import { pathsToObserve } from '../../plan/members/model.js'
import { keepsOurUnit } from '../../plan/state/old-unit.js'
import { withUsableLocalRoutes } from '../../plan/unset-inputs/retained-addresses.js'
import type { HostSession } from '../../ssh/host-session.js'
import type { DiscoveryContext } from '../run.js'
import {
  searchHost,
  withPortsAndServiceOf,
  failureBeforeAnyChange,
  discoverMember,
  requireClientTools,
} from './search.js'
import { type Located, makeSites } from './sites.js'

/** A cluster whose members were located and observed. */
export interface LocatedAndObserved extends Located {
  readonly observed: Observed
}

interface ExaminedHost {
  readonly member: Member
  /** The name in its settings; empty if unknown. */
  readonly etcdName: string
  /** How the member runs, and how to query it. */
  readonly discovery?: DiscoveredMember
  /** Its unit, binaries and TLS files, which a plan needs in order to change it. */
  readonly facts?: AdoptedHost
}

/**
 * Checks whether an etcd's service or container has "events" in its name, while no input selects a service or
 * port. Kubernetes keeps events in a second cluster, which an input must select explicitly.
 */
const isUnchosenEventsEtcd = (
  etcd: EtcdCandidate,
  { serviceName, peerPort, clientPort }: GivenPaths,
): boolean => (serviceName ?? peerPort ?? clientPort) === undefined && /events/i.test(etcd.owner)

/**
 * Searches the hosts for the cluster that matches `criteria`, and observes it at the paths and ports found.
 * Returns undefined if no member is adopted or has to migrate. Changes nothing. Throws Failure.
 */
export const observeAdopted = async (
  run: DiscoveryContext,
  sessions: readonly HostSession[],
  criteria: GivenPaths,
): Promise<LocatedAndObserved | undefined> => {
  const members = stayingAndLeavingMembers(run.desired)
  const searched = await Promise.all(
    members.map(async (member, index) => {
      const host = await searchHost(sessions[index]!, member)
      return { ...host, etcds: host.etcds.filter((etcd) => !isUnchosenEventsEtcd(etcd, criteria)) }
    }),
  )
  const runDesired = run.desired
  const { operation, etcd } = runDesired
  const matching = chooseCluster(searched, criteria, 'running or stopped')
  if (
    matching.kind === 'several' ||
    (matching.kind === 'none' && seemsMisaddressed(searched, criteria, etcd.peerPort))
  )
    throw failureBeforeAnyChange(matching.facts)
  const choice =
    matching.kind === 'none' && operation === 'deploy'
      ? chooseClusterAtOtherPorts(searched, criteria, runDesired)
      : matching
  if (choice?.kind !== 'found') return undefined
  const { etcds, sampleEtcd } = choice
  const hosts = await Promise.all(
    members.map((member, index) => {
      const found = withAdvertisedUrls(member, etcds[index], sampleEtcd)
      const needsPeers = operation === 'deploy' && members.length > 1 && etcds[index]?.running
      return examineMemberOnHost(
        run,
        sessions[index]!,
        needsPeers ? withReachablePeerUrl(found, etcds[index]!) : found,
        etcds[index],
      )
    }),
  )
  if (hosts.every(({ discovery }) => discovery === undefined)) return undefined
  const observeAs = async (desired: Desired) => {
    const discoveries = hosts.map(({ discovery }) => discovery)
    const sites = makeSites(sessions, desired, discoveries)
    const facts = hosts.map((host) => host.facts)
    return { desired, sites, firstPass: await startObservation(desired, sites, facts) }
  }
  const first = await observeAs(desiredForAdoptedCluster(run, hosts, sampleEtcd, []))
  // Only the member list has the name of a member whose host was wiped.
  const memberList = first.firstPass.observed.cluster?.members ?? []
  const renamed = desiredForAdoptedCluster(run, hosts, sampleEtcd, memberList)
  const { firstPass, ...located } =
    joinedMemberNames(renamed) === joinedMemberNames(first.desired) ? first : await observeAs(renamed)
  const runningSites = located.sites.filter(({ discovery }, index) => discovery && etcds[index]?.running)
  requireClientTools(run, runningSites)
  return withPathFacts({ ...located, observed: await firstPass.complete() })
}

const joinedMemberNames = (desired: Desired): string =>
  stayingAndLeavingMembers(desired)
    .map(({ name }) => name)
    .join()

/**
 * Returns `found` with the `paths` and `addressesOfName` that a joining member needs to be set up like
 * another tool's members, read from the hosts.
 */
const withPathFacts = async (found: LocatedAndObserved): Promise<LocatedAndObserved> => {
  const { desired, sites, observed } = found
  const hosts = pathsToObserve(desired, observed.hosts).map(async (wantedPaths, index) => {
    const [host, session] = [observed.hosts[index]!, sites[index]!]
    if (wantedPaths.length === 0) return host
    const { address } = stayingAndLeavingMembers(desired)[index]!
    const [paths, addresses] = await Promise.all([
      describePaths(session, wantedPaths),
      host.hasMemberData || isIpAddress(address) ? undefined : resolveOwnAddresses(session, address),
    ])
    return { ...host, paths, ...(addresses && { addressesOfName: addresses }) }
  })
  return { ...found, observed: { ...observed, hosts: await Promise.all(hosts) } }
}

/**
 * Reads the service and files of one host's etcd, and returns its name, discovery and facts. A container has
 * only a discovery. A host without etcd, or with a member that keeps this action's unit, has neither.
 */
const examineMemberOnHost = async (
  run: DiscoveryContext,
  session: HostSession,
  member: Member,
  etcd: EtcdCandidate | undefined,
): Promise<ExaminedHost> => {
  if (etcd === undefined) return { member, etcdName: '' }
  const memberAndName = (candidate: EtcdCandidate) => ({
    member: withUsableLocalRoutes(member, startSettings(candidate)),
    etcdName: startSettings(candidate)?.value('name') ?? '',
  })
  const { serviceName, ...container } = etcd
  if (serviceName === undefined || startsContainer(etcd))
    return { ...memberAndName(etcd), discovery: await discoverMember(run, session, member, container) }
  const service = await readService(session, serviceName)
  if (service === undefined || keepsOurUnit(run.desired, service)) return memberAndName(etcd)
  const withFiles = async (
    before: ExaminedService,
    wanted: readonly FileToCheck[],
  ): Promise<ExaminedService> => {
    const privileges = etcd.running?.process ?? service.privileges
    const files = wanted.length === 0 ? [] : await checkMemberFiles(session, privileges, wanted, serviceName)
    return { ...before, files: [...before.files, ...files] }
  }
  // With `layout: own` the inputs say where the files must go, and not where they are.
  const knownPaths = run.desired.migrateLayout ? {} : run.inputs.explicitLayout
  // The config file is read first, because it names the other files.
  const withoutFiles = { etcd, service, files: [] }
  const withConfig = await withFiles(withoutFiles, configFilesToCheck(withoutFiles))
  const examined = await withFiles(withConfig, filesToCheckForAdopted(withConfig, knownPaths))
  const { discovery, facts } = describeAdopted(member, examined, knownPaths)
  return { ...memberAndName(asRunningEtcd(examined)), discovery, facts }
}

/**
 * Returns the inputs with the names, URLs, ports and layouts that the search of the hosts has shown.
 * `sampleEtcd` is one member's etcd, whose peer port and service name stand for the whole cluster.
 */
const desiredForAdoptedCluster = (
  { desired, inputs: { explicitLayout } }: DiscoveryContext,
  hosts: readonly ExaminedHost[],
  sampleEtcd: EtcdCandidate,
  memberList: readonly MemberListed[],
): Desired => {
  const rowsFromHosts = hosts.flatMap(({ member, etcdName: name }) =>
    name === '' ? [] : { id: '', name, peerUrls: [member.peerUrl], clientUrls: [], isLearner: false },
  )
  const everyone = withListedNames(
    hosts.map(({ member }) => member),
    [...memberList.filter(({ name }) => name !== ''), ...rowsFromHosts],
  )
  const atPorts = withPortsAndServiceOf(withMembersReplaced(desired, everyone), sampleEtcd)
  // The name in the inputs differs from the found one while the service is being renamed.
  const { serviceName = atPorts.layout.serviceName } = explicitLayout
  const located = { ...atPorts, layout: { ...atPorts.layout, serviceName } }
  const layoutByMember = hosts.flatMap(({ facts }, index) =>
    facts ? [[everyone[index]!.name, facts.adopted.layout] as const] : [],
  )
  const [first] = layoutByMember
  if (desired.migrateLayout || first === undefined) return located
  const hasOurMember = hosts.some(({ etcdName, discovery }) => etcdName !== '' && discovery === undefined)
  return {
    ...located,
    layout: hasOurMember ? located.layout : first[1],
    adoptedLayouts: Object.fromEntries(layoutByMember),
    explicitLayout,
  }
}
