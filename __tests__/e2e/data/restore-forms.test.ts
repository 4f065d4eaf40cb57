import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import { longUnless } from '../../long.js'
import { adopt, type Adopted, CHANGEABLE, UNIFORM } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab } from '../support/lab.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const HOSTS = [1, 2, 3]
const DATABASES = "find / -xdev -path '*/snap/db' ! -path '*events*'"

let lab: Lab
let action: WithLogin
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  action = await withLogin(lab, HOSTS)
})
afterAll(() => blankHosts(lab, HOSTS))

const testForm = (name: FormName): void => {
  let cluster: Adopted
  let confirm: string
  let snapshot: string
  let events: readonly string[]
  const eventsProcesses = () => action.onAll('systemctl show -p MainPID,UnitFileState etcd-events')
  const values = () => cluster.etcdctl('get', '--prefix', '--print-value-only', '/shop/')
  beforeAll(async () => {
    cluster = await adopt(lab, name, HOSTS)
    confirm = cluster.clusterId
    events = await eventsProcesses()
    await cluster.etcdctl('put', '/shop/a', 'saved')
    snapshot = (await action.succeed('backup')).outputs['snapshot']!
    await cluster.etcdctl('del', '/shop/a')
    await cluster.etcdctl('put', '/shop/b', 'later')
  })

  test('gets a deleted key back from restore-keys, with only hosts and a login as inputs', async () => {
    const processes = await action.onAll('pgrep -x etcd')
    await action.succeed('restore', { 'restore-from': 'latest', 'restore-keys': '/shop/' })
    expect(await values()).toBe('saved\nlater\n')
    const left = () => action.onAll('pgrep -x etcd; ls -A /var/lib | grep scratch; true')
    await expect.poll(left, { timeout: 10_000 }).toEqual(processes)
  })

  if (!CHANGEABLE.includes(name)) {
    test('is refused for a full restore and a destroy, because it runs in containers', async () => {
      const restore = await cluster.refusal('restore', { 'restore-from': snapshot, confirm })
      expect(kindsOf(restore)).toContain('not-ours-to-change')
      expect(kindsOf(await action.refusal('destroy', { confirm }))).toContain('destroy-container')
      await cluster.expectFilesUnchanged()
    })
    return
  }

  /** Restores the first snapshot, and checks that the members have only its data, at a higher revision. */
  const restore = async (inputs: Texts): Promise<void> => {
    const { outputs } = await cluster.succeed('restore', {
      'restore-from': snapshot,
      snapshot: 'never',
      ...inputs,
    })
    expect(outputs['cluster-id']).not.toBe(confirm)
    confirm = outputs['cluster-id']!
    expect(await values()).toBe('saved\n')
    expect(await cluster.etcdctl('put', '/shop/b', 'later', '-w', 'json')).toMatch(/"revision":\d{10}/)
    expect(await eventsProcesses()).toEqual(events)
    await cluster.expectFilesUnchanged()
  }

  test('is restored in its existing layout, and the next plan is empty', { tags: ['long'] }, async () => {
    await restore({ confirm })
    expect((await cluster.succeed('plan')).outputs['plan-kind']).toBe('none')
  })

  test('is restored while it is stopped', { tags: ['long'] }, async () => {
    await action.onAll(`systemctl stop ${cluster.form.placesOn(1).service}`)
    await restore({ confirm })
  })

  test("is destroyed without affecting the other tool's files or a second cluster", async () => {
    const inputs = { confirm, 'remove-data': 'true' }
    await action.succeed('destroy', inputs)
    expect((await action.succeed('destroy', inputs)).outputs['changed']).toBe('false')
    expect(
      await action.onAll(`${DATABASES} ! -path '*/member.removed-*' -o -name '*.removed-${confirm}-*'`),
    ).toEqual(['', '', ''])
    expect(await action.onAll('pgrep -c -x etcd; true')).toEqual(
      HOSTS.map(() => (cluster.events ? '1\n' : '0\n')),
    )
    expect(await eventsProcesses()).toEqual(events)
    await cluster.events?.etcdctl('endpoint', 'health')
    const { service } = cluster.form.placesOn(1)
    expect(await action.onAll(`systemctl is-enabled ${service}; systemctl -q enable ${service}`)).toEqual(
      HOSTS.map(() => 'disabled\n'),
    )
    await cluster.expectFilesUnchanged()
    await action.onAll(`systemctl -q --no-reload disable ${service}`)
  })

  test('is restored after it was destroyed', { tags: ['long'] }, async () => {
    await action.succeed('destroy', { confirm, 'remove-data': 'true' })
    await restore({})
  })
}

for (const name of UNIFORM)
  describe(`an adopted ${name} cluster`, longUnless(name === 'kubespray'), () => testForm(name))
