/**
 * The stages that add, remove, replace and move members, or rebuild a cluster from one member. A stage's
 * `kind` appears in reports and cannot change, so it may differ from the name of its definition.
 */
import type { DirectoryMove } from '../../cluster/paths.js'
import { UNKNOWN_MEMBER_ID } from '../changes.js'
import { when } from '../findings.js'
import { incompleteMemberLists } from '../release/upgrade.js'
import { PREPARATION_LABELS, preparationItems } from './bootstrap.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly disband: Item & { readonly id: string }
    readonly force: Item & { readonly id: string }
    readonly 'member-rows': Item
    readonly 'take-out': Item & { readonly id: string }
    readonly 'make-ready': PreparationItem
    readonly join: Item
    readonly remove: Item & { readonly id: string }
    readonly retire: Item & { readonly id: string }
    readonly readdress: Item & { readonly id: string }
    readonly relocate: Item & { readonly moves: readonly DirectoryMove[] }
  }
}

export const retireAllButSurvivor: StageDefinition<'disband'> = {
  kind: 'disband',
  description: 'After a loss of quorum, stops and disables all members but one, and renames their data.',
  label: { mark: '-', action: 'stop and disable etcd, and rename its data directory, on', noun: 'host' },
  writes: true,
  plan: ({ observed, force }) =>
    force === undefined
      ? []
      : observed.hosts
          .filter(
            ({ member, service, hasMemberData }) =>
              member !== force.survivor && (hasMemberData || service.loadState !== 'not-found'),
          )
          .map(({ member }) => {
            const id = observed.offlineData?.find((data) => data.member === member)?.of.memberId
            return {
              member,
              id: id ?? UNKNOWN_MEMBER_ID,
              reason:
                'it must not come back as a member of the old cluster: its service is stopped and disabled, and its data is renamed and kept',
            }
          }),
}

export const force: StageDefinition<'force'> = {
  kind: 'force',
  description: "Copies the remaining member's data, then makes it the only member (`--force-new-cluster`).",
  label: { mark: '~', action: 'rebuild the cluster from', noun: 'member' },
  writes: true,
  plan: ({ force, observed }) => {
    const id = observed.offlineData?.find(({ member }) => member === force?.survivor)?.of.memberId
    return force === undefined || id === undefined
      ? []
      : [{ member: force.survivor, id, reason: force.reason }]
  },
}

/**
 * Completes the member list in each member's database. The plan's approval digest leaves this stage out: it
 * changes no membership, and a busy database alone can trigger it.
 */
export const completeStoredMemberList: StageDefinition<'member-rows'> = {
  kind: 'member-rows',
  description:
    'Completes the member list that an older release left in the database, before etcd 3.6 starts from it.',
  label: {
    mark: '~',
    action: 'complete the member list in the database on',
    noun: 'host',
    housekeeping: true,
  },
  writes: true,
  digestCovers: 'nothing',
  plan: ({ desired, observed, upgrade }) =>
    upgrade === undefined
      ? []
      : incompleteMemberLists(desired, observed).map(({ member }) => ({
          member,
          reason:
            'etcd 3.6 starts with the members in its database, and releases before 3.5.20 left them there without names, or as learners',
        })),
}

/**
 * Members that are down are removed first, which does not reduce the live voters. They include members whose
 * hosts rejoin with empty data.
 */
export const removeDownMembers: StageDefinition<'take-out'> = {
  kind: 'take-out',
  description: 'Removes members that are down, or that use an outdated member list.',
  label: { mark: '-', action: 'remove from the member list', noun: 'member', oneAtATime: true },
  writes: true,
  plan: ({ membership }) => [
    ...(membership?.joining ?? []).flatMap(({ member, replaces, reason }) =>
      replaces?.isListed ? [{ member: member.name, id: replaces.id, reason }] : [],
    ),
    ...(membership?.leaving ?? []).flatMap(({ member, id, isListed, isServing, reason }) =>
      when(isListed && !isServing, { member: member.name, id, reason: `${reason}; it does not answer` }),
    ),
  ],
}

export const makeReady: StageDefinition<'make-ready'> = {
  kind: 'make-ready',
  description: 'Prepares the hosts of new members, and renames any old data.',
  label: {
    mark: '+',
    action: ({ act }) => (act === 'clear' ? 'rename and keep old data on' : PREPARATION_LABELS[act]),
    noun: 'host',
  },
  writes: true,
  certifies: ({ act }) => act === 'place-certificates',
  plan: ({ desired: { layout }, membership }) => [
    ...(membership?.joining ?? []).flatMap(({ member, replaces, reason }) =>
      replaces ? [{ member: member.name, act: 'clear' as const, id: replaces.id, reason }] : [],
    ),
    ...(membership?.firstStartHosts ?? []).flatMap((host) => preparationItems(layout, host)),
  ],
}

export const join: StageDefinition<'join'> = {
  kind: 'join',
  description: 'Adds one member at a time as a learner, starts it, and promotes it once it has caught up.',
  label: { mark: '+', action: 'add', noun: 'member', oneAtATime: true },
  writes: true,
  plan: ({ membership }) =>
    (membership?.joining ?? []).map(({ member, reason }) => ({ member: member.name, reason })),
}

/** Running members are removed last, after all new members have joined. */
export const removeServingMembers: StageDefinition<'remove'> = {
  kind: 'remove',
  description: 'Removes one running member at a time. A leader transfers leadership first.',
  label: removeDownMembers.label,
  writes: true,
  plan: ({ membership }) =>
    (membership?.leaving ?? []).flatMap(({ member, id, isListed, isServing, reason }) =>
      isListed && isServing ? [{ member: member.name, id, reason }] : [],
    ),
}

/** A removed member exits by itself, and systemd would keep restarting it. */
export const retire: StageDefinition<'retire'> = {
  kind: 'retire',
  description: 'Stops and disables the service of a removed member, and renames its data.',
  label: { mark: '-', action: 'stop and disable etcd on', noun: 'host' },
  writes: true,
  plan: ({ membership }) =>
    (membership?.leaving ?? [])
      .filter(({ isInHosts }) => isInHosts)
      .map(({ member, id }) => ({
        member: member.name,
        id,
        reason: 'its service is stopped and disabled; its data is renamed and kept on the host',
      })),
}

export const readdress: StageDefinition<'readdress'> = {
  kind: 'readdress',
  description: 'Updates the member list for a member that already serves at its new address.',
  label: { mark: '~', action: 'correct the address in the member list of', noun: 'member' },
  writes: true,
  plan: ({ listedAtOldAddress = [] }) =>
    listedAtOldAddress.map(({ member, listEntry }) => ({
      member: member.name,
      id: listEntry.id,
      reason: `listed at ${listEntry.peerUrls.join(', ')}, and serves at ${member.peerUrl}`,
    })),
}

export const relocate: StageDefinition<'relocate'> = {
  kind: 'relocate',
  description:
    'Stops one member at a time and moves its data or WAL. The host rolls the move back if the member does not start.',
  label: { mark: '~', action: 'move the data of', noun: 'member', oneAtATime: true },
  writes: true,
  leavesStagedFiles: true,
  plan: ({ dataMoves = [] }) =>
    dataMoves.map(({ member, moves }) => ({
      member: member.name,
      moves,
      reason:
        moves.map(([from, to]) => `${from} -> ${to}`).join(', then ') ||
        'its data is already moved, so it is only started',
    })),
}
