/**
 * The stages that call etcd's downgrade API. A marker file on the hosts records that a run has enabled a
 * downgrade. Cancelling and ending one need no approval, so the plan's digest covers nothing of them.
 */
import { hasDowngradeMarker } from '../../cluster/observed.js'
import { minorOf } from '../../cluster/version.js'
import { downgradeTarget, isMinorDowngrade } from '../release/downgrade.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'cancel-downgrade': Item
    readonly 'enable-downgrade': Item
    readonly 'end-downgrade': Item
  }
}

/**
 * etcd rejects new members while a downgrade is enabled, so this comes before any change of members. A step
 * that downgrades keeps it enabled, and ends it afterwards.
 */
export const cancelDowngrade: StageDefinition<'cancel-downgrade'> = {
  kind: 'cancel-downgrade',
  description: 'Cancels a downgrade that an earlier run left enabled, unless this step continues it.',
  label: { mark: '~', action: 'cancel the downgrade of the cluster' },
  writes: true,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: ({ observed, upgrade }) =>
    observed.cluster === undefined || isMinorDowngrade(upgrade)
      ? []
      : observed.hosts
          .filter(({ hasDowngradeMarker }) => hasDowngradeMarker)
          .map(({ member }) => ({
            member,
            reason: 'an earlier run enabled it, and was stopped before it finished',
          })),
}

/** This runs after the snapshot and the upload of files, so a failure there leaves the cluster unchanged. */
export const enableDowngrade: StageDefinition<'enable-downgrade'> = {
  kind: 'enable-downgrade',
  description:
    "Enables etcd's downgrade, and waits until every member has its data in the format of the older minor.",
  label: { mark: '~', action: 'enable the downgrade on', noun: 'member' },
  writes: true,
  leavesStagedFiles: true, // If it fails, the uploaded files must be removed.
  plan: ({ desired: { members, release }, enablesDowngrade }) =>
    (enablesDowngrade ? members : []).map(({ name }) => ({
      member: name,
      reason: `etcd ${minorOf(release.version)} starts only on data in its own format`,
    })),
}

/**
 * Runs after the restarts that change the minor version, in either direction: if a partial downgrade is
 * undone instead of finished, the hosts' marker files must be removed too.
 */
export const endDowngrade: StageDefinition<'end-downgrade'> = {
  kind: 'end-downgrade',
  description: 'Ends any enabled downgrade once all members run the same minor version.',
  label: { mark: '~', action: 'end the downgrade of the cluster' },
  writes: true,
  digestCovers: 'nothing',
  plan: ({ desired, observed, upgrade, enablesDowngrade }) => {
    const changesMinor = upgrade?.from.some(({ version }) => minorOf(version) !== minorOf(upgrade.to))
    const isUnderWay =
      enablesDowngrade ||
      hasDowngradeMarker(observed.hosts) ||
      downgradeTarget(observed.cluster) !== undefined
    return (changesMinor && isUnderWay ? desired.members : []).map(({ name }) => ({
      member: name,
      reason: 'until then etcd accepts no new members, and no upgrade',
    }))
  },
}
