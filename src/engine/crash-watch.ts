import type { ClusterDriver, ClusterView, RollTask } from './port.js'

/** A member's process at the latest query of its host. */
interface KnownProcess {
  /** systemd's counter of automatic restarts. A reboot resets it, so only an increase is a crash. */
  readonly restarts: number
  readonly startedAt?: number | undefined
}

/** Remembers which members have crashed after their change. */
export class CrashWatch {
  readonly crashed = new Set<string>()
  readonly #watched = new Set<string>()
  readonly #known = new Map<string, KnownProcess>()

  constructor({ members }: RollTask) {
    for (const { name, restartsAtPlan } of members) {
      if (restartsAtPlan === undefined) continue
      this.#watched.add(name)
      this.#known.set(name, { restarts: restartsAtPlan })
    }
  }

  /** Counts the crashes of a member from the latest query of its host on. */
  watch(member: string): void {
    this.#watched.add(member)
  }

  /**
   * Observes the cluster as `ClusterDriver.observe` does. Also queries the host of a watched member, unless
   * its metrics show that its process is still the same.
   */
  async observe(driver: ClusterDriver, closely: readonly string[] | undefined): Promise<ClusterView> {
    if (closely === undefined) return this.#record(await driver.observe())
    const withoutStart = [...this.#watched].filter((name) => this.#known.get(name)?.startedAt === undefined)
    const asked = [...new Set([...closely, ...withoutStart])]
    const view = this.#record(await driver.observe(asked))
    const restarted = view.members
      .filter(({ name, status }) => status && this.#watched.has(name) && !asked.includes(name))
      .filter(({ name, startedAt }) => startedAt !== this.#known.get(name)?.startedAt)
      .map(({ name }) => name)
    return restarted.length === 0 ? view : this.#record(await driver.observe([...asked, ...restarted]))
  }

  #record(view: ClusterView): ClusterView {
    for (const { name, mainPid, restarts, subState, startedAt } of view.members) {
      // systemd may increment the counter only after the unit's RestartSec.
      const hasCrashed =
        subState.startsWith('auto-restart') || restarts > (this.#known.get(name)?.restarts ?? 0)
      if (hasCrashed && this.#watched.has(name)) this.crashed.add(name)
      // Without a PID, the host may not have been queried.
      if (mainPid !== 0) this.#known.set(name, { restarts, startedAt })
    }
    return view
  }
}
