import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { e2eLab, newestIn, resetHosts, VERSION } from '../support/lab.js'
import { hasCommit, olderAction } from '../support/older-action.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'
import { worldOf } from '../support/world.js'

const HOSTS = [1, 2, 3]
const FOUNDED = '3.5.16'

/** Stages that neither restart a member nor change what its next start brings. */
const CORRECTIONS = ['correct', 'tools', 'verify']

/** Inputs that each of these releases knows; none of them has its default. */
const SETTINGS: Readonly<Record<string, string>> = {
  'certificate-mode': 'shared',
  'certificate-sans': 'etcd.example.com',
  'certificate-subject': 'O=example,CN=etcd',
  'wal-dir': '/var/lib/etcd-wal',
  'service-name': 'etcd-main',
  'client-port': '12379',
  'peer-port': '12380',
  'cluster-token': 'main',
  'local-http-listener': 'true',
  'etcd-args': '--heartbeat-interval=200\n--snapshot-count=20000',
}

const RELEASES = [
  { name: 'the first release', revision: '69df501' },
  { name: 'the last release', revision: 'a1e477f' },
]

describe.each(RELEASES)('a cluster that $name has made ($revision)', ({ revision }) => {
  const missing = !hasCommit(revision)
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  let older: Awaited<ReturnType<typeof olderAction>>

  beforeAll(async () => {
    if (missing) return
    lab = await e2eLab()
    cache = await makeToolCache()
    older = await olderAction(revision)
  })
  afterAll(async () => {
    await older?.remove()
    await cache?.remove()
  })

  const byOlder = (inputs: Readonly<Record<string, string>>): Promise<RunResult> =>
    run(inputs, { ...cache.options, ...older.options })

  /** Today's action corrects it at the most, without a restart, and has nothing left to do then. */
  const staysAsItIs = async (inputs: Readonly<Record<string, string>>, service = 'etcd'): Promise<void> => {
    const places = { service }
    const processes = async () =>
      (await worldOf(lab, HOSTS, places)).map((world) => world.slice(world.lastIndexOf('MainPID=')))
    const [before, running] = [await worldOf(lab, HOSTS, places), await processes()]
    const plan = await run({ ...inputs, operation: 'plan' }, cache.options)
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(await worldOf(lab, HOSTS, places)).toEqual(before)
    const { stages } = JSON.parse(plan.outputs['plan'] ?? '') as { stages: readonly { kind: string }[] }
    expect(
      stages.filter(({ kind }) => !CORRECTIONS.includes(kind)),
      shownLog(plan),
    ).toEqual([])
    passed(await run(inputs, cache.options))
    expect(await processes()).toEqual(running)
    const again = await run({ ...inputs, operation: 'plan' }, cache.options)
    expect(again.outputs['plan-kind'], shownLog(again)).toBe('none')
  }

  const found = async (
    version: string,
    more: Readonly<Record<string, string>> = {},
  ): Promise<Record<string, string>> => {
    await resetHosts(lab)
    const inputs = { ...(await lab.inputs(HOSTS, version)), soak: '0s', ...more }
    const founded = await byOlder(inputs)
    expect(founded.exitCode, shownLog(founded)).toBe(0)
    return inputs
  }

  test.skipIf(missing)('needs no restart', async () => {
    await staysAsItIs(await found(FOUNDED))
  })

  test.skipIf(missing)('needs none after it was upgraded by that release', async () => {
    const upgraded = { ...(await found(FOUNDED)), ...(await lab.inputs(HOSTS, VERSION)) }
    const rolled = await byOlder(upgraded)
    expect(rolled.exitCode, shownLog(rolled)).toBe(0)
    await staysAsItIs(upgraded)
  })

  test.skipIf(missing)('needs none if it has many settings', async () => {
    await staysAsItIs(await found(newestIn(lab), SETTINGS), SETTINGS['service-name'])
  })

  test(
    'is brought to its end if a run of that release died in the middle of an upgrade',
    { tags: ['long'] },
    async (context) => {
      if (missing) return context.skip()
      const upgraded = {
        ...(await found(FOUNDED)),
        ...(await lab.inputs(HOSTS, VERSION)),
        'after-member': 'echo one member is rolled',
      }
      const begun = await start(upgraded, { ...cache.options, ...older.options, post: false })
      await begun.sees('one member is rolled')
      begun.signal('SIGKILL')
      await begun.done
      const result = await run(upgraded, cache.options)
      passed(result)
      expect(result.outputs['version']).toBe(VERSION)
      await staysAsItIs(upgraded)
    },
  )
})
