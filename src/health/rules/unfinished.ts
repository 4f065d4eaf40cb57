/**
 * The rules on unfinished upgrades, downgrades and restores. A rule's `reading` selects its input:
 * `unavailable` reports the rule as not checked, and undefined omits it.
 */
import { shell } from '../../advised-command.js'
import { minorOf } from '../../cluster/version.js'
import { clusterRule } from '../rule.js'
import { unavailable, readingOf } from '../reading.js'

export const CLUSTER_VERSION = clusterRule({
  kind: 'cluster-version',
  title: 'No minor upgrade or downgrade is unfinished',
  subject: 'the cluster version',
  reading: ({ state, mayHaveChangedVersion }) => {
    const minors = new Set(state.endpoints.flatMap(({ version }) => (version === '' ? [] : minorOf(version))))
    // `heldAt` is etcd's cluster version (X.Y), and is set only if some member runs a later minor.
    const isClusterVersionBehind = state.heldAt !== undefined
    const isSettled = minors.size === 1 && !isClusterVersionBehind
    if (isSettled || state.downgradeTo !== undefined) return readingOf(state)
    // The cluster version follows a few seconds after this run has upgraded the last member.
    if (mayHaveChangedVersion) return undefined
    if (isClusterVersionBehind) return readingOf(state)
    return unavailable(
      minors.size === 0
        ? 'no member reports its release'
        : 'the members run different minor releases, and none reports that version',
    )
  },
  evaluate: ({ downgradeTo, heldAt: oldMinor, endpoints }) => {
    const newerMembers = endpoints.filter(({ version }) => version !== '' && minorOf(version) !== oldMinor)
    const versionLag = `the cluster version is still ${oldMinor}, but a newer release runs on ${newerMembers.map(({ name, endpoint }) => name || endpoint).join(', ')}`
    const finding = { kind: 'cluster-version', severity: 'warning', members: [] } as const
    if (downgradeTo !== undefined) {
      const cause = `a downgrade to etcd ${downgradeTo} is enabled, and the cluster accepts no new members until it is finished${oldMinor === undefined ? '' : `; ${versionLag}`}`
      const next = `to finish it, deploy that minor with allow-downgrade; to undo it, deploy the later one, after ${shell`etcdctl downgrade cancel`} if a person enabled it`
      return [{ ...finding, cause, next }]
    }
    const next =
      'deploy the version that all members should run; etcd raises the cluster version once all members are up and run the same minor release'
    return oldMinor === undefined ? [] : [{ ...finding, cause: versionLag, next }]
  },
})

/** The members of an unfinished restore may serve until they stop, and then fail to start. */
export const NO_UNFINISHED_RESTORE = clusterRule({
  kind: 'restore-unfinished',
  title: 'No restore is unfinished',
  subject: 'unfinished restores',
  reading: ({ unfinishedRestore }) => unfinishedRestore && readingOf(unfinishedRestore),
  evaluate: ({ why, next, nextRun }) => [
    { kind: 'restore-unfinished', severity: 'warning', members: [], cause: why, next, nextRun },
  ],
})
