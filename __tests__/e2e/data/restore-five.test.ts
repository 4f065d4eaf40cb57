import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { blankHosts, e2eLab } from '../support/lab.js'

const HOSTS = [1, 2, 3, 4, 5]

describe('five members with the initial check for corruption and long election timeouts', () => {
  let lab: Lab
  let cluster: Adopted
  let since: string
  const onAll = (line: string) => Promise.all(HOSTS.map(async (host) => (await lab.on(host, line)).trim()))
  /** Counts the requests of the check that ran into their timeout since the test began. */
  const timeouts = () =>
    onAll(
      `journalctl -q -u etcd --since=@${since} | grep 'failed hash kv' | grep -c 'deadline exceeded'; true`,
    )
  beforeAll(async () => {
    lab = await e2eLab(HOSTS.length)
    cluster = await adopt(lab, 'kubespray', HOSTS)
    await onAll('systemctl stop --no-block etcd-events')
    since = String(Math.floor(Date.now() / 1000))
  })
  afterAll(() => blankHosts(lab, HOSTS))

  const service = { 'service-name': 'etcd' }

  test('are restored without waiting for each other', async () => {
    await cluster.etcdctl('put', 'key', 'saved')
    await cluster.succeed('backup', service)
    const asked = { ...service, 'restore-from': 'latest', confirm: cluster.clusterId, snapshot: 'never' }
    await cluster.succeed('restore', asked)
    expect(await timeouts()).toEqual(HOSTS.map(() => '0'))
  })

  test('are started by a deploy without waiting for each other', { tags: ['long'] }, async () => {
    await onAll('systemctl kill -s KILL etcd; systemctl stop etcd')
    await cluster.succeed('deploy', service)
    expect(await timeouts()).toEqual(HOSTS.map(() => '0'))
  })
})
