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

const hostsWithUnits = ({ observed, hosts }: StageContext): readonly HostWithUnits[] =>
  hosts.flatMap(({ member, site }) => {
    const service = observed.hosts.find((host) => host.member === member.name)?.service
    const units = [...new Set([...(service?.dependents ?? []), ...(service?.notedDependents ?? [])])]
    return units.length > 0 ? { site, units } : []
  })

const isRunning = (state: string): boolean => state === 'active' || state === 'reloading'

/** Starts a host's units and waits for them. Returns a clause for each that does not run. Throws Failure. */
const resume = async (
  { desired, say }: StageContext,
  { site, units }: HostWithUnits,
): Promise<readonly string[]> => {
  const states = await resumeDependents(site, { units, timeoutMs: desired.health.timeoutMs })
  const running = states.filter(({ state }) => isRunning(state)).map(({ unit }) => unit)
  if (running.length > 0) say(`${site.member}: running again: ${listUnits(running)}`)
  return states.flatMap(({ unit, state }) => (isRunning(state) ? [] : `${listUnits([unit])} is ${state}`))
}

/** Has an engine wait for the units of each member before it stops the next one. */
export const mindingDependents =
  <T>(context: ApplyContext, engine: Engine<T>): Engine<T> =>
  (task, policy, world, ...rest) => {
    const hosts = hostsWithUnits(context)
    const dependentsDown = async (member: string): Promise<readonly string[]> => {
      const host = hosts.find(({ site }) => site.member === member)
      // After a cancel the host starts them by itself, and no other member is stopped.
      return host && !context.signal.aborted ? resume(context, host) : []
    }
    return engine(task, policy, hosts.length === 0 ? world : { ...world, dependentsDown }, ...rest)
  }

/** Ends the stages of a step. Throws Failure if a unit that they have stopped with etcd does not run. */
export const settleDependents = async (stages: readonly Stage[], context: StageContext): Promise<void> => {
  const among = (members: readonly string[]) =>
    hostsWithUnits(context).filter(({ site }) => members.includes(site.member))
  await Promise.all(among(stoppedForGood(stages)).map(({ site }) => forgetDependents(site)))
  const hosts = among(startedIn(stages))
  if (hosts.length === 0) return
  await context.part('Check the units that depend on etcd', async () => {
    const down = await Promise.all(
      hosts.map(async (host) => (await resume(context, host)).map((one) => `${host.site.member}: ${one}`)),
    )
    if (down.flat().length > 0)
      throw new Failure({ ...DEPENDENTS_DOWN, state: 'etcd runs on those hosts', each: down.flat() })
  })
}
