import { expect, onTestFinished, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { BAD_SETTINGS, DEFAULTS, IN_EFFECT, SETTINGS, showSettings } from '../support/systemd-settings.js'

const HOSTS = [1, 2, 3, 4]

test('systemd-settings is rolled out, retained, rolled back, copied and removed in a drop-in', async () => {
  const lab = await e2eLab(HOSTS.length)
  onTestFinished(() => blankHosts(lab, HOSTS))
  await blankHosts(lab, [4])
  const cluster = await adopt(lab, 'kubespray')
  const expectOn = async (hosts: readonly number[], text: string) => {
    for (const host of hosts) expect((await lab.on(host, showSettings('etcd'))).trim()).toBe(text)
  }

  const first = await cluster.underWrites(() => cluster.succeed('deploy', { 'systemd-settings': SETTINGS }))
  expect(JSON.stringify(first)).not.toContain('hunter22')
  await expectOn([1, 2, 3], IN_EFFECT)
  await cluster.expectFilesUnchanged()
  for (const settings of [SETTINGS, '']) {
    const { outputs } = await cluster.succeed('plan', { 'systemd-settings': settings })
    expect(outputs['plan-kind']).toBe('none')
  }

  const { failure } = await cluster.refusal('deploy', { 'systemd-settings': BAD_SETTINGS })
  expect(failure).toContain('/srv/missing')
  await expectOn([1, 2, 3], IN_EFFECT)

  // The new member is copied from another, and then all get a new drop-in for the flag.
  const { hosts = '', 'ssh-known-hosts': known = '' } = await lab.inputs(HOSTS, VERSION)
  const four = { hosts, 'ssh-known-hosts': known, 'allow-even-members': 'true' }
  await cluster.succeed('deploy', { ...four, 'etcd-args': '--max-txn-ops=256' })
  await expectOn(HOSTS, IN_EFFECT)

  await cluster.succeed('deploy', { ...four, 'systemd-settings': 'none' })
  await expectOn(HOSTS, DEFAULTS)
}, 600_000)
