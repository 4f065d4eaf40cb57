/** The two operations that need no host, as a runner starts them. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { renderReportJson } from '../../../src/report/json.js'
import { OUTPUT_NAMES } from '../../../src/report/outputs.js'
import { outcome } from '../../report/samples.js'
import { reportOf } from '../support/findings.js'
import { shownLog } from '../support/shape.js'

test('the clusters operation lists the waves of a cluster file, and overview fails until each cluster has a report', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-fleet-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  const [config, reports] = [join(dir, 'clusters.yml'), join(dir, 'reports')]
  await writeFile(config, 'clusters:\n  b: { wave: 2, hosts: 127.0.0.2 }\n  a: { hosts: 127.0.0.1 }\n')

  const listed = await run({ operation: 'clusters', config })
  expect(listed.outputs, shownLog(listed)).toMatchObject({ clusters: '["a","b"]', waves: '[["a"],["b"]]' })
  expect(Object.keys(listed.outputs).sort()).toEqual([...OUTPUT_NAMES].sort())
  expect((await run({ operation: 'clusters', config, cluster: 'b' })).outputs['waves']).toBe('[["b"]]')
  const unknown = await run({ operation: 'clusters', config, cluster: 'c' })
  expect([unknown.exitCode, unknown.outputs['waves']]).toEqual([1, '[]'])

  await mkdir(reports)
  await writeFile(
    join(reports, 'a.json'),
    renderReportJson(outcome({ clusterName: 'a', operation: 'health' })),
  )
  const silent = await run({ operation: 'overview', config, reports })
  expect([silent.exitCode, silent.outputs['failure']]).toEqual([
    1,
    expect.stringContaining('b: there is no report'),
  ])
  expect(silent.summary).toContain('| 🔴 red | b | 2 |')
  const one = await run({ operation: 'overview', config, reports, cluster: 'a' })
  expect([one.exitCode, one.outputs['healthy']], shownLog(one)).toEqual([0, 'true'])

  // Without a key, this run fails before any connection.
  const refused = await run({ operation: 'health', config, cluster: 'b' })
  await writeFile(join(reports, 'b.json'), JSON.stringify(reportOf(refused)))
  const failed = await run({ operation: 'overview', config, reports })
  expect(failed.outputs['failure']).toContain('b: health failed: ')
})
