import type { Desired } from '../../../src/cluster/desired.js'
import { type Member, quorumOf } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { ClusterObserved, Observed, OfflineData } from '../../../src/cluster/observed.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import * as w from '../fixtures.js'
import { CLUSTER, HOST_STATES, type HostState, idOf, members, type StateName } from './hosts.js'

/** The desired state and the observed state. */
export interface Fixture {
  readonly desired: Desired
  readonly observed: Observed
}

interface Seat {
  readonly member: Member
  readonly state: HostState
  readonly host: HostObserved
}

/** The state of each host of a cluster; undefined if the host no longer exists. */
export type Hosts = readonly (StateName | undefined)[]

/** A cluster whose hosts are in these states, from which its answers are derived. `alarm` raises NOSPACE. */
export const buildFixture = (states: Hosts, alarm = false): Fixture => {
  const all = states.flatMap((name, at): readonly Seat[] => {
    if (name === undefined) return []
    const [member, state]: [Member, HostState] = [members[at]!, HOST_STATES[name]]
    return [{ member, state, host: state.host(member) }]
  })
  const seats = all.filter(({ state }) => state.away !== true)
  const rows = all.flatMap(rowOf)
  const voters = rows.filter(({ isLearner }) => !isLearner)
  const up = seats.filter(({ state }) => state.votes)
  const cluster =
    up.length > 0 && up.length >= quorumOf(voters.length) ? clusterOf(seats, rows, alarm) : undefined
  const hosts = seats.map(({ member, state, host }) => ({
    ...host,
    ...(state.votes && {
      connectedPeerIds: up.filter((of) => of.member !== member).map((of) => idOf(of.member)),
    }),
  }))
  const silent = seats
    .filter(({ host, state }) => host.service.activeState === 'active' && (!cluster || !state.serves))
    .map(({ member }) => ({ member: member.name, reason: 'context deadline exceeded' }))
  const offlineData = cluster === undefined ? seats.flatMap((seat) => remainsOf(seat, rows)) : []
  return {
    desired: {
      ...w.desired,
      members: seats.map(({ member }) => member),
      ...(seats.length < all.length && { prune: true }),
    },
    observed: {
      hosts,
      links: [],
      cluster,
      ...(silent.length > 0 && { silentMembers: silent }),
      ...(offlineData.length > 0 && { offlineData }),
    },
  }
}

const rowOf = ({ member, state }: Seat): readonly MemberListed[] => {
  const { name, peerUrl, clientUrl } = member
  const row = { id: idOf(member), peerUrls: [peerUrl], isLearner: state.row === 'learner' }
  if (state.row === undefined) return []
  return [
    state.row === 'added' ? { ...row, name: '', clientUrls: [] } : { ...row, name, clientUrls: [clientUrl] },
  ]
}

const clusterOf = (
  seats: readonly Seat[],
  rows: readonly MemberListed[],
  alarm: boolean,
): ClusterObserved | undefined => {
  const serving = seats.filter(({ state }) => state.serves)
  const leader = serving.find(({ state }) => state.votes)
  if (leader === undefined) return undefined
  return {
    clusterId: CLUSTER,
    members: rows,
    statuses: serving.map(({ member, state }) => ({
      member: member.name,
      version: state.serves ?? '',
      storageVersion: '3.6.0',
      isLeader: member === leader.member,
      raft: { term: '4', index: '120' },
    })),
    ...(alarm && { alarms: [{ memberId: idOf(leader.member), alarm: 'NOSPACE' }] }),
  }
}

const remainsOf = ({ host }: Seat, rows: readonly MemberListed[]): readonly OfflineData[] =>
  host.dataIdentity === undefined
    ? []
    : [
        {
          member: host.member,
          of: host.dataIdentity,
          last: { term: '4', index: '120' },
          revision: '61',
          members: host.dataIdentity.clusterId === CLUSTER ? rows : [],
        },
      ]

/** States that require another member with data: the source of the copy, or a peer that rejects the CA. */
const BESIDE_OTHERS: readonly HostState[] = [HOST_STATES.copied, HOST_STATES.otherCa]

/** Whether a cluster can be in these states. A member can be listed only if some member has data. */
export const isPossible = (states: Hosts): boolean => {
  const all = states.flatMap((name): readonly HostState[] => (name === undefined ? [] : [HOST_STATES[name]]))
  const knows = all.some(
    (state) =>
      !BESIDE_OTHERS.includes(state) && state.row === 'voter' && state.host(members[0]!).hasMemberData,
  )
  return (
    knows || all.every(({ row }) => row === undefined) || all.every((state) => state === HOST_STATES.wiped)
  )
}
