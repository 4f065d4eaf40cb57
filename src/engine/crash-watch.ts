import type { ClusterDriver, ClusterView, RolloutTask } from './driver.js'

/** A member's process at the latest query of its host. */
interface KnownProcess {
  readonly pid: number
  /** systemd's counter of automatic restarts. An increase is a crash. */
  readonly restarts: number
  readonly startedAt?: number | undefined
}

/** Remembers which members have crashed after their change. */
export class CrashWatch {
  readonly crashed = new Set<string>()
  readonly #watched = new Set<string>()
  /** Members with a new process that the counter does not explain, until their journal has been read. */
  readonly #replaced = new Set<string>()
  readonly #processes = new Map<string, KnownProcess>()

  constructor({ members }: RolloutTask) {
    for (const { name, processAtPlan } of members) {
      if (processAtPlan === undefined) continue
      this.#watched.add(name)
      this.#processes.set(name, processAtPlan)
    }
  }

  /** Counts the member's crashes, starting from the latest query of its host. */
  watch(member: string): void {
    this.#watched.add(member)
  }

  /**
   * Observes the cluster as `ClusterDriver.observe` does. Also queries the host of a watched member, unless
   * its metrics show that its process is still the same.
   */
  async observe(driver: ClusterDriver, queryHosts: readonly string[] | undefined): Promise<ClusterView> {
    const view = await this.#query(driver, queryHosts)
    // A restart by hand or a reboot resets the counter, so only the journal shows a crash before it.
    for (const { name, status } of view.members) {
      if (!status || !this.#replaced.has(name) || this.crashed.has(name)) continue
      if (await driver.hasCrashed?.(name, status.version)) this.crashed.add(name)
      this.#replaced.delete(name)
    }
    return view
  }

  /** `queryHosts` names the members on whose hosts systemd is queried. Undefined means all members. */
  async #query(driver: ClusterDriver, queryHosts: readonly string[] | undefined): Promise<ClusterView> {
    if (queryHosts === undefined) return this.#record(await driver.observe())
    const withoutStartTime = [...this.#watched].filter(
      (name) => this.#processes.get(name)?.startedAt === undefined,
    )
    const hosts = [...new Set([...queryHosts, ...withoutStartTime])]
    const view = this.#record(await driver.observe(hosts))
    const restarted = view.members
      .filter(({ name, status }) => status && this.#watched.has(name) && !hosts.includes(name))
      .filter(({ name, startedAt }) => startedAt !== this.#processes.get(name)?.startedAt)
      .map(({ name }) => name)
    return restarted.length === 0 ? view : this.#record(await driver.observe([...hosts, ...restarted]))
  }

  #record(view: ClusterView): ClusterView {
    for (const { name, mainPid, restarts, subState, startedAt } of view.members) {
      const previous = this.#processes.get(name)
      // Without a PID, the host may not have been queried.
      if (mainPid !== 0) this.#processes.set(name, { pid: mainPid, restarts, startedAt })
      if (!this.#watched.has(name)) continue
      // systemd may increment the counter only after the unit's RestartSec.
      if (subState.startsWith('auto-restart') || restarts > (previous?.restarts ?? 0)) this.crashed.add(name)
      // A new boot may give etcd the PID that it had before.
      const isSame = mainPid === previous?.pid && (previous.startedAt ?? startedAt) === startedAt
      if (mainPid !== 0 && !isSame) this.#replaced.add(name)
    }
    return view
  }
}
