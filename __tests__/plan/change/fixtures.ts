import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { ClusterObserved, MemberStatus, Observed } from '../../../src/cluster/observed.js'
import { planChange } from '../../../src/plan/change/change.js'
import type { Plan } from '../../../src/plan/plan.js'
import * as w from '../fixtures.js'

export type Change = (host: HostObserved) => Partial<HostObserved>

/** The status of every member. By default all run the requested version; `leader` is an index. */
export const statuses = (leader = 0, versions: readonly string[] = []): readonly MemberStatus[] =>
  w.names.map((member, index) => ({
    member,
    version: versions[index] ?? '3.6.14',
    storageVersion: '3.6.0',
    isLeader: index === leader,
  }))

export const cluster: ClusterObserved = { ...w.cluster, statuses: statuses() }

/** The observed state of a converged cluster, with changes to hosts by index. */
export const changed = (changes: Readonly<Record<number, Change>>, more: Partial<Observed> = {}): Observed =>
  w.observedState(
    w.convergedState.hosts.map((host, index) => ({ ...host, ...changes[index]?.(host) })),
    { cluster, ...more },
  )

export const planOf = (observed: Observed, desired: Desired = w.desired): Plan =>
  planChange(desired, observed, { now: w.now })

export const service =
  (change: Partial<HostObserved['service']>): Change =>
  (host) => ({ service: { ...host.service, ...change } })

/** Replaces a text in the unit, and throws if the unit does not contain it. */
export const unit =
  (from: string, to: string): Change =>
  (host) => {
    const before = host.service.unit!
    if (!before.text.includes(from)) throw new Error(`no ${from} in the unit`)
    return { service: { ...host.service, unit: { ...before, text: before.text.replace(from, () => to) } } }
  }

/** The member runs this release, and has it on disk. */
export const runs =
  (version: string): Change =>
  (host) => ({
    binaries: {
      etcd: { sha256: version, version },
      etcdctl: { sha256: `ctl ${version}`, version },
      etcdutl: { sha256: `utl ${version}`, version: '' },
    },
    process: { ...host.process!, exeSha256: version },
  })

/** The members run these releases, in order. */
export const running = (...versions: readonly string[]): Observed =>
  changed(Object.fromEntries(versions.map((version, index) => [index, runs(version)])), {
    cluster: { ...cluster, statuses: statuses(0, versions) },
  })

export const down: Change = (host) => ({
  service: { ...host.service, activeState: 'failed', subState: 'failed', mainPid: 0 },
  process: undefined,
})

/** Members on these versions. The one at `index` also has `change`, and does not answer if it is stopped. */
export const runningWith = (versions: readonly string[], index: number, change: Change): Observed => {
  const observed = running(...versions)
  const hosts = observed.hosts.map((host, at) => (at === index ? { ...host, ...change(host) } : host))
  const answers = statuses(0, versions).filter((_, at) => hosts[at]!.process !== undefined)
  return { ...observed, hosts, cluster: { ...cluster, statuses: answers } }
}

export const withArgs = (name: string, value: string): Desired => ({
  ...w.desired,
  etcd: { ...w.desired.etcd, args: [{ name, value }] },
})
