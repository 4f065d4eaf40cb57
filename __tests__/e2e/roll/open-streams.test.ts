import { once } from 'node:events'
import { connect } from 'node:http2'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { prepareClients, withClients } from '../../../bench/clients.js'
import { sh } from '../../../src/host/scripts.js'
import { longUnless } from '../../long.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { e2eLab, LATEST, missingIn, OLD, VERSION } from '../support/lab.js'
import { base64, memberGateway } from '../support/member-gateway.js'
import { passed } from '../support/shape.js'

const RELEASES = [OLD, VERSION, ...LATEST.slice(1)]
const missing = missingIn(await e2eLab(), RELEASES)
const PATIENTLY = { timeout: 60_000, interval: 100 }

/** A gRPC frame with a WatchRequest that creates a watch on the key "k". */
const CREATE_WATCH = Buffer.from([0, 0, 0, 0, 5, 0x0a, 3, 0x0a, 1, 0x6b])

const RECORD_EXITS = `mkdir /run/systemd/system/etcd.service.d
printf '[Service]\\nExecStopPost=+/bin/sh -c "echo $$SERVICE_RESULT >>/run/ended"\\n' >/run/systemd/system/etcd.service.d/record.conf
systemctl daemon-reload`

/** Opens a watch. `ending` is `reset` if its connection is reset, and `ended` if etcd closes it. */
const openWatch = async ({ client }: AtWork, address: string) => {
  const socket = connectTls({ ...client, host: address, port: 2379, ALPNProtocols: ['h2'] })
  const ending = new Promise<string>((resolve) => {
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(code === 'ECONNRESET' ? 'reset' : 'ended'),
    )
    socket.on('close', () => resolve('ended'))
  })
  const session = connect(`https://${address}:2379`, { createConnection: () => socket }).on('error', () => {})
  onTestFinished(() => session.destroy())
  const stream = session.request({
    ':method': 'POST',
    ':path': '/etcdserverpb.Watch/Watch',
    'content-type': 'application/grpc',
    te: 'trailers',
  })
  stream.write(CREATE_WATCH)
  await once(stream, 'data')
  stream.on('error', () => {})
  return { ending }
}

for (const version of RELEASES.filter((one) => !missing.includes(one)))
  describe(`a restart of etcd ${version} with open watches`, longUnless(version === VERSION), () => {
    // 3.4.23 closes all connections as soon as it is stopped, so there is no wait to shorten.
    const waitsForRequests = version !== OLD
    let cluster: AtWork
    beforeAll(async () => {
      cluster = await clusterAtWork(3, version)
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

      const args = ['etcd', '/var/lib/etcd-deploy/etcd', '', '127.0.0.1', '2381']
      const restart = lab.command(
        'exec',
        String(host),
        '--',
        'sh',
        '-c',
        sh['restart-service'],
        'sh',
        ...args,
      )
      await expect.poll(() => lab.on(host, `ss -Hltn src ${addresses[host - 1]}:2379`), PATIENTLY).toBe('')
      await sleep(1000)
      await other!('/v3/lock/unlock', { key })

      expect(await waiting).toHaveProperty('key')
      expect(await ending).toBe('reset')
      await restart
      expect(await lab.on(host, 'cat /run/ended')).toBe('success\n')
    })
  })
