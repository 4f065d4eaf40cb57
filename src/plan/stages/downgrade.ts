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

/** This stage follows the snapshot and the staging, so that a failure there leaves the cluster unchanged. */
export const enableDowngrade: StageDefinition<'enable-downgrade'> = {
  kind: 'enable-downgrade',
  description:
    "Enables etcd's downgrade, and waits until every member has its data in the format of the older minor.",
  label: { mark: '~', action: 'enable the downgrade on', noun: 'member' },
  writes: true,
  leavesStagedFiles: true,
  plan: ({ desired: { members, release }, enablesDowngrade }) =>
    (enablesDowngrade ? members : []).map(({ name }) => ({
      member: name,
      reason: `etcd ${minorOf(release.version)} starts only on data in its own format`,
    })),
}

/**
 * A step that undoes a partial downgrade also has this stage, because the hosts keep their marker files until
 * all members run the same minor release.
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
