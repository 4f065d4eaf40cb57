import type { MemberListed, StatusEntry } from '../../src/cluster/status/answers.js'
import type { ClusterView, MemberView } from '../../src/engine/driver.js'
import type { Cluster } from './cluster.js'
import { entriesOf, type Host } from './host.js'

export const CLUSTER_ID = 'c0ffee'

/**
 * Returns what the engine can observe. Host details of a serving member are included only if it is in
 * `queryHosts`. This uses plain literals, because it runs a few hundred times in each scenario.
 */
export const viewOf = (cluster: Cluster, queryHosts?: readonly string[]): ClusterView => {
  const members = cluster.hosts.map((host) => {
    const view = memberView(cluster, host)
    const isAsked = (queryHosts?.includes(host.name) ?? true) || !view.ready
    return isAsked ? view : { ...view, ...UNASKED }
  })
  const told = members.some(({ ready }) => ready)
  return {
    members,
    memberList: told ? listOf(cluster) : undefined,
    alarms: told ? [] : undefined,
    clusterVersion: members.some(({ status }) => status) ? cluster.clusterVersion : undefined,
  }
}

const UNASKED = {
  activeState: 'active',
  subState: 'running',
  restarts: 0,
  mainPid: 0,
  hasRollbackTimer: false,
} as const

/** The member list of the leader's incarnation. A member has no client URL until it has run in it. */
const listOf = ({ hosts, strangers, leader }: Cluster): MemberListed[] => {
  const listed: MemberListed[] = hosts
    .filter(({ seat }) => seat !== 'out')
    .map(({ name, memberId, seat }) => {
      const isUp = leader?.life?.published.has(name) === true
      const row = { ...rowOf(memberId, isUp || seat === 'voter' ? name : ''), peerUrls: [peerUrlOf(name)] }
      return { ...row, isLearner: seat === 'learner', clientUrls: isUp ? [`https://${name}:2379`] : [] }
    })
  for (let index = 0; index < strangers; index++) listed.push(rowOf(`5e${index}`, ''))
  return listed
}

export const peerUrlOf = (name: string): string => `https://${name}:2380`

const rowOf = (id: string, name: string): MemberListed => ({
  id,
  name,
  peerUrls: [`https://${id}:2380`],
  clientUrls: [],
  isLearner: false,
})

const memberView = (cluster: Cluster, host: Host): MemberView => {
  const isCut = host.cutUntil > cluster.now
  const status = !isCut && host.process?.voting ? statusOf(cluster, host) : undefined
  return {
    name: host.name,
    activeState: isCut ? '' : host.activeState,
    subState: isCut ? '' : host.subState,
    restarts: isCut ? 0 : host.restarts,
    mainPid: isCut ? 0 : (host.process?.pid ?? 0),
    ready: status !== undefined && (cluster.isReady(host) || host.process?.partsAt !== undefined),
    status,
    reason: isCut ? 'the connection is lost' : status ? '' : 'connection refused',
    hasRollbackTimer: !isCut && host.timerAt !== undefined,
    ...(status && { startedAt: host.process!.startedAt }),
    // All members share a network, so each is connected to every running member.
    ...(isCut ? {} : { connectedPeerIds: cluster.hosts.filter(({ process }) => process?.voting).map(idIn) }),
  }
}

const idIn = ({ memberId, process }: Host): string =>
  process?.build.behaviour === 'amnesia' ? `bad${memberId}` : memberId

const statusOf = (cluster: Cluster, host: Host): StatusEntry => {
  const { build } = host.process!
  const log = String(entriesOf(host))
  return {
    endpoint: host.name,
    clusterId: CLUSTER_ID,
    memberId: idIn(host),
    revision: log,
    version: build.version,
    dbSize: 1000,
    dbSizeInUse: 1000,
    dbSizeQuota: undefined,
    leader: cluster.leader?.memberId ?? '',
    raftIndex: log,
    raftAppliedIndex: log,
    raftTerm: String(cluster.term),
    isLearner: host.seat === 'learner' || cluster.now < host.votesFrom,
    storageVersion: '',
    errors: [],
  }
}
