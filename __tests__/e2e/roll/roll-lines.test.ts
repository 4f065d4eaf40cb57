/** @module-tag long */
import { beforeEach, describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, EARLY_37, LATEST, missingIn } from '../support/lab.js'
import { upgradeManually } from '../support/manual-upgrade.js'
import { failed } from '../support/refusal.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'

const [V35, V36] = LATEST
const V37 = EARLY_37

const missing = missingIn(await e2eLab(), [V35, V36, V37])
const why = missing.length > 0 ? ` (skipped: this machine cannot have etcd ${missing.join(', ')})` : ''

describe.skipIf(missing.length > 0)(`three members on the current etcd minor versions${why}`, () => {
  let cluster: RunningCluster
  beforeEach(async () => {
    cluster = await runningCluster(3, V35)
    return cluster.leave
  })

  const rolled = async (what: string, version: string) => {
    const watched = await watch(cluster, () => cluster.go(version))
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

  test(`stay on ${V36} after a manual upgrade that left etcdctl, and reach ${V37} once it is replaced`, async () => {
    for (const host of cluster.hosts) await upgradeManually(cluster.lab, host, V36)

    const before = await cluster.starts()
    expect(failed(await cluster.go(V37)).failure).toMatch(/from before 3\.6.*replace etcdctl/)
    expect(await cluster.starts()).toEqual(before)

    await cluster.onAll('rm /opt/kube/bin/etcdctl && install -m 755 /root/etcdctl /opt/kube/bin/etcdctl')
    expect(await rolled(`${V36} -> ${V37}`, V37)).toContain('every member has saved a raft snapshot')
    await cluster.expectClean()
  })
})
