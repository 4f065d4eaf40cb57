import { createSocket, type RemoteInfo } from 'node:dgram'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { dropPackets } from '../../../lab/drop-packets.js'
import { pairExpiringIn } from '../support/openssl.js'
import { waitForPeerConnections } from '../support/peer-connections.js'
import { type Injected, type Injections, SETTLE, type Target } from './fault-suite.js'
import type { NETWORK_FAULTS } from './fault-table.js'

const setFirewalls = ({ lab, hosts }: Target, ...rule: readonly string[]) =>
  Promise.all(hosts.map((host) => lab.command('firewall', String(host), ...rule)))

/** etcd reads the files at each handshake, and its open peer connections stay up. */
const installCertificates = async (
  { lab, addresses, operate }: Target,
  hosts: readonly number[],
  days: number,
  usages?: string,
): Promise<Injected> => {
  for (const host of hosts) {
    const { certificate, key } = await pairExpiringIn(lab, addresses[host - 1]!, days, usages)
    for (const [file, pem] of Object.entries({ 'etcd.pem': certificate, 'etcd-key.pem': key }))
      await writeFile(`${lab.dir}/hosts/${host}/root/etc/kubernetes/ssl/${file}`, pem)
  }
  return { hosts, says: /deploy/, fix: () => operate('deploy') }
}

const installServerCertificates = async (target: Target, hosts: readonly number[]): Promise<Injected> => ({
  ...(await installCertificates(target, hosts, 100, 'serverAuth')),
  says: /lacks the extended key usage clientAuth.*do not restart.*deploy/,
})

/** Not every kernel has netem. Datagrams that circulate keep 230 ms of traffic in the queue, without loss. */
const congestLink = async ({ lab, follower, onFollower }: Target): Promise<Injected> => {
  const socket = createSocket('udp4').bind(0, lab.bridge)
  await once(socket, 'listening')
  socket.on('message', (packet, from) => socket.send(packet, from.port, from.address))
  await lab.command('slow', String(follower), '4mbit')
  const echo = `exec <>/dev/udp/${lab.bridge}/${socket.address().port} >&0; echo; exec cat`
  const greeting = once(socket, 'message', { signal: AbortSignal.timeout(SETTLE.timeout) })
  await onFollower(`systemd-run --collect --unit=echo -p RuntimeMaxSec=300 bash -c '${echo}'`)
  const [, { port, address }] = (await greeting) as [Buffer, RemoteInfo]
  for (let n = 0; n < 80; n++) socket.send(Buffer.alloc(1400), port, address)
  // The kernel smooths its round-trip times.
  await sleep(5000)
  return {
    fix: async () => {
      await onFollower('systemctl stop echo')
      socket.close()
      await lab.command('slow', String(follower), '0')
    },
  }
}

/** Several election timeouts, so that the member has lost its leader before the checks start. */
const PARTITION_MS = 6000

export const NETWORK_INJECTIONS: Injections<keyof typeof NETWORK_FAULTS> = {
  clientPortClosed: ({ onFollower }) => dropPackets(onFollower, 'sport 2379'),

  allClientPortsClosed: async ({ onAll, hosts }) => ({ ...(await dropPackets(onAll, 'sport 2379')), hosts }),

  newPeerConnectionsDropped: async (target) => {
    await setFirewalls(target, 'drop-new', '2380')
    return { hosts: target.hosts, says: /may not rejoin.*firewalls/, fix: () => setFirewalls(target, 'off') }
  },

  largePacketsDropped: async (target) => {
    await setFirewalls(target, 'drop-over', '1400')
    // Heartbeats still pass, but every later entry waits behind this one.
    await expect(target.etcdctl(`--command-timeout 3s put large ${'x'.repeat(5000)}`)).rejects.toThrow()
    return {
      hosts: target.hosts,
      says: /serves reads, but a write through it timed out/,
      fix: () => setFirewalls(target, 'off').then(() => waitForPeerConnections(target.lab, target.hosts)),
    }
  },

  peerPortClosed: async ({ lab, leader, follower, otherFollower, name, onFollower }) => {
    await onFollower('systemctl stop etcd')
    await lab.command('firewall', String(follower), 'reject', '2380')
    await onFollower('systemctl start etcd')
    return {
      // A link belongs to the member that cannot connect.
      hosts: [leader, otherFollower],
      says: new RegExp(`to ${name(follower)}`),
      fix: () => lab.command('firewall', String(follower), 'off'),
    }
  },

  partitioned: async (target) => {
    const injected = await dropPackets(target.onFollower, 'sport 2380', 'dport 2380')
    await sleep(PARTITION_MS)
    return {
      says: /peer port/,
      fix: async () => {
        await injected.fix()
        // Log entries and heartbeats use separate connections. While only the first has resumed, the member
        // finds and loses its leader with each entry, and etcd counts that as a leader change.
        await waitForPeerConnections(target.lab, target.hosts)
      },
    }
  },

  noRouteToLeader: async ({ lab, hosts, addresses, leader, follower, name, onFollower }) => {
    const route = (verb: string) => onFollower(`ip route ${verb} unreachable ${addresses[leader - 1]}`)
    await route('add')
    await sleep(PARTITION_MS)
    return {
      hosts: 'any',
      // The second wording applies once etcd has noticed that the connection is dead.
      says: new RegExp(
        `${name(follower)} (?:cannot open new connections.*|has no outgoing connection )to ${name(leader)}.*routes`,
      ),
      fix: () => route('del').then(() => waitForPeerConnections(lab, hosts)),
    }
  },

  slowLink: congestLink,

  leaderChanges: async (target) => {
    const { etcdctl, name, leader, follower } = target
    for (let turn = 0; turn < 6; turn++) {
      const [from, to] = turn % 2 === 0 ? [leader, follower] : [follower, leader]
      const id = await etcdctl(`member list | grep ${name(to)} | cut -d, -f1`)
      await etcdctl(`move-leader ${id}`, from)
    }
    return { hosts: target.hosts, fix: () => target.operate('restart') }
  },

  certificateDue: async (target) => ({
    ...(await installCertificates(target, [target.follower], 5)),
    says: new RegExp(`${target.name(target.follower)}.*deploy`),
  }),

  certificatesExpired: (target) => installCertificates(target, target.hosts, 0),

  oneWithoutClientAuth: (target) => installServerCertificates(target, [target.follower]),

  allWithoutClientAuth: (target) => installServerCertificates(target, target.hosts),

  restartedWithoutClientAuth: async (target) => {
    const injected = await installServerCertificates(target, target.hosts)
    for (const host of [target.follower, target.otherFollower, target.leader])
      await target.lab.on(host, 'systemctl stop etcd')
    await target.onAll('systemctl start --no-block etcd')
    await sleep(PARTITION_MS)
    return injected
  },
}
