/**
 * The way back from a paused upgrade whose last old member is lost begins with a restart that costs the quorum.
 * No interruption of that restart may complete the upgrade, or leave a state that the same run cannot finish.
 */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { type Fate, openGates } from '../../../lab/gate.js'
import { start } from '../../../lab/runner.js'
import { FAILS_AT_START, START_FAILURE } from '../../../lab/start-failure.js'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, LATEST, missingIn } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { passed, shownLog } from '../support/shape.js'

const [OLD, NEW] = LATEST
const ROLLBACK_INPUTS = { 'allow-downtime': 'true' }

let cluster: RunningCluster | undefined

beforeEach(async ({ skip }) => {
  skip(missingIn(await e2eLab(), [OLD, NEW]).length > 0)
  cluster = await runningCluster(3, OLD)
  await moveLeaderTo(cluster, 3)
  passed(await cluster.go(NEW, { 'stop-after': 'all-but-one' }))
  await cluster.lab.command('wipe', '3')
})
afterEach(() => cluster?.leave())

/** etcd refuses to start an old member once the cluster version has risen, so this shows that it has not. */
const expectRolledBack = async (cluster: RunningCluster): Promise<void> => {
  const result = await cluster.go(OLD, ROLLBACK_INPUTS)
  passed(result)
  expect(result.log).not.toContain('completes the upgrade')
  expect(await cluster.versions()).toEqual([OLD, OLD, OLD])
}

const killAt = async (cluster: RunningCluster, command: string, fate: Exclude<Fate, 'run' | 'count'>) => {
  const gates = await openGates(cluster.lab, cluster.hosts)
  try {
    const run = await start(await cluster.inputs(OLD, ROLLBACK_INPUTS), { ...cluster.options, post: false })
    gates.decide(async ({ name }) => {
      if (name !== command) return 'run'
      run.signal('SIGKILL')
      await run.done
      return fate
    })
    const result = await run.done
    expect(result.signal, `the run never came to "${command}"\n${shownLog(result)}`).toBe('SIGKILL')
  } finally {
    await gates.close()
  }
}

for (const [command, fate] of [
  ['put the new files of the member in place', 'orphan'],
  ['restart etcd', 'orphan'],
  ['confirm the change', 'drop'],
] as const) {
  test(
    `the next run finishes a rollback that was killed at "${command}"`,
    longUnless(command === 'restart etcd'),
    async () => {
      await killAt(cluster!, command, fate)
      await expectRolledBack(cluster!)
    },
  )
}

test('the next run finishes a rollback whose first member failed to start', async () => {
  const failed = await cluster!.go(OLD, { ...ROLLBACK_INPUTS, ...FAILS_AT_START })
  expect([failed.exitCode, failed.outputs['failure']], shownLog(failed)).toEqual([
    1,
    expect.stringMatching(START_FAILURE),
  ])
  await expectRolledBack(cluster!)
})
