import { execFileSync } from 'node:child_process'
import { expect, onTestFinished, test } from 'vitest'
import { startEtcdClient } from '../../../bench/etcd-client.js'
import { VERSION } from '../support/lab.js'
import { loopbackEtcd } from '../support/loopback-etcd.js'

const PATIENTLY = { timeout: 60_000, interval: 100 }

const signalWatch = (signal: string) =>
  execFileSync('pkill', [`-${signal}`, `--parent=${process.pid}`, '--full', 'etcdctl watch '])

test("the benchmark's client reopens a watch that has ended, and receives the events that it missed", async () => {
  const { binaries, endpoint } = await loopbackEtcd(VERSION)
  const client = await startEtcdClient({ binaries, tlsFlags: [], watched: 'k/', watchRetries: 1 }, [endpoint])
  onTestFinished(client.close)
  const isOpen = () => client.put('k/before', 5000).then(() => client.deliveredAt.has('k/before'))
  await expect.poll(isOpen, PATIENTLY).toBe(true)

  signalWatch('STOP')
  await client.put('k/missed', 5000)
  signalWatch('KILL')

  await expect.poll(() => [...client.deliveredAt.keys()], PATIENTLY).toEqual(['k/before', 'k/missed'])
})
