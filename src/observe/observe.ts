/**
 * Builds `Observed`, the state of all hosts and the cluster. Start at `observe` or `startObservation`.
 *
 * Each entry of `members` here is an `ObservedMember`, or one of its `HostWith...` extensions. It bundles a
 * `member` of the inputs, its `site` (an SSH session with the member's paths), and the facts of its `host` (a
 * `HostObserved`). Its `results` are the outputs of `etcdctl member list` and `endpoint status`.
 *
 * If another tool installed a member, it is either adopted (its systemd unit and paths, the layout, are
 * known, so it can be changed) or only discovered (a search of the host found it, and its layout is unknown).
 */

import { peerAddressOf } from '../cluster/addresses.js'
import { type Desired, setsSystemdSettings, stayingAndLeavingMembers } from '../cluster/desired.js'
import type { V2Keys } from '../cluster/keys/v2-keys.js'
import { type Member, portOf } from '../cluster/member.js'
import type { AdoptedHost, HandshakeFact } from '../cluster/observed-host.js'
import type { ClusterObserved, UpgradeFacts, V2Fact, Observed } from '../cluster/observed.js'
import { walDirFlag } from '../cluster/paths.js'
import type { RunSettings } from '../cluster/request.js'
import { compareMinors, minorOf } from '../cluster/version.js'
import { statusWithUnknownUser } from '../etcd/api/etcdctl.js'
import { etcdctlError, parseAuthenticationStatus } from '../etcd/api/replies.js'
import { metricsPorts } from '../etcd/flags/flags.js'
import { atCurrentAddress } from '../etcd/settings/settings.js'
import { checkV2Store, parseV2Check } from '../etcd/storage/data.js'
import { describeV2Keys, hasV2Content } from '../etcd/storage/v2-keys.js'
import { walIdentity } from '../etcd/storage/wal.js'
import { splitSetting, variablesIn } from '../etcd/unit/service-settings.js'
import { errorSentence, withoutPeriod } from '../failure.js'
import { runEtcdctl } from '../host/etcdctl.js'
import { type FactsReply, readFacts } from '../host/facts.js'
import { readSettingSources } from '../host/setting-sources.js'
import type { Site } from '../host/site.js'
import { isInternalErrorAlert, servedSerial } from '../ssh/tls.js'
import {
  memberCommands,
  type HostWithResults,
  observeAccess,
  observeCluster,
  observeData,
  observeMembersOutsideHosts,
  type ClusterObservation,
  resultsAfterElection,
} from './cluster.js'
import { observeClusterVersion } from './cluster-version.js'
import { betweenRestarts, observeExitReason } from './crash-loop.js'
import { isLayoutKnown, withDiscovery } from './discovered.js'
import {
  mayBePartitioned,
  metricsForObservation,
  observeLinks,
  type ObservedMember,
  waitForPeerLinks,
  withoutDeadPeers,
} from './links.js'
import { observeMissingLogDirectories } from './log-directories.js'
import { observeUnresolvedNames } from './names.js'
import { movesToNewAddress, observeNetworks } from './networks.js'
import { observeOfflineData } from './offline-data.js'
import {
  observeMemberRows,
  observeRejectedAddresses,
  observeRaftMembers,
  observeRemovedIds,
} from './raft-members.js'
import { observeUnmanagedUsers } from './users.js'
import { type HostWithRaftSnapshot, observeV2Keys } from './v2-keys.js'

/**
 * Reads the facts that only minor upgrades need: from 3.4, whether authentication is on; past 3.5, v2 data
 * and the member list in each database. Undefined if no such fact is needed or found. Changes nothing.
 */
