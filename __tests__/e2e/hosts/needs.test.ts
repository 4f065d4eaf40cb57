/** A plan refuses a host that lacks what the work needs. Each test follows the advice, and the run passes. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { adopt } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { tracesOf } from '../support/refusal.js'
import { shownLog } from '../support/shape.js'
import { FAPOLICYD, SELINUX, systemdOf } from './stand-ins.js'

type Texts = Readonly<Record<string, string>>

let lab: Lab
let inputs: Texts

beforeAll(async () => {
  lab = await e2eLab(1)
  inputs = await lab.inputs([1], VERSION)
})
beforeEach(() => blankHosts(lab, [1]))
afterAll(() => blankHosts(lab, [1]))

/** Runs a plan that must fail, and leave the host as it is. */
const refusedPlan = async (more: Texts = {}): Promise<RunResult> => {
  const before = await tracesOf(lab, [1])
  const result = await run({ ...inputs, operation: 'plan', ...more })
  expect(result.exitCode, shownLog(result)).toBe(1)
  expect(await tracesOf(lab, [1])).toEqual(before)
  return result
}

const succeed = async (more: Texts = {}): Promise<RunResult['outputs']> => {
  const result = await run({ ...inputs, ...more })
  expect(result.exitCode, shownLog(result)).toBe(0)
  return result.outputs
}

/** Runs the commands that the findings of this kind advise. The first group of `command` extracts each. */
const follow = async (result: RunResult, kind: string, command: RegExp): Promise<void> => {
  for (const { next } of findingsOf(result).filter((found) => found.kind === kind))
    await lab.on(1, command.exec(next)![1]!)
}

const remove = (program: string) => lab.on(1, `mv /usr/bin/${program} /usr/bin/${program}.away`)
const install = (program: string) => lab.on(1, `mv /usr/bin/${program}.away /usr/bin/${program}`)

describe('the check of host requirements', { timeout: 300_000 }, () => {
  test('reports missing tar, inaccessible directories, an old systemd and a non-empty data-dir at once', async () => {
    await remove('tar')
    await lab.on(1, `${systemdOf(237)} umask 027; mkdir -p /opt/kube/bin /etc/kubernetes`)
    await lab.on(1, 'mkdir /var/lib/etcd && touch /var/lib/etcd/.bashrc /var/lib/etcd/.profile')
    const result = await refusedPlan()
    expect(findingsOf(result)).toEqual([
      finding('directory-not-empty', undefined, '.bashrc', '.profile'),
      finding('program-missing', undefined, 'package tar'),
      finding('systemd-too-old', undefined, '237', 'hardening: false'),
      finding('folder-closed', undefined, '/opt/kube is drwxr-x---'),
      finding('folder-closed', undefined, '/opt/kube/bin is'),
      finding('folder-closed', undefined, '/etc/kubernetes is'),
    ])

    await install('tar')
    await lab.on(1, 'mv /var/lib/etcd/.bashrc /var/lib/etcd/.profile /root/')
    await follow(result, 'folder-closed', /^run (.*) there/)
    expect((await succeed({ hardening: 'false' }))['healthy']).toBe('true')
  })

  test('requires only the programs that the operation uses, including for a restore', async () => {
    const confirm = (await succeed())['cluster-id']!
    await Promise.all([remove('tar'), remove('setsid')])
    expect((await succeed({ operation: 'plan' }))['plan-kind']).toBe('none')
    const restore = { 'restore-from': (await succeed({ operation: 'backup' }))['snapshot']!, confirm }
    const result = await refusedPlan({ ...restore, operation: 'plan-restore' })
    expect(findingsOf(result)).toEqual([finding('program-missing', undefined, 'setsid')])

    await install('setsid')
    await succeed({ ...restore, operation: 'restore' })
  })

  test("accepts a restricted directory that the service user's group can enter", async () => {
    await lab.on(1, 'groupadd --system etcd && install -d -m 0750 -g etcd /opt/kube /etc/kubernetes')
    await succeed()
    expect((await succeed({ operation: 'backup', 'snapshot-verify': 'restore' }))['snapshot']).toBeTruthy()
  })

  test('reports a bin-dir that SELinux or fapolicyd would block, with a fix that works', async () => {
    await lab.on(1, SELINUX + FAPOLICYD)
    const place = { 'bin-dir': '/data/bin' }
    const result = await refusedPlan(place)
    expect(findingsOf(result)).toEqual([
      finding('selinux-type', undefined, '/data/bin'),
      finding('fapolicyd-denies', undefined, '/data/bin'),
    ])
    expect(kindsOf(await refusedPlan())).toEqual(['fapolicyd-denies'])

    await follow(result, 'selinux-type', /run there: (.*)/)
    await follow(result, 'fapolicyd-denies', /run there: (.*)/)
    await succeed(place)
  })

  test('advises a bin-dir that works if /usr/local is read-only', { tags: ['long'] }, async () => {
    await lab.command('readonly', '1', '/usr/local')
    const result = await refusedPlan({ 'bin-dir': '/usr/local/bin' })
    expect(findingsOf(result)).toEqual([finding('not-writable', undefined, 'bin-dir, such as /opt/bin')])
    await succeed({ 'bin-dir': '/opt/bin' })
  })

  test('refuses layout: own under systemd 219, but plans an upgrade with the existing unit', async () => {
    const cluster = await adopt(lab, 'kubeasz', [1])
    await lab.on(1, systemdOf(219))
    const result = await cluster.refusal('plan', { layout: 'own', 'allow-downtime': 'true' })
    expect(findingsOf(result)).toEqual([finding('systemd-too-old', undefined, 'leave layout: own out')])
    await cluster.succeed('plan', { version: VERSION, 'allow-downtime': 'true' })
  })
})
