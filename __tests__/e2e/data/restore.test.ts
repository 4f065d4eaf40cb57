import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { mirrorDigests } from '../../../lab/lab.js'
import type { StartedRun } from '../../../lab/runner.js'
import { finding, findingsOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { OLD } from '../support/lab.js'
import { keysOn, processes, putKeys } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { type Restorable, restorable } from '../support/restoring.js'
import { passed, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

/** Tries the old member's certificate at the client port, then prints why both closed ports rejected it. */
const knock = (address: string): string => `cd /var/lib/etcd-deploy/etcd
ask() { /opt/kube/bin/etcdctl --cert=/etc/kubernetes/ssl/etcd.pem --key=/etc/kubernetes/ssl/etcd-key.pem --insecure-skip-tls-verify --command-timeout=1s --endpoints="https://$1" get x 2>&1; }
ask ${address}:2379 | grep -m1 'connection refused'
for at in 127.0.0.1:$(cat restore-port) ${address}:2380; do
  for try in 1 2 3; do ask $at >/dev/null; grep "rejected connection.*\\"\${at%:*}:" restore-log | grep -m1 certificate && break; done
done; true`
const REJECTED = /unknown authority|didn't provide a certificate/

describe('a restore over a running cluster', () => {
  let cluster: Restorable
  beforeAll(async () => {
    cluster = await restorable()
    await putKeys(cluster, 'later/', 3)
    await cluster.ctl('del kept/1')
  })
  afterAll(() => cluster?.leave())

  /** Runs a restore that must fail before it changes anything. */
  const refusal = async (more: Record<string, string>) => {
    const before = await hostState(cluster.lab, cluster.hosts)
    const result = failed(await cluster.go('', cluster.asking(more)))
    expect(result.failure).toContain('nothing was changed')
    expect(result.outputs['changed']).toBe('false')
    expect(await hostState(cluster.lab, cluster.hosts)).toEqual(before)
    return result
  }
  const expectRefusal = async (more: Record<string, string>, reason: unknown): Promise<void> =>
    expect(findingsOf(await refusal(more))).toContainEqual(reason)

  test('is refused with a wrong confirm, or an older minor version', async () => {
    await expectRefusal({ confirm: 'c0ffee' }, finding('confirm-mismatch', 'confirm', cluster.state.id))
    const older = { version: OLD, 'archive-sha256': mirrorDigests(cluster.lab) }
    await expectRefusal(older, finding('snapshot-too-new', 'version', OLD, 'etcd 3.5'))
  })

  test(
    'is refused without confirm, the approved plan, all members in hosts, disk space or a reachable host',
    { tags: ['long'] },
    async () => {
      const { lab, addresses, address } = cluster
      await expectRefusal({ confirm: '' }, finding('confirm-missing', 'confirm', cluster.state.id))
      const digest = 'a'.repeat(64)
      expect((await refusal({ 'expect-plan': digest })).failure).toContain(`expect-plan is ${digest}`)
      await expectRefusal(
        {
          hosts: addresses.slice(0, 2).join('\n'),
          'allow-even-members': 'true',
          'gone-members': cluster.name(3),
        },
        finding('unlisted-member-answers', cluster.name(3)),
      )
      const hosts = [...addresses, address(4), address(5)].join('\n')
      await lab.on(4, 'mkdir /var/lib/etcd && mount -t tmpfs -o size=40m,mode=700 tmpfs /var/lib/etcd')
      await expectRefusal({ hosts }, finding('no-space', `etcd-${address(4)}`, '/var/lib/etcd', '40 MiB'))
      await lab.command('cut', '4')
      expect((await refusal({ hosts })).failure).toMatch(new RegExp(`${address(4)}.*cannot connect`))
      await lab.command('mend', '4')
      await cluster.expectNothingLeft()
    },
  )

  test('accepts no clients while it verifies, and rolls back if a restored member has different data', async () => {
    const gates = await openGates(cluster.lab, cluster.hosts)
    const knocks: Promise<string>[] = []
    const act = async () => {
      gates.decide(async ({ name, host }) => {
        if (name === 'ask the new member: member list')
          await (knocks[0] = cluster.lab.on(host, knock(cluster.address(host))))
        return 'run' as const
      })
      await cluster.lab.on(
        3,
        "LC_ALL=C sed -i 's|kept/17|kept/71|g' /var/lib/etcd/.etcd-deploy-restore/member/snap/db",
      )
      return 'run' as const
    }
    const inputs = await cluster.inputs('', cluster.asking({ 'after-member': 'echo resumed' }))
    const point = { command: 'stop the old member', turn: 1, act }
    const result = await disturbed(gates, inputs, point, cluster.options)
    await gates.close()
    expect(failed(result).failure).toMatch(
      new RegExp(`^${cluster.name(3)}: .*its keys hash to .*back in place, and`),
    )
    const [usual, ...closed] = (await knocks[0]!).trim().split('\n')
    expect(usual).toContain('connection refused')
    expect(closed).toEqual([expect.stringMatching(REJECTED), expect.stringMatching(REJECTED)])
    expect(result.log).toContain('| resumed')
    passed(await cluster.go('', { operation: 'health', 'expect-cluster-id': cluster.state.id }))
    expect(await keysOn(cluster, 'later/')).toEqual([3, 3, 3])
    expect(await cluster.onAll('ls -A /var/lib/etcd')).toEqual(['member', 'member', 'member'])
    await cluster.expectNothingLeft()
  })

  test('rolls back to the old cluster after a cancel', { tags: ['long'] }, async () => {
    const gates = await openGates(cluster.lab, cluster.hosts)
    const act = async (started: StartedRun) => {
      started.signal('SIGINT')
      await started.sees('SIGINT')
      return 'run' as const
    }
    const point = { command: 'rename the old data directory', turn: 2, act }
    const result = await disturbed(gates, await cluster.inputs('', cluster.asking()), point, cluster.options)
    await gates.close()
    expect(failed(result).failure).toMatch(/cancel.*back in place, and/)
    passed(await cluster.go('', { operation: 'health', 'expect-cluster-id': cluster.state.id }))
    expect(await keysOn(cluster, 'later/')).toEqual([3, 3, 3])
    await cluster.expectNothingLeft()
  })

  test('applies its plan while a client writes, and changes nothing when repeated', async () => {
    const { state, succeed } = cluster
    const hook = 'echo "$ETCD_DEPLOY_STEP"'
    const asked = {
      ...cluster.asking({
        'restore-from': 'latest',
        'before-member': hook,
        'after-member': hook,
        'ca-cert': '',
        'ca-key': '',
      }),
    }
    await cluster.underWrites(async () => {
      const plan = await cluster.go('', { ...asked, operation: 'plan-restore', confirm: '' })
      expect(plan.exitCode, shownLog(plan)).toBe(0)
      for (const line of [`needs confirm: ${state.id}`, 'deletes 3 newer keys', 'brings back 1 deleted key'])
        expect(plan.log).toContain(line)
      asked['expect-plan'] = plan.outputs['plan-digest']!
      const { outputs, log } = await succeed(asked)
      expect(outputs).toMatchObject({ changed: 'true', 'restored-revision': '21' })
      expect(Number(outputs['lost-revisions'])).toBeGreaterThan(Number(plan.outputs['lost-revisions']))
      expect(outputs['snapshot']).toContain(`etcd-${state.id}-`)
      expect(log).toMatch(
        /before-member \S+ \| restore[^]*at revision 1000000021[^]*after-member \S+ \| restore/,
      )
    })
    expect(state.id).not.toBe(asked['confirm'])
    await cluster.expectRestored()
    expect(await cluster.ctl('watch --rev=25 kept/1 2>&1 || true')).toContain(
      'required revision has been compacted',
    )
    expect(
      await cluster.onAll('grep -ac later/3 /var/lib/etcd/member.removed-*/snap/db >/dev/null && echo kept'),
    ).toEqual(['kept', 'kept', 'kept'])
    await cluster.expectNothingLeft()
    const before = await processes(cluster)
    expect((await succeed(asked)).outputs).toMatchObject({ changed: 'false', 'restored-revision': '21' })
    // The recorded approval does not extend to other settings.
    expect(failed(await cluster.go('', { ...asked, 'certificate-days': '400' })).failure).toContain(
      'expect-plan is',
    )
    expect((await succeed({})).outputs['changed']).toBe('false')
    expect(await processes(cluster)).toEqual(before)
  })

  test(
    'rolls back the reachable members if a host fails, and resumes once the host is back',
    { tags: ['long'] },
    async () => {
      const { lab, hosts } = cluster
      await putKeys(cluster, 'later/', 3)
      const asked = cluster.asking()
      const gates = await openGates(lab, hosts)
      const act = () => lab.command('kill', '3').then(() => 'run' as const)
      const point = { command: 'ask the new member: member list', turn: 1, act }
      const result = await disturbed(gates, await cluster.inputs('', asked), point, cluster.options)
      await lab.command('boot', '3')
      await gates.close()
      expect(failed(result).failure).toContain(`back in place except on ${cluster.name(3)}`)
      expect(await cluster.ctl('get --keys-only --command-timeout=30s later/3')).toContain('later/3')
      expect(failed(result).failure).toContain('cancel-restore: true')
      await cluster.underWrites(() => cluster.succeed(asked))
      await cluster.expectRestored()
      await cluster.expectNothingLeft()
    },
  )

  test('resumes after a kill and a power loss, and nothing starts the half-restored cluster in between', async () => {
    const { lab, hosts } = cluster
    await putKeys(cluster, 'later/', 3)
    const asked = cluster.asking()
    const killAt = async (command: string): Promise<void> => {
      const gates = await openGates(lab, hosts)
      const point = { command, turn: 2, act: killing({ fate: 'drop' }) }
      const ended = await disturbed(gates, await cluster.inputs('', asked), point, {
        ...cluster.options,
        post: false,
      })
      await gates.close()
      expect(ended.signal, shownLog(ended)).toBe('SIGKILL')
    }
    await cluster.underWrites(async () => {
      await killAt('rename the old data directory')
      for (const command of ['kill', 'boot']) await lab.command(command, '1', '2', '3')
      expect(await cluster.onAll('systemctl start etcd 2>/dev/null; pgrep -x etcd; true')).toEqual([
        '',
        '',
        '',
      ])
      for (const operation of ['deploy', 'health'])
        expect(failed(await cluster.go('', { operation, 'health-timeout': '1s' })).failure).toContain(
          'a restore is unfinished',
        )
      await killAt('start the restored member')
      expect((await cluster.succeed(asked)).log).toContain('finish the restore of')
    })
    await cluster.expectRestored()
    await cluster.expectNothingLeft()
  })
})
