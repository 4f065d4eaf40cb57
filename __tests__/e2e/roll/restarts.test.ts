/** `restart` and `reboot` of a cluster with authentication, under a writer. */
import { readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { RunResult } from '../../../lab/runner.js'
import { finding, findingsOf, kindsOf, reportOf } from '../support/findings.js'
import { type Disturbance, disturbed, killing } from '../support/kill-at.js'
import { labCommand } from '../support/lab.js'
import { turnsIn } from '../support/readable-log.js'
import { failed, refused } from '../support/refusal.js'
import {
  AT_BOOT,
  BOOT_ID,
  clusterWithAuthentication,
  NOTES,
  type Restarting,
  startService,
} from '../support/restarting.js'
import { passed, shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const ALWAYS = { 'reboot-when': 'always' }

let cluster: Restarting

const bootIds = () => cluster.onAll(BOOT_ID)
const hostsChanged = <T>(before: readonly T[], after: readonly T[]) =>
  cluster.hosts.filter((host) => before[host - 1] !== after[host - 1])
const turnsOf = (result: RunResult) =>
  turnsIn(result).map(({ member }) => cluster.hosts.find((host) => cluster.name(host) === member))
const expectNoNotes = async () => expect(await cluster.onAll(NOTES)).toEqual(cluster.hosts.map(() => ''))

/** Returns a hook that runs a shell line on its member's host. */
const onItsHost = (line: string): string =>
  `${labCommand(cluster.lab)} exec $((\${ETCD_DEPLOY_MEMBER##*.} - 10)) -- sh -c '${line}'`

/** Returns hooks that record their calls, and a function that reads them as "before 2". */
const notingHooks = () => {
  const file = join(tmpdir(), `etcd-deploy-hooks-${process.pid}-${Date.now()}`)
  onTestFinished(() => rm(file, { force: true }))
  const hook = (when: string) => `echo ${when} $((\${ETCD_DEPLOY_MEMBER##*.} - 10)) >>${file}`
  return {
    hooks: { 'before-member': hook('before'), 'after-member': hook('after') },
    calls: async () => (await readFile(file, 'utf8')).trim().split('\n'),
  }
}

const runDisturbed = async (inputs: Texts, disturbance: Disturbance): Promise<RunResult> => {
  const gates = await openGates(cluster.lab, cluster.hosts)
  const result = await disturbed(gates, { ...cluster.login, ...inputs }, disturbance, { post: false })
  await gates.close()
  if (process.env['E2E_SAY']) console.log(shownLog(result))
  return result
}

/** Reboots all hosts under a writer, and checks the order, the boot IDs and the canary. */
const expectWholeReboot = async (reboot: () => Promise<RunResult>): Promise<RunResult> => {
  const [before, leader] = await Promise.all([bootIds(), cluster.leaderNow()])
  const result = await cluster.underWrites(reboot)
  passed(result)
  expect(hostsChanged(before, await bootIds())).toEqual(cluster.hosts)
  expect(turnsOf(result)).toEqual([...cluster.hosts.filter((host) => host !== leader), leader])
  expect(result.outputs).toMatchObject({ changed: 'true', 'failed-writes': '0' })
  await expectNoNotes()
  return result
}

describe('restart and reboot of three members', () => {
  beforeAll(async () => {
    cluster = await clusterWithAuthentication(3)
    for (const host of cluster.hosts) {
      await startService(cluster.lab, host, 'api', '[Unit]', 'Requires=etcd.service', 'After=etcd.service')
      await startService(cluster.lab, host, 'shop', ...AT_BOOT)
    }
  })
  afterAll(() => cluster.leave())

  const expectServicesRun = async () =>
    expect(await cluster.onAll('systemctl is-active api shop')).toEqual(Array(3).fill('active\nactive'))

  test('the next run finishes a killed restart, and the run after that starts a new one', async () => {
    const [boots, before, leader] = await Promise.all([bootIds(), cluster.starts(), cluster.leaderNow()])
    const [first, second] = cluster.hosts.filter((host) => host !== leader)
    await cluster.underWrites(async () => {
      const point = { command: 'restart etcd', turn: 2, act: killing({ fate: 'drop' }) }
      await runDisturbed({ operation: 'restart' }, point)
      expect(hostsChanged(before, await cluster.starts())).toEqual([first])
      const { outputs } = await cluster.operate('plan-restart')
      const next = await cluster.operate('restart', { 'expect-plan': outputs['plan-digest']! })
      passed(next)
      expect(turnsOf(next)).toEqual([second, leader])
    })
    expect(hostsChanged(before, await cluster.starts())).toEqual(cluster.hosts)
    expect(await bootIds()).toEqual(boots)
    await expectServicesRun()
    await expectNoNotes()
    expect((await cluster.operate('plan-restart')).outputs['plan-summary']).toMatch(/^restart 3 of 3 members/)
  })

  test('reboots all hosts, keeps a second run out, and locks each host again after its boot', async () => {
    let second: RunResult | undefined
    const act = async () => {
      second = await cluster.operate('backup')
      return 'run' as const
    }
    const inputs = {
      operation: 'reboot',
      ...ALWAYS,
      'after-member': onItsHost('! flock -n /run/etcd-deploy/etcd.lock true'),
    }
    const result = await expectWholeReboot(() =>
      runDisturbed(inputs, { command: 'read the boot ID', turn: 1, act }),
    )
    expect(second?.outputs['failure']).toContain('another run is working on this host')
    expect(reportOf(result).plan?.clientEffects?.join('\n')).toMatch(/api\.service will be[^]*shop\.service/)
    await expectServicesRun()
  })

  test('reboots only hosts with /run/reboot-required, even if the before-member hook creates that file', async () => {
    const before = await bootIds()
    expect((await cluster.operate('reboot')).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
    const patch = onItsHost('case $(hostname) in *-2) touch /run/reboot-required ;; esac')
    const result = await cluster.underWrites(() => cluster.operate('reboot', { 'before-member': patch }))
    passed(result)
    expect(hostsChanged(before, await bootIds())).toEqual([2])
    expect(reportOf(result).roll?.rolled).toEqual([cluster.name(2)])
    await expectNoNotes()
  })

  test('stops at a host that does not come back, and the next run continues with the rest', async () => {
    const [before, leader] = await Promise.all([bootIds(), cluster.leaderNow()])
    const [first, second] = cluster.hosts.filter((host) => host !== leader)
    const { hooks, calls } = notingHooks()
    // Without its link, the host cannot close its connections.
    const act: Disturbance['act'] = async (_, host) => {
      await cluster.lab.command('cut', String(host))
      return 'run' as const
    }
    const inputs = { operation: 'reboot', ...ALWAYS, ...hooks, 'reboot-timeout': '10s' }
    const stopped = failed(await runDisturbed(inputs, { command: 'reboot the host', turn: 2, act }))
    expect([kindsOf(stopped), reportOf(stopped).roll]).toMatchObject([
      ['host-not-back'],
      { rolled: [cluster.name(first!)], untouched: [cluster.name(leader)] },
    ])
    await cluster.lab.command('mend', String(second))
    await expect
      .poll(() => cluster.lab.on(second!, 'systemctl is-active etcd'), { timeout: 60_000 })
      .toBe('active\n')
    const between = await bootIds()
    expect(hostsChanged(before, between)).toEqual([first, second])
    passed(await cluster.underWrites(() => cluster.operate('reboot', { ...ALWAYS, ...hooks })))
    expect(hostsChanged(between, await bootIds())).toEqual([leader])
    expect(await calls()).toEqual(
      [first, second, leader].flatMap((host) => [`before ${host}`, `after ${host}`]),
    )
    await expectServicesRun()
    await expectNoNotes()
  })

  test('another service that stays down after a reboot stops this run and the next, and the saved progress expires after a day', async () => {
    await cluster.onAll('touch /run/reboot-required /run/once')
    for (const host of cluster.hosts)
      await startService(cluster.lab, host, 'frail', 'ExecStartPre=/bin/test -e /run/once', ...AT_BOOT)
    const before = await bootIds()
    const stopped = failed(await cluster.operate('reboot'))
    expect([kindsOf(stopped), stopped.failure]).toEqual([['service-down'], expect.stringContaining('frail')])
    expect(hostsChanged(before, await bootIds())).toHaveLength(1)
    const summary = async () => (await cluster.operate('plan-reboot', ALWAYS)).outputs['plan-summary']
    const again = failed(await cluster.operate('reboot'))
    expect(findingsOf(again)).toEqual([finding('service-down', undefined, 'frail')])
    await cluster.onAll('f=/var/lib/etcd-deploy/etcd/reboot; [ ! -f $f ] || echo frail.service >>$f-without')
    expect(await summary()).toMatch(/^reboot 2 of 3 hosts/)
    await cluster.onAll('systemctl disable -q frail')
    expect(findingsOf(failed(await cluster.operate('reboot')))).toEqual(
      Array(2).fill(finding('service-not-enabled', undefined, 'frail')),
    )
    await cluster.onAll(
      'systemctl disable -q --now frail; touch -c -d "1 day ago" /var/lib/etcd-deploy/etcd/reboot',
    )
    expect(await summary()).toMatch(/^reboot 3 of 3 hosts/)
  })

  test('reports at once everything that would keep a member from starting after a reboot', async () => {
    const { lab, name, addresses, login } = cluster
    await lab.on(
      1,
      'systemctl disable -q etcd; systemctl daemon-reload; mount --bind /var/lib/etcd /var/lib/etcd',
    )
    const dropIn = '/run/systemd/system/etcd.service.d'
    await lab.on(
      2,
      `mkdir -p ${dropIn}; printf '[Service]\\nEnvironment=ETCD_UNSAFE_NO_FSYNC=true\\n' >${dropIn}/a.conf; systemctl daemon-reload`,
    )
    await lab.on(3, 'mv /opt/kube/bin/etcd /opt/kube/bin/etcd.away')
    onTestFinished(async () => void (await lab.on(1, 'umount -l /var/lib/etcd')))
    const inputs = { ...login, operation: 'reboot', ...ALWAYS, 'ssh-jump': addresses[1]! }
    expect(findingsOf(await refused(lab, inputs, cluster.hosts))).toEqual([
      finding('unit-not-enabled', name(1)),
      finding('lost-at-boot', name(1), '/var/lib/etcd', 'fstab'),
      finding('edit-refused', name(2), 'ETCD_UNSAFE_NO_FSYNC'),
      finding('lost-at-boot', name(2), `${dropIn}/a.conf`),
      finding('is-jump-host', name(2)),
      finding('file-missing', name(3), '/opt/kube/bin/etcd'),
    ])
  })
})

test('five hosts are rebooted without a failed write', { tags: ['long'] }, async () => {
  cluster = await clusterWithAuthentication(5)
  onTestFinished(() => cluster.leave())
  await expectWholeReboot(() => cluster.operate('reboot', ALWAYS))
})
