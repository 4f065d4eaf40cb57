import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { reportOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { olderAction, releasedSince } from '../support/older-action.js'
import { passed, shownLog } from '../support/shape.js'

const HOSTS = [1]

test.each(releasedSince('1.1.0'))(
  'an upgrade planned by %s stays approved after a backup, and deletes no snapshot that the plan did not show',
  async (revision) => {
    const lab = await e2eLab()
    const older = await olderAction(revision)
    onTestFinished(older.remove)
    await resetHosts(lab, HOSTS)
    const settings = { 'allow-downtime': 'true', soak: '0s' }
    const before = { ...(await lab.inputs(HOSTS, '3.5.16')), ...settings }
    const upgrade = { ...(await lab.inputs(HOSTS, VERSION)), ...settings }
    const byOlder = async (inputs: Readonly<Record<string, string>>) => {
      const result = await run(inputs, older.options)
      expect(result.exitCode, shownLog(result)).toBe(0)
      return result.outputs
    }
    const backUp = () => byOlder({ ...before, operation: 'backup', 'snapshot-keep': '2' })

    await byOlder(before)
    const oldest = (await backUp())['snapshot']!
    const approval = { 'expect-plan': (await byOlder({ ...upgrade, operation: 'plan' }))['plan-digest']! }
    await backUp()

    const other = await run({ ...upgrade, ...approval, 'etcd-args': '--max-txn-ops=256' })
    expect(reportOf(other).failed?.kinds).toEqual(['plan-not-approved'])

    const approved = await run({ ...upgrade, ...approval })
    passed(approved)
    expect(approved.outputs['version']).toBe(VERSION)
    expect(approved.log).toContain('this run keeps 1 older snapshot')
    expect(await lab.on(1, `ls ${oldest}`)).toContain(oldest)

    const repeated = await run({ ...upgrade, 'expect-plan': approved.outputs['plan-digest']! })
    expect(reportOf(repeated).failed?.why).toMatch(
      /^nothing is left to do with these inputs; the cluster has changed/,
    )
  },
)