export const observeUpgrade = async (
  desired: Pick<Desired, 'release'>,
  members: readonly HostWithRaftSnapshot[],
  cluster: ClusterObserved | undefined,
  v2Keys?: Promise<V2Keys | undefined>,
): Promise<UpgradeFacts | undefined> => {
  // A deploy without the input `version` undoes an unfinished downgrade, which leaves marker files on the
  // hosts. Its target is then the version of the members that were not downgraded yet.
  const versionsToRestore = members
    .filter(({ host }) => host.hasDowngradeMarker)
    .map((entry) => memberVersion(entry, cluster))
  const targets = desired.release.version === '' ? versionsToRestore : [desired.release.version]
  const targetIsAbove = (minor: string): boolean => targets.some((to) => compareMinors(to, `${minor}.0`) > 0)
  const membersOn = (minor: string): readonly HostWithRaftSnapshot[] =>
    members.filter((entry) => entry.host.hasMemberData && minorOf(memberVersion(entry, cluster)) === minor)
  const [on34, on35] = [
    targetIsAbove('3.4') ? membersOn('3.4') : [],
    targetIsAbove('3.5') ? membersOn('3.5') : [],
  ]
  const isDown = ({ member }: ObservedMember): boolean =>
    cluster?.statuses?.some((status) => status.member === member.name) === false
  // A member that failed to start on 3.6 has the new binary, but still the database of 3.5.
  const withDatabaseOf35 = members.filter(
    (entry) => entry.host.hasMemberData && on35.length > 0 && (on35.includes(entry) || isDown(entry)),
  )
  const [authentications, keys, v2Checks, storedMemberLists] = await Promise.all([
    Promise.all(on34.filter(({ host }) => host.service.activeState === 'active').map(readAuthentication)),
    v2Keys,
    Promise.all(on35.map(runV2Check)),
    Promise.all(withDatabaseOf35.map(({ site }) => observeMemberRows(site))),
  ])
  const authentication = authentications.find((facts) => 'authentication' in facts) ?? authentications[0]
  const v2 = [
    ...(targetIsAbove('3.5') ? on34.flatMap((entry) => v2DataEvidence(entry, true, keys) ?? []) : []),
    ...on35.map((entry, index) => v2DataEvidence(entry, false, keys) ?? v2Checks[index]!),
  ]
  if (authentication === undefined && v2.length === 0) return undefined
  return {
    ...authentication,
    ...(v2.length === 0 ? {} : { v2 }),
    ...(storedMemberLists.length === 0 ? {} : { rows: storedMemberLists }),
  }
}

const memberVersion = ({ member, host }: ObservedMember, cluster: ClusterObserved | undefined): string =>
  cluster?.statuses?.find((status) => status.member === member.name)?.version ??
  host.binaries.etcd?.version ??
  ''

export const readAuthentication = ({
  member,
  site,
}: Pick<ObservedMember, 'member' | 'site'>): Promise<UpgradeFacts> =>
  runEtcdctl(site, statusWithUnknownUser({ endpoint: member.clientUrl })).then(
    (result) => {
      const authentication = parseAuthenticationStatus(result)
      return authentication === undefined ? { authenticationError: etcdctlError(result) } : { authentication }
    },
    (error: unknown) => ({ authenticationError: withoutPeriod(errorSentence(error)) }),
  )

/**
 * Returns evidence that a member has v2 data: keys that the v2 API has listed, unless the v3 database holds
 * them, or keys in the raft snapshot of a 3.4 member (3.4 has no tool for this check). Undefined does not
 * rule out such data, because the WAL may have some.
 */
const v2DataEvidence = (
  { member: { name }, raftSnapshot }: HostWithRaftSnapshot,
  isOn34: boolean,
  { listed, areInDatabase }: Partial<V2Keys> = {},
): V2Fact | undefined => {
  if (listed?.names.length && !areInDatabase)
    return { member: name, kind: 'found', reason: `the v2store has ${describeV2Keys(listed)}` }
  const reason = 'there are keys in the v2store of its latest raft snapshot'
  return isOn34 && raftSnapshot && hasV2Content(raftSnapshot)
    ? { member: name, kind: 'found', reason }
    : undefined
}

