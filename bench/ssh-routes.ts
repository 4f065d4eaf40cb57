import type { Lab } from '../lab/lab.js'
import { delayProxy, type Trips } from './delay-proxy.js'

/** An SSH route to the lab's hosts: direct, or through delay proxies. */
export interface Doors {
  /** Returns the inputs for deploying `version` over this route. */
  inputs(version: string): Promise<Record<string, string>>
  close(): Promise<void>
}

/** Connects directly to the first `members` hosts. */
export const straight = (lab: Lab, members: number): Doors => ({
  inputs: (version) => lab.inputs(hostNumbers(members), version),
  close: () => Promise.resolve(),
})

/** Connects through proxies with a round-trip time of `rttMs`. See `delayProxy` for the rest. */
export const delayed = async (
  lab: Lab,
  members: number,
  rttMs: number,
  trips?: Trips,
  bytesPerMs?: number,
): Promise<Doors> => {
  const hosts = lab.hosts.slice(0, members)
  const proxies = await Promise.all(
    hosts.map(({ address }) => delayProxy({ host: address, port: 22 }, rttMs, trips, bytesPerMs)),
  )
  return {
    inputs: async (version) => {
      const inputs = await lab.inputs(hostNumbers(members), version)
      const known = inputs['ssh-known-hosts'] ?? ''
      const doors = hosts.map(({ address }, index) => ({ address, port: proxies[index]?.port ?? 0 }))
      return {
        ...inputs,
        hosts: doors.map(({ address, port }) => `${address} ssh=127.0.0.1:${port}`).join('\n'),
        'ssh-known-hosts': doors.map(({ address, port }) => keysBehind(known, address, port)).join('\n'),
      }
    },
    close: async () => {
      await Promise.all(proxies.map((proxy) => proxy.close()))
    },
  }
}

/** Returns the known_hosts lines of `address`, rewritten for its proxy's port. Throws if there are none. */
const keysBehind = (knownHosts: string, address: string, port: number): string => {
  const lines = knownHosts.split('\n').filter((line) => line.split(' ')[0]?.split(',').includes(address))
  if (lines.length === 0) throw new Error(`known_hosts names no key of ${address}`)
  return lines.map((line) => line.replace(/^\S+/, `[127.0.0.1]:${port}`)).join('\n')
}

const hostNumbers = (members: number): readonly number[] =>
  Array.from({ length: members }, (_, index) => index + 1)
