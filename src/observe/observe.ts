import type { MemberListed } from '../cluster/answers.js'
import { type Desired, everyoneIn } from '../cluster/desired.js'
import { bareHost, type Member } from '../cluster/member.js'
import type { HostObserved, WireFact } from '../cluster/observed-host.js'
import type { ClusterObserved, UpgradeFacts, V2Fact, OfflineData, Observed } from '../cluster/observed.js'
import { walFolder } from '../cluster/places.js'
import { compareMinors, minorOf } from '../cluster/version.js'
import { checkV2Store, parseV2Check, parseSnapshotStatus, snapshotStatus, isDamage } from '../etcd/data.js'
import { knownMembers } from '../etcd/database.js'
import { statusAsStranger } from '../etcd/etcdctl.js'
import { metricsPorts } from '../etcd/flags.js'
import { lastWords, pairRefusal } from '../etcd/last-words.js'
import { authenticationOf } from '../etcd/replies.js'
import { presentPlace } from '../etcd/settings.js'
import { lastEntry, walIdentity } from '../etcd/wal.js'
import { sentenceOf, withoutStop } from '../failure.js'
import { databasePath, readRemains } from '../host/data.js'
import { etcdctlOn, v2Keys, etcdctlAtRest } from '../host/etcdctl.js'
import { type HostTold, readFacts } from '../host/facts.js'
import { lastStartJournal } from '../host/service.js'
import type { HostSession } from '../ssh/port.js'
import { isServersFault, servedSerial } from '../ssh/tls.js'
import {
  accessOf,
  questionsTo,
  observeAccess,
  observeCluster,
  observeData,
  observeOthers,
} from './cluster.js'
import { type SeenHost, tryConnection, observeLinks, isCut, peersOf, settledPeers } from './links.js'
import { askLoopback } from './loopback.js'
import { memberRowsOn, observeRejected, observeRaftMembers } from './raft-members.js'

/**
 * What decides whether minor upgrades may be done and shows nowhere else: authentication on the way from 3.4 to 3.5, data of the v2 API
 * and what databases list of members on that from 3.5 to 3.6. undefined where neither is on the way. Only reads.
 */
export const observeUpgrade = async (
  desired: Pick<Desired, 'layout' | 'release'>,
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
): Promise<UpgradeFacts | undefined> => {
  const isOver = (minor: string): boolean => compareMinors(desired.release.version, `${minor}.0`) > 0
  const from = (minor: string): readonly SeenHost[] =>
    hosts.filter((seen) => seen.host.hasMemberData && minorOf(versionOf(seen, cluster)) === minor)
  const [old, middle] = [isOver('3.4') ? from('3.4') : [], isOver('3.5') ? from('3.5') : []]
  const isDown = ({ member }: SeenHost): boolean =>
    cluster?.statuses?.some((status) => status.member === member.name) === false
  // One that did not start on 3.6 has that binary, and the database that 3.5 has left.
  const left = hosts.filter(
    (seen) => seen.host.hasMemberData && middle.length > 0 && (middle.includes(seen) || isDown(seen)),
  )
  const [told, stores, checked, rows] = await Promise.all([
    Promise.all(old.map((seen) => authenticationAt(desired, seen))),
    Promise.all(isOver('3.5') ? old.map((seen) => keysAt(desired, seen)) : []),
    Promise.all(middle.map((seen) => v2At(desired, seen))),
    Promise.all(left.map((seen) => memberRowsOn(desired, seen))),
  ])
  const authentication = told.find((answer) => answer !== undefined)
  const v2 = [...stores.flat(), ...checked]
  if (authentication === undefined && v2.length === 0) return undefined
  return {
    ...(authentication === undefined ? {} : { authentication }),
    ...(v2.length === 0 ? {} : { v2 }),
    ...(rows.length === 0 ? {} : { rows }),
  }
}

/** What it serves; where it does not answer, what it would start. */
const versionOf = ({ member, host }: SeenHost, cluster: ClusterObserved | undefined): string =>
  cluster?.statuses?.find((status) => status.member === member.name)?.version ??
  host.binaries.etcd?.version ??
  ''

