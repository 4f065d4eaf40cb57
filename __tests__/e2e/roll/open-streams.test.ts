import { once } from 'node:events'
import { type ClientHttp2Session, connect } from 'node:http2'
import { connect as connectTcp } from 'node:net'
import { Duplex } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { prepareClients, withClients } from '../../../bench/clients.js'
import { sh } from '../../../src/host/scripts.js'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, LATEST, missingIn, OLD, VERSION } from '../support/lab.js'
import { base64, memberGateway } from '../support/member-gateway.js'
import { passed } from '../support/shape.js'

const RELEASES = [OLD, VERSION, ...LATEST.slice(1)]
const missing = missingIn(await e2eLab(), RELEASES)
const PATIENTLY = { timeout: 60_000, interval: 100 }

/** A gRPC frame with a WatchRequest that creates a watch on the key "k". */
const CREATE_WATCH = Buffer.from([0, 0, 0, 0, 5, 0x0a, 3, 0x0a, 1, 0x6b])

/** A gRPC frame with a RangeRequest for the keys from "q" to "r". */
const READ_LARGE_KEYS = Buffer.from([0, 0, 0, 0, 6, 0x0a, 1, 0x71, 0x12, 1, 0x72])
const LARGE = { keys: 8, bytes: 1_000_000 }

const RECORD_EXITS = `mkdir /run/systemd/system/etcd.service.d
printf '[Service]\\nExecStopPost=+/bin/sh -c "echo $$SERVICE_RESULT >>/run/ended"\\n' >/run/systemd/system/etcd.service.d/record.conf
systemctl daemon-reload`

const call = (session: ClientHttp2Session, path: string) =>
  session
    .request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' })
    .on('error', () => {})

const watchOn = async (session: ClientHttp2Session): Promise<void> => {
  const stream = call(session, '/etcdserverpb.Watch/Watch')
  stream.write(CREATE_WATCH)
  await once(stream, 'data')
}

/** Opens a session whose TCP connection the test can stop reading, like a link that is too slow. */
const openSession = async ({ client }: RunningCluster, host: string, window: number) => {
  const tcp = connectTcp(2379, host).on('error', () => {})
  onTestFinished(() => void tcp.destroy())
  // After a reset, the session still gets the data that had arrived.
  const link = new Duplex({ read: () => {}, write: (data, _, done) => tcp.write(data, () => done()) })
  tcp.on('data', (data) => link.push(data)).on('close', () => link.push(null))
  const createConnection = () => connectTls({ ...client, host, socket: link, ALPNProtocols: ['h2'] })
  const session = connect(`https://${host}:2379`, {
    createConnection,
    settings: { initialWindowSize: window },
  })
  onTestFinished(() => session.destroy())
  await once(
    session.on('error', () => {}),
    'connect',
  )
  session.setLocalWindowSize(window)
  return { session, stall: () => tcp.pause(), resume: () => tcp.resume() }
}

/** Restarts a member as a run does. Returns a second after etcd has begun to stop; `done` follows its start. */
const beginRestart = async ({ lab, addresses }: RunningCluster, host: number) => {
  const args = ['etcd', '/var/lib/etcd-deploy/etcd', '', '127.0.0.1', '2381']
  const done = lab.command('exec', String(host), '--', 'sh', '-c', sh['restart-service'], 'sh', ...args)
  await expect.poll(() => lab.on(host, `ss -Hltn src ${addresses[host - 1]}:2379`), PATIENTLY).toBe('')
  await sleep(1000)
  return { done }
}

/** Opens a watch. `ending` is `reset` if its connection is reset, and `ended` if etcd closes it. */
const openWatch = async ({ client }: RunningCluster, address: string) => {
  const socket = connectTls({ ...client, host: address, port: 2379, ALPNProtocols: ['h2'] })
  const ending = new Promise<string>((resolve) => {
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(code === 'ECONNRESET' ? 'reset' : 'ended'),
    )
    socket.on('close', () => resolve('ended'))
  })
  const session = connect(`https://${address}:2379`, { createConnection: () => socket }).on('error', () => {})
  onTestFinished(() => session.destroy())
  await watchOn(session)
  return { ending }
}

