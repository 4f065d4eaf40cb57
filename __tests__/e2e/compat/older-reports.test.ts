/** @module-tag long */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { etcdctlFor } from '../../../bench/floor.js'
import { run } from '../../../lab/runner.js'
import { withoutInternalFields } from '../../../src/report/publish.js'
import { fieldsIn } from '../support/json-fields.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { olderAction } from '../support/older-action.js'
import { makeToolCache } from '../support/shape.js'

/** An empty list has no fields, so it would hide the field that holds it. */
const withoutEmptyLists = (report: unknown): unknown =>
  JSON.parse(JSON.stringify(report, (_, value) => (Array.isArray(value) && value.length === 0 ? [0] : value)))

// Until 1.1.0, a report had every field of the objects in it, including some that its schema did not list.
test('every field in the reports of release 1.1.0 is still published', async () => {
  const lab = await e2eLab()
  await resetHosts(lab)
  const [older, cache] = [await olderAction('1.1.0'), await makeToolCache()]
  onTestFinished(older.remove)
  onTestFinished(cache.remove)
  const given = { ...(await lab.inputs([1, 2, 3], VERSION)), soak: '0s', 'health-timeout': '10s' }
  const check = async (inputs: Readonly<Record<string, string>>, exitCode = 0) => {
    const options = { ...cache.options, action: join(older.folder, 'action.yml') }
    const result = await run({ ...given, ...inputs }, options)
    expect.soft(result.exitCode, result.outputs['failure']).toBe(exitCode)
    const report = withoutEmptyLists(result.report)
    const kept = new Set(fieldsIn(withoutInternalFields('Report', report)))
    const lost = new Set(fieldsIn(report).filter((field) => !kept.has(field)))
    expect.soft([...lost], JSON.stringify(inputs)).toEqual([])
    return result
  }

  const confirm = (await check({ 'commit-probe': '3' })).outputs['cluster-id'] ?? ''
  const etcdctl = etcdctlFor([lab.hosts[0]!.address])
  await lab.on(1, `${etcdctl} put shop/key value`)
  const setting = { 'etcd-args': '--snapshot-count=20000' }
  await check({ ...setting, 'after-member': 'false' }, 1)
  await check({ ...setting, snapshot: 'always', 'max-write-gap': '1m' })
  for (const operation of ['health', 'status', 'diagnose', 'backup', 'snapshots', 'defrag', 'restart'])
    await check({ ...setting, operation, 'snapshot-verify': 'restore' })
  await lab.on(1, `${etcdctl} del shop/key`)
  const from = { ...setting, 'restore-from': 'latest' }
  await check({ ...from, operation: 'restore-keys', 'restore-keys': 'shop/' })
  const restored = await check({ ...from, operation: 'restore', confirm })
  await lab.on(3, 'systemctl stop etcd')
  for (const operation of ['health', 'status']) await check({ operation }, 1)
  for (const operation of ['diagnose', 'plan']) await check({ ...setting, operation })
  await check({ operation: 'destroy', confirm: restored.outputs['cluster-id'] ?? '' })
})