const authenticationAt = async (
  desired: Pick<Desired, 'layout'>,
  { member, session, host }: SeenHost,
): Promise<boolean | undefined> => {
  if (host.service.activeState !== 'active') return undefined
  const { argv, timeoutMs } = statusAsStranger(accessOf(desired, member.clientUrl))
  // Whoever cannot be asked tells nothing; that is said with the plan.
  return etcdctlOn(session)(argv, timeoutMs).then(authenticationOf, () => undefined)
}

/** Of 3.4 only what was found is told: its log may hold more, which 3.5 can tell. */
const keysAt = async (
  { layout }: Pick<Desired, 'layout'>,
  { member, session }: SeenHost,
): Promise<readonly V2Fact[]> => {
  const told = await v2Keys(session, layout.dataDir).catch(() => 'none')
  const reason = 'there are keys in the v2store of its latest raft snapshot'
  return told === 'keys' ? [{ member: member.name, kind: 'found', reason }] : []
}

const v2At = async ({ layout }: Pick<Desired, 'layout'>, { member, session }: SeenHost): Promise<V2Fact> => {
  const { argv, timeoutMs } = checkV2Store({ ...layout, walDir: walFolder(layout) })
  try {
    return { member: member.name, ...parseV2Check(await etcdctlOn(session)(argv, timeoutMs)) }
  } catch (error) {
    return { member: member.name, kind: 'unknown', reason: withoutStop(sentenceOf(error)) }
  }
}

type Layout = Desired['layout']

/**
 * What each member still holds of a cluster that has no quorum, by its own disk. undefined where there is one, or none yet: a bootstrap that is not
 * finished, or no data at all. Only reads.
 */
export const observeRemains = async (
  { layout }: Pick<Desired, 'layout'>,
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
): Promise<readonly OfflineData[] | undefined> => {
  const holding = hosts.filter(({ host }) => host.hasMemberData)
  const begun = hosts.some(({ host }) => host.bootstrapMarker !== undefined)
  if (begun || holding.length === 0 || !hasNoLeader(cluster)) return undefined
  return (await Promise.all(holding.map((seen) => remainsOn(layout, seen, hosts)))).flat()
}

/** Whoever tells its members has a quorum, but for 3.4, which tells them without. */
const hasNoLeader = (cluster: ClusterObserved | undefined): boolean =>
  cluster === undefined || cluster.statuses?.every(({ raft }) => raft === undefined) === true

const remainsOn = async (
  layout: Layout,
  seen: SeenHost,
  hosts: readonly SeenHost[],
): Promise<readonly OfflineData[]> => {
  const { session, host } = seen
  const [told, revision] = await Promise.all([
    readRemains(session, layout).catch(() => undefined),
    revisionOf(layout, seen).catch(() => undefined),
  ])
  const of = told && walIdentity(told.head)
  if (of === undefined) return []
  const last = lastEntry(told!.end) ?? host.raftSnapshot
  const { members, perhaps } = knownMembers(told!.database, of.memberId)
  // One that is to have another address, or port, is on its host all the same.
  const elsewhere = [...members, ...perhaps].filter(
    ({ id, peerUrls }) =>
      !hosts.some(({ host, member }) => host.dataOf?.memberId === id || peerUrls.includes(member.peerUrl)),
  )
  const answering = (await Promise.all(elsewhere.map((of) => answers(seen, of)))).flat()
  return [
    {
      member: host.member,
      of,
      members,
      ...(told!.published.length === 0 ? {} : { published: told!.published }),
      ...(perhaps.length === 0 ? {} : { perhaps }),
      ...(last === undefined ? {} : { last }),
      ...(revision === undefined ? {} : { revision }),
      ...(answering.length === 0 ? {} : { answering }),
    },
  ]
}

/** The id of a member whose host is not looked at, where its peer address answers: it may serve with others, without this one. */
const answers = async ({ session }: SeenHost, { id, peerUrls }: MemberListed): Promise<readonly string[]> => {
  const found = await Promise.all(
    peerUrls
      .filter((text) => URL.canParse(text))
      .map((text) => {
        const { hostname, port } = new URL(text)
        return tryConnection(session, bareHost(hostname), Number(port) || 443, undefined)
      }),
  )
  return found.some(({ outcome }) => outcome === 'reached') ? [id] : []
}