for (const version of RELEASES.filter((one) => !missing.includes(one)))
  describe(`a restart of etcd ${version} with open watches`, longUnless(version === VERSION), () => {
    // 3.4.23 closes all connections as soon as it is stopped, so there is no wait to shorten.
    const waitsForRequests = version !== OLD
    let cluster: RunningCluster
    beforeAll(async () => {
      cluster = await runningCluster(3, version)
      return cluster.leave
    })

    test('closes the watches early, and clients miss no event and keep their leases', async () => {
      const { addresses, lab } = cluster
      const watches = await Promise.all(addresses.map((address) => openWatch(cluster, address)))
      // When etcd cuts a watch itself, its client library sometimes gives up; see docs/runs.md.
      const clients = { ...(await prepareClients(lab, 3, VERSION)), watchRetries: waitsForRequests ? 0 : 10 }
      const { result, felt } = await withClients(clients, () =>
        cluster.go(version, { 'etcd-args': '--max-txn-ops=200', snapshot: 'always' }),
      )
      passed(result)
      expect(await Promise.all(watches.map(({ ending }) => ending))).toEqual(
        Array(3).fill(waitsForRequests ? 'reset' : 'ended'),
      )
      expect(felt.lostWrites).toBe(0)
      for (const client of [felt.all, ...felt.one])
        expect(client).toMatchObject({ missedEvents: 0, lostLeases: 0 })
    })

    if (!waitsForRequests) return
    test('first lets a slow request finish, and etcd exits cleanly', async () => {
      const { lab, addresses, client } = cluster
      const host = (await cluster.leaderNow()) === 1 ? 2 : 1
      await lab.on(host, RECORD_EXITS)
      const [stopping, other] = [addresses[host - 1]!, addresses[2]!].map((address) => {
        const { ask, close } = memberGateway(address, client, { timeoutMs: 60_000 })
        onTestFinished(close)
        return ask
      })
      const lock = async (ask = other!) => {
        const { ID: lease } = await ask('/v3/lease/grant', { TTL: 120 })
        return ask('/v3/lock/lock', { name: base64('slow'), lease })
      }
      const { ending } = await openWatch(cluster, addresses[host - 1]!)
      const { key } = await lock()
      const waiting = lock(stopping).catch(String)
      const contenders = { key: base64('slow/'), range_end: base64('slow0'), count_only: true }
      await expect.poll(async () => (await other!('/v3/kv/range', contenders))['count'], PATIENTLY).toBe('2')

      const restart = await beginRestart(cluster, host)
      await other!('/v3/lock/unlock', { key })

      expect(await waiting).toHaveProperty('key')
      expect(await ending).toBe('reset')
      await restart.done
      expect(await lab.on(host, 'cat /run/ended')).toBe('success\n')
    })

    test.for([
      ['waits in the send queue of a connection with a watch', 'link'],
      ["is held back by its client's flow control", 'reader'],
    ] as const)('first delivers a large answer that %s', async ([, slow]) => {
      const host = (await cluster.leaderNow()) === 1 ? 2 : 1
      const address = cluster.addresses[host - 1]!
      const { ask, close } = memberGateway(address, cluster.client, { timeoutMs: 60_000 })
      await expect.poll(() => ask('/v3/kv/range', { key: base64('q') }), PATIENTLY).toBeDefined()
      for (let key = 0; key < LARGE.keys; key++)
        await ask('/v3/kv/put', { key: base64(`q${key}`), value: base64('x'.repeat(LARGE.bytes)) })
      close()

      const { session, stall, resume } = await openSession(
        cluster,
        address,
        slow === 'link' ? 2 ** 30 : 65_535,
      )
      await (slow === 'link' ? watchOn(session) : openWatch(cluster, address))
      const answer = call(session, '/etcdserverpb.KV/Range').end(READ_LARGE_KEYS)
      let status: unknown = 'incomplete'
      answer.on('trailers', (trailers) => (status = trailers['grpc-status']))
      await once(answer, 'readable')
      if (slow === 'link') stall()

      const restart = await beginRestart(cluster, host)
      let received = 0
      answer.on('data', (piece: Buffer) => (received += piece.length)).resume()
      if (slow === 'link') resume()
      await expect.poll(() => status, PATIENTLY).toBe('0')
      await expect.poll(() => received, PATIENTLY).toBeGreaterThan(LARGE.keys * LARGE.bytes)
      await restart.done
    })
  })
