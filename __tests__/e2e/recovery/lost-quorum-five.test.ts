/** @module-tag long */
import { describe, expect, test } from 'vitest'
import { type Gates, openGates } from '../../../lab/gate.js'
import { run, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack } from '../support/writers.js'

/**
 * Members 1 and 2 survive, and 2 is behind. Hosts 3 and 4 lost their disks, and host 5 is gone with its data.
 * Host 4 is given up as well.
 */
describe('force-new-cluster with two survivors of five', () => {
  let cluster: RunningCluster
  let gates: Gates
  let inputs: Record<string, string>

  shareUntilFailure(async () => {
    cluster = await runningCluster(5, VERSION)
    const { lab, onAll } = cluster
    const id = (await cluster.go(VERSION)).outputs['cluster-id'] ?? ''
    await putKeys(cluster, 'kept/', 20)
    await lab.on(2, 'systemctl stop etcd')
    await putKeys(cluster, 'kept/late/', 20)
    await onAll('systemctl stop etcd')
    for (const host of [3, 4]) await lab.on(host, 'rm -r /var/lib/etcd/member')
    for (const host of [1, 2]) await lab.on(host, 'systemctl start --no-block etcd')
    inputs = await cluster.inputs(VERSION, {
      hosts: cluster.addresses.slice(0, 3).join('\n'),
      'force-new-cluster': cluster.name(1),
      confirm: id,
      'gone-members': [4, 5].map(cluster.name).join(', '),
    })
    gates = await openGates(lab, [1, 2, 3])
    return async () => {
      await gates.close()
      await cluster.leave()
    }
  })

  test('requires the most up-to-date member, and all missing hosts in gone-members', async () => {
    const refused = async (more: Readonly<Record<string, string>>) =>
      findingsOf(await run({ ...inputs, ...more }, cluster.options))
    expect(await refused({ 'force-new-cluster': cluster.name(2) })).toContainEqual(
      finding('survivor-not-newest', cluster.name(2), cluster.name(1)),
    )
    const unnamed = await refused({ 'gone-members': cluster.name(4) })
    expect(unnamed).toContainEqual(finding('member-may-return', cluster.name(5)))
    expect(unnamed).not.toContainEqual(finding('member-may-return', cluster.name(4)))
  })

  test('resumes after a kill, and a former member that returns later stays out', async () => {
    const started = await start(inputs, { ...cluster.options, post: false })
    gates.decide(async ({ name }) => {
      if (!name.startsWith('rebuild the cluster from this member')) return 'run'
      gates.decide(() => 'run')
      started.signal('SIGKILL')
      await started.done
      return 'orphan'
    })
    expect((await started.done).signal).toBe('SIGKILL')
    passed(await run(inputs, cluster.options))
    const keysOf = async (host: number): Promise<number> =>
      (await readBack(cluster.addresses[host - 1]!, cluster.client, 'kept/')).size
    expect(await Promise.all([1, 2, 3].map(keysOf))).toEqual([40, 40, 40])
    expect(await cluster.lab.on(2, 'ls /var/lib/etcd')).toMatch(/^member\nmember\.removed-[0-9a-f]+-\S+\n$/)

    await cluster.lab.on(5, 'systemctl start --no-block etcd; sleep 3')
    const again = await run(inputs, cluster.options)
    passed(again)
    expect(again.outputs['changed']).toBe('false')
    expect(JSON.parse(again.outputs['members'] ?? '[]')).toHaveLength(3)
  })
})
