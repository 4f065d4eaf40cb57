/** The stages that change existing members: corrections, certificates, snapshot and rolling restart. */

import { fitsOneRange } from '../../cluster/keys/ranges.js'
import type { TargetState } from '../../cluster/target.js'
import type { MemberChange } from '../changes.js'
import type { Finding } from '../plan.js'
import type { Renewal, RollingItem, Item } from '../stage.js'
import { type PlannedWork, changesWithRestart } from './planned-work.js'
import type { StageDefinition } from './definition.js'
import { planRetention, type Retention } from './retention.js'
import { memberForSnapshot } from './snapshot-host.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'revert-leftovers': Item
    readonly correct: Item & { readonly unit?: boolean }
    readonly tools: Item
    readonly certificates: Renewal
    readonly 'late-certificates': Renewal
    /** `version` is a release that the member gets first; `unit` is set if it needs a drop-in for that. */
    readonly start: Item & { readonly version?: string; readonly unit?: boolean }
    readonly snapshot: Item & Retention
    readonly staging: Item & { readonly parts: readonly RestartCause[] }
    readonly roll: RollingItem & { readonly parts: readonly RestartCause[] }
    readonly prune: Item & { readonly keep: readonly string[] }
    readonly verify: Item
  }
}

/** This stage comes first, because no other stage may build on files that a host is about to roll back. */
export const resolveUnconfirmed: StageDefinition<'revert-leftovers'> = {
  kind: 'revert-leftovers',
  description: 'Confirms or rolls back a change that an earlier run left unconfirmed.',
  label: { mark: '~', action: 'confirm or roll back', noun: 'member' },
  writes: true,
  leavesStagedFiles: true,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: (facts) =>
    facts.observed.hosts
      .filter(({ unconfirmed }) => unconfirmed)
      .map(({ member }) => ({
        member,
        reason: changesWithRestart(facts).some((change) => change.member.name === member)
          ? 'an earlier run left its change unconfirmed, and a different one is planned: it is rolled back'
          : 'an earlier run left its change unconfirmed',
      })),
}

/** Corrections need no restart. A unit that a restart will replace anyway is not written here. */
export const correct: StageDefinition<'correct'> = {
  kind: 'correct',
  description:
    'Corrects file modes and owners, and enables the service. With `unit`, also rewrites a unit whose settings already match.',
  label: { mark: '~', action: 'correct', noun: 'host' },
  writes: true,
  plan: ({ changes }) =>
    changes
      .filter((change) => change.fileFixReasons.length > 0)
      .map(({ member, fileFixReasons, unitFiles, restartCauses }) => ({
        member: member.name,
        reason: fileFixReasons.join('; '),
        ...(unitFiles.length > 0 && !restartCauses.has('unit') && { unit: true }),
      })),
}

export const tools: StageDefinition<'tools'> = {
  kind: 'tools',
  description: "Installs etcd's tools if they are missing or do not match the running release.",
  label: { mark: '+', action: 'install release on', noun: 'host' },
  writes: true,
  plan: ({ changes }) =>
    changes
      .filter((change) => change.toolInstallReasons.length > 0)
      .map((change) => ({ member: change.member.name, reason: change.toolInstallReasons.join('; ') })),
}

export const certificates: StageDefinition<'certificates'> = {
  kind: 'certificates',
  description: 'Gives one member at a time a new key and certificate, without a restart.',
  label: { mark: '~', action: 'renew certificate of', noun: 'member', oneAtATime: true },
  writes: true,
  certifies: true,
  leavesStagedFiles: true,
  affectsMember: true,
  plan: (facts) =>
    orderedRenewals(
      renewalsWaitForRestarts(facts)
        ? facts.changes.filter(({ isCertRejected }) => isCertRejected)
        : facts.changes,
    ),
}

export const lateCertificates: StageDefinition<'late-certificates'> = {
  kind: 'late-certificates',
  description: 'Renews the certificates that had to wait for a member that was down, or got a new address.',
  label: certificates.label,
  writes: true,
  certifies: true,
  leavesStagedFiles: true,
  affectsMember: true,
  plan: (facts) =>
    orderedRenewals(
      renewalsWaitForRestarts(facts) ? facts.changes.filter(({ isCertRejected }) => !isCertRejected) : [],
    ),
}

/**
 * Checks whether certificates are renewed only after the rolling restart, because a member to restart is
 * down, lacks peer connections or gets a new address. Each new certificate is verified against every member.
 * Members whose certificate is rejected never wait.
 */
const renewalsWaitForRestarts = (facts: PlannedWork): boolean =>
  changesWithRestart(facts).some(
    ({ down, linksFixedByRestart, restartCauses }) =>
      down || linksFixedByRestart !== undefined || restartCauses.has('address'),
  )

/** The order is: members whose certificate the others reject, then followers, then the leader. */
const orderedRenewals = (changes: readonly MemberChange[]): readonly Renewal[] => {
  const renewing = changes.filter(({ renewalReasons }) => renewalReasons.length > 0)
  return [
    ...renewing.filter(({ isCertRejected }) => isCertRejected),
    ...renewing.filter(({ isCertRejected, isLeader }) => !isCertRejected && !isLeader),
    ...renewing.filter(({ isCertRejected, isLeader }) => !isCertRejected && isLeader),
  ].map(({ member, renewalReasons, isCertRejected }) => ({
    member: member.name,
    reason: renewalReasons.join('; '),
    ...(isCertRejected && { cutOff: true }), // The name of this field in reports.
  }))
}

