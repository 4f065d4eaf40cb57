import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { runningCluster } from '../support/running-cluster.js'
import { advisedInputs, kindsOf } from '../support/findings.js'
import { LATEST } from '../support/lab.js'
import { olderAction } from '../support/older-action.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'

type Inputs = Readonly<Record<string, string>>

const [OLD, NEW] = LATEST
const CRASHED = 'crashed-since-change'
const PROCESS = '/proc/$(systemctl show -P MainPID etcd)'

interface Change {
  readonly before: Inputs & { readonly version: string }
  readonly after: Inputs & { readonly version: string }
  /** A shell command that succeeds if the running member has the change. */
  readonly check: string
}

const UPGRADE: Change = {
  before: { version: OLD },
  after: { version: NEW },
  check: `${PROCESS}/exe --version | grep -qF 'Version: ${NEW}'`,
}
const SETTING: Change = {
  before: { version: OLD, 'etcd-args': '--max-txn-ops=128' },
  after: { version: OLD, 'etcd-args': '--max-txn-ops=200' },
  check: `grep -qa max-txn-ops=200 ${PROCESS}/cmdline`,
}

/** Has 1.2.0 give the change to the first member, which then crashes. A manual restart resets its counter. */
const pausedWithCrash = async ({ before, after, check }: Change) => {
  const older = await olderAction('1.2.0')
  onTestFinished(older.remove)
  const cluster = await runningCluster(3, before.version, before, 3, older.options)
  onTestFinished(cluster.leave)
  const inputs = await cluster.inputs(after.version, { ...after, 'stop-after': '1' })
  const staged = await run(inputs, { ...cluster.options, ...older.options })
  expect(staged.exitCode, shownLog(staged)).toBe(0)
  await cluster.lab.on(1, 'systemctl kill -s KILL etcd; sleep 1; systemctl restart etcd')
  const expectChanged = async (...members: readonly boolean[]): Promise<void> =>
    expect(await cluster.onAll(`if ${check}; then echo true; else echo false; fi`)).toEqual(
      members.map(String),
    )
  const deploy = (more: Inputs = {}) => cluster.go(after.version, { ...after, ...more })
  await expectChanged(true, false, false)
  return { cluster, deploy, expectChanged }
}

for (const [name, change, tags] of [
  ['an upgrade', UPGRADE, []],
  ['a setting', SETTING, ['long']],
] as const) {
  test(
    `${name} that 1.2.0 paused keeps its crash through a repair, and continues once it is accepted`,
    { tags: [...tags] },
    async () => {
      const { cluster, deploy, expectChanged } = await pausedWithCrash(change)
      await cluster.lab.on(1, 'systemctl stop etcd')
      const whileDown = failed(await deploy())
      passed(await deploy(advisedInputs(whileDown, CRASHED)))

      const refused = await deploy({ operation: 'plan' })
      expect(kindsOf(refused)).toEqual([CRASHED])
      expect(refused.summary).toMatch(/ ago \| 1 crash, .*signal/)
      await expectChanged(true, false, false)

      passed(await deploy(advisedInputs(refused, CRASHED)))
      passed(await deploy())
      await expectChanged(true, true, true)
    },
  )

  test(
    `${name} that 1.2.0 paused can be rolled back after a crash, and then tried again`,
    { tags: ['long'] },
    async () => {
      const { cluster, deploy, expectChanged } = await pausedWithCrash(change)
      expect(kindsOf(failed(await deploy({ 'stop-after': 'all-but-one' })))).toEqual([CRASHED])
      passed(await cluster.go(change.before.version, change.before))
      await expectChanged(false, false, false)
      passed(await deploy({ 'stop-after': 'all-but-one' }))
      await expectChanged(true, true, false)
    },
  )
}
