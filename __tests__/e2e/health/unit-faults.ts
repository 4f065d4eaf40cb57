/** Faults that need another setting in the member's unit. */
import { connect, createSecureContext, type TLSSocket } from 'node:tls'
import { expect } from 'vitest'
import { type Injected, SETTLE, type Target } from './fault-suite.js'

const DROP_INS = '/run/systemd/system/etcd.service.d'
export const REMOVE_DROP_IN = `rm -r ${DROP_INS}; systemctl daemon-reload`

export const addDropIn = (setting: string): string =>
  `mkdir -p ${DROP_INS}; printf '[Service]\\n${setting}\\n' >${DROP_INS}/fault.conf; systemctl daemon-reload`

/** etcd closes a connection whose handshake takes 10 s (client/pkg/transport/listener_tls.go). */
const HANDSHAKES_AT_ONCE = 100

/**
 * etcd keeps 150 descriptors for itself (server/embed/etcd.go), so it accepts 874 clients with this limit.
 */
export const connectClients = async (target: Target, count: number): Promise<Injected> => {
  const { onFollower, addresses, follower, client } = target
  await onFollower(`${addDropIn('LimitNOFILE=1024')}; systemctl restart etcd`)
  const secureContext = createSecureContext({ ...client, ecdhCurve: 'X25519' })
  const sockets: TLSSocket[] = []
  const open = () =>
    connect({ host: addresses[follower - 1]!, port: 2379, secureContext }).on('error', () => {})
  const connected = () => sockets.filter(({ authorized, destroyed }) => authorized && !destroyed).length
  while (sockets.length < count) {
    sockets.push(...Array.from({ length: Math.min(HANDSHAKES_AT_ONCE, count - sockets.length) }, open))
    await expect.poll(connected, SETTLE).toBeGreaterThanOrEqual(Math.min(sockets.length, 865))
  }
  return {
    says: /LimitNOFILE/,
    fix: () => {
      for (const socket of sockets) socket.destroy()
      return onFollower(`${REMOVE_DROP_IN}; systemctl restart etcd`)
    },
  }
}
