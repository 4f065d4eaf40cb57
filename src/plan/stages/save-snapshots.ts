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
 * Raft snapshots are saved before any restart, but after members are added or removed. They need no approval:
 * they restart nothing, and etcd may have saved them by itself since the plan was made. A downgrade saves
 * them too.
 */
export const saveSnapshots: StageDefinition<'save-snapshots'> = {
  kind: 'save-snapshots',
  description:
    'Makes every member save a raft snapshot, so that restarts of etcd 3.6 cannot bring back removed members, and 3.7 can read the log.',
  label: { mark: '+', action: 'save a raft snapshot of', noun: 'member', housekeeping: true },
  writes: true,
  digestCovers: 'nothing',
  plan: (facts) => {
    const { desired, observed, membership, listedAtOldAddress } = facts
    const need = facts.enablesDowngrade ? undefined : raftSnapshotsNeeded(observed)
    const reason =
      need?.reason ?? (oldWalPrecaution(desired, observed, facts.upgrade) === 'save' && BEFORE_37)
    if (!reason || listedAtOldAddress || changesMemberList(membership) || snapshotObstacle(desired, observed))
      return []
    return desired.members.map(({ name }) => ({ member: name, reason }))
  },
}

/**
 * A later restart could undo a membership change, including one from before the upgrade to 3.6. If the run
 * has further steps, the next observation of the hosts shows whether snapshots are needed first. A staged
 * upgrade saves them in its last stage, because all members must run 3.6.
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
    if (!hasStaleRaftBug(version) || laterReleases.length > 0 || facts.rollout) return []
    if (upgrade?.from.some(({ version: from }) => minorOf(from) !== minorOf(version))) {
      return desired.members.map(({ name }) => ({ member: name, reason: AFTER_UPGRADE }))
    }
    const { cluster } = observed
    if (membership === undefined || cluster === undefined || !changesMemberList(membership)) return []
    // Between the stages of an upgrade to 3.7, the members run different minor versions.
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

const BEFORE_37 = 'a precaution, because this 3.7 release cannot read what 3.5 may have left in the log'
const AFTER_UPGRADE = 'a precaution, because etcd 3.6 can restart with an outdated member list'
const AFTER_CHANGE = 'without it, restarts of etcd 3.6 could bring back the members from before this change'
