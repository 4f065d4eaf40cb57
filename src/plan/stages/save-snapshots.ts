import { minorOf } from '../../cluster/version.js'
import {
  hasStaleRaftBug,
  oldWalPrecaution,
  raftSnapshotsNeeded,
  snapshotObstacle,
} from '../release/raft-snapshots.js'
import { findListedMember } from '../state/member-list.js'
import type { PlannedWork } from './planned-work.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'save-snapshots': Item
    readonly 'late-save-snapshots': Item
  }
}

/**
 * Saves raft snapshots before any restart. The plan's approval digest leaves this stage out: it restarts
 * nothing, and etcd may have saved them by itself since the plan was made.
 */
export const saveSnapshots: StageDefinition<'save-snapshots'> = {
  kind: 'save-snapshots',
  description:
    'Makes every member save a raft snapshot, so that restarts of etcd 3.6 cannot bring back removed members, and 3.7 can read the log.',
  label: { mark: '+', action: 'save a raft snapshot of', noun: 'member', housekeeping: true },
  writes: true, // It changes the hosts.
  digestCovers: 'nothing',
  plan: (facts) => {
    const { desired, observed, membership, listedAtOldAddress } = facts
    // Enabling a downgrade makes the members save raft snapshots anyway.
    const need = facts.enablesDowngrade ? undefined : raftSnapshotsNeeded(observed)
    // An upgrade to an early 3.7 release, which cannot read WAL entries of 3.5, may need them too.
    const reason =
      need?.reason ?? (oldWalPrecaution(desired, observed, facts.upgrade) === 'save' && BEFORE_V3_7)
    // If this step changes the member list, or corrects an address in it, the snapshots must be saved later.
    if (!reason || listedAtOldAddress || changesMemberList(membership) || snapshotObstacle(desired, observed))
      return []
    return desired.members.map(({ name }) => ({ member: name, reason }))
  },
}

/**
 * Saves raft snapshots at the end of a step. Without them, a later restart could undo a membership change,
 * even one from before the upgrade to 3.6.
 */
export const lateSaveSnapshots: StageDefinition<'late-save-snapshots'> = {
  kind: 'late-save-snapshots',
  description: 'Saves raft snapshots after a change of members or an upgrade to 3.6.',
  label: saveSnapshots.label,
  writes: true,
  digestCovers: 'nothing',
  plan: (facts) => {
    const { desired, laterReleases, observed, membership, upgrade } = facts
    const { version } = desired.release
    // If further releases follow, the next observation shows whether snapshots are needed. If `stop-after`
    // holds members back (`rollout`), the run that upgrades the last member saves them: all must run 3.6.
    if (!hasStaleRaftBug(version) || laterReleases.length > 0 || facts.rollout) return []
    if (upgrade?.from.some(({ version: from }) => minorOf(from) !== minorOf(version))) {
      return desired.members.map(({ name }) => ({ member: name, reason: AFTER_UPGRADE }))
    }
    const { cluster } = observed
    if (membership === undefined || cluster === undefined || !changesMemberList(membership)) return []
    // During a paused upgrade to 3.7, the members run different minor versions.
    if (cluster.statuses?.some((status) => !hasStaleRaftBug(status.version))) return []
    const joining = membership.joining.map(({ member }) => member.name)
    return desired.members
      .filter(({ name, peerUrl }) => joining.includes(name) || findListedMember(cluster, peerUrl))
      .map(({ name }) => ({ member: name, reason: AFTER_CHANGE }))
  },
}

/** Clearing the host of a removed member does not change the member list. */
const changesMemberList = (membership: PlannedWork['membership']): boolean =>
  membership !== undefined &&
  (membership.joining.length > 0 || membership.leaving.some(({ isListed }) => isListed))

const BEFORE_V3_7 = 'a precaution, because this 3.7 release cannot read what 3.5 may have left in the log'
const AFTER_UPGRADE = 'a precaution, because etcd 3.6 can restart with an outdated member list'
const AFTER_CHANGE = 'without it, restarts of etcd 3.6 could bring back the members from before this change'
