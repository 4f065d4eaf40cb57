import { readdirSync } from 'node:fs'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { homeWith } from '../../terminal/home.js'
import { initFor } from '../support/init.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { kindsOf } from '../support/findings.js'
import { passed } from '../support/shape.js'

let lab: Lab
let address: string

beforeEach(async () => {
  lab = await e2eLab()
  await blankHosts(lab, [1])
  address = lab.hosts[0]!.address
})

test('a deploy creates a member at a host name, or moves it to one, only if the name resolves', async () => {
  const inputs = { ...(await lab.inputs([1], VERSION)), 'allow-downtime': 'true' }
  const at = (name: string, operation: string) => ({
    ...inputs,
    operation,
    hosts: `${name} name=one ssh=${address}`,
  })
  const plan = await run(at('db1.test', 'plan'))
  expect([plan.exitCode, kindsOf(plan)]).toEqual([1, ['name-unresolved']])
  expect(kindsOf(await refused(lab, at('db1.test', 'deploy'), [1]))).toEqual(['name-unresolved'])

  await lab.on(1, `cp /etc/hosts /run/hosts.kept; echo '${address} db1.test' >>/etc/hosts`)
  onTestFinished(async () => void (await lab.on(1, 'cat /run/hosts.kept >/etc/hosts')))
  passed(await run(at('db1.test', 'deploy')))
  expect(kindsOf(await refused(lab, at('db2.test', 'deploy'), [1]))).toEqual(['name-unresolved'])
})

test('init writes the address behind an SSH alias', async () => {
  const { home } = homeWith({ '.ssh/config': `Host stage1\n HostName ${address}\n` })
  const { file } = await initFor(lab, 'stage1', { HOME: home })
  expect(file).toContain(`${address} name=stage1\n`)
  // Later commands find the keys by the addresses in the file.
  expect(readdirSync(`${home}/.config/etcd-deploy`)).toContain(`${address}.json`)
})
