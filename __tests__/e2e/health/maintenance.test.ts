/** Checks with root that meet another run, or a host that is rebooting. */
import { beforeAll, expect, test } from 'vitest'
import { type RunResult, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { LATEST, missingIn, VERSION } from '../support/lab.js'
import { passed, succeeded } from '../support/shape.js'
import { leaveUnusedSpace } from '../support/unused-space.js'
import type { Reported } from './modes.js'

let cluster: RunningCluster
beforeAll(async () => {
  cluster = await runningCluster(3, VERSION)
  return cluster.leave
})

const HEALTH = { operation: 'health', 'ca-cert': '', 'ca-key': '' }
const BACKUP = { operation: 'backup' }
const kindsIn = ({ outputs }: RunResult): readonly string[] =>
  (JSON.parse(outputs['findings']!) as readonly Reported[]).map(({ kind }) => kind)
const startCheck = async () =>
  start(await cluster.inputs('', { ...HEALTH, 'health-timeout': '3m' }), cluster.options)

test('health logs in to a host that was off at its start, and checks it completely', async () => {
  await cluster.lab.command('kill', '3')
  const check = await startCheck()
  await check.sees('waiting up to')
  await cluster.lab.command('boot', '3')
  const result = await check.done
  passed(result)
  expect(kindsIn(result)).toContain('recovered')
  expect(kindsIn(result), result.outputs['findings']).not.toContain('unchecked')
})

test('health logs in again to a host that reboots during its wait', async () => {
  await cluster.lab.on(2, 'systemctl stop etcd')
  const check = await startCheck()
  await check.sees('waiting up to')
  await cluster.lab.command('kill', '2')
  await cluster.lab.command('boot', '2')
  const result = await check.done
  passed(result)
  expect(kindsIn(result)).toContain('recovered')
  expect(kindsIn(result), result.outputs['findings']).not.toContain('unchecked')
})

test('checks throughout a backup, a defragmentation and an upgrade pass, and report maintenance', async ({
  skip,
}) => {
  if (missingIn(cluster.lab, [LATEST[1]]).length > 0) skip(`the mirror does not have ${LATEST[1]}`)
  const runs = [
    ['', BACKUP],
    ['', { operation: 'defrag', 'defrag-threshold': '0% 0MiB' }],
    [LATEST[1], { soak: '3s' }],
  ] as const
  await leaveUnusedSpace(cluster.addresses[0]!, cluster.client)
  const kinds: string[] = []
  for (const [version, inputs] of runs) {
    let result: RunResult | undefined
    const running = cluster.go(version, inputs).then((ended) => (result = ended))
    do {
      const check = await cluster.go('', HEALTH)
      expect.soft(check.outputs['failure']).toBe('')
      kinds.push(...kindsIn(check))
    } while (result === undefined)
    succeeded(await running)
    if (inputs !== BACKUP) expect(result.outputs['changed'], JSON.stringify(inputs)).toBe('true')
    expect(kindsIn(result)).not.toContain('maintenance')
  }
  expect(kinds).toContain('maintenance')
  expect(kindsIn(await cluster.go('', HEALTH))).not.toContain('maintenance')
})
