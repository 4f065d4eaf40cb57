import type { TargetState } from '../../src/cluster/target.js'
import { minorOf } from '../../src/cluster/version.js'
import { limitRollout } from '../../src/plan/change/rollout.js'
import type { MemberChange } from '../../src/plan/changes.js'
import type { Cluster } from './cluster.js'
import type { Build, Host } from './host.js'
import type { Scenario, StopAfter } from './scenario.js'

/** Returns the facts of a member's change that `limitRollout` reads. */
const changeOf = (cluster: Cluster, host: Host): MemberChange => {
  const { name, files, staged, process } = host
  const changed = files.version === staged.version ? 'unit' : 'release'
  const part = files !== staged ? changed : process?.build !== staged ? 'process' : undefined
  return {
    member: { name },
    host: { service: { activeState: process ? 'active' : 'failed' } },
    down: !cluster.isHealthy(host),
    version: (process?.build ?? files).version,
    restartCauses: new Map(part && [[part, []]]),
  } as unknown as MemberChange
}

/** One stage of a rollout. The planner's own function selects the members to hold back. */
export class Stage {
  /** The requested build of each member that is held back, whose `staged` is then the build that it keeps. */
  readonly held = new Map<Host, Build>()
  readonly #cluster: Cluster
  readonly #scenario: Scenario
  readonly #stopAfter: StopAfter | undefined

  constructor(cluster: Cluster, scenario: Scenario, stopAfter: StopAfter | undefined) {
    this.#cluster = cluster
    this.#scenario = scenario
    this.#stopAfter = stopAfter
  }

  /** Call this before each plan. */
  holdBack(): void {
    this.release()
    const [cluster, stopAfter] = [this.#cluster, this.#stopAfter]
    if (stopAfter === undefined) return
    const desired = {
      release: { version: this.#scenario.to },
      etcd: { args: [] as readonly unknown[] },
      stopAfter,
    } as TargetState
    const changes = cluster.hosts.map((host) => changeOf(cluster, host))
    const { rollout } = limitRollout(desired, { hosts: [], links: [], cluster: undefined }, changes, [])
    for (const host of cluster.hosts.filter(({ name }) => rollout?.remaining.includes(name))) {
      this.held.set(host, host.staged)
      host.staged = host.kept ?? host.files
    }
  }

  release(): void {
    for (const [host, requested] of this.held) host.staged = requested
    this.held.clear()
  }

  /** Checks the limit after any run, from the hosts alone. Once a stage has converged, the limit is reached. */
  violations(hasConverged: boolean): readonly string[] {
    this.release()
    if (this.#stopAfter === undefined) return []
    const { hosts, clusterVersion } = this.#cluster
    const limit = this.#stopAfter === 'all-but-one' ? hosts.length - 1 : this.#stopAfter
    const updated = hosts.filter(({ files, staged }) => files === staged).length
    const isRight = hasConverged ? updated === limit : updated <= limit
    return [
      ...(isRight ? [] : [`staged rollout: ${updated} members have the change, and the limit is ${limit}`]),
      ...(minorOf(clusterVersion) === minorOf(this.#scenario.from)
        ? []
        : ['staged rollout: a stage has passed the point of no return']),
    ]
  }
}
