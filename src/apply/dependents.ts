/** Starts again the systemd units that were stopped with etcd. Hosts without such units are not queried. */
import { shell } from '../advised-command.js'
import { STATE_DIR } from '../cluster/paths.js'
import { DEPENDENTS_DOWN } from '../engine/end-of-turn.js'
import type { Engine } from '../engine/engine.js'
import { thenRunAgain } from '../engine/rollout-failure.js'
import { Failure, listOfProblems } from '../failure.js'
import { forgetDependents, resumeDependents } from '../host/dependents.js'
import type { Site } from '../host/site.js'
import type { Stage } from '../plan/stage.js'
import { listUnits, membersStartedIn, membersLeftStopped } from '../plan/warnings/dependents.js'
import type { ApplyContext, StageContext } from './context.js'

interface HostWithUnits {
  readonly site: Site
  readonly units: readonly string[]
  /** Units that an earlier run failed to start. */
  readonly leftDown: readonly string[]
}

/**
 * Returns the hosts on which systemd units depend on etcd, each with those units. They include those that an
 * earlier run has stopped and not started again.
 */
const hostsWithDependentUnits = ({ observed, hosts }: StageContext): readonly HostWithUnits[] =>
  hosts.flatMap(({ member, site }) => {
    const service = observed.hosts.find((host) => host.member === member.name)?.service
    const units = [...new Set([...(service?.dependents ?? []), ...(service?.notedDependents ?? [])])]
    const leftDown = service?.downDependents ?? []
    return units.length + leftDown.length > 0 ? { site, units, leftDown } : []
  })

/** Returns the advice for units that a second run could not start either. */
const adviceOnUnitsLeftDown = (serviceName: string): string =>
  `read the journal of each unit there (${shell`journalctl -u UNIT`}) and start it; if they may stay down, run there as root: ${shell`rm ${STATE_DIR}/${serviceName}/dependents-down`}`

const isRunningState = (state: string): boolean => state === 'active' || state === 'reloading'

/**
 * Starts the systemd units that depend on etcd on one host, and waits for them. Returns a clause for each
 * that does not run. Throws Failure.
 */
const startDependentUnits = async (
  { desired, say }: StageContext,
  { site, units }: Omit<HostWithUnits, 'leftDown'>,
): Promise<readonly string[]> => {
  const states = await resumeDependents(site, { units, timeoutMs: desired.health.timeoutMs })
  const running = states.filter(({ state }) => isRunningState(state)).map(({ unit }) => unit)
  if (running.length > 0) say(`${site.member}: running again: ${listUnits(running)}`)
  return states.flatMap(({ unit, state }) =>
    isRunningState(state) ? [] : `${listUnits([unit])} is ${state}`,
  )
}

/**
 * Wraps an engine (a procedure that changes members one at a time), and adds two methods to its driver:
 * - `awaitDependents`, called after a member's change, starts the units that depend on that member's etcd.
 * - `startLeftoverDependents`, called before a member's change if all members are healthy, starts the units
 *   that an earlier run left down. On that member's own host they are started after the change instead,
 *   because the change may be what they need.
 */
export const withDependentUnitChecks =
  <T>(context: ApplyContext, engine: Engine<T>): Engine<T> =>
  (task, policy, driver, ...rest) => {
    const hosts = hostsWithDependentUnits(context)
    const hostsWithLeftovers = new Set(hosts.filter(({ leftDown }) => leftDown.length > 0))
    const postponedHosts = new Set<HostWithUnits>()
    const hostWith = (member: string) => hosts.find(({ site }) => site.member === member)
    const awaitDependents = async (member: string): Promise<readonly string[]> => {
      const host = hostWith(member)
      // After a cancel the host starts them by itself, and no other member is stopped.
      if (!host || context.signal.aborted) return []
      const units = [...new Set([...host.units, ...(postponedHosts.has(host) ? host.leftDown : [])])]
      return startDependentUnits(context, { site: host.site, units })
    }
    const startLeftoverDependents = async (member: string) => {
      const memberHost = hostWith(member)
      if (memberHost && hostsWithLeftovers.delete(memberHost)) {
        postponedHosts.add(memberHost)
        return undefined
      }
      for (const host of hostsWithLeftovers) {
        const { site, leftDown } = host
        const down = await startDependentUnits(context, { site, units: leftDown })
        const advice = thenRunAgain({ next: adviceOnUnitsLeftDown(site.layout.serviceName) })
        if (down.length > 0) return { why: `on ${site.member}, ${down.join(', ')}`, ...advice }
        hostsWithLeftovers.delete(host)
      }
      return undefined
    }
    const checks = { awaitDependents, ...(hostsWithLeftovers.size > 0 && { startLeftoverDependents }) }
    return engine(task, policy, hosts.length === 0 ? driver : { ...driver, ...checks }, ...rest)
  }

/**
 * Starts the systemd units that depend on etcd on hosts whose member these stages have started. Throws
 * Failure if such a unit does not run. On hosts whose member was stopped for good, keeps later runs from
 * starting those units.
 */
export const resumeDependentsAfterStages = async (
  stages: readonly Stage[],
  context: StageContext,
): Promise<void> => {
  const hostsOf = (members: readonly string[]) =>
    hostsWithDependentUnits(context).filter(({ site }) => members.includes(site.member))
  await Promise.all(hostsOf(membersLeftStopped(stages)).map(({ site }) => forgetDependents(site)))
  const hosts = hostsOf(membersStartedIn(stages))
  if (hosts.length === 0) return
  await context.group('Check the units that depend on etcd', async () => {
    const down = await Promise.all(
      hosts.map(async (host) =>
        (await startDependentUnits(context, host)).map((what) => ({ where: host.site.member, what })),
      ),
    )
    if (down.flat().length > 0)
      throw new Failure({
        ...DEPENDENTS_DOWN,
        state: 'etcd runs on those hosts',
        ...listOfProblems(down.flat()),
      })
  })
}