/** An etcd of another service may have the data of one that does not run. */
const revisionOf = async (layout: Layout, seen: SeenHost): Promise<string | undefined> =>
  (seen.host.process === undefined ? await revisionAtRest(layout, seen) : undefined) ?? revisionNow(seen)

/** Of the database, which may be behind the log by what was committed in the last moment. */
const revisionAtRest = async (layout: Layout, { session, host }: SeenHost): Promise<string | undefined> => {
  const version = host.binaries.etcd?.version ?? ''
  const database = databasePath(layout)
  const { argv, timeoutMs } = snapshotStatus(layout.binDir, version, database)
  const { code, stdout } = await etcdctlAtRest(session, database)(argv, timeoutMs)
  return code === 0 ? parseSnapshotStatus(stdout).revision : undefined
}

const METRICS_MS = 3000
const REVISION = /^etcd_debugging_mvcc_current_revision (\d{1,19})$/m

/** A member that waits for a quorum answers no client, and has its database locked; its metrics tell. */
const revisionNow = async ({ session }: SeenHost): Promise<string | undefined> => {
  const reply = await askLoopback(session)({ path: '/metrics', timeoutMs: METRICS_MS, enough: REVISION })
  return reply.kind === 'answered' ? REVISION.exec(reply.body)?.[1] : undefined
}

/**
 * What a member that is to have another address, or port, says at the one it was started with; nothing where it has told already, or has none. It is the
 * one way to hear of a cluster whose members all move.
 */
export const askedWhereItServes = async (
  desired: Pick<Desired, 'layout'>,
  member: Member,
  session: HostSession,
  { host, told }: HostTold,
): Promise<{ readonly member?: Member; readonly told?: HostTold['told'] }> => {
  if (told.length === 0 || told.every(({ code }) => code === 0)) return {}
  const { clientUrl } = presentPlace(member, host)
  if (clientUrl === member.clientUrl) return {}
  const again = await Promise.all(
    questionsTo(desired, { clientUrl }).map(({ argv, timeoutMs }) => etcdctlOn(session)(argv, timeoutMs)),
  )
  return { member: { ...member, clientUrl }, told: again }
}

/**
 * What etcd said where it ended for its key and certificate, which it reads before anything else, or for its data, and is not there now. Neither
 * where it runs, was stopped, or ended for another reason. Never throws.
 */
export const observeWhyEnded = async (
  session: HostSession,
  { service, process }: Pick<HostObserved, 'service' | 'process'>,
  serviceName: string,
): Promise<Pick<HostObserved, 'pairRefused' | 'damaged'>> => {
  const ended = service.activeState === 'failed' || service.subState.startsWith('auto-restart')
  if (process !== undefined || !ended) return {}
  const { said } = lastWords(await lastStartJournal(session, serviceName))
  const pairRefused = pairRefusal(said)
  if (pairRefused !== '') return { pairRefused }
  return isDamage(said) ? { damaged: said } : {}
}

/**
 * What a member serves to a TLS client at its client URL, asked from its own host; undefined where nothing can be told of it, as
 * nobody listens, or its SSH server forwards nothing. Never throws.
 */
export const observeWire = async (
  session: Pick<HostSession, 'openTcp'>,
  { address, clientUrl }: Pick<Member, 'address' | 'clientUrl'>,
): Promise<WireFact | undefined> => {
  try {
    const serial = await servedSerial(session, address, Number(new URL(clientUrl).port))
    return serial === '' ? undefined : { kind: 'served', serial }
  } catch (error) {
    return isServersFault(error) ? { kind: 'broken' } : undefined
  }
}

/**
 * The world as it is: all hosts at once in one round trip each, then what their etcd says of the cluster. Whether the hosts
 * reach each other is tried only where one holds no data yet, as a bootstrap may follow; what only one upgrade needs to know, only
 * where that is asked for. Changes nothing.
 * Sessions in any order, one for each member of `desired`. Throws Failure where a host cannot be read.
 */
