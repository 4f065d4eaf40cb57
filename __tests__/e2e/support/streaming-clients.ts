/** Clients that hold state in etcd across restarts of its members: a writer, a watch and a lease. */
import { setTimeout as sleep } from 'node:timers/promises'
import { createSecureContext } from 'node:tls'
import { expect } from 'vitest'
import { LEDGER, startClients } from '../../../campaign/clients.js'
import { prefixRange, type Connection, connectionTo } from '../../../campaign/etcd.js'
import type { ClientTls } from './member-gateway.js'

const LEASE_TTL_S = 30
const RENEW_EVERY_MS = 1000
const LEASED_KEY = 'leased'
const POLL = { timeout: 30_000 }

export interface StreamingClients {
  /** Checks that writes have gone on, and that no write, watch event or lease was lost. */
  expectUndisturbed(): Promise<void>
  stop(): Promise<void>
}

export const startStreamingClients = async (
  urls: readonly string[],
  tls: ClientTls,
): Promise<StreamingClients> => {
  const secureContext = createSecureContext(tls)
  const ways = urls.map((url) => ({ url, secureContext }))
  const anyMember = connectionTo(() => ways)
  const lease = (await anyMember.call('Lease/LeaseGrant', { 1: BigInt(LEASE_TTL_S) })).number(2)
  await anyMember.call('KV/Put', { 1: LEASED_KEY, 2: 'held', 3: lease })
  const ended = new AbortController()
  const renewing = renew(anyMember, lease, ended.signal)
  const clients = startClients(
    () => [...urls.keys()],
    (index) => [ways[index]!],
  )
  let checked = 0

  const expectStoredOn = async (member: Connection, keys: readonly string[]): Promise<void> => {
    const stored = (await member.call('KV/Range', prefixRange(LEDGER), POLL.timeout)).messages(2)
    const names = new Set(stored.map((pair) => pair.text(1)))
    expect(keys.filter((key) => !names.has(key))).toEqual([])
    const leased = await member.call('KV/Range', { 1: LEASED_KEY }, POLL.timeout)
    expect(leased.message(2).number(6)).toBe(lease)
  }

  return {
    expectUndisturbed: async () => {
      const keys = clients.written.map(({ key }) => key)
      expect(keys.length).toBeGreaterThan(checked)
      checked = keys.length
      // A write that timed out may have an event too, so only the acknowledged ones are compared.
      const acknowledged = new Set(keys)
      const events = () => clients.watched.map(({ key }) => key).filter((key) => acknowledged.has(key))
      await expect.poll(events, POLL).toEqual(keys)
      expect([...clients.takeActivity().downTogether].filter((down) => down.includes(','))).toEqual([])
      for (const way of ways) {
        const member = connectionTo(() => [way])
        await expectStoredOn(member, keys).finally(() => member.close())
      }
    },
    stop: async () => {
      ended.abort()
      await Promise.all([renewing, clients.stop()])
      anyMember.close()
    },
  }
}

/** A renewal fails while its member restarts, and the next one goes to another member. */
const renew = async (member: Connection, lease: bigint, ended: AbortSignal): Promise<void> => {
  for (; !ended.aborted; await sleep(RENEW_EVERY_MS))
    await member.call('Lease/LeaseKeepAlive', { 1: lease }).catch(() => undefined)
}