/** Runs etcd's own check for v2 data on a 3.5 member. Never throws: an error gives `unknown`. */
const runV2Check = async ({ member, site }: ObservedMember): Promise<V2Fact> => {
  const command = checkV2Store({ dataDir: site.layout.dataDir, walDir: walDirFlag(site.layout) })
  try {
    return { member: member.name, ...parseV2Check(await runEtcdctl(site, command)) }
  } catch (error) {
    return { member: member.name, kind: 'unknown', reason: withoutPeriod(errorSentence(error)) }
  }
}

/**
 * Repeats a failed query for the member list and status at the client URL that the member was started with,
 * if the inputs have a different URL. This finds a cluster whose members all change address. Returns the
 * member with that URL and the new results, or `{}` if there is nothing to retry.
 */
export const retryAtCurrentAddress = async (
  member: Member,
  site: Site,
  { host, results }: FactsReply,
): Promise<Partial<Pick<HostWithResults, 'member' | 'results'>>> => {
  if (results.length === 0 || results.every(({ code }) => code === 0)) return {}
  const { clientUrl } = atCurrentAddress(member, host)
  if (clientUrl === member.clientUrl) return {}
  const retried = await Promise.all(memberCommands({ clientUrl }).map((command) => runEtcdctl(site, command)))
  return { member: { ...member, clientUrl }, results: retried }
}

/**
 * Reads the serial number of the certificate that a member serves at its client URL, connecting from its own
 * host. Returns `broken` if etcd answers the handshake with an internal error, and undefined if nothing
 * listens or SSH forwarding is off. Never throws.
 */
export const observeServedCertificate = async (
  site: Pick<Site, 'openTcp'>,
  { address, clientUrl }: Pick<Member, 'address' | 'clientUrl'>,
): Promise<HandshakeFact | undefined> => {
  try {
    const serial = await servedSerial(site, address, portOf(clientUrl))
    return serial === '' ? undefined : { kind: 'served', serial }
  } catch (error) {
    return isInternalErrorAlert(error) ? { kind: 'broken' } : undefined
  }
}

/**
 * The result of an observation's first round trip. It is enough to tell whether the observation used the
 * right paths and ports.
 */
export interface InitialObservation {
  /** Contains only the facts of the hosts, and the cluster as its members report it. */
  readonly observed: Observed
  /** Observes the rest, which takes more round trips and may read the members' data. Throws Failure. */
  complete(): Promise<Observed>
}

/**
 * Reads all hosts in parallel, in one round trip each. `sites` has one entry for each member of `desired`, in
 * any order, and `found` is in the order of the inputs. Changes nothing. Throws Failure if a host cannot be
 * read.
 */
export const startObservation = async (
  desired: RunSettings,
  sites: readonly Site[],
  found: readonly (AdoptedHost | undefined)[] = [],
): Promise<InitialObservation> => {
  const members = await Promise.all(
    stayingAndLeavingMembers(desired).map((member, index) =>
      observeHost(desired, member, sites, found[index]),
    ),
  )
  const clusterObservation = observeCluster(members)
  return {
    observed: { hosts: members.map(({ host }) => host), cluster: clusterObservation.cluster, links: [] },
    complete: () => completeObservation(desired, members, clusterObservation),
  }
}

/** Observes the hosts and the cluster, and changes nothing. Throws Failure if a host cannot be read. */
export const observe = async (desired: RunSettings, sites: readonly Site[]): Promise<Observed> =>
  (await startObservation(desired, sites)).complete()

/**
 * Adds the data comparison, permissions in etcd, served certificates, peers, raft members, v2 keys and exit
 * reasons to an initial observation. Where needed, adds facts for an upgrade, a lost quorum or a partition.
 * If a host has no data, tests connections with temporary listeners.
 */
