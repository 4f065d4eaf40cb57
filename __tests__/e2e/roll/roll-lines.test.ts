/** @module-tag long */
import { beforeEach, describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, LATEST, missingIn } from '../support/lab.js'
import { upgradeManually } from '../support/manual-upgrade.js'
import { failed } from '../support/refusal.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { reportedFailure } from './reported-failure.js'

const [V35, V36, V37] = LATEST

const missing = missingIn(await e2eLab(), LATEST)
const why = missing.length > 0 ? ` (skipped: this machine cannot have etcd ${missing.join(', ')})` : ''

describe.skipIf(missing.length > 0)(`three members on the current etcd minor versions${why}`, () => {
  let cluster: RunningCluster
  beforeEach(async () => {
    cluster = await runningCluster(3, V35)
    return cluster.leave
  })

  const rolled = async (what: string, version: string, inputs = {}) => {
    const watched = await watch(cluster, () => cluster.go(version, inputs))
    expectUndisturbed(what, watched)
    expect(watched.restarted).toHaveLength(3)
    expect(await cluster.versions()).toEqual(cluster.hosts.map(() => version))
    expect(watched.result.outputs).toMatchObject({ changed: 'true', healthy: 'true', version })
    return watched.result.log
  }

  // 3.7.0 to 3.7.3 panic on log entries of 3.5, unless a raft snapshot of 3.6 is newer than those.
  test(`are upgraded to ${V36}, whose raft snapshots let a later run upgrade them to ${V37}`, async () => {
    expect(await rolled(`${V35} -> ${V36}`, V36)).toContain('save a raft snapshot')
    await rolled(`${V36} -> ${V37}`, V37)
    const again = await cluster.go(V37)
    expect(again.outputs).toMatchObject({ changed: 'false', healthy: 'true' })
    await cluster.expectClean()
  })

  test(`stay on ${V36} if ${V37} panics after a manual upgrade, and reach it with the advised --snapshot-count`, async () => {
    for (const host of cluster.hosts) await upgradeManually(cluster.lab, host, V36)
    await cluster.onAll(
      `timeout 60 sh -c 'until journalctl -u etcd | grep -q "updated storage version.*3.6"; do sleep 0.5; done'`,
    )

    const before = await cluster.starts()
    const result = failed(await cluster.go(V37))
    expect(result.log).toMatch(/not start on 3\.7.*low --snapshot-count/)
    expect(result.failure).toContain('unmarshal should never fail')
    const { member, state, rolled: confirmed, reverted } = reportedFailure(cluster, result)
    expect([reverted, confirmed]).toEqual([member, []])
    expect(state).toContain(`is healthy with ${V36}`)
    const after = await cluster.starts()
    expect(cluster.hosts.filter((_, index) => after[index] !== before[index])).toEqual([member])
    expect(await cluster.versions()).toEqual([V36, V36, V36])

    const advised = { 'etcd-args': '--snapshot-count=100' }
    await rolled('a low snapshot count', V36, advised)
    await rolled(`${V36} -> ${V37}`, V37, advised)
    await cluster.expectClean()
  })
})
