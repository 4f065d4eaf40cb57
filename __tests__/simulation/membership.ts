import type { ClusterDriver } from '../../src/engine/driver.js'
import { Failure } from '../../src/failure.js'
import type { Cluster } from './cluster.js'
import { entriesOf, type Host } from './host.js'

/** How long a busy member may take to apply a committed entry. */
const APPLIES_AFTER_MS = 700

/** How many entries a learner may lag when it is promoted: those that are in flight at any moment. */
const ENTRIES_IN_FLIGHT = 50
/**
 * etcd refuses to add a member within this time of another member's start (server/etcdserver/server.go,
 * HealthInterval).
 */
const JUST_STARTED_MS = 5_000

/** Invariant checks for every membership change. */
interface Watch {
  /** Called just before a serving member stops serving. */
  readonly stops: (host: Host, how: string) => void
  readonly changes: (what: string) => void
  /** The members that took part in raft at the last observation. The engine cannot know of later changes. */
  readonly tookPart: () => readonly string[]
}

type OnHost = <T>(name: string, member: string, effect: (host: Host) => T) => Promise<T>

/**
 * Models etcd's membership API, with the refusals of strict-reconfig-check. Unlike etcd, it promotes any
 * learner, which tests that the engine itself waits for the learner to catch up.
 */
export const membership = (
  cluster: Cluster,
  onHost: OnHost,
  { stops, changes, tookPart }: Watch,
): Pick<ClusterDriver, 'addLearner' | 'startNewMember' | 'promote' | 'updatePeerUrls' | 'remove'> => {
  const refuse = (why: string): never => {
    throw new Failure({ what: 'the member list was not changed', why })
  }
  const others = (host: Host): readonly Host[] =>
    cluster.hosts.filter((other) => other !== host && other.seat === 'voter')
  const find = (is: (host: Host) => boolean): Host | undefined => cluster.hosts.find(is)
  return {
    addLearner: (name, through) =>
      onHost('addLearner', through, () => {
        const host = find((of) => of.name === name)!
        if (host.seat !== 'out') return host.memberId
        const voters = others(host)
        const settled = voters.every(
          (of) =>
            cluster.isHealthy(of) && cluster.now - (of.process?.activeAt ?? cluster.now) > JUST_STARTED_MS,
        )
        if (!settled) refuse('unhealthy cluster')
        if (find(({ seat }) => seat === 'learner')) refuse('too many learner members in cluster')
        changes(`${name} was added`)
        cluster.seat(host, 'learner')
        return host.memberId
      }),
    startNewMember: (name) =>
      onHost('found', name, (host) => {
        host.files = host.staged
        if (!host.process?.voting) cluster.start(host)
      }),
    promote: (_, id, through) =>
      onHost('promote', through, () => {
        const host = find(({ memberId }) => memberId === id) ?? refuse('member not found')
        if (host.seat === 'voter') return
        const behind = cluster.leader ? entriesOf(cluster.leader) - entriesOf(host) : 0
        if (!tookPart().includes(host.name) || behind > ENTRIES_IN_FLIGHT) {
          cluster.violations.push(
            `planned quorum: ${host.name} got its vote ${behind} entries behind the others`,
          )
        }
        changes(`${host.name} got its vote`)
        cluster.seat(host, 'voter')
        host.votesFrom = cluster.now + APPLIES_AFTER_MS
      }),
    updatePeerUrls: (id, _, through) =>
      onHost('readdress', through, () => {
        if (cluster.leader === undefined) refuse('etcdserver: request timed out')
        if (!find(({ memberId }) => memberId === id)) refuse('member not found')
      }),
    remove: (id, through) =>
      onHost('remove', through, () => {
        const host = find(({ memberId, seat }) => memberId === id && seat !== 'out')
        if (host === undefined) return
        if (others(host).length === 0) refuse('re-configuration failed due to not enough started members')
        stops(host, 'removed')
        changes(`${host.name} was removed`)
        cluster.seat(host, 'out')
      }),
  }
}
