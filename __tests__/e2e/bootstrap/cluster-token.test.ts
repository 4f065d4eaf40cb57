import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { RECOMMENDED_VERSION } from '../../../src/etcd/releases/release.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { e2eLab, missingIn, resetHosts, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

const HOSTS = [1, 2, 3]
const TOKEN = /--initial-cluster-token=(\S+)/
const OF_ITS_OWN = /^[0-9a-f]{32}$/

/** The inputs without `version`, so that it has the default of action.yml. */
const withoutVersion = (inputs: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(inputs).filter(([name]) => name !== 'version'))

describe('a cluster created without cluster-token', () => {
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  let inputs: Record<string, string>
  let first: RunResult
  let planned: readonly RunResult[]

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    inputs = { ...(await lab.inputs(HOSTS, VERSION)), 'cluster-token': '' }
    await resetHosts(lab)
    planned = [
      await run({ ...inputs, operation: 'plan' }, cache.options),
      await run({ ...inputs, operation: 'plan' }, cache.options),
    ]
    first = await run({ ...inputs, 'expect-plan': planned[0]?.outputs['plan-digest'] ?? '' }, cache.options)
  })
  afterAll(() => cache?.remove())

  const tokens = async (): Promise<readonly string[]> => {
    const units = await Promise.all(HOSTS.map((host) => lab.on(host, 'cat /etc/systemd/system/etcd.service')))
    return units.map((unit) => TOKEN.exec(unit)?.[1] ?? '')
  }
  const oneToken = async (): Promise<string> => {
    const [token = '', ...others] = new Set(await tokens())
    expect(others).toEqual([])
    expect(token).toMatch(OF_ITS_OWN)
    return token
  }

  test('gets a random token that does not affect or appear in the approved plan', async () => {
    const digests = planned.map(({ outputs }) => outputs['plan-digest'])
    expect(digests[0]).toMatch(/^[0-9a-f]{64}$/)
    expect(digests[1]).toBe(digests[0])
    passed(first)
    const token = await oneToken()
    for (const { log } of planned) expect(log).not.toContain(token)
  })

  test('keeps the cluster ID when cluster-token is omitted or changed', async () => {
    const before = await hostState(lab, HOSTS)
    for (const token of ['', 'etcd-cluster-0']) {
      const again = await run({ ...inputs, 'cluster-token': token }, cache.options)
      passed(again)
      expect(again.outputs).toMatchObject({ changed: 'false', 'cluster-id': first.outputs['cluster-id'] })
    }
    expect(await hostState(lab, HOSTS)).toEqual(before)
  })

  test('gets a new token and cluster ID when it is recreated at the same addresses', async () => {
    const token = await oneToken()
    await resetHosts(lab, HOSTS)
    const second = await run(inputs, cache.options)
    passed(second)
    expect(await oneToken()).not.toBe(token)
    const [old, young] = [first, second].map(({ outputs }) => outputs['cluster-id'] ?? '')
    expect(young).not.toBe(old)
    const expecting = { ...inputs, 'expect-cluster-id': old! }
    expect(findingsOf(await refused(lab, expecting, HOSTS))).toEqual([
      finding('unexpected-cluster', undefined, young!, old!),
    ])
    const health = failed(
      await run({ ...expecting, operation: 'health', 'health-timeout': '10s' }, cache.options),
    )
    expect(kindsOf(health)).toContain('cluster')
    for (const id of [young, old]) expect(health.failure).toContain(id)
    passed(await run({ ...inputs, 'expect-cluster-id': young! }, cache.options))
  })

  test('keeps the token of an interrupted bootstrap', async () => {
    await resetHosts(lab, HOSTS)
    const started = await start(inputs, { ...cache.options, post: false })
    await started.sees('starting etcd-')
    started.signal('SIGKILL')
    await started.done
    // Make sure that at least one member has written data.
    const founded =
      'timeout 60 sh -c "until ls /var/lib/etcd/member/wal/*.wal >/dev/null 2>&1; do sleep 0.1; done"'
    await lab.on(1, `systemctl start --no-block etcd; ${founded}`)
    const notes = await Promise.all(
      HOSTS.map((host) => lab.on(host, 'cat /var/lib/etcd-deploy/etcd/bootstrap')),
    )
    const begun = await oneToken()
    expect(new Set(notes).size).toBe(1)
    expect(notes[0]).toContain(`initial-cluster-token=${begun}\n`)
    expect(notes[0]).toContain(`version=${VERSION}\n`)
    const finished = await run(withoutVersion(inputs), cache.options)
    passed(finished)
    expect(finished.log).toContain('finish the bootstrap')
    expect(finished.outputs['version']).toBe(VERSION)
    expect(await oneToken()).toBe(begun)
  })
})

describe('a bootstrap without version', () => {
  test('installs the recommended release, and logs that', async ({ skip }) => {
    const lab = await e2eLab()
    if (missingIn(lab, [RECOMMENDED_VERSION]).length > 0) skip()
    await resetHosts(lab, HOSTS)
    const inputs = withoutVersion(await lab.inputs(HOSTS, RECOMMENDED_VERSION))
    const says = new RegExp(`version is not set.* ${RECOMMENDED_VERSION}`)
    const plan = await run({ ...inputs, operation: 'plan' })
    expect(plan.log, shownLog(plan)).toMatch(says)
    expect(plan.outputs['plan-kind']).toBe('bootstrap')
    expect(plan.outputs['plan-summary']).toContain(RECOMMENDED_VERSION)
    const deployed = await run({ ...inputs, 'expect-plan': plan.outputs['plan-digest'] ?? '' })
    passed(deployed)
    expect(deployed.log).toMatch(says)
    expect(deployed.outputs['version']).toBe(RECOMMENDED_VERSION)
  })
})
