import { isLoopbackAddress } from '../cluster/addresses.js'
import type { Member } from '../cluster/member.js'
import type { HealthHosts, HostSample } from '../engine/driver.js'
import { socketsOf } from '../etcd/settings/in-force.js'
import { knownSettings } from '../etcd/settings/settings.js'
import { errorClause } from '../failure.js'
import { baselinePath, deleteBaseline, loadBaseline, saveBaseline } from '../host/health-baseline.js'
import type { Site } from '../host/site.js'
import { clientPortProbe } from '../observe/health/client-port.js'
import { failedReading } from '../health/reading.js'
import { inspectMemberHost } from '../observe/health/host-readings.js'
import { rejectIfLate } from '../time/abort.js'

/** Two reads fit into the margin that the engine keeps before a rollback timer fires. */
const READ_MS = 6000

/** Takes only the readings whose health rules can report an error for a serving member. Never rejects. */
const readHostForGate = async (site: Site): Promise<HostSample> => {
  try {
    const host = await rejectIfLate(inspectMemberHost(site), READ_MS)
    const settings = host.process && knownSettings(host, site.discovery?.config)
    const sockets =
      settings &&
      socketsOf(settings, 'listen-client-urls').filter(({ address }) => !isLoopbackAddress(address))
    return {
      readings: { host: { ok: true, value: host.readings } },
      listeners: sockets?.map(({ address, port }) => `${address}:${port}`),
    }
  } catch (error) {
    return { readings: { host: failedReading(errorClause(error)) } }
  }
}

/** Implements the engine's `HealthHosts` over SSH. `memberOf` returns a member at its current address. */
export const sshHealthHosts = (sites: readonly Site[], memberOf: (name: string) => Member): HealthHosts => {
  const siteOf = (name: string): Site => sites.find(({ member }) => member === name)!
  const probe = clientPortProbe(sites)
  /** Members whose port is closed to the other hosts, so that there is nothing to compare. */
  const closed = new Set<string>()
  return {
    load: async () => {
      const saved = await Promise.all(
        sites.map(async (site) => {
          // All ports are tested at once, so that firewalls that drop packets cost one timeout in total.
          const [baseline, port] = await Promise.all([loadBaseline(site), probe(memberOf(site.member))])
          if (!baseline?.openEndpoints.length && port.ok && !port.value.isOpen) closed.add(site.member)
          return baseline ? [[site.member, baseline] as const] : []
        }),
      )
      return new Map(saved.flat())
    },
    read: async (name) => {
      const [host, clientPort] = await Promise.all([
        readHostForGate(siteOf(name)),
        sites.length > 1 && !closed.has(name) ? probe(memberOf(name)) : undefined,
      ])
      return { ...host, readings: { ...host.readings, clientPort } }
    },
    save: (name, baseline) => saveBaseline(siteOf(name), baseline),
    delete: (name) => deleteBaseline(siteOf(name)),
    markerPath: (name) => baselinePath(siteOf(name)),
  }
}
