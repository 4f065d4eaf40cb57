import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { RECOMMENDED_VERSION } from '../../../src/etcd/releases/release.js'
import { BEST_PATCH } from '../../../src/etcd/releases/upgrade-rules.js'
import { finding, findingsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { makeToolCache, passed, runningArgv, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { hostState } from '../support/host-state.js'
import { newerAction } from './newer-action.js'

const HOSTS = [1, 2, 3]
const INITIAL_VERSION = '3.5.16'
/** Nothing listens here, so any download fails the run. */
const NOWHERE = 'http://127.0.0.1:9'
const STAYS = `keeping etcd ${INITIAL_VERSION}`

/**
 * The tables of a later release: another recommended version, other checksums, and another default for a
 * flag.
 */
const LATER = [
  { from: `RECOMMENDED_VERSION = '${RECOMMENDED_VERSION}'`, to: "RECOMMENDED_VERSION = '3.7.1'" },
  { from: `'3.6': '${BEST_PATCH['3.6']}',\n`, to: "'3.6': '3.6.99',\n" },
  { from: `"${INITIAL_VERSION}":{"amd64"`, to: '"3.5.99":{"amd64"' },
  {
    from: "{ name: 'snapshot-count', value: '50000' }",
    to: "{ name: 'snapshot-count', value: '12345', formerDefaults: ['50000'] }",
  },
]

/** The inputs without `version`, so that it has the default of action.yml. */
const withoutVersion = (inputs: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(inputs).filter(([name]) => name !== 'version'))

describe('a deploy without version', () => {
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  let newer: Awaited<ReturnType<typeof newerAction>>
  /** With a version, and without one. */
  let given: Record<string, string>
  let leftOut: Record<string, string>
  let clusterId: string

  shareUntilFailure(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    await resetHosts(lab)
    given = { ...(await lab.inputs(HOSTS, INITIAL_VERSION)), soak: '0s' }
    const founded = await run(given, cache.options)
    passed(founded)
    clusterId = founded.outputs['cluster-id'] ?? ''
    leftOut = { ...withoutVersion(given), 'archive-sha256': '', 'download-base-url': NOWHERE }
    newer = await newerAction(LATER)
    return async () => {
      await newer.remove()
      await cache.remove()
    }
  })

  const same = async (inputs: Record<string, string>, dist?: string): Promise<readonly RunResult[]> => {
    const before = await hostState(lab, HOSTS)
    const options = dist === undefined ? {} : { dist }
    const plan = await run({ ...inputs, operation: 'plan' }, options)
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(JSON.parse(plan.outputs['plan'] ?? '{}')).toMatchObject({ kind: 'none', stages: [] })
    const deployed = await run({ ...inputs, 'expect-plan': plan.outputs['plan-digest'] ?? '' }, options)
    passed(deployed)
    expect(deployed.outputs).toMatchObject({
      changed: 'false',
      version: INITIAL_VERSION,
      'cluster-id': clusterId,
    })
    expect(await hostState(lab, HOSTS)).toEqual(before)
    return [plan, deployed]
  }

  /** Upgrades the members if needed. The older release stays on the hosts. */
  const beUpgraded = async (): Promise<void> => {
    if ((await lab.on(1, 'readlink /opt/kube/bin/etcd')).includes(`/v${VERSION}-`)) return
    passed(await run({ ...given, ...(await lab.inputs(HOSTS, VERSION)) }, cache.options))
  }

  test('keeps the running version, and plans, downloads and changes nothing', async () => {
    for (const { log } of await same(leftOut)) expect(log).toContain(STAYS)
  })

  test('still warns about the fixes that the running release lacks', async () => {
    const result = await run({ ...leftOut, operation: 'plan' })
    expect(result.warnings).toContainEqual(expect.stringContaining(`etcd ${INITIAL_VERSION} lacks fixes`))
  })

  test('does not reinstall a missing etcdutl', async () => {
    await lab.on(2, 'mv /opt/kube/bin/etcdutl /root/')
    await same(leftOut)
    const asked = await run({ ...given, operation: 'plan' }, cache.options)
    expect(asked.log).toContain('there is no /opt/kube/bin/etcdutl')
    await lab.on(2, 'mv /root/etcdutl /opt/kube/bin/')
  })

  test('changes nothing with a newer action that has other defaults and release tables', async () => {
    for (const { log } of await same(leftOut, newer.dist)) expect(log).toContain(STAYS)
    const health = await run({ ...leftOut, operation: 'health' }, { dist: newer.dist })
    passed(health)
    expect(health.outputs).toMatchObject({ version: INITIAL_VERSION, 'cluster-id': clusterId })
  })

  test('keeps the release, token and old defaults when a newer action restarts the members for a requested change', async () => {
    const argv = await Promise.all(HOSTS.map((host) => runningArgv(lab, host)))
    const inputs = { ...leftOut, 'etcd-args': '--heartbeat-interval=200' }
    const result = await run(inputs, { dist: newer.dist })
    passed(result)
    expect(result.outputs).toMatchObject({
      changed: 'true',
      version: INITIAL_VERSION,
      'cluster-id': clusterId,
    })
    const after = await Promise.all(HOSTS.map((host) => runningArgv(lab, host)))
    // The flag for the peer port comes last, after those of etcd-args.
    expect(after).toEqual(argv.map((words) => words.toSpliced(-1, 0, '--heartbeat-interval=200')))
    leftOut = inputs
    given = { ...given, 'etcd-args': inputs['etcd-args'] }
  })

  test("keeps each member's version in a mixed cluster, until version is set", async () => {
    const upgrade = { ...given, ...(await lab.inputs(HOSTS, VERSION)) }
    const hook = { 'before-member': `mkdir '${newer.dist}/one-member'` }
    const stopped = failed(await run({ ...upgrade, ...hook }, cache.options))
    expect(stopped.outputs['changed']).toBe('true')
    const versions = await Promise.all(HOSTS.map((host) => lab.on(host, '/proc/$(pidof etcd)/exe --version')))
    const ran = versions.map((text) => /etcd Version: (\S+)/.exec(text)?.[1])
    expect(new Set(ran)).toEqual(new Set([INITIAL_VERSION, VERSION]))
    const kept = await run(leftOut)
    passed(kept)
    expect(kept.outputs).toMatchObject({ changed: 'false', version: INITIAL_VERSION })
    expect(kept.log).toContain('an upgrade is staged or unfinished')
    const finished = await run(upgrade, cache.options)
    passed(finished)
    expect(finished.outputs['version']).toBe(VERSION)
  })

  test("is refused if a member's next start would run another version", async () => {
    await beUpgraded()
    const before = await lab.on(3, 'readlink /opt/kube/bin/etcd')
    const older = (await lab.on(3, `ls -d /opt/kube/bin/.etcd/v${INITIAL_VERSION}-*/etcd`)).trim()
    await lab.on(3, `ln -sfn '${older}' /opt/kube/bin/etcd`)
    expect(findingsOf(await refused(lab, leftOut, HOSTS))).toEqual([
      finding(
        'version-ambiguous',
        `etcd-${lab.hosts[2]!.address}`,
        `/opt/kube/bin/etcd is ${INITIAL_VERSION}`,
      ),
    ])
    await lab.on(3, `ln -sfn '${before.trim()}' /opt/kube/bin/etcd`)
  })

  test('starts a stopped member with the version that it ran', async () => {
    await beUpgraded()
    await lab.on(1, 'systemctl stop etcd')
    const result = await run(leftOut)
    passed(result)
    expect(result.log).toContain(`keeping etcd ${VERSION}`)
    expect(result.outputs).toMatchObject({ changed: 'true', version: VERSION, 'cluster-id': clusterId })
  })
})
