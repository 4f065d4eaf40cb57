/** The events and runs that the search tries in each state. */
import {
  type Cluster,
  type EventName,
  hasData,
  type Host,
  hostAt,
  isRunning,
  memberHosts,
  onDisk,
} from './cluster.js'
import type { ForeignEventName } from './foreign-events.js'
import { describeInputs, type RunInputs } from './inputs.js'
import { type Change, hasChange, nightlyInputs, type Rollout, withoutChange } from './rollouts.js'

/** A flag that has nothing to do with the staged change. */
export const OTHER_FLAG = '--grpc-keepalive-min-time=6s'

export type Move =
  | { readonly event: EventName | ForeignEventName; readonly host: number }
  | { readonly run: RunInputs }

export const describeMove = (move: Move): string =>
  'run' in move ? describeInputs(move.run) : `${move.event} on host ${move.host}`

/**
 * Members differ only in whether they have the change, so each event strikes one member that has it and one
 * that does not. The latter is the last in `hosts`, which a stage would otherwise not take next.
 */
export const eventsIn = (cluster: Cluster, change: Change): readonly Move[] => {
  const members = memberHosts(cluster)
  const changed = members.filter((host) => hasChange(change, host))
  const unchanged = members.filter((host) => host.status !== 'blank' && !changed.includes(host)).reverse()
  const strike = (event: EventName, hosts: readonly Host[], canHappen = isRunning): readonly Move[] => {
    const host = hosts.find(canHappen)
    return host ? [{ event, host: host.number }] : []
  }
  return [
    ...[changed, unchanged].flatMap((hosts) => [
      ...strike('crash', hosts),
      ...strike('stop', hosts),
      ...strike('lose disk', hosts, hasData),
      ...strike('lose host', hosts, ({ status }) => status !== 'blank'),
    ]),
    ...strike('crash and stop', changed),
    ...strike('reboot', changed, hasData),
    ...strike('restart second cluster', changed),
  ]
}

/** Returns what other tools can do, and the events that make a member start from their files. */
export const foreignEventsIn = (
  cluster: Cluster,
  earlier: Cluster,
  { change, hasV2Api }: Rollout,
): readonly Move[] => {
  const members = memberHosts(cluster).filter(
    (host) => hasData(host) && hasData(hostAt(earlier, host.number)),
  )
  const changed = members.find((host) => hasChange(change, onDisk(host)))
  const unchanged = members.findLast((host) => !hasChange(change, onDisk(host)))
  const edited = members.find(({ changedFiles }) => changedFiles)
  const strike = (event: EventName | ForeignEventName, ...hosts: readonly (Host | undefined)[]) =>
    hosts.flatMap((host): readonly Move[] => (host ? [{ event, host: host.number }] : []))
  const isAdopted = members.some(({ adopted }) => adopted)
  return [
    ...strike(isAdopted ? 'purge drop-in' : 'restore unit', changed),
    ...strike('roll back by hand', changed),
    // With the v2 API, the package's release could not start from the other tool's unit.
    ...(isAdopted && !change.setting && !hasV2Api ? strike('upgrade package', changed, unchanged) : []),
    // Without a leader, etcd does not notice outdated data.
    ...(memberHosts(cluster).every(isRunning) ? strike('revert host', changed, unchanged) : []),
    ...strike('crash', edited ?? members.find((host) => isRunning(host) && hasChange(change, host))),
    ...strike('stop', edited ?? members.find(isRunning)),
  ]
}

/** The runs that repeat a stage, finish, go back, or ask for no change. A final upgrade has no way back. */
export const usualRunsIn = (cluster: Cluster, change: Change, stopAfter: string): readonly Move[] => {
  const nightly = nightlyInputs(change, cluster.members, stopAfter)
  const finish = { ...nightly, 'stop-after': '' }
  const runs = [
    ...(stopAfter === '' ? [] : [nightly, withoutChange(change, finish)]),
    finish,
    { ...finish, version: '' },
    { operation: 'restart', hosts: cluster.members.join() },
  ]
  return runs.map((run) => ({ run }))
}

export const runsIn = (cluster: Cluster, change: Change, stopAfter: string): readonly Move[] => {
  const nightly = nightlyInputs(change, cluster.members, stopAfter)
  const versions = [nightly, withoutChange(change, nightly), { ...nightly, version: '' }]
  const withAndWithoutLimit = (inputs: RunInputs): RunInputs[] => [inputs, { ...inputs, 'stop-after': '' }]
  const withFlag = { ...nightly, 'etcd-args': [change.setting ?? [], OTHER_FLAG].flat().join() }
  const reversed = { hosts: cluster.members.toReversed().join() }
  const sameHosts = { hosts: cluster.members.join(), 'allow-even-members': 'true' }
  const restore = { ...sameHosts, operation: 'restore', 'restore-from': 'latest' }
  const runs: readonly RunInputs[] = [
    ...[{}, ...membershipChanges(cluster, change)].flatMap((members) =>
      versions.flatMap((inputs) => withAndWithoutLimit({ ...inputs, ...members })),
    ),
    { ...nightly, 'stop-after': 'all-but-one' },
    { ...nightly, ...reversed },
    withFlag,
    { ...withFlag, ...reversed },
    { ...withFlag, version: '', 'stop-after': '' },
    ...['backup', 'defrag', 'restart'].map((operation) => ({ ...sameHosts, operation })),
    { ...sameHosts, operation: 'reboot', 'reboot-when': 'always' },
    ...['', change.old, change.new].map((version) => ({ ...restore, version })),
    { ...restore, version: change.new, 'stop-after': stopAfter },
  ]
  return [...new Map(runs.map((run) => [describeInputs(run), { run }])).values()]
}

/** Adds a host, removes the members with or without the change, and moves a lost member to another host. */
const membershipChanges = (cluster: Cluster, change: Change): readonly RunInputs[] => {
  const members = memberHosts(cluster)
  const spare = cluster.hosts.findLast((host) => host.status === 'blank' && !members.includes(host))?.number
  const lost = members.find(({ status }) => status === 'blank')?.number
  const leaving = (hosts: readonly Host[]): readonly RunInputs[] =>
    hosts.length === 0 || members.length - hosts.length < 2
      ? []
      : [{ hosts: members.map((host) => `${host.number}${hosts.includes(host) ? ' leave' : ''}`).join() }]
  const others = cluster.members.filter((host) => host !== lost)
  return [
    ...(spare === undefined
      ? []
      : [{ hosts: [...others, spare].join(), ...(lost !== undefined && { prune: 'true' }) }]),
    ...leaving(members.filter((host) => !hasChange(change, host)).slice(-2)),
    ...leaving(members.filter((host) => hasChange(change, host)).slice(0, 1)),
  ]
}
