// Stores the marker files of unfinished turns on the hosts. A turn is one member's part of a rollout.

import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { TurnMarker, UnfinishedTurn } from '../cluster/roll/turn.js'
import type { RolloutTask, TurnMarkers } from '../engine/driver.js'
import type { Site } from '../host/site.js'
import { putTurnMarker, turnMarkerPath } from '../host/turn-marker.js'
import { layoutOn } from '../plan/state/installation.js'
import { type RecordedTurn, recordedTurns, type HostsAndCluster } from '../plan/state/unfinished-turns.js'

export interface TurnHosts {
  readonly desired: Pick<Desired, 'members'>
  readonly observed: HostsAndCluster
  readonly sites: readonly Site[]
}

/** The members of one engine's run, including those that are down and being removed. */
export interface TurnMembers {
  readonly task: Pick<RolloutTask, 'members'>
  readonly members: readonly Member[]
}

/**
 * Returns a function that gives an engine (a procedure that changes members one at a time) access to the
 * marker files. The engines of one plan share a record of those files, as the hosts are not read again.
 */
export const sshTurnMarkers = ({ desired, observed, sites }: TurnHosts) => {
  const unfinished = new Map(recordedTurns(observed).map((turn) => [turn.member, turn]))
  const writeOrDelete = (turn: RecordedTurn, marker: TurnMarker | undefined): Promise<void> => {
    const site = sites.find(({ member }) => member === turn.host)!
    // If the turn renames the service, the next run may find the member under either name.
    const host = observed.hosts.find(({ member }) => member === turn.host)
    const services = new Set([site.layout, layoutOn(host, site.layout)].map(({ serviceName }) => serviceName))
    return putTurnMarker(
      site,
      [...services].map((service) => turnMarkerPath(service, turn)),
      marker,
    )
  }
  /** Returns a host that stays in the cluster and whose member answers, or else any that stays. */
  const hostThatStays = (leaving: string): string => {
    const staying = desired.members.map(({ name }) => name).filter((name) => name !== leaving)
    const answers = (name: string) => observed.cluster?.statuses?.some(({ member }) => member === name)
    return staying.find(answers) ?? staying[0] ?? leaving
  }
  return ({ task, members }: TurnMembers): TurnMarkers => {
    // A removal is recorded on a host that stays, because the member's host may be gone by the next run.
    const withMarkerHost = (turn: UnfinishedTurn): RecordedTurn => {
      const earlier = unfinished.get(turn.member)
      if (earlier?.removal) return { ...turn, host: earlier.host, removal: earlier.removal }
      const id = task.members.find(({ name }) => name === turn.member)?.leavingId
      if (id === undefined) return { ...turn, host: turn.member }
      const endpoint = members.find(({ name }) => name === turn.member)?.clientUrl ?? ''
      return { ...turn, host: hostThatStays(turn.member), removal: { id, endpoint } }
    }
    return {
      unfinished,
      save: async (turn) => {
        const recorded = withMarkerHost(turn)
        await writeOrDelete(recorded, recorded)
        unfinished.set(turn.member, recorded)
      },
      rememberSaved: (turn) => void unfinished.set(turn.member, { ...turn, host: turn.member }),
      delete: async (member) => {
        await writeOrDelete(unfinished.get(member)!, undefined)
        unfinished.delete(member)
      },
    }
  }
}
