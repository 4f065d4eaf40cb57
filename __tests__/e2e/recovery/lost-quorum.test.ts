import { describe, expect, test } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { health, loseDisks, putKeys, refusedAlike, settledDown } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack } from '../support/writers.js'

/** Returns the host that has a file. */
const holderOf = async ({ onAll }: RunningCluster, path: string): Promise<number> =>
  (await onAll(`test ! -e '${path}' || echo here`)).indexOf('here') + 1

describe('permanent quorum loss', () => {
  let cluster: RunningCluster
  let id = ''
  let before: ReadonlyMap<string, unknown>
  const keysOf = (host: number): Promise<ReadonlyMap<string, unknown>> =>
    readBack(cluster.addresses[host - 1]!, cluster.client, 'kept/')
  const force = (host: number, confirm: string): Promise<RunResult> =>
    cluster.go(VERSION, { 'force-new-cluster': cluster.name(host), confirm })

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    await putKeys(cluster, 'kept/', 60)
    before = await keysOf(1)
    id = (await cluster.go(VERSION)).outputs['cluster-id'] ?? ''
    await loseDisks(cluster, [2, 3])
    await settledDown(cluster, [1], [2, 3])
    return () => cluster.leave()
  })

  test('deploy and health report the surviving data and each recovery option', async () => {
    const { name } = cluster
    const toBringBack = ['quorum of 2', '1 more member', `${name(2)} or ${name(3)}`]
    const toForce = [`force-new-cluster: ${name(1)}`, `confirm: ${id}`, 'docs/lost-quorum.md']
    const refusal = await refusedAlike(cluster, VERSION)
    expect(findingsOf(refusal)).toContainEqual(
      finding('option-bring-members-back', 'the cluster', ...toBringBack),
    )
    expect(findingsOf(refusal)).toContainEqual(finding('option-force-new-cluster', name(1), ...toForce))
    expect(refusal.outputs['failure']).toMatch(/term \d+, index \d+; revision 6\d\b/)
    const ill = failed(await health(cluster, VERSION))
    expect(kindsOf(ill)).toEqual(
      expect.arrayContaining(['option-bring-members-back', 'option-force-new-cluster']),
    )
    for (const fact of [...toBringBack, ...toForce]) expect(ill.failure).toContain(fact)
  })

  test('force-new-cluster refuses a member without data, and a wrong cluster ID', async () => {
    expect(findingsOf(await force(2, id))).toContainEqual(
      finding('data-missing', cluster.name(2), 'force-new-cluster', cluster.name(1)),
    )
    expect(findingsOf(await force(1, 'c0ffee'))).toContainEqual(
      finding('confirm-mismatch', 'confirm', 'c0ffee', id),
    )
  })

  test('force-new-cluster rebuilds the cluster from the survivor with all of its writes', async () => {
    const result = await force(1, id)
    passed(result)
    expect(result.outputs['cluster-id']).toBe(id)
    expect(before.size).toBe(60)
    for (const host of cluster.hosts) expect(await keysOf(host)).toEqual(before)
    const list = await cluster.lab.on(1, 'ls /var/lib/etcd; ls /run/systemd/system | grep etcd || true')
    expect(list).toMatch(/^member\nmember\.kept-[0-9a-f]+-\d{8}T\d{6}Z\n$/)
    const again = await force(1, id)
    passed(again)
    expect(again.outputs['changed']).toBe('false')
  })

  test('deploy rebuilds the cluster from a snapshot that etcdutl restored on one host', async () => {
    // A snapshot needs a cluster that serves.
    const states = await cluster.onAll('systemctl is-active etcd || true')
    if (states.includes('inactive')) passed(await force(1, id))
    const { snapshot = '' } = (await cluster.go(VERSION, { operation: 'backup' })).outputs
    const where = await holderOf(cluster, snapshot)
    await cluster.onAll(
      'systemctl disable --now etcd; mv /var/lib/etcd/member /var/lib/etcd/member.removed-old',
    )
    const address = cluster.addresses[where - 1]!
    const [member, peerUrl] = [`etcd-${address}`, `https://${address}:2380`]
    await cluster.lab.on(
      where,
      `set -e
      /opt/kube/bin/etcdutl snapshot restore ${snapshot} --data-dir=/var/lib/etcd/new \\
        --name=${member} --initial-cluster=${member}=${peerUrl} \\
        --initial-advertise-peer-urls=${peerUrl} --initial-cluster-token="restored-$(date +%s)" \\
        --bump-revision=1000000000 --mark-compacted
      mv /var/lib/etcd/new/member /var/lib/etcd/ && rmdir /var/lib/etcd/new
      chown -R etcd: /var/lib/etcd
      systemctl enable --now etcd`,
    )
    const result = await cluster.go(VERSION)
    passed(result)
    expect(result.outputs['cluster-id']).not.toBe(id)
    for (const host of cluster.hosts) expect([...(await keysOf(host)).keys()]).toEqual([...before.keys()])
  })
})
