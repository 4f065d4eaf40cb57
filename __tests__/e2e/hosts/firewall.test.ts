/** Hosts whose firewall opens the client port to clients only, and not to the other members. */
import { basename } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import type { Texts } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { finding, findingsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { makeToolCache, passed, shownLog, succeeded } from '../support/shape.js'

const HOSTS = [1, 2, 3]

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
let inputs: Texts

const address = (host: number): string => lab.hosts[host - 1]!.address
const firewall = (host: number, ...how: readonly string[]) => lab.command('firewall', String(host), ...how)
const go = (more: Texts = {}) => run({ ...inputs, ...more }, cache.options)

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
  await resetHosts(lab)
  inputs = { ...(await lab.inputs(HOSTS, VERSION)), soak: '0s' }
  // A firewall that drops makes etcdctl wait, and one that rejects makes it retry.
  await Promise.all(HOSTS.map((host) => firewall(host, host === 2 ? 'drop' : 'reject', '2379')))
})
afterAll(async () => {
  await Promise.all(HOSTS.map((host) => firewall(host, 'off')))
  await cache.remove()
})

const step = story()

step('the plan reports a firewall that blocks a host from its own client port', async () => {
  await firewall(1, 'reject', '2379', 'self')
  const refused = await go({ operation: 'plan' })
  expect(findingsOf(refused)).toEqual([
    finding('client-port-blocked', `etcd-${address(1)}`, `https://${address(1)}:2379`),
  ])
  expect(refused.outputs['failure']).toContain('firewall')
  await firewall(1, 'reject', '2379')
})

step('a single member is deployed behind the firewall, and grows to three', async () => {
  passed(await go({ hosts: address(1) }))
  passed(await go())
  const reach = `timeout 2 bash -c '</dev/tcp/${address(3)}/2379' 2>&1 || true`
  expect(await lab.on(1, reach)).toContain('No route to host')
})

step('health passes at the first attempt behind the firewall, and compares the data', async () => {
  const result = await go({ operation: 'health' })
  passed(result)
  expect(JSON.parse(result.outputs['endpoints']!)).toMatchObject(HOSTS.map(() => ({ healthy: true })))
  expect(shownLog(result)).not.toMatch(/waiting up to|not compared|be compared|could not/)
})

step('a backup is compared with the other members, and restored', async () => {
  const backup = succeeded(await go({ operation: 'backup' }))
  expect(shownLog(backup)).not.toMatch(/not compared|be compared|could not/)
  const confirm = (await go({ operation: 'health' })).outputs['cluster-id']!
  const restored = await go({
    operation: 'restore',
    'restore-from': basename(backup.outputs['snapshot']!),
    confirm,
  })
  passed(restored)
  expect(restored.outputs['restored-revision']).toBe(backup.outputs['snapshot-revision'])
})

step('health suggests the firewall as the cause for a member whose host refuses the login', async () => {
  const keys = '/root/.ssh/authorized_keys'
  const asked = { operation: 'health', 'health-timeout': '2s' }
  await lab.on(3, `mv ${keys} ${keys}.away`)
  expect(failed(await go(asked)).failure).toContain(
    'its own host could not query it; a firewall may close its client port to the other hosts',
  )
  await firewall(3, 'off')
  passed(await go({ operation: 'health' }))
})
