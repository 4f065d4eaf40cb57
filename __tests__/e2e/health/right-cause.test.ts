/** Faults that look like another one, or that only the running member shows. */
import { expect, onTestFinished, test } from 'vitest'
import { makeCa } from '../../pki/openssl.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { passed, succeeded } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { SETTLE } from './fault-suite.js'

const CA = '/etc/kubernetes/ssl/ca.pem'
const LARGE_WRITE = `put large ${'x'.repeat(5000)}`

let cluster: RunningCluster

shareUntilFailure(async () => {
  cluster = await runningCluster(3, VERSION)
  return cluster.leave
})

const status = async () => reportOf(await cluster.go('', { operation: 'status' })).verdict!
const findingsOfKind = async (kind: string) => (await status()).findings!.filter((one) => one.kind === kind)
const onHost = (host: number, args: string) => cluster.lab.on(host, `${etcdctl(cluster.lab, host)} ${args}`)
const setFirewalls = (hosts: readonly number[], ...rule: readonly string[]) =>
  Promise.all(hosts.map((host) => cluster.lab.command('firewall', String(host), ...rule)))
const repairNetwork = async (): Promise<void> => {
  await setFirewalls(cluster.hosts, 'off')
  for (const host of cluster.hosts) await expect.poll(() => onHost(host, 'put a b'), SETTLE).toContain('OK')
}

test('a CA file is reported only while its content differs from what etcd has loaded', async () => {
  const { lab, name } = cluster
  // File times within two seconds of the start count as older.
  await lab.on(1, `sleep 4; touch ${CA}`)
  await lab.on(2, `cp ${CA} /root/ca; cat /root/ca >${CA}`)
  await lab.on(3, `echo '${makeCa().certPem}' >>${CA}`)
  const { findings = [], unchecked = [] } = await status()
  expect(
    [...findings, ...unchecked].filter(({ kind }) => /^(?:certificates|loaded-ca)$/.test(kind)),
  ).toMatchObject([{ severity: 'warning', members: [name(3)], next: 'run the restart operation' }])
  passed(await cluster.go('', { operation: 'restart' }))
  expect(await findingsOfKind('certificates')).toEqual([])
})

test('writes that timed out for 20 s are remembered', async () => {
  const leader = await cluster.leaderNow()
  onTestFinished(repairNetwork)
  await setFirewalls(cluster.hosts, 'drop-over', '1400')
  for (let write = 0; write < 3; write++)
    await expect(onHost(leader, `--command-timeout 8s ${LARGE_WRITE}`)).rejects.toThrow()
  await repairNetwork()
  expect(await findingsOfKind('recent-outage')).toMatchObject([
    { cause: expect.stringMatching(/^writes timed out/) },
  ])
})

test('a follower whose link drops large packets is reported with its link, not its disk', async () => {
  const leader = await cluster.leaderNow()
  const follower = (leader % 3) + 1
  onTestFinished(repairNetwork)
  await setFirewalls([follower], 'drop-over', '1400')
  await onHost(leader, LARGE_WRITE)
  const { findings = [] } = await status()
  expect(findings.filter(({ isRootCause }) => isRootCause)).toMatchObject([
    { kind: 'peer-link', members: [cluster.name(follower)], next: expect.stringContaining('MTU') },
  ])
})

test('diagnose prints the figures of the members while a slow scan runs', async () => {
  const slowProgram = '/usr/local/bin/nproc'
  await cluster.onAll(`printf '#!/bin/sh\\nsleep 5; echo 1\\n' >${slowProgram}; chmod +x ${slowProgram}`)
  onTestFinished(async () => void (await cluster.onAll(`rm ${slowProgram}`)))
  const result = await cluster.go('', { operation: 'diagnose' })
  expect(succeeded(result).log).toMatch(/this is known so far:\nMember .*\nRole .*\nDatabase +\S+ has /s)
})
