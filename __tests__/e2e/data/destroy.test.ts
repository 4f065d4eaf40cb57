import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { hostState } from '../support/host-state.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const HOSTS = [1, 2, 3]
const DELETE = { 'remove-data': 'true' }
/** Snapshots must be kept even in the action's state directory. */
const SNAPSHOTS = { 'snapshot-dir': '/var/lib/etcd-deploy/etcd/snapshots' }

let lab: Lab
let action: WithLogin
beforeAll(async () => {
  lab = await e2eLab()
  action = await withLogin(lab, HOSTS)
})
afterAll(() => resetHosts(lab, HOSTS))

const deploy = async (more: Texts = {}): Promise<string> => {
  const { outputs } = await action.succeed('deploy', {
    ...(await lab.inputs(HOSTS, VERSION)),
    'cluster-state': 'new',
    ...more,
  })
  expect(outputs['plan-kind']).toBe('bootstrap')
  return outputs['cluster-id']!
}
const expectOnAll = async (line: string, output: string) =>
  expect(await action.onAll(`${line}; true`)).toEqual([output, output, output])
const SERVICE = 'pgrep -x etcd; find /etc/systemd/system -name "etcd*"'
const DATA =
  "find /var/lib/etcd /srv/wal /srv/new -mindepth 1 -maxdepth 1 -printf '%f\\n' | sed -E 's/-[0-9T]+Z$//' | sort"

/** Checks that destroy refuses the ID `given`, and reports the cluster's real ID. */
const expectIdRefused = async (given: string, own: string): Promise<void> =>
  expect(findingsOf(await action.refusal('destroy', { confirm: given, ...DELETE }))).toContainEqual(
    finding('confirm-mismatch', 'confirm', given, own),
  )

describe('destroy', () => {
  let confirm: string
  beforeAll(async () => {
    await resetHosts(lab, HOSTS)
    confirm = await deploy({ 'wal-dir': '/srv/wal' })
  })

  test('changes nothing as a plan, with a wrong cluster ID, or if hosts omits a member', async () => {
    const before = await hostState(lab, HOSTS)
    const plan = await action.succeed('plan-destroy')
    expect(plan.log).toContain(`confirm: ${confirm}`)
    await expectIdRefused('c0ffee', confirm)
    const alone = await action.refusal('destroy', { confirm, hosts: lab.hosts[0]!.address })
    expect(kindsOf(alone)).toContain('destroy-unlisted')
    const approved = { confirm, 'expect-plan': plan.outputs['plan-digest']! }
    expect((await action.refusal('destroy', { ...approved, ...DELETE })).failure).toContain('expect-plan')
    expect(await hostState(lab, HOSTS)).toEqual(before)
  })

  test('sets the data aside, deletes it only with remove-data, frees the hosts, and also destroys a broken cluster', async () => {
    await action.succeed('backup', SNAPSHOTS)
    await action.onAll(
      'cd /var/lib/etcd; mkdir member.removed-1 /root/mine; : >/root/mine/file; ln -s /root/mine member/link',
    )
    const { outputs } = await action.succeed('plan-destroy')
    const done = await action.succeed('destroy', { confirm, 'expect-plan': outputs['plan-digest']! })
    expect(done.outputs['changed']).toBe('true')
    await expectOnAll(SERVICE, '')
    await expectOnAll(DATA, `member.removed-1\nmember.removed-${confirm}\nwal.removed-${confirm}\n`)
    expect((await action.succeed('destroy', { confirm })).outputs['changed']).toBe('false')

    await action.succeed('destroy', { confirm, ...DELETE })
    await expectOnAll(
      `${DATA}; ls /root/mine; rmdir /var/lib/etcd/member.removed-1`,
      'member.removed-1\nfile\n',
    )
    expect((await action.onAll(`ls ${SNAPSHOTS['snapshot-dir']} 2>/dev/null; true`)).join()).toContain(
      confirm,
    )
    expect((await action.succeed('destroy', { confirm, ...DELETE })).outputs['changed']).toBe('false')

    // The new cluster has other settings, and the old ID does not destroy it.
    const ca = {
      'ca-cert': await readFile(lab.ca.ecdsaCertFile, 'utf8'),
      'ca-key': await readFile(lab.ca.ecdsaKeyFile, 'utf8'),
    }
    const id = await deploy({ ...ca, 'peer-port': '4380', 'data-dir': '/srv/new' })
    await expectIdRefused(confirm, id)

    // The new cluster is stopped, and has lost a disk and a host.
    await action.onAll('systemctl kill -s KILL etcd; systemctl stop etcd')
    await lab.on(1, 'rm -r /srv/new/member')
    await resetHosts(lab, [3])
    const [first, second, third] = lab.hosts.map(({ address }) => address)
    await action.succeed('destroy', {
      confirm: id,
      ...DELETE,
      hosts: `${first}\n${second}`,
      'gone-members': `etcd-${third}`,
    })
    await expectOnAll(`${SERVICE}; ${DATA}`, '')
  })
})

describe('repeated destroy runs', { tags: ['long'] }, () => {
  beforeEach(() => resetHosts(lab, HOSTS))

  test('leave hosts that restore can use, and a second restore and destroy leave no additional files', async () => {
    const confirm = await deploy()
    const snapshot = (await action.succeed('backup', SNAPSHOTS)).outputs['snapshot']!
    await action.succeed('destroy', { confirm, ...DELETE })
    const inputs = {
      ...(await lab.inputs(HOSTS, VERSION)),
      ...SNAPSHOTS,
      'restore-from': snapshot,
      snapshot: 'never',
    }
    const drill = async (): Promise<readonly string[]> => {
      const { outputs } = await action.succeed('restore', inputs)
      await action.succeed('destroy', { confirm: outputs['cluster-id']!, ...DELETE })
      await expectOnAll(`${SERVICE}; ${DATA}`, '')
      return action.onAll("find /var/lib /var/backups /opt /etc -path '*etcd*' | sort")
    }
    expect(await drill()).toEqual(await drill())
  })

  test('finish a destroy that was killed while it stopped a member or deleted the data', async () => {
    const gates = await openGates(lab, HOSTS)
    for (const command of ['stop and disable the member', 'delete the data'])
      for (const fate of ['drop', 'orphan'] as const) {
        const inputs = { ...action.login, operation: 'destroy', confirm: await deploy(), ...DELETE }
        const killed = await disturbed(
          gates,
          inputs,
          { command, turn: 2, act: killing({ fate }) },
          { post: false },
        )
        expect(killed.signal).toBe('SIGKILL')
        await action.succeed('destroy', inputs)
        await expectOnAll(`${SERVICE}; ${DATA}`, '')
      }
    await gates.close()
  })
})
