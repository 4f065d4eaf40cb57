/** What a check with root remembers of the last hour, and what it must not take for an outage. */
import { describe, expect, onTestFinished, test } from 'vitest'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { e2eLab, LATEST, missingIn, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'
import { leaveUnusedSpace } from '../support/unused-space.js'
import { SETTLE } from './fault-suite.js'

const deploy = async (
  version: string,
  inputs: Readonly<Record<string, string>> = {},
): Promise<RunningCluster> => {
  const cluster = await runningCluster(3, version, inputs)
  onTestFinished(cluster.leave)
  return cluster
}

/** Returns the findings about the past, from a check that has read the whole hour. */
const remembered = async (cluster: RunningCluster): Promise<readonly string[]> => {
  const result = await cluster.go('', { operation: 'health' })
  passed(result)
  const { findings = [], rules = [] } = reportOf(result).verdict!
  expect(rules.find(({ kind }) => kind === 'recent-outage')?.result).toMatch(/passed|warning/)
  return findings
    .filter(({ kind }) => ['recent-outage', 'leader-changes', 'restarts'].includes(kind))
    .map(({ cause, evidence }) => `${cause} (${evidence})`)
}

const waitUntilServing = ({ lab, hosts }: RunningCluster) =>
  expect
    .poll(() => Promise.all(hosts.map((host) => lab.on(host, `${etcdctl(lab, host)} get key`))), SETTLE)
    .toHaveLength(hosts.length)

test('health finds nothing after a deploy, an upgrade, a reboot, a defragmentation and a restore', async ({
  skip,
}) => {
  if (missingIn(await e2eLab(), [LATEST[0]]).length > 0) skip(`the mirror does not have ${LATEST[0]}`)
  const cluster = await deploy(VERSION)
  expect(await remembered(cluster), 'deploy').toEqual([])
  const upgraded = await cluster.go(LATEST[0])
  passed(upgraded)
  expect(await remembered(cluster), 'upgrade').toEqual([])
  await leaveUnusedSpace(cluster.addresses[0]!, cluster.client)
  for (const inputs of [
    { operation: 'reboot', 'reboot-when': 'always' },
    { operation: 'defrag', 'defrag-threshold': '0% 0MiB' },
    {
      operation: 'restore',
      'restore-from': 'latest',
      'allow-downtime': 'true',
      confirm: upgraded.outputs['cluster-id']!,
    },
  ]) {
    const result = await cluster.go('', inputs)
    passed(result)
    expect(result.outputs['changed'], inputs.operation).toBe('true')
    expect(await remembered(cluster), inputs.operation).toEqual([])
  }
})

test('health ignores one orderly reboot, and reports a power loss, which does not block a restart', async () => {
  const cluster = await deploy(VERSION)
  const { lab } = cluster
  const bootId = () => lab.on(1, 'cat /proc/sys/kernel/random/boot_id')
  const before = await bootId()
  await lab.on(1, 'systemd-run --quiet --on-active=100ms --timer-property=AccuracySec=100ms systemctl reboot')
  await expect.poll(bootId, SETTLE).not.toBe(before)
  await waitUntilServing(cluster)
  expect(await remembered(cluster)).toEqual([])

  await lab.command('kill', '1', '2', '3')
  await lab.command('boot', '1', '2', '3')
  await waitUntilServing(cluster)
  const outage = [
    expect.stringMatching(/^the cluster had no leader .*\(from \d\d:\d\d:\d\d UTC for up to /),
    expect.stringMatching(/(?:host down without a shutdown from .*){3}/),
  ]
  expect(await remembered(cluster)).toEqual(outage)
  const restarted = await cluster.go('', { operation: 'restart' })
  passed(restarted)
  expect(restarted.outputs['findings']).not.toContain('recent-outage')
  expect(await remembered(cluster)).toEqual(outage)
})

describe.each([
  ['3.4.23', ''],
  [VERSION, '--log-outputs=systemd/journal'],
  [LATEST[1], ''],
  [LATEST[2], '--log-format=console'],
])('etcd %s %s', (version, flag) => {
  test(
    'health reports a lost leader, a burst of elections and a cleared alarm',
    longUnless(version === VERSION),
    async ({ skip }) => {
      if (missingIn(await e2eLab(), [version]).length > 0) skip(`the mirror does not have ${version}`)
      const cluster = await deploy(version, { 'etcd-args': `--quota-backend-bytes=4194304\n${flag}` })
      const { lab, hosts, leaderNow } = cluster
      const onHost = (host: number, args: string) => lab.on(host, `${etcdctl(lab, host)} ${args}`)
      for (let election = 0; election < 3; election++) {
        const leader = await leaderNow()
        await lab.on(leader, 'systemctl kill -s STOP etcd')
        await expect
          .poll(() => onHost((leader % 3) + 1, '--command-timeout=1s put key value'), SETTLE)
          .toBeTruthy()
        await lab.on(leader, 'systemctl kill -s CONT etcd')
        await waitUntilServing(cluster)
      }
      for (const host of hosts.slice(1)) await lab.command('cut', String(host))
      await expect.poll(() => onHost(1, 'endpoint status -w fields'), SETTLE).toContain('"Leader" : 0')
      await lab.on(1, 'sleep 6')
      for (const host of hosts.slice(1)) await lab.command('mend', String(host))
      await waitUntilServing(cluster)
      await lab.on(1, `while printf %0500000d 0 | ${etcdctl(lab, 1)} put large; do :; done 2>&1`)
      expect(await onHost(1, 'alarm list')).toContain('NOSPACE')
      passed(await cluster.go('', { operation: 'defrag', 'recover-space': 'true' }))
      expect(await remembered(cluster)).toEqual(
        expect.arrayContaining([
          expect.stringMatching(/^the cluster had no leader .*from \d\d:\d\d:\d\d UTC for \d/),
          expect.stringMatching(/^an alarm .*\(NOSPACE (?:from|until) \d\d:/),
          expect.stringMatching(/^the leader changes.*\(\d+ elections between /),
        ]),
      )
    },
  )
})
