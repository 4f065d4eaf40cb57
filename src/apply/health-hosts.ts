// Host access for the check that a restart has not made a member less healthy. A member's health before the
// restart is its baseline, which is saved in a marker file on its host, so that a later run can compare too.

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

/**
 * A timer on the host rolls back a change that is not confirmed in time. Two reads fit into the time that a
 * rollout reserves before that timer fires (`ROLLBACK_MARGIN_MS`).
 */
const READ_MS = 6000

/** Takes only the readings whose health rules can report an error for a serving member. Never rejects. */
const readHostHealth = async (site: Site): Promise<HostSample> => {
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

/** Reads health and stores baselines over SSH. `memberOf` returns a member at its current address. */
export const sshHealthHosts = (sites: readonly Site[], memberOf: (name: string) => Member): HealthHosts => {
  const siteOf = (name: string): Site => sites.find(({ member }) => member === name)!
  const probe = clientPortProbe(sites)
  /** Members whose client port other hosts could not reach before the restart, and so need not after it. */
  const firewalled = new Set<string>()
  return {
    load: async () => {
      const saved = await Promise.all(
        sites.map(async (site) => {
          // All ports are tested at once, so that firewalls that drop packets cost one timeout in total.
          const [baseline, port] = await Promise.all([loadBaseline(site), probe(memberOf(site.member))])
          if (!baseline?.openEndpoints.length && port.ok && !port.value.isOpen) firewalled.add(site.member)
          return baseline ? [[site.member, baseline] as const] : []
        }),
      )
      return new Map(saved.flat())
    },
    read: async (name) => {
      const [host, clientPort] = await Promise.all([
        readHostHealth(siteOf(name)),
        sites.length > 1 && !firewalled.has(name) ? probe(memberOf(name)) : undefined,
      ])
      return { ...host, readings: { ...host.readings, clientPort } }
    },
    save: (name, baseline) => saveBaseline(siteOf(name), baseline),
    delete: (name) => deleteBaseline(siteOf(name)),
    markerPath: (name) => baselinePath(siteOf(name)),
  }
}
