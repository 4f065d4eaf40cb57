/** Sees that the units which were stopped or restarted with etcd run again. Asks no host that has none. */
import type { Engine } from '../engine/engine.js'
import { DEPENDENTS_DOWN } from '../engine/turns.js'
import { Failure } from '../failure.js'
import { forgetDependents, resumeDependents } from '../host/dependents.js'
import type { Site } from '../host/site.js'
import type { Stage } from '../plan/stage.js'
import { listUnits, startedIn, stoppedForGood } from '../plan/warnings/dependents.js'
import type { ApplyContext, StageContext } from './context.js'

interface HostWithUnits {
  readonly site: Site

  readonly units: readonly string[]
}

/**
 * Returns the hosts on which systemd units depend on etcd, each with those units. They include those that an
 * earlier run has stopped and not started again.
 */
const hostsWithDependentUnits = ({ observed, hosts }: StageContext): readonly HostWithUnits[] =>
  hosts.flatMap(({ member, site }) => {
    const service = observed.hosts.find((host) => host.member === member.name)?.service
    const units = [...new Set([...(service?.dependents ?? []), ...(service?.notedDependents ?? [])])]
    return units.length > 0 ? { site, units } : []
  })

/** Checks whether a systemd `ActiveState` is that of a unit that runs. */
const isRunningState = (state: string): boolean => state === 'active' || state === 'reloading'

/**
 * Starts the systemd units that depend on etcd on one host, and waits for them. Returns a clause for each
 * that does not run. Throws Failure.
 */
const startDependentUnits = async (
  { desired, say }: StageContext,
  { site, units }: HostWithUnits,
): Promise<readonly string[]> => {
  const states = await resumeDependents(site, { units, timeoutMs: desired.health.timeoutMs })
  const running = states.filter(({ state }) => isRunningState(state)).map(({ unit }) => unit)
  if (running.length > 0) say(`${site.member}: running again: ${listUnits(running)}`)
  return states.flatMap(({ unit, state }) =>
    isRunningState(state) ? [] : `${listUnits([unit])} is ${state}`,
  )
}

/**
 * Wraps an engine so that it starts the systemd units that depend on a member's etcd, and waits for them,
 * before it stops the next member.
 */
export const waitingForDependentUnits =
  <T>(context: ApplyContext, engine: Engine<T>): Engine<T> =>
  (task, policy, world, ...rest) => {
    const hosts = hostsWithDependentUnits(context)
    const dependentsDown = async (member: string): Promise<readonly string[]> => {
      const host = hosts.find(({ site }) => site.member === member)
      // After a cancel the host starts them by itself, and no other member is stopped.
      return host && !context.signal.aborted ? startDependentUnits(context, host) : []
    }
    return engine(task, policy, hosts.length === 0 ? world : { ...world, dependentsDown }, ...rest)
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
  const among = (members: readonly string[]) =>
    hostsWithDependentUnits(context).filter(({ site }) => members.includes(site.member))
  await Promise.all(among(stoppedForGood(stages)).map(({ site }) => forgetDependents(site)))
  const hosts = among(startedIn(stages))
  if (hosts.length === 0) return
  await context.part('Check the units that depend on etcd', async () => {
    const down = await Promise.all(
      hosts.map(async (host) =>
        (await startDependentUnits(context, host)).map((one) => `${host.site.member}: ${one}`),
      ),
    )
    if (down.flat().length > 0)
      throw new Failure({ ...DEPENDENTS_DOWN, state: 'etcd runs on those hosts', each: down.flat() })
  })
}
