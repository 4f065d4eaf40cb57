import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { readPage } from '../../docs/markdown.js'
import { textOf, withDefaultPaths } from '../../docs/pages.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { VERSION } from '../support/lab.js'
import { health, loseDisks, putKeys, refusedAlike, settledDown } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { passed } from '../support/shape.js'
import { readBack } from '../support/writers.js'

/** The host on which a file is. */
const holderOf = async ({ onAll }: AtWork, path: string): Promise<number> =>
  (await onAll(`test ! -e '${path}' || echo here`)).indexOf('here') + 1

describe('a cluster whose quorum is lost for good', () => {
  let cluster: AtWork
  let id = ''
  let before: ReadonlyMap<string, unknown>
  const keysOf = (host: number): Promise<ReadonlyMap<string, unknown>> =>
    readBack(cluster.addresses[host - 1]!, cluster.client, 'kept/')

  beforeAll(async () => {
    cluster = await clusterAtWork(3, VERSION)
    await putKeys(cluster, 'kept/', 60)
    before = await keysOf(1)
    id = (await cluster.go(VERSION)).outputs['cluster-id'] ?? ''
    await loseDisks(cluster, [2, 3])
    await settledDown(cluster, [1], [2, 3])
  })
  afterAll(() => cluster?.leave())

  test('is told what is left, and each way out with what it takes', async () => {
    const [one, two, three] = [1, 2, 3].map(cluster.name)
    const says = [
      'the cluster: has lost its quorum of 2; no write is lost if 1 more member comes back with its data',
      `first option: bring back the disk or host of ${two} or ${three}`,
      `deploy with force-new-cluster: ${one} and confirm: ${id}; see docs/lost-quorum.md`,
    ]
    const failure = await refusedAlike(cluster, VERSION)
    for (const text of says) expect(failure).toContain(text)
    expect(failure).toMatch(
      new RegExp(`${one}: holds the most recent data \\(log up to term \\d+, index \\d+; revision 6\\d\\)`),
    )
    const ill = failed(await health(cluster, VERSION))
    for (const text of says) expect(ill.failure).toContain(text)
  })

  test('is not forced for a member that holds nothing, nor under the id of another one', async () => {
    const force = async (member: number, confirm: string): Promise<string> =>
      (await cluster.go(VERSION, { 'force-new-cluster': cluster.name(member), confirm })).outputs[
        'failure'
      ] ?? ''
    expect(await force(2, id)).toContain(
      `set force-new-cluster to ${cluster.name(1)}, which has the most recent data`,
    )
    expect(await force(1, 'c0ffee')).toContain('confirm: names cluster c0ffee')
  })

  test('is whole again by way of the member that is left, with every write that it had', async () => {
    const asked = { 'force-new-cluster': cluster.name(1), confirm: id }
    const result = await cluster.go(VERSION, asked)
    passed(result)
    console.log(`forced, and two members joined: ${(result.tookMs / 1000).toFixed(1)} s`)
    expect(result.outputs['cluster-id']).toBe(id)
    expect(before.size).toBe(60)
    for (const host of cluster.hosts) expect(await keysOf(host)).toEqual(before)
    const list = await cluster.lab.on(1, 'ls /var/lib/etcd; ls /run/systemd/system | grep etcd || true')
    expect(list).toMatch(/^member\nmember\.kept-[0-9a-f]+-\d{8}T\d{6}Z\n$/)
    const again = await cluster.go(VERSION, asked)
    passed(again)
    expect(again.outputs['changed']).toBe('false')
  })

  test('comes back from a snapshot as its page says', async () => {
    const { snapshot = '' } = (await cluster.go(VERSION, { operation: 'backup' })).outputs
    const where = await holderOf(cluster, snapshot)
    await cluster.onAll(
      'systemctl disable --now etcd; mv /var/lib/etcd/member /var/lib/etcd/member.removed-old',
    )
    const { blocks } = readPage(textOf('docs/backup.md'))
    const restore = withDefaultPaths(blocks.find(({ text }) => text.includes('snapshot restore'))?.text ?? '')
    const address = cluster.addresses[where - 1]!
    const line = restore.replaceAll('192.168.1.1', address).replace('/var/backups/etcd/SNAPSHOT.db', snapshot)
    await cluster.lab.on(where, `set -e; ${line}`)
    const result = await cluster.go(VERSION)
    passed(result)
    expect(result.outputs['cluster-id']).not.toBe(id)
    for (const host of cluster.hosts) expect([...(await keysOf(host)).keys()]).toEqual([...before.keys()])
  })
})