const completeObservation = async (
  desired: RunSettings,
  members: readonly Awaited<ReturnType<typeof observeHost>>[],
  { cluster, silent: silentMembers, serving }: ClusterObservation,
): Promise<Observed> => {
  const pendingV2Keys = observeV2Keys(desired, members, cluster)
  const metrics = Promise.all(members.map((entry) => (isActive(entry) ? entry.metrics : undefined)))
  const pendingVersion = metrics.then((read) => observeClusterVersion(members, cluster, read))
  const pendingUsers = Promise.all([metrics, pendingVersion]).then(([read, clusterVersion]) =>
    observeUnmanagedUsers(desired, { hosts: members, serving, metrics: read, cluster, clusterVersion }),
  )
  const membersWithLayout = members.filter(({ site }) => isLayoutKnown(site))
  const [
    networks,
    unresolvedNames,
    data,
    idsOutsideHosts,
    deniedAccess,
    upgrade,
    links,
    handshakes,
    exitReasons,
    reportedPeers,
    raftMembers,
    logDirectories,
  ] = await Promise.all([
    observeNetworks(desired, members, cluster),
    observeUnresolvedNames(desired, members, cluster),
    observeData(serving),
    observeMembersOutsideHosts(members, { cluster, serving }),
    // Authentication cannot be enabled without users.
    metrics.then((read) => observeAccess(members.filter((_, index) => read[index]?.hasUsers !== false))),
    observeUpgrade(desired, membersWithLayout, cluster, pendingV2Keys),
    members.some((entry) => mayGetNewMember(desired, entry)) || movesToNewAddress(members, cluster)
      ? observeLinks(desired, members)
      : [],
    Promise.all(members.map(servedCertificate)),
    Promise.all(members.map(({ site, host }) => observeExitReason(site, host))),
    metrics.then((first) =>
      waitForPeerLinks(
        members,
        cluster,
        first.map((one) => one?.peers),
      ),
    ),
    Promise.all(
      members.map(({ site, host, raftSnapshot }) => {
        const { version = host.binaries.etcd?.version ?? '' } =
          cluster?.statuses?.find(({ member }) => member === host.member) ?? {}
        const source = { version, isRunning: host.process !== undefined, snapshotFile: raftSnapshot }
        return observeRaftMembers(site, source)
      }),
    ),
    observeMissingLogDirectories(desired, members),
  ])
  const servingSites = serving
    .flatMap(({ observed, status }) => (status.clusterId === cluster?.clusterId ? observed.site : []))
    .filter(isLayoutKnown)
  const removedIds = await observeRemovedIds(members, cluster, servingSites)
  const fullCluster = cluster && {
    ...cluster,
    ...data,
    // Members that are on none of the given hosts, but answer at their client URL.
    ...(idsOutsideHosts.length > 0 ? { answering: idsOutsideHosts } : {}),
    ...(removedIds.length > 0 && { removedIds }),
  }
  // This must follow the link tests, because their temporary listeners would be mistaken for peers.
  const peers = await withoutDeadPeers(members, fullCluster, reportedPeers)
  const v2Keys = await pendingV2Keys
  const offlineData = await observeOfflineData(members, cluster)
  const clusterVersion = await pendingVersion
  const rejected = mayBePartitioned(members, cluster, peers) ? await observeRejectedAddresses(members) : []
  return {
    hosts: members.map(({ host }, index) => ({
      ...host,
      ...(handshakes[index] ? { handshake: handshakes[index] } : {}),
      ...exitReasons[index],
      ...(peers[index] ? { connectedPeerIds: peers[index] } : {}),
      ...(raftMembers[index] ? { raftMembers: raftMembers[index] } : {}),
      ...(rejected[index]?.length ? { rejectedFrom: rejected[index] } : {}),
      ...(logDirectories[index]?.length ? { missingLogDirectories: logDirectories[index] } : {}),
    })),
    links,
    cluster: fullCluster,
    ...(clusterVersion && { clusterVersion }),
    ...(silentMembers.length > 0 ? { silentMembers } : {}),
    ...(deniedAccess.length > 0 ? { deniedAccess } : {}),
    ...((await metrics).some((one) => one?.hasUsers) && { hasUsers: true as const }),
    ...(await pendingUsers),
    ...(networks && { networks }),
    ...(unresolvedNames.length > 0 && { unresolvedNames }),
    ...(upgrade === undefined ? {} : { upgrade }),
    ...(offlineData === undefined ? {} : { offlineData }),
    ...(v2Keys && { v2Keys }),
  }
}

