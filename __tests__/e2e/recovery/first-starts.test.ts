import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { makeToolCache, passed } from '../support/shape.js'

const DROP_INS = '/etc/systemd/system/etcd.service.d'

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
})
afterAll(() => cache?.remove())

const deploy = async (hosts: readonly number[], more = {}) =>
  run(
    { ...(await lab.inputs(hosts, VERSION)), soak: '0s', 'allow-even-members': 'true', ...more },
    cache.options,
  )

describe('a database that a full disk truncated at the first start', () => {
  /** Fails a deploy at the last host, where no file can grow beyond one page, and then lifts that limit. */
  const cutOff = async (hosts: readonly number[]): Promise<void> => {
    const host = hosts.at(-1)!
    await lab.on(host, `mkdir -p ${DROP_INS}; printf '[Service]\\nLimitFSIZE=4096\\n' >${DROP_INS}/full.conf`)
    failed(await deploy(hosts, { 'health-timeout': '5s' }))
    await lab.on(host, `rm -r ${DROP_INS}; systemctl daemon-reload; systemctl restart etcd; true`)
    expect(await lab.on(host, 'journalctl -u etcd -n 60')).toContain('file size too small')
  }
  const expectSetAside = async (host: number): Promise<void> =>
    expect(await lab.on(host, 'ls /var/lib/etcd')).toMatch(/^member\nmember\.removed-\S+\n$/)

  test('is set aside by the run that finishes a bootstrap', async () => {
    await resetHosts(lab)
    await cutOff([1])
    passed(await deploy([1]))
    await expectSetAside(1)
  })

  test('is set aside by the run that adds a member', async () => {
    await resetHosts(lab)
    passed(await deploy([1]))
    await cutOff([1, 2])
    passed(await deploy([1, 2]))
    await expectSetAside(2)
  })
})

test('the documented drop-in lets a host finish booting while its member has no quorum', async () => {
  const page = await readFile('docs/special-cases.md', 'utf8')
  const [, dropIn] = /## A boot that does not finish[^#]*?```ini\n([^`]+)```/.exec(page)!
  await resetHosts(lab)
  passed(await deploy([1, 2]))
  await lab.on(1, `mkdir ${DROP_INS}; printf %s '${dropIn}' >${DROP_INS}/boot.conf; systemctl daemon-reload`)
  expect((await deploy([1, 2])).outputs['changed']).toBe('false')

  /** Boots one of the two hosts alone, and returns the state of multi-user.target. */
  const bootAlone = async (host: number): Promise<string> => {
    await lab.command('kill', '1', '2')
    await lab.command('on', String(host))
    const jobs = () => lab.on(host, 'systemctl list-jobs --no-legend | grep running').catch(() => '')
    await expect
      .poll(jobs, { timeout: 60_000, interval: 500 })
      .toMatch(/^\s*\d+ etcd\.service +start +running\n$/)
    return lab.on(host, 'systemctl is-active multi-user.target; true')
  }
  expect(await bootAlone(2)).toBe('inactive\n')
  expect(await bootAlone(1)).toBe('active\n')
  await lab.command('boot', '2')
  passed(await deploy([1, 2], { operation: 'health' }))
})
