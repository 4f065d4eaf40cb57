import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { stringify } from 'yaml'
import { BUNDLE } from '../../../lab/runner.js'
import { variableOf } from '../../../src/inputs/table.js'
import { bySourcing, startElsewhere } from '../support/elsewhere.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { olderAction, releasedSince } from '../support/older-action.js'
import { expectReplayable } from '../support/replay.js'
import { etcdctl } from '../support/roll-faults.js'

const HOST = 1

/** Returns a function that runs a bundle on a cluster file with these inputs, and returns its outputs. */
const withClusterFile = (inputs: Readonly<Record<string, string>>) => {
  const { 'ssh-private-key': sshKey, 'ca-key': caKey, 'ca-cert': caCert, hosts, ...shared } = inputs
  const before = {
    'production/ca.pem': caCert!,
    'etcd-clusters.yml': stringify({
      defaults: { ...shared, soak: '0s', 'allow-downtime': true, 'allow-v2-loss': true },
      clusters: {
        production: {
          wave: 2,
          hosts: [hosts],
          'ca-cert': '@production/ca.pem',
          'etcd-args': ['--snapshot-count=20000'],
        },
      },
    }),
  }
  const env = { [variableOf('ssh-private-key')]: sshKey!, [variableOf('ca-key')]: caKey! }
  return async (bundle: string, operation: string, ...flags: string[]) => {
    const result = await startElsewhere({ bundle, before, env, words: [operation, 'production', ...flags] })
    expect(result.exitCode, result.log).toBe(0)
    if (operation.startsWith('plan')) await expectReplayable(result.files['report']!)
    return bySourcing(result)
  }
}

test.each(releasedSince('1.0.0'))(
  'the cluster file and snapshot records of %s still work',
  async (revision) => {
    const lab = await e2eLab()
    const release = await olderAction(revision)
    onTestFinished(release.remove)
    const older = join(release.options.dist, 'index.js')
    const cli = withClusterFile(await lab.inputs([HOST], VERSION))
    const client = (command: string) => lab.on(HOST, `${etcdctl(lab, HOST)} ${command}`)
    const snapshots = async (bundle: string) =>
      JSON.parse((await cli(bundle, 'snapshots'))['snapshots']!) as { path: string }[]

    await resetHosts(lab, [HOST])
    const { 'cluster-id': clusterId } = await cli(older, 'deploy')
    expect(await cli(BUNDLE, 'plan')).toMatchObject({ 'plan-kind': 'none' })
    for (const bundle of [older, BUNDLE]) {
      const change = await cli(bundle, 'plan', '--certificate-sans=etcd.example.com')
      expect(change).toMatchObject({ 'plan-kind': 'change' })
    }

    await client('put key saved')
    const { snapshot } = await cli(older, 'backup', '--snapshot-keep=1')
    await client('put key overwritten')
    const listed = await snapshots(BUNDLE)
    expect(listed).toMatchObject([{ path: snapshot, clusterId, release: VERSION, complete: true }])
    expect(listed).toMatchObject(await snapshots(older))

    // The record also holds `snapshot-keep`, which applies until a run sets another value.
    const { plan } = await cli(BUNDLE, 'plan-backup')
    expect(JSON.parse(plan!)).toMatchObject({ stages: [{ items: [{ deletes: [{ path: snapshot }] }] }] })

    await cli(BUNDLE, 'restore', '--restore-from=latest', `--confirm=${clusterId}`)
    expect(await client('get key --print-value-only')).toBe('saved\n')
  },
)
