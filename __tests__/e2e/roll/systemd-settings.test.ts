import { expect, onTestFinished, test } from 'vitest'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { runningCluster } from '../support/running-cluster.js'
import { shownLog, succeeded } from '../support/shape.js'
import { BAD_SETTINGS, DEFAULTS, IN_EFFECT, SETTINGS, showSettings } from '../support/systemd-settings.js'

const LOG = '/var/log/etcd/etcd.log'

test('systemd-settings is rolled out, retained, rolled back, given to a new member and removed', async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const go = (settings = '', more = {}) => cluster.go(VERSION, { 'systemd-settings': settings, ...more })
  const expectOnAll = async (text: string) =>
    expect(await cluster.onAll(showSettings('etcd'))).toEqual([text, text, text])

  const first = succeeded(await go(SETTINGS, { 'etcd-args': `--log-outputs=stderr,${LOG}` }))
  expect(shownLog(first)).toContain('GOMEMLIMIT=1GiB')
  expect(JSON.stringify(first)).not.toContain('hunter22')
  await expectOnAll(IN_EFFECT)
  for (const settings of [SETTINGS, ''])
    expect(succeeded(await go(settings)).outputs['changed']).toBe('false')

  const dropIn = '/etc/systemd/system/etcd.service.d/local.conf'
  await cluster.lab.on(
    2,
    `mkdir -p $(dirname ${dropIn}); printf '[Service]\\nNice=1\\nEnvironment=NOTE=x\\n' >${dropIn}`,
  )
  const { failure } = failed(await go(SETTINGS))
  for (const [name, line] of [
    ['Nice', 2],
    ['NOTE', 3],
  ])
    expect(failure).toContain(`${name} in systemd-settings has no effect, because ${dropIn}, line ${line}`)
  await cluster.lab.on(2, `rm ${dropIn}`)

  const elsewhere = { 'etcd-args': '--log-outputs=stderr,/srv/logs/etcd.log' }
  const advice = 'install -d -o etcd /srv/logs'
  expect(failed(await go('', elsewhere)).failure).toContain(advice)
  await cluster.onAll(advice)
  succeeded(await go('', elsewhere))
  await cluster.lab.on(2, 'rm -r /srv/logs')
  expect(failed(await go('', { operation: 'restart' })).failure).toContain('there is no /srv/logs')
  await cluster.lab.on(2, advice)
  succeeded(await go('', { 'etcd-args': `--log-outputs=stderr,${LOG}` }))

  expect(failed(await go(BAD_SETTINGS)).failure).toContain('/srv/missing')
  await expectOnAll(IN_EFFECT)

  await cluster.lab.on(
    3,
    'systemctl stop etcd; rm -r /var/lib/etcd/member /var/log/etcd /etc/systemd/system/etcd.service',
  )
  succeeded(await go())
  await expectOnAll(IN_EFFECT)
  await cluster.onAll(`grep -q 'starting an etcd server' ${LOG}`)

  succeeded(await go('none'))
  await expectOnAll(DEFAULTS)
  await cluster.expectClean()
}, 600_000)
