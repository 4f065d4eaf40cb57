import { quorumOf } from '../../src/cluster/member.js'
import type { Cluster } from './cluster.js'
import { entriesOf, type Host } from './host.js'

/** Member IDs. A member that uses the current member list shares this object with the cluster. */
export interface Members {
  readonly voters: readonly string[]
  readonly learners: readonly string[]
}

/** A member's raft configuration, as etcd calls it. */
export interface Raft {
  now: Members
  /**
   * The newest snapshot: the raft configuration at its last entry, and the member list when it was written.
   */
  saved: { readonly raft: Members; readonly listed: Members }
}

export const listOf = (hosts: readonly Host[]): Members => {
  const idsOf = (seat: Host['seat']) =>
    hosts.filter((host) => host.seat === seat).map(({ memberId }) => memberId)
  return { voters: idsOf('voter'), learners: idsOf('learner') }
}

/** A raft state whose snapshot includes every membership change. */
export const freshRaft = (listed: Members): Raft => ({ now: listed, saved: { raft: listed, listed } })

/**
 * A member starts with the configuration in its newest snapshot, and replays the log after it. It rejects
 * changes that the snapshot's member list already contains, so an outdated configuration can return.
 *
 * etcd 3.6 writes such a snapshot during its start: an entry with an older cluster version makes it save one
 * in the middle of the log, which combines the old configuration with the current member list
 * (server/etcdserver/apply/apply.go, ClusterVersionSet).
 */
export const startRaft = ({ listed, clusterVersion }: Cluster, { raft, files, life }: Host): void => {
  // Without data there is no log to replay.
  if (life === undefined) return
  const { saved } = raft
  raft.now = changed(saved.raft, saved.listed, listed)
  if ([files.version, clusterVersion].every((version) => version.startsWith('3.6.')))
    raft.saved = { raft: saved.raft, listed }
}

/** Applies a membership change to all running members. */
export const changeMembers = (hosts: readonly Host[], before: Members, after: Members): void => {
  for (const { raft, process } of hosts) if (process) raft.now = changed(raft.now, before, after)
}

/** A new member gets the leader's log, including the entries behind the leader's configuration. */
export const inheritRaft = (host: Host, leader: Host | undefined, listed: Members): void => {
  const raft = leader?.raft.saved.raft ?? listed
  host.raft = { now: listed, saved: { raft, listed: raft } }
}

/** Makes every member save a snapshot. Returns false if a member is down, because etcd then saves none. */
export const saveSnapshots = ({ hosts, listed, leader }: Cluster): boolean => {
  const members = hosts.filter(({ seat }) => seat !== 'out')
  if (leader === undefined || members.some(({ process }) => !process?.voting)) return false
  for (const { raft } of members) raft.saved = { raft: raft.now, listed }
  return true
}

/**
 * Applies a change of the member list to the configuration `has`. Changes to unknown members have no effect.
 */
const changed = (has: Members, before: Members, after: Members): Members => {
  if (has === before || before === after) return has === before ? after : has
  const known = [...before.voters, ...before.learners]
  const stays = (id: string): boolean =>
    !known.includes(id) || after.voters.includes(id) || after.learners.includes(id)
  const isNew = (id: string): boolean => !known.includes(id)
  const promoted = has.learners.filter((id) => after.voters.includes(id))
  return {
    voters: [...has.voters.filter(stays), ...promoted, ...after.voters.filter(isNew)],
    learners: [
      ...has.learners.filter((id) => stays(id) && !promoted.includes(id)),
      ...after.learners.filter(isNew),
    ],
  }
}

export type Works = 'yes' | 'until-restart' | 'no'

/**
 * Whether the host's raft uses the current member list. `until-restart`: its next start loads an outdated
 * one.
 */
export const worksOf = ({ listed }: Cluster, { raft: { now, saved } }: Host): Works => {
  if (!areSame(now, listed)) return 'no'
  return areSame(saved.raft, saved.listed) ? 'yes' : 'until-restart'
}

/**
 * Whether the configuration survives any number of restarts. Only a snapshot saved since the last membership
 * change guarantees that.
 */
export const isSaved = ({ listed }: Cluster, { raft: { saved } }: Host): boolean =>
  areSame(saved.raft, listed) && areSame(saved.listed, listed)

const areSame = (a: Members, b: Members): boolean =>
  a === b || (isSameSet(a.voters, b.voters) && isSameSet(a.learners, b.learners))

const isSameSet = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id))

const knows = ({ raft: { now } }: Host, { memberId }: Host): boolean =>
  now.voters.includes(memberId) || now.learners.includes(memberId)

/**
 * Two members exchange messages only if each knows the other. A member not linked to the leader cannot serve.
 */
export const areLinked = (one: Host, other: Host): boolean =>
  one === other || one.raft.now === other.raft.now || (knows(one, other) && knows(other, one))

/** Whether a majority of the voters that this member knows supports it. `votes` selects the supporters. */
export const hasMajority = (host: Host, voting: readonly Host[], votes: (of: Host) => boolean): boolean => {
  const { voters } = host.raft.now
  const counted = voting.filter((of) => voters.includes(of.memberId) && areLinked(host, of) && votes(of))
  return counted.length >= quorumOf(voters.length)
}

/**
 * The member with the longest log wins, among those with a majority of the voters they know (raft 5.4.1).
 * With outdated member lists, two majorities can be disjoint.
 */
export const winnerOf = (voting: readonly Host[]): Host | undefined =>
  [...voting].sort((a, b) => entriesOf(b) - entriesOf(a)).find((host) => canLead(host, voting))

export const canLead = (host: Host, voting: readonly Host[]): boolean =>
  host.raft.now.voters.includes(host.memberId) &&
  hasMajority(host, voting, (of) => entriesOf(of) <= entriesOf(host))
