import { readFile } from 'node:fs/promises'
import { describe, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { membersIn } from '../../../src/plan/stage.js'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { expiredCa, expiredPair } from '../support/openssl.js'
import { failed, refused, tracesOf } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const SSL = '/etc/kubernetes/ssl'
const KEYS = 'kept/'
const STOP = 'systemctl stop etcd'
const LOSE_DISK = `${STOP}; rm -r /var/lib/etcd/member`

let cluster: RunningCluster

/** Stops all members with `line`. */
const stopAll = (line = STOP): Promise<readonly string[]> => cluster.onAll(line)

/** Checks that the deploy passed, and that the members have their data and start at boot. */
const expectBack = async (result: RunResult, id?: string): Promise<void> => {
  passed(result)
  if (id !== undefined) expect(result.outputs['cluster-id']).toBe(id)
  expect(await keysOn(cluster, KEYS)).toEqual(cluster.hosts.map(() => 20))
  expect(await cluster.onAll('systemctl is-enabled etcd')).toEqual(cluster.hosts.map(() => 'enabled'))
}

describe('a stopped cluster of three', () => {
  let id = ''

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    await putKeys(cluster, KEYS, 20)
    id = (await cluster.go(VERSION)).outputs['cluster-id'] ?? ''
    return () => cluster.leave()
  })

  test('is started only by deploy, as plan shows and as health, backup and defrag advise', async () => {
    await stopAll('systemctl disable --now etcd')
    const before = await tracesOf(cluster.lab, cluster.hosts)
    const plan = await cluster.go(VERSION, { operation: 'plan' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    const { clusterId, stages = [] } = reportOf(plan).plan ?? {}
    expect(clusterId).toBe(id)
    expect(membersIn(stages, 'start')).toEqual(cluster.hosts.map(cluster.name))
    for (const operation of ['health', 'backup', 'defrag']) {
      const { exitCode, outputs, log } = await cluster.go(VERSION, { operation })
      expect(log, operation).not.toContain('waiting up to')
      expect(exitCode, operation).toBe(1)
      expect(outputs['failure'], operation).toContain('the deploy operation starts')
    }
    expect(await tracesOf(cluster.lab, cluster.hosts)).toEqual(before)
    const result = await cluster.go(VERSION)
    await expectBack(result, id)
    expect(result.outputs['changed']).toBe('true')
    const again = await cluster.go(VERSION)
    passed(again)
    expect(again.outputs['changed']).toBe('false')
  })

  test('is started after a crash, and gets the requested change in the same run', async () => {
    await stopAll('systemctl kill -s KILL etcd; systemctl stop etcd; systemctl is-active etcd || true')
    const result = await cluster.go(VERSION, { 'etcd-args': '--snapshot-count=20000' })
    passed(result)
    expect(await cluster.onAll('tr "\\0" "\\n" </proc/$(pidof etcd)/cmdline | grep snapshot-count')).toEqual(
      cluster.hosts.map(() => '--snapshot-count=20000'),
    )
    await expectBack(await cluster.go(VERSION, { 'etcd-args': 'none' }), id)
  })

  test('is started on its old client port, and moves to a new one in the same run', async () => {
    await stopAll()
    const moved = await cluster.go(VERSION, { 'client-port': '2479' })
    passed(moved)
    expect(moved.outputs['endpoints']).toContain(':2479')
    await expectBack(await cluster.go(VERSION, { 'client-port': '2379' }), id)
  })

  test('gets new certificates if they have expired, after an expired CA was replaced as advised', async () => {
    await stopAll(`${STOP}; echo '${await expiredCa(cluster.lab)}' >${SSL}/ca.pem`)
    for (const host of cluster.hosts) {
      const { certificate, key } = await expiredPair(cluster.lab, cluster.addresses[host - 1]!)
      await cluster.lab.on(host, `echo '${key}' >${SSL}/etcd-key.pem; echo '${certificate}' >${SSL}/etcd.pem`)
    }
    expect(findingsOf(failed(await cluster.go(VERSION)))).toContainEqual(
      finding('issuer-not-trusted', cluster.name(1), `replace ${SSL}/ca.pem`),
    )
    await cluster.onAll(`echo '${await readFile(cluster.lab.ca.certFile, 'utf8')}' >${SSL}/ca.pem`)
    await expectBack(await cluster.go(VERSION), id)
  })

  test('is started if one member lost its disk, and that member is replaced', async () => {
    await stopAll()
    await cluster.lab.on(3, 'rm -r /var/lib/etcd/member')
    await expectBack(await cluster.go(VERSION), id)
  })

  test('is started except for a masked member, with advice to unmask it', async () => {
    const unit = '/etc/systemd/system/etcd.service'
    await stopAll()
    await cluster.lab.on(3, `mv ${unit} /root/; ln -s /dev/null ${unit}; systemctl daemon-reload`)
    expect(findingsOf(failed(await cluster.go(VERSION)))).toContainEqual(
      finding('unit-masked', cluster.name(3), 'systemctl unmask etcd'),
    )
    expect(await cluster.onAll('systemctl is-active etcd || true')).toEqual(['active', 'active', 'inactive'])
    await cluster.lab.on(3, `systemctl unmask etcd; mv /root/etcd.service ${unit}; systemctl daemon-reload`)
    await expectBack(await cluster.go(VERSION), id)
  })

  test('is left alone if its members hold data of two clusters', async () => {
    await stopAll()
    await cluster.lab.on(
      3,
      'mv /var/lib/etcd/member /root/own; ' +
        'setpriv --reuid=etcd --regid=etcd --clear-groups /opt/kube/bin/etcd --data-dir=/var/lib/etcd --initial-cluster-token=other >/dev/null 2>&1 & ' +
        'timeout 60 sh -c "until ls /var/lib/etcd/member/wal/*.wal; do sleep 0.2; done" 2>/dev/null; kill $!; wait',
    )
    expect(
      findingsOf(await refused(cluster.lab, await cluster.inputs(VERSION), cluster.hosts)),
    ).toContainEqual(finding('data-of-other-cluster', cluster.name(3), id))
    await cluster.lab.on(3, 'rm -r /var/lib/etcd/member; mv /root/own /var/lib/etcd/member')
    await expectBack(await cluster.go(VERSION), id)
  })

  test('is left alone while hosts lists a dead host, and is started once that host is pruned', async () => {
    await stopAll()
    await cluster.lab.command('kill', '3')
    onTestFinished(async () => {
      await cluster.lab.command('boot', '3')
    })
    const { failure } = await refused(cluster.lab, await cluster.inputs(VERSION), [1, 2])
    expect(failure).toContain(cluster.name(3))
    const hosts = cluster.addresses.slice(0, 2).join('\n')
    const result = await run(
      await cluster.inputs(VERSION, {
        hosts,
        prune: 'true',
        'allow-even-members': 'true',
      }),
      cluster.options,
    )
    passed(result)
    expect(result.outputs['cluster-id']).toBe(id)
    expect(result.log).toContain('start 2 stopped members')
  })
})

for (const size of [1, 2, 5]) {
  describe(`a cluster of ${size}`, longUnless(size !== 2), () => {
    shareUntilFailure(async () => {
      cluster = await runningCluster(size, VERSION, { 'allow-even-members': String(size === 2) })
      await putKeys(cluster, KEYS, 20)
      return () => cluster.leave()
    })

    test('is started once all members are stopped', async () => {
      await stopAll()
      await expectBack(await cluster.go(VERSION))
    })

    if (size === 5) {
      test('is started if a majority is stopped and the others are running', async () => {
        for (const host of [1, 2, 3]) await cluster.lab.on(host, STOP)
        await expectBack(await cluster.go(VERSION))
      })

      test('has a stopped member started before a member that lost its disk is replaced', async () => {
        await cluster.lab.on(1, STOP)
        await cluster.lab.on(2, LOSE_DISK)
        await expectBack(await cluster.go(VERSION))
      })
    }
  })
}
