import { expect, test } from 'vitest'
import { run, start } from '../../../lab/runner.js'
import { advisedInputs, kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { expectReplayable } from '../support/replay.js'
import { killRun } from '../support/restoring.js'
import { passed } from '../support/shape.js'
import { expectNothingToDo, newClusterInputs, runReleased, THREE, useReleases } from './releases.js'

const CRASHED = 'crashed-since-change'

const releases = useReleases()

/** Has 1.3.0 create a cluster, and returns the inputs that upgrade it. */
const upgradeInputs = async () => {
  const inputs = await newClusterInputs(releases.lab, THREE)
  await runReleased(releases, inputs)
  return { ...inputs, version: VERSION }
}

test("an upgrade that 1.3.0 paused stops at a crash, and is completed with the digest of 1.3.0's plan", async () => {
  const { lab, current } = releases
  const upgrade = await upgradeInputs()
  await runReleased(releases, { ...upgrade, 'stop-after': '1' })
  // A manual restart resets systemd's counter, so only the journal shows the crash.
  await lab.on(1, 'systemctl kill -s KILL etcd; sleep 1; systemctl restart etcd')
  const refused = failed(await run(upgrade, current))
  expect(kindsOf(refused)).toEqual([CRASHED])
  passed(await run({ ...upgrade, ...advisedInputs(refused, CRASHED) }, current))

  const plan = await runReleased(releases, { ...upgrade, operation: 'plan' })
  await expectReplayable(JSON.stringify(plan.report))
  const approved = { ...upgrade, 'expect-plan': plan.outputs['plan-digest']! }
  const other = await run({ ...approved, 'etcd-args': '--max-txn-ops=256' }, current)
  expect(kindsOf(other)).toEqual(['plan-not-approved'])
  const result = await run(approved, current)
  passed(result)
  expect(result.outputs).toMatchObject({ changed: 'true', version: VERSION })
  await expectNothingToDo(releases, THREE, upgrade)
})

test('an upgrade in which 1.3.0 was killed before it confirmed a member is completed', async () => {
  const { lab, released, current } = releases
  const upgrade = await upgradeInputs()
  await killRun({ lab, hosts: THREE, options: released }, upgrade, ['confirm the change', 2])
  const unconfirmed = THREE.map((host) => lab.on(host, 'ls /var/lib/etcd-deploy/etcd'))
  expect((await Promise.all(unconfirmed)).filter((files) => /^previous$/m.test(files))).toHaveLength(1)

  const result = await run(upgrade, current)
  passed(result)
  expect(result.outputs['version']).toBe(VERSION)
  await expectNothingToDo(releases, THREE, upgrade)
})

test.each([
  ['released', 'current'],
  ['current', 'released'],
] as const)('the %s action locks out the %s one', async (first, second) => {
  const { lab } = releases
  const inputs = await newClusterInputs(lab, [1])
  // A run takes the lock before the download, which never finishes here.
  const holder = await start(
    { ...inputs, 'download-base-url': `${lab.mirror.url}/slow` },
    { ...releases[first], env: { RUNNER_TOOL_CACHE: '', GITHUB_ACTOR: 'first-actor' }, post: false },
  )
  try {
    await holder.sees('Downloading')
    const { failure } = failed(await run(inputs, releases[second]))
    expect(failure).toMatch(/another run is working.*first-actor/s)
  } finally {
    holder.signal('SIGKILL')
    await holder.done
  }
})
