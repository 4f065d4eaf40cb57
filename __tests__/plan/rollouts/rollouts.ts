/** The paused rollouts that the search starts from. */
import { documentUnit, unitText } from '../../e2e/support/document.js'
import { blankHost, type Cluster, hasFlag, type Host, minorOf } from './cluster.js'
import { addressOf, nameOf, type RunInputs } from './inputs.js'

/** The change that is rolled out: from the release `old` to `new`, or else the flag `setting`. */
export interface Change {
  readonly old: string
  readonly new: string
  readonly setting?: string
  /** The `etcd-args` that take `setting` back; absent if it is enough to leave that input out. */
  readonly previous?: string
}

export const CHANGES: Readonly<Record<string, Change>> = {
  '3.4 to 3.5': { old: '3.4.23', new: '3.5.37' },
  '3.5 to 3.6': { old: '3.5.37', new: '3.6.18' },
  '3.6 to 3.7': { old: '3.6.18', new: '3.7.5' },
  patch: { old: '3.5.30', new: '3.5.37' },
  setting: { old: '3.6.18', new: '3.6.18', setting: '--max-txn-ops=256' },
}

export interface Rollout {
  readonly change: Change
  readonly size: 3 | 5
  readonly layout: 'own' | 'adopted'
  /** Empty for a rollout that has reached every member. */
  readonly stopAfter: string
  /** The other tool's unit enables the v2 API, and a deploy has disabled it for the upgrade. */
  readonly hasV2Api?: true
}

export const ROLLOUTS: readonly Rollout[] = Object.values(CHANGES).flatMap((change) =>
  (['own', 'adopted'] as const).flatMap((layout) =>
    ([3, 5] as const).flatMap((size) =>
      [...(size === 3 ? ['1'] : ['1', '2', '3']), 'all-but-one'].map((stopAfter) => ({
        // An adopted member keeps its flags while `etcd-args` is empty.
        change:
          change.setting && layout === 'adopted' ? { ...change, previous: '--max-txn-ops=128' } : change,
        size,
        layout,
        stopAfter,
      })),
    ),
  ),
)

/** Other tools also undo the work of a rollout that has ended. */
export const COMPLETED_ROLLOUTS: readonly Rollout[] = [
  ...ROLLOUTS.filter(({ size, stopAfter }) => size === 3 && stopAfter === '1').map((rollout) => ({
    ...rollout,
    stopAfter: '',
  })),
  { change: CHANGES['3.5 to 3.6']!, size: 3, layout: 'adopted', stopAfter: '', hasV2Api: true },
]

export const describeRollout = ({ change, size, layout, stopAfter, hasV2Api }: Rollout): string =>
  [
    change.setting ?? `${change.old} to ${change.new}`,
    `${size} members`,
    `${layout} layout${hasV2Api ? ' with the v2 API' : ''}`,
    stopAfter === '' ? 'completed' : `paused at ${stopAfter}`,
  ].join(', ')

export const hasChange = (change: Change, host: Host): boolean =>
  change.setting ? hasFlag(host, change.setting) : host.version === change.new

/** A reinstalled host counts as what it was, until it has a member again. */
export const hasOrHadChange = (change: Change, host: Host): boolean =>
  hasChange(change, host.status === 'blank' ? (host.lost ?? host) : host)

export const firstHosts = (size: number): readonly number[] =>
  Array.from({ length: size }, (_, index) => index + 1)

/** Each cluster has one blank host to grow into. */
export const blankCluster = ({ size }: Rollout): Cluster => ({
  hosts: firstHosts(size + 1).map(blankHost),
  members: [],
  minor: '',
})

/** The cluster that the lab's layout `kubeasz` sets up. */
export const adoptedCluster = (rollout: Rollout): Cluster => {
  const { old: version } = rollout.change
  const members = firstHosts(rollout.size)
  const peers = members.map((host) => `${nameOf(host)}=https://${addressOf(host)}:2380`).join(',')
  const installed = (host: Host): Host => ({
    ...host,
    status: 'running',
    version,
    unit: unitText(documentUnit(addressOf(host.number), peers)).replace(
      '--name',
      `${rollout.hasV2Api ? '--enable-v2=true ' : ''}--name`,
    ),
    adopted: { version, dropIn: '' },
    journal: ['start'],
  })
  const hosts = blankCluster(rollout).hosts.map((host) =>
    members.includes(host.number) ? installed(host) : host,
  )
  return { hosts, members, minor: minorOf(version) }
}

export const bootstrapInputs = ({ change, size }: Rollout): RunInputs => ({
  operation: 'deploy',
  hosts: firstHosts(size).join(),
  version: change.old,
})

/** The inputs in the cluster file of a paused rollout, with which a nightly deploy runs. */
export const nightlyInputs = (change: Change, members: readonly number[], stopAfter: string): RunInputs => ({
  operation: 'deploy',
  hosts: members.join(),
  version: change.new,
  'etcd-args': change.setting ?? '',
  'stop-after': stopAfter,
  'allow-even-members': 'true',
})

/** The inputs that return to the state before the change. */
export const withoutChange = (change: Change, inputs: RunInputs): RunInputs =>
  change.setting ? { ...inputs, 'etcd-args': change.previous ?? '' } : { ...inputs, version: change.old }