const mayGetNewMember = ({ members }: RunSettings, { member, host, site }: ObservedMember): boolean =>
  !host.hasMemberData && isLayoutKnown(site) && members.some(({ name }) => name === member.name)

/**
 * Reads the facts of a member's host, with member list and status, and starts to fetch its served certificate
 * and metrics. After `retryAtCurrentAddress`, the returned member may have another client URL.
 */
const observeHost = async (
  desired: RunSettings,
  member: Member,
  sites: readonly Site[],
  found?: AdoptedHost,
) => {
  const site = sites.find((candidate) => candidate.member === member.name)
  if (!site) throw new Error(`there is no site for ${member.name}`)
  const { etcd, snapshot } = desired

  const snapshotDir = snapshot.when === 'never' ? undefined : snapshot.dir
  const ports = [portOf(member.clientUrl), portOf(member.peerUrl), ...metricsPorts(etcd)]
  // These two are not awaited here: a member that does not serve may never answer, and only the facts show
  // which members serve.
  const [handshake, metrics] = [observeServedCertificate(site, member), metricsForObservation(site)]
  const commands = memberCommands(member)
  const facts = await withSettingSources(
    desired,
    site,
    withIdentity(await readFacts(site, { ports, snapshotDir, commands })),
  )
  const entry = {
    member,
    site,
    handshake,
    metrics,
    ...facts,
    host: await withDiscovery(site, facts, found),
    ...(await retryAtCurrentAddress(member, site, facts)),
  }
  return betweenRestarts(site, { ...entry, results: await resultsAfterElection(entry) })
}

interface HostWithTlsCheck extends ObservedMember {
  /** The pending check of the certificate on its client port. */
  readonly handshake: Promise<HandshakeFact | undefined>
}

const isActive = ({ host }: Pick<ObservedMember, 'host'>): boolean => host.service.activeState === 'active'

/**
 * Returns the certificate that a running member serves. A starting member is checked at its peer port,
 * because the client port opens only once it has joined (etcd server/embed/etcd.go). An active member is
 * checked again if the first attempt failed, because it may have joined since.
 */
const servedCertificate = async (entry: HostWithTlsCheck): Promise<HandshakeFact | undefined> => {
  const { host, member, site } = entry
  if (host.process === undefined) return undefined
  if (isActive(entry)) return (await entry.handshake) ?? observeServedCertificate(site, member)
  // Only the port of `clientUrl` is used, so the peer URL selects the peer port.
  return observeServedCertificate(site, { address: peerAddressOf(member), clientUrl: member.peerUrl })
}

const withSettingSources = async (
  { operation, etcd }: RunSettings,
  site: Site,
  facts: FactsReply,
): Promise<FactsReply> => {
  const { systemdSettings = [] } = etcd
  if (operation !== 'deploy' || !setsSystemdSettings(etcd) || systemdSettings.length === 0) return facts
  const settingSources = await readSettingSources(site, {
    variables: variablesIn(systemdSettings).map(({ name }) => name),
    settings: systemdSettings.map((line) => splitSetting(line).name).filter((name) => name !== 'Environment'),
  })
  return { ...facts, host: { ...facts.host, settingSources } }
}

const withIdentity = (facts: FactsReply): FactsReply => {
  const dataIdentity = walIdentity(facts.walHead)
  return dataIdentity === undefined ? facts : { ...facts, host: { ...facts.host, dataIdentity } }
}
