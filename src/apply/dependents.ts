import { layoutOf } from '../cluster/desired.js'
import { Failure } from '../failure.js'
import { forgetDependents, resumeDependents } from '../host/dependents.js'
import { listUnits, startedIn, stoppedForGood } from '../plan/dependents.js'
import type { Stage } from '../plan/stage.js'
import type { ApplyContext } from './context.js'

/**
 * Sees that the units which these stages have stopped or restarted with etcd run again. Asks no host that has
 * none. Throws Failure if one does not.
 */
export const settleDependents = async (stages: readonly Stage[], context: ApplyContext): Promise<void> => {
  const { desired, observed, say } = context
  const hostsAmong = (members: readonly string[]) =>
    context.hosts.flatMap(({ member, session }) => {
      const service = observed.hosts.find((host) => host.member === member.name)?.service
      const units = [...new Set([...(service?.dependents ?? []), ...(service?.notedDependents ?? [])])]
      const { serviceName } = layoutOf(desired, member)
      return members.includes(member.name) && units.length > 0 ? { session, serviceName, units } : []
    })
  await Promise.all(
    hostsAmong(stoppedForGood(stages)).map(({ session, serviceName }) =>
      forgetDependents(session, serviceName),
    ),
  )
  const hosts = hostsAmong(startedIn(stages))
  if (hosts.length === 0) return
  await context.part('Check the units that depend on etcd', async () => {
    const down = await Promise.all(
      hosts.map(async ({ session, serviceName, units }) => {
        const states = await resumeDependents(session, serviceName, {
          units,
          timeoutMs: desired.health.timeoutMs,
        })
        const running = states.filter(({ state }) => isRunning(state)).map(({ unit }) => unit)
        if (running.length > 0) say(`${session.member}: running again: ${listUnits(running)}`)
        return states
          .filter(({ state }) => !isRunning(state))
          .map(({ unit, state }) => `${session.member}: ${listUnits([unit])} is ${state}`)
      }),
    )
    if (down.flat().length === 0) return
    throw new Failure({
      what: 'units that were stopped with etcd do not run again',
      state: 'etcd runs on those hosts',
      next: 'read the journal of each unit there (journalctl -u UNIT) and start it, then run again',
      each: down.flat(),
      kinds: ['dependent-unit-down'],
    })
  })
}

const isRunning = (state: string): boolean => state === 'active' || state === 'reloading'
