import { shell } from '../../advised-command.js'
import { minorOf } from '../../cluster/version.js'
import type { HealthRule } from '../rule.js'

export const CLUSTER_VERSION: HealthRule = {
  kind: 'cluster-version',
  title: 'No upgrade or downgrade is unfinished',
  evaluate: ({ state: { downgradeTo, heldAt, endpoints }, changesRelease }) => {
    const ahead = endpoints.filter(({ version }) => version !== '' && minorOf(version) !== heldAt)
    const held = `the cluster version is still ${heldAt}, but a newer release runs on ${ahead.map(({ name, endpoint }) => name || endpoint).join(', ')}`
    const finding = { kind: 'cluster-version', severity: 'warning', members: [] } as const
    if (downgradeTo !== undefined) {
      const cause = `a downgrade to etcd ${downgradeTo} is enabled, and the cluster accepts no new members until it is finished${heldAt === undefined ? '' : `; ${held}`}`
      const next = `to finish it, deploy that minor with allow-downgrade; to undo it, deploy the later one, after ${shell`etcdctl downgrade cancel`} if a person enabled it`
      return [{ ...finding, cause, next }]
    }
    const next =
      'deploy the version that all members should run; etcd raises the cluster version once all members are up and run the same minor release'
    return heldAt === undefined || changesRelease ? [] : [{ ...finding, cause: held, next }]
  },
}

/** The members of an unfinished restore may serve until they stop, and then fail to start. */
export const NO_UNFINISHED_RESTORE: HealthRule = {
  kind: 'restore-unfinished',
  title: 'No restore is unfinished',
  applies: ({ unfinishedRestore }) => unfinishedRestore !== undefined,
  evaluate: ({ unfinishedRestore: restore }) =>
    restore
      ? [
          {
            kind: 'restore-unfinished',
            severity: 'warning',
            members: [],
            cause: restore.why,
            next: restore.next,
            nextRun: restore.nextRun,
          },
        ]
      : [],
}
