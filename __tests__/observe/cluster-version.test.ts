import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { ClusterObserved } from '../../src/cluster/observed.js'
import { observeClusterVersion } from '../../src/observe/cluster-version.js'
import { SNAPSHOT } from '../etcd/snapshot.fixture.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { siteOf } from '../host/site.js'
import { cluster } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'

const WITH_SILENT_MEMBER: ClusterObserved = { ...cluster, statuses: cluster.statuses!.slice(1) }

let tempDir: string
beforeEach(() => (tempDir = privateDirectory('cluster-version-')))
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** Returns a host whose real database has this cluster version. */
const hostWith = (version: string) => {
  const dataDir = join(tempDir, version)
  mkdirSync(join(dataDir, 'member/snap'), { recursive: true })
  const database = SNAPSHOT.toString('latin1').replaceAll('clusterVersion3.5.0', `clusterVersion${version}`)
  writeFileSync(join(dataDir, 'member/snap/db'), database, 'latin1')
  const member = w.members[0]!
  return { member, host: w.runningHost(member), site: siteOf(localSession(SHELLS[0]!.argv), { dataDir }) }
}

describe('the observed cluster version', () => {
  it('is not read while all members answer', async () =>
    expect(await observeClusterVersion([hostWith('3.5.0')], cluster, [])).toBeUndefined())

  it('comes from the metrics if a member does not answer', async () => {
    const metrics = [undefined, { peers: [], clusterVersion: '3.4.0' }]
    expect(await observeClusterVersion([hostWith('3.5.0')], WITH_SILENT_MEMBER, metrics)).toBe('3.4.0')
  })

  it('is the newest in the databases if there are no metrics', async () =>
    expect(await observeClusterVersion(['3.5.0', '3.4.0'].map(hostWith), undefined, [])).toBe('3.5.0'))

  it('is read from a database only if a member has lost its data', async () => {
    const hosts = w.members.map((member) => ({ ...hostWith('3.5.0'), member, host: w.runningHost(member) }))
    expect(await observeClusterVersion(hosts, WITH_SILENT_MEMBER, [])).toBeUndefined()
    expect(await observeClusterVersion(hosts.slice(1), WITH_SILENT_MEMBER, [])).toBe('3.5.0')
  })

  it('is read from a database if a stopped member would start another minor version', async () => {
    const hosts = w.members.map((member) => ({ ...hostWith('3.5.0'), member, host: w.runningHost(member) }))
    const host = { ...hosts[0]!.host, binaries: { etcd: { sha256: '', version: '3.4.23' } } }
    expect(await observeClusterVersion(hosts.with(0, { ...hosts[0]!, host }), WITH_SILENT_MEMBER, [])).toBe(
      '3.5.0',
    )
  })

  it('is unknown while it is 3.0', async () => {
    const metrics = [{ peers: [], clusterVersion: '3.0.0' }]
    expect(await observeClusterVersion([hostWith('3.0.0')], WITH_SILENT_MEMBER, metrics)).toBeUndefined()
  })
})
