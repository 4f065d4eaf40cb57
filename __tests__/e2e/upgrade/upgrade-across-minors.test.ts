import { describe, expect, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import { start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { LATEST, missingIn, OLD, resetHosts, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { passed } from '../support/shape.js'

const [BETWEEN, ASKED, NEWEST] = LATEST

let cluster: RunningCluster
let missing: readonly string[]

/** The checksums of all releases on the lab's mirror, which packs them itself. */
const digests = (): string => mirrorDigests(cluster.lab)
const inputs = (version: string, more: Readonly<Record<string, string>> = {}) =>
  cluster.inputs(version, { 'archive-sha256': digests(), ...more })

shareUntilFailure(async () => {
  cluster = await runningCluster(3, OLD)
  missing = missingIn(cluster.lab, LATEST)
  return () => cluster.leave()
})

describe('upgrading three members from 3.4 under writes', () => {
  test('changes nothing if a step of the upgrade path would fail', async (context) => {
    if (missing.length > 0) return context.skip()
    const before = await cluster.starts()
    const refused = async (more: Readonly<Record<string, string>>) =>
      failed(await cluster.go(ASKED, { 'archive-sha256': digests(), ...more }))
    expect(
      findingsOf(await refused({ 'etcd-args': '--feature-gates=InitialCorruptCheck=true' })),
    ).toContainEqual(finding('flag-unknown-to-release', undefined, '--feature-gates', BETWEEN))
    // The second release is verified before the first one is used.
    const wrong = digests().replace(new RegExp(`^${ASKED} .*$`, 'm'), `${ASKED} ${'ab'.repeat(32)}`)
    const mismatch = await refused({ 'archive-sha256': wrong })
    expect(mismatch.failure).toContain('failed checksum verification')
    expect(mismatch.outputs['changed']).toBe('false')
    expect(await cluster.starts()).toEqual(before)
  })

  test('upgrades two minors in one approved run, and no write fails or is lost', async (context) => {
    if (missing.length > 0) return context.skip()
    const planned = await cluster.go(ASKED, { 'archive-sha256': digests(), operation: 'plan' })
    expect(planned.errors).toEqual([])
    expect(reportOf(planned).plan?.later?.at(-1)?.version).toBe(ASKED)
    expect(planned.log).toContain(`from ${BETWEEN} to ${ASKED}`)
    const watched = await watch(cluster, () =>
      cluster.go(ASKED, {
        'archive-sha256': digests(),
        'expect-plan': planned.outputs['plan-digest'] ?? '',
      }),
    )
    passed(watched.result)
    // The leader between the two upgrades is unknown.
    expectUndisturbed(`${OLD} -> ${ASKED}`, { ...watched, leader: -1 })
    expect(watched.result.outputs).toMatchObject({
      'plan-digest': planned.outputs['plan-digest'],
      version: ASKED,
    })
    const journals = await cluster.onAll('journalctl -q -t etcd-deploy -o cat')
    for (const journal of journals) {
      expect(journal).toContain(`rolled, serves ${BETWEEN}`)
      expect(journal).toContain(`rolled, serves ${ASKED}`)
    }
    expect(await cluster.onAll("grep -o 'snapshot-count=[0-9]*' /etc/systemd/system/etcd.service")).toEqual(
      cluster.hosts.map(() => 'snapshot-count=50000'),
    )
    await cluster.expectClean()
  })
})

describe('an upgrade that is killed between two minors', { tags: ['long'] }, () => {
  test('is resumed from there by the next run', async (context) => {
    if (missing.length > 0) return context.skip()
    await resetHosts(cluster.lab, [4])
    const asked = async (version: string, more: Readonly<Record<string, string>> = {}) => ({
      ...(await inputs(version, more)),
      hosts: cluster.lab.hosts[3]!.address,
      'allow-downtime': 'true',
    })
    const go = async (version: string, more?: Readonly<Record<string, string>>) =>
      (await start(await asked(version, more), cluster.options)).done
    passed(await go(OLD))
    const planned = await go(NEWEST, { operation: 'plan' })
    const approved = { 'expect-plan': planned.outputs['plan-digest'] ?? '' }
    const killed = await start(await asked(NEWEST, approved), { ...cluster.options, post: false })
    await killed.sees('Plan the rest')
    killed.signal('SIGKILL')
    await killed.done
    const serves = () => cluster.lab.on(4, 'readlink /proc/$(pidof etcd)/exe')
    expect(await serves()).toContain(`/v${BETWEEN}-`)

    const stale = reportOf(failed(await go(NEWEST, approved)))
    expect(stale.failed?.why).toContain(`expect-plan is ${approved['expect-plan']}`)
    expect(stale.failed?.why).toContain('the cluster has changed')
    expect(stale.next).toContain('the plan operation')
    const again = await go(NEWEST)
    passed(again)
    expect(again.log).not.toContain(`fetch etcd ${BETWEEN}`)
    expect(await serves()).toContain(`/v${NEWEST}-`)
  })
})

describe('upgrading three members from 3.5 to 3.7 under writes', { tags: ['long'] }, () => {
  test('passes through the recommended releases in one run, and no write fails or is lost', async (context) => {
    if (missing.length > 0) return context.skip()
    const fresh = await runningCluster(3, VERSION)
    context.onTestFinished(fresh.leave)
    const watched = await watch(fresh, () => fresh.go(NEWEST, { 'archive-sha256': digests() }))
    passed(watched.result)
    expectUndisturbed(`${VERSION} -> ${NEWEST}`, { ...watched, leader: -1 })
    expect(watched.result.log).not.toContain('lacks fixes')
    for (const journal of await fresh.onAll('journalctl -q -t etcd-deploy -o cat'))
      for (const version of LATEST) expect(journal).toContain(`rolled, serves ${version}`)
    expect(await fresh.versions()).toEqual(fresh.hosts.map(() => NEWEST))
    await fresh.expectClean()
  })
})