/** Stopped members start together, because none of them becomes ready without a quorum. */
export const start: StageDefinition<'start'> = {
  kind: 'start',
  description:
    'Starts all stopped members whose data is intact. A member whose release cannot read that data gets another one first.',
  label: { mark: '~', action: 'start', noun: 'member' },
  writes: true,
  affectsMember: true,
  plan: ({ stopped = [] }) => stopped,
}

/** A snapshot holds the data of the whole cluster, so its host does not count for the digest. */
export const snapshot: StageDefinition<'snapshot'> = {
  kind: 'snapshot',
  description:
    "Takes and verifies a snapshot on the member's host, then deletes the older snapshots listed in `deletes`.",
  label: { mark: '+', action: 'take snapshot on', noun: 'host', deletions: ({ deletes = [] }) => deletes },
  writes: true,
  digestCovers: 'kind',
  plan: ({ snapshotOn, desired, observed }) =>
    snapshotOn === undefined
      ? []
      : [{ ...snapshotOn, ...planRetention(desired, observed, snapshotOn.member) }],
}

/** Picks the member for the snapshot before a rolling restart; undefined if none is wanted or possible. */
export const snapshotMember = (
  { snapshot: { when } }: TargetState,
  changes: readonly MemberChange[],
  versionChanges: boolean,
  obstaclesOf: (change: MemberChange) => readonly Finding[] = () => [],
): MemberChange | undefined =>
  when === 'never' || (when === 'auto' && !versionChanges)
    ? undefined
    : memberForSnapshot(
        changes.filter(({ down }) => !down),
        obstaclesOf,
      )

export const snapshotBeforeRestarts = (change: MemberChange | undefined): Item | undefined =>
  change && { member: change.member.name, reason: 'before the first member is restarted' }

export const staging: StageDefinition<'staging'> = {
  kind: 'staging',
  description: 'Uploads all files that the restarts need before the first member is stopped.',
  label: {
    mark: '+',
    action: 'stage files on',
    noun: 'host',
    reason: 'everything that a restart needs is in place before the first one',
    housekeeping: true,
  },
  writes: true,
  certifies: ({ parts }) => parts.includes('certificate'),
  leavesStagedFiles: true,
  needsNoApproval: true,
  plan: (facts) =>
    changesWithRestart(facts).map(({ member, restartCauses }) => ({
      member: member.name,
      parts: [...restartCauses.keys()],
      reason: [...restartCauses.keys()].join(', '),
    })),
}

/**
 * The order is: members that are down, followers whose restart repairs peer links, the other followers as
 * `hosts` lists them, the leader.
 */
export const rollingRestart: StageDefinition<'roll'> = {
  kind: 'roll',
  description:
    'Restarts one member at a time with the staged files, the leader last. A timer on the host rolls back an unconfirmed change.',
  label: {
    mark: '~',
    action: 'restart',
    noun: 'member',
    oneAtATime: true,
    detail: ({ parts }) => parts.join(', '),
  },
  writes: true,
  leavesStagedFiles: true,
  affectsMember: true,
  plan: (facts) => {
    const inOrder = changesWithRestart(facts).toSorted((a, b) => restartRank(a) - restartRank(b))
    return inOrder.map((change) => ({
      member: change.member.name,
      parts: [...change.restartCauses.keys()],
      reason: [...change.restartCauses.values()].flat().join('; '),
      ...firstOrLastTurn(change),
    }))
  },
}

const restartRank = ({ down, isLeader, linksFixedByRestart }: MemberChange): number => {
  if (down) return 0
  if (isLeader) return 3
  return linksFixedByRestart === undefined ? 2 : 1
}

const firstOrLastTurn = ({ down, isLeader }: MemberChange): Pick<RollingItem, 'turn'> =>
  down ? { turn: 'first' } : isLeader ? { turn: 'last' } : {}

/** A release takes 60 MB. The new one and the previous one are kept. */
export const prune: StageDefinition<'prune'> = {
  kind: 'prune',
  description: 'Deletes old releases from the hosts, except those in `keep` (X.Y.Z) and those in use.',
  label: { mark: '-', action: 'delete older releases on', noun: 'host', housekeeping: true },
  writes: true,
  needsNoApproval: true,
  plan: ({ desired, upgrade }) => {
    const versions = upgrade?.from.map(({ version }) => version) ?? []
    // If a member's version is unknown, any release may be needed again.
    if (upgrade === undefined || versions.includes('')) return []
    // The versions of all members count, because an earlier run may have upgraded some of them.
    const keep = [...new Set([...versions, upgrade.to])]
    const reason = `only ${keep.join(', ')} and releases in use are kept`
    return desired.members.map(({ name }) => ({ member: name, keep, reason }))
  },
}

/** The health check at the end of a step. A step may skip it if another observation follows. */
export const verify: StageDefinition<'verify'> = {
  kind: 'verify',
  description: 'Checks that every endpoint is healthy and that all members agree.',
  label: { mark: ' ', action: 'check', noun: 'member', housekeeping: true },
  writes: false,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: ({ desired, observed, skipsVerify }) => {
    // In a large database, the check compares only the newest change.
    const comparesAll = fitsOneRange(observed.cluster?.statuses ?? [])
    const reason = `every endpoint is healthy${comparesAll ? ', and all hold the same data' : ''}`
    return skipsVerify ? [] : desired.members.map(({ name }) => ({ member: name, reason }))
  },
}
