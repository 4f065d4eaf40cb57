import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { stringify } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { isFileKey } from '../../../src/inputs/clusters-file.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

const HOST = 1
const QUOTA = '--quota-backend-bytes=4294967296'

let lab: Lab
let tempDir: string
let inputs: Record<string, string>

/** Runs the action with only the secrets and these inputs. The file is saved as on Windows. */
const runDescribed = async (cluster: object, more: Record<string, string> = {}) => {
  const entries = Object.entries(inputs)
  const defaults = {
    ...Object.fromEntries(entries.filter(([name]) => isFileKey(name))),
    'ca-cert': '@ca.pem',
  }
  const config = join(tempDir, 'etcd-clusters.yml')
  const text = stringify({ clusters: { production: cluster }, defaults })
  await writeFile(config, `\ufeff${text.replaceAll('\n', '\r\n')}`)
  return run({ ...Object.fromEntries(entries.filter(([name]) => !isFileKey(name))), config, ...more })
}

beforeAll(async () => {
  lab = await e2eLab()
  await resetHosts(lab, [HOST])
  tempDir = await mkdtemp(join(tmpdir(), 'clusters-file-'))
  inputs = await lab.inputs([HOST], VERSION)
  await writeFile(join(tempDir, 'ca.pem'), inputs['ca-cert']!)
  passed(await run({ ...inputs, 'etcd-args': QUOTA }))
})

afterAll(() => rm(tempDir, { recursive: true }))

test('the plan is empty when a cluster file describes a cluster that a workflow deployed', async () => {
  const plan = await runDescribed({ 'etcd-args': [QUOTA] }, { operation: 'plan' })
  expect(plan.errors).toEqual([])
  expect(plan.report).toMatchObject({ clusterName: 'production', plan: { kind: 'none' } })
})

test("the cluster file overrides the action's defaults, and an input overrides the file", async () => {
  const single = { 'allow-downtime': true, 'etcd-args': ['--heartbeat-interval=150'] }
  const plan = await runDescribed(single, { operation: 'plan' })
  expect(plan.errors).toEqual([])
  expect(plan.log).toContain(`etcd-args comes from ${tempDir}/etcd-clusters.yml:4`)
  expect(plan.warnings.join()).toContain(`etcd runs with ${QUOTA}, and this plan changes it to 8589934592`)

  const refused = await runDescribed(single, { operation: 'plan', 'allow-downtime': 'false' })
  expect([refused.exitCode, refused.errors.join()]).toEqual([1, expect.stringContaining('allow-downtime')])
})

test('reports all problems of the cluster file at once, with line and key', async () => {
  const { errors } = await runDescribed({ sok: '1s', 'ssh-port': 70_000, confirm: 'abc' })
  expect(
    errors
      .join()
      .match(/etcd-clusters\.yml:\d+: [\w-]+/g)
      ?.sort(),
  ).toEqual(['etcd-clusters.yml:3: sok', 'etcd-clusters.yml:4: ssh-port', 'etcd-clusters.yml:5: confirm'])
})
