/** @module-tag long */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { type ApiServer, startApiServer, type Storage } from '../support/kube-apiserver.js'
import { listObjects, startLoad, startWatch, type Target } from '../support/kubernetes-client.js'
import { newestIn, VERSION } from '../support/lab.js'
import { withOldMembers } from '../support/raft-members.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { passed, shownLog } from '../support/shape.js'
import { findTool } from '../support/tools.js'

const TITLE = 'a running Kubernetes API server'
const tool = findTool('kube-apiserver')
const missing = 'missing' in tool ? tool.missing : undefined

let cluster: RunningCluster
let api: ApiServer
let storage: Storage
let tempDir: string
let version: string
/** The hosts of the current members, and the inputs that all later runs get. */
let members: readonly number[]
let always: Readonly<Record<string, string>>

const target: Target = () => api.target
const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address
const go = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  cluster.go(version, { hosts: members.map(addressOf).join('\n'), ...always, ...more })

/** Replaces the API server with one that has these settings, as in a rolling update of several servers. */
const exchangeApiServer = async (settings: Partial<Storage>): Promise<void> => {
  const before = api
  storage = { ...storage, ...settings }
  api = await startApiServer('path' in tool ? tool.path : '', storage)
  await before.stop()
}

/** Runs `work`. No API call may fail after one retry, and no watch event may be lost or duplicated. */
const unnoticed = async (what: string, work: () => Promise<RunResult>): Promise<void> => {
  const watch = await startWatch(target)
  const load = startLoad(target, `${what.toLowerCase().replaceAll(' ', '-')}-`)
  const [worked] = await Promise.allSettled([work()])
  const { created, failed } = await load.stop()
  const told = await watch.until(created.at(-1) ?? '').catch(String)
  await watch.stop()
  if (worked.status === 'rejected') throw worked.reason
  const result = worked.value
  passed(result)
  expect(created.length).toBeGreaterThan(20)
  expect(
    { failed, told, lists: watch.lists(), oldMembers: await withOldMembers(cluster.lab, members) },
    `${what}\n${shownLog(result)}\n${api.said()}`,
  ).toEqual({ failed: [], told: undefined, lists: 0, oldMembers: [] })
  expect(watch.seen()).toEqual(created)
}

describe.skipIf(missing)(missing ? `${TITLE} (skipped: ${missing})` : TITLE, () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    members = cluster.hosts
    always = {}
    version = newestIn(cluster.lab)
    tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-client-'))
    storage = { addresses: cluster.addresses, tls: cluster.client }
    api = await startApiServer('path' in tool ? tool.path : '', storage)
    return async () => {
      await api.stop()
      await rm(tempDir, { recursive: true, force: true })
      await cluster.leave()
    }
  })

  test('is not disturbed by an etcd upgrade, a replaced host, rolling restarts or a CA rotation', async ({
    skip,
  }) => {
    skip(version === VERSION, 'there is no newer etcd on this machine')
    await unnoticed('upgrade', () => go())

    await unnoticed('replaced host', async () => {
      members = [1, 2, 4]
      const result = await go({ hosts: [...members.map(addressOf), `${addressOf(3)} leave`].join('\n') })
      await exchangeApiServer({ addresses: members.map(addressOf) })
      return result
    })

    for (const turn of [1, 2]) {
      await unnoticed(`roll ${turn}`, () => {
        always = { ...always, 'etcd-args': `--max-wals=${10 + turn}` }
        return go()
      })
    }

    // The API server gets a certificate from the new CA between the two runs.
    await unnoticed('other CA', async () => {
      const { ca } = cluster.lab
      const [cert, key] = [await readFile(ca.ecdsaCertFile, 'utf8'), await readFile(ca.ecdsaKeyFile, 'utf8')]
      always = { ...always, 'ca-cert': cert, 'ca-key': key }
      passed(await go({ 'client-certificates': `kube-apiserver=${tempDir}` }))
      const read = (name: string): Promise<string> => readFile(join(tempDir, name), 'utf8')
      const tls = { ca: await read('ca.crt'), cert: await read('client.crt'), key: await read('client.key') }
      await exchangeApiServer({ tls })
      return go({ 'ca-rotation': 'finish' })
    })
  })

  test("serves the snapshot's objects after a manual restore, and its watches resume", async () => {
    passed(await go())
    const before = (await listObjects(target)).names
    const { snapshot = '' } = (await go({ operation: 'backup' })).outputs
    const watch = await startWatch(target)
    const later = startLoad(target, 'after-the-snapshot-')
    await watch.until('after-the-snapshot-5')
    await later.stop()

    const { lab } = cluster
    const has = await Promise.all(members.map((host) => lab.on(host, `ls '${snapshot}' 2>/dev/null || true`)))
    const holder = members[has.findIndex((found) => found !== '')]!
    for (const host of members)
      await lab.on(
        host,
        'systemctl disable --now etcd && mv /var/lib/etcd/member /var/lib/etcd/member.removed-old',
      )
    const [name, url] = [`etcd-${addressOf(holder)}`, `https://${addressOf(holder)}:2380`]
    await lab.on(
      holder,
      `set -e
      /opt/kube/bin/etcdutl snapshot restore '${snapshot}' --data-dir=/var/lib/etcd/new --name=${name} \
        --initial-cluster=${name}=${url} --initial-advertise-peer-urls=${url} --initial-cluster-token=restored \
        --bump-revision=1000000000 --mark-compacted
      mv /var/lib/etcd/new/member /var/lib/etcd/ && rmdir /var/lib/etcd/new
      chown -R etcd: /var/lib/etcd
      systemctl enable --now etcd`,
    )
    passed(await go())

    const names = async () => (await listObjects(target).catch(() => undefined))?.names
    await expect.poll(names, { timeout: 60_000 }).toEqual(before)
    await expect.poll(() => watch.lists(), { timeout: 60_000 }).toBeGreaterThan(0)
    await watch.stop()
    await unnoticed('roll after the restore', () => go({ 'etcd-args': '--max-wals=20' }))
  })
})
