/** Searches the hosts for the selected cluster, and for the client tools that can query its members. */
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { type Member, portOf } from '../../cluster/member.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { isRestartOperation } from '../../cluster/operations.js'
import { type DiscoveredMember, DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import type { RunSettings } from '../../cluster/request.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import {
  Failure,
  type FailureFacts,
  FIX_LISTED_PROBLEMS,
  listOfProblems,
  NOTHING_CHANGED,
} from '../../failure.js'
import { canQuery } from '../../host/as-member.js'
import { findDestroyed } from '../../host/destroy.js'
import { runEtcdctl } from '../../host/etcdctl.js'
import { checkMemberFiles, findEtcds } from '../../host/find-etcds.js'
import { resolveOwnAddresses } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { peerPortOf, possibleAliases, type HostEtcds } from '../../plan/locate/choose-cluster.js'
import { decideDiscovery, filesToCheckForDiscovery } from '../../plan/locate/client-tools.js'
import type { HostSession } from '../../ssh/host-session.js'
import type { DiscoveryContext } from '../run.js'
import { makeSite } from './sites.js'

export const failureBeforeAnyChange = (facts: FailureFacts): Failure =>
  new Failure({ ...facts, ...NOTHING_CHANGED })

/** A host with its member from the inputs, and every etcd that was found on it. */
export interface SearchedHost extends HostEtcds {
  readonly session: HostSession
  /** The etcds that `destroy` has removed from it; empty unless they were asked for. */
  readonly destroyed: readonly EtcdCandidate[]
}

export const memberOn = (desired: RunSettings, session: HostSession): Member =>
  stayingAndLeavingMembers(desired).find(({ name }) => name === session.member)!

/**
 * Finds a host's etcd services and containers, which of their host names resolve to the member's address, and
 * optionally its destroyed members. Throws Failure.
 */
export const searchHost = async (
  session: HostSession,
  member: Member,
  { withDestroyed = false } = {},
): Promise<SearchedHost> => {
  const [etcds, destroyed] = await Promise.all([
    findEtcds(session),
    withDestroyed ? findDestroyed(session) : [],
  ])
  const aliases = await Promise.all(
    possibleAliases({ member, etcds }).map(async (name) =>
      (await resolveOwnAddresses(session, name)).includes(member.address) ? name : [],
    ),
  )
  return { session, member, etcds, destroyed, aliases: aliases.flat() }
}

/**
 * Returns the inputs with the peer port and service name of `sampleEtcd`, one member's etcd that stands for
 * the whole cluster. The client port comes from the first member's URL in `desired`.
 */
export const withPortsAndServiceOf = (desired: Desired, sampleEtcd: EtcdCandidate): Desired => {
  const peerPort = peerPortOf(sampleEtcd)
  // The cluster's lock is named after the service. A container has none, and its own name is not stable.
  const serviceName = sampleEtcd.serviceName ?? (peerPort === DEFAULT_PEER_PORT ? 'etcd' : `etcd-${peerPort}`)
  return {
    ...desired,
    layout: { ...desired.layout, serviceName },
    etcd: { ...desired.etcd, clientPort: portOf(desired.members[0]!.clientUrl), peerPort },
  }
}

/**
 * Returns how a host's member runs, and the client tools (binaries and TLS files) that can query it, or the
 * reason why there are none. For a backup, they must be able to verify snapshots. Throws Failure.
 */
export const discoverMember = async (
  { desired, inputs: { explicitLayout } }: DiscoveryContext,
  session: HostSession,
  member: Member,
  etcd: EtcdCandidate | undefined,
): Promise<DiscoveredMember> => {
  const files = etcd?.running
    ? await checkMemberFiles(session, etcd.running.process, filesToCheckForDiscovery(etcd, explicitLayout))
    : []
  const discovery = decideDiscovery(member, etcd, explicitLayout, files)
  if (etcd && !etcd.running) {
    const flags = startSettings(etcd)?.knownFlags ?? []
    // A value with `$` has a variable that the search has not read.
    const pathFlags = flags.filter(
      ({ name, value }) => ['data-dir', 'wal-dir', 'log-outputs'].includes(name) && !value.includes('$'),
    )
    return { ...discovery, pathFlags }
  }
  if (desired.operation !== 'backup') return discovery
  const toolsOrReason = await withSnapshotTool(makeSite(session, desired, discovery), discovery)
  return { ...discovery, toolsOrReason }
}

/**
 * Returns a host's client tools for a backup, or the reason why it has none. Before 3.6, etcdctl can replace
 * a missing etcdutl.
 */
const withSnapshotTool = async (
  site: Site,
  { toolsOrReason }: DiscoveredMember,
): Promise<DiscoveredMember['toolsOrReason']> => {
  if (typeof toolsOrReason === 'string' || toolsOrReason.programs.etcdutl !== '') return toolsOrReason
  const { etcdctl } = toolsOrReason.programs
  const { stdout } = await runEtcdctl(site, { argv: ['etcdctl', 'version'], timeoutMs: 10_000 })
  return /^etcdctl version: 3\.[45]\./.test(stdout)
    ? { ...toolsOrReason, programs: { ...toolsOrReason.programs, etcdutl: etcdctl } }
    : `there is no etcdutl, which is needed to verify a snapshot (install it beside ${etcdctl})`
}

/**
 * Throws Failure unless enough hosts can query their running members: all for a defragmentation, restart or
 * reboot, and otherwise one. Warns of the hosts that cannot.
 */
export const requireClientTools = ({ ci, desired }: DiscoveryContext, sites: readonly Site[]): void => {
  const toolProblems = listOfProblems(
    sites.flatMap(({ member, discovery }) =>
      discovery?.process && typeof discovery.toolsOrReason === 'string'
        ? { where: member, what: discovery.toolsOrReason }
        : [],
    ),
  )
  const needsAll = desired.operation === 'defrag' || isRestartOperation(desired.operation)
  if (toolProblems.each.length > 0 && (needsAll || !sites.some(canQuery))) {
    const what = 'etcd is running, but a binary or certificate to query it is missing'
    throw failureBeforeAnyChange({ what, next: FIX_LISTED_PROBLEMS, ...toolProblems })
  }
  for (const line of toolProblems.each) ci.warning(`${line}; the other hosts are used`)
}