export const observe = async (desired: Desired, sessions: readonly HostSession[]): Promise<Observed> => {
  const { layout } = desired
  const hosts = await Promise.all(everyoneIn(desired).map((member) => observeHost(desired, member, sessions)))
  const { cluster: told, silent, serving } = observeCluster(hosts)
  const comparing = observeData(desired, serving)
  const [{ data }, answering, refused, upgrade, links, wire, ends, peers, raftMembers] = await Promise.all([
    comparing,
    observeOthers(desired, hosts, { cluster: told, serving }),
    comparing.then(({ granted }) => observeAccess(desired, hosts, granted)),
    observeUpgrade(desired, hosts, told),
    hosts.every(({ host }) => host.hasMemberData) ? [] : observeLinks(desired, hosts),
    Promise.all(hosts.map(wireOf)),
    Promise.all(hosts.map(({ session, host }) => observeWhyEnded(session, host, layout.serviceName))),
    Promise.all(hosts.map((seen) => (isActive(seen) ? seen.peers : undefined))).then((first) =>
      settledPeers(hosts, told, first),
    ),
    Promise.all(
      hosts.map(({ session, host, raftSnapshot }) => {
        const { version = host.binaries.etcd?.version ?? '' } =
          told?.statuses?.find(({ member }) => member === host.member) ?? {}
        const source = { version, runs: host.process !== undefined, snapshotFile: raftSnapshot }
        return observeRaftMembers(session, layout, source)
      }),
    ),
  ])
  const cluster = told && { ...told, ...data, ...(answering.length > 0 ? { answering } : {}) }
  const remains = await observeRemains(desired, hosts, told)
  const rejected = isCut(hosts, told, peers) ? await observeRejected(hosts, layout.serviceName) : []
  return {
    hosts: hosts.map(({ host }, index) => ({
      ...host,
      ...(wire[index] ? { wire: wire[index] } : {}),
      ...ends[index],
      ...(peers[index] ? { peers: peers[index] } : {}),
      ...(raftMembers[index] ? { raftMembers: raftMembers[index] } : {}),
      ...(rejected[index]?.length ? { rejectedFrom: rejected[index] } : {}),
    })),
    links,
    cluster,
    ...(silent.length > 0 ? { silent } : {}),
    ...(refused.length > 0 ? { refused } : {}),
    ...(upgrade === undefined ? {} : { upgrade }),
    ...(remains === undefined ? {} : { remains }),
  }
}

/** Reads the facts of a member's host, and starts to fetch the member's certificate and peer connections. */
const observeHost = async (desired: Desired, member: Member, sessions: readonly HostSession[]) => {
  const session = sessions.find((candidate) => candidate.member === member.name)
  if (!session) throw new Error(`there is no session for ${member.name}`)
  const { layout, etcd, snapshot } = desired
  const snapshotDir = snapshot.when === 'never' ? undefined : snapshot.dir
  const ports = [etcd.clientPort, etcd.peerPort, ...metricsPorts(etcd)]
  // These two are not awaited here: a member that does not serve may never answer, and only the facts show
  // which members serve.
  const [wire, peers] = [observeWire(session, member), peersOf(session)]
  const asks = questionsTo(desired, member)
  const facts = withIdentity(await readFacts(session, { layout, ports, snapshotDir, asks }))
  return {
    member,
    session,
    wire,
    peers,
    ...facts,
    ...(await askedWhereItServes(desired, member, session, facts)),
  }
}

interface Asked extends SeenHost {
  /** What its client port serves. */
  readonly wire: Promise<WireFact | undefined>
}

const isActive = ({ host }: Pick<SeenHost, 'host'>): boolean => host.service.activeState === 'active'

/**
 * A member serves its peers from its start, and clients once it has joined (etcd server/embed/etcd.go); it may have done so since it was
 * asked.
 */
const wireOf = async (seen: Asked): Promise<WireFact | undefined> => {
  const { host, member, session } = seen
  if (host.process === undefined) return undefined
  if (isActive(seen)) return (await seen.wire) ?? observeWire(session, member)
  return observeWire(session, { address: member.address, clientUrl: member.peerUrl })
}

const withIdentity = (seen: HostTold): HostTold => {
  const dataOf = walIdentity(seen.logHead)
  return dataOf === undefined ? seen : { ...seen, host: { ...seen.host, dataOf } }
}
