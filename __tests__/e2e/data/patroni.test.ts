/** @module-tag long */
import { describe, expect, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { newestIn, VERSION } from '../support/lab.js'
import { findPatroni, otherThan, type Patroni, startPatroni } from '../support/patroni.js'
import { shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { leaveUnusedSpace } from '../support/unused-space.js'

type Texts = Readonly<Record<string, string>>

const { missing, ...programs } = findPatroni()

let cluster: RunningCluster
let patroni: Patroni
/** The hosts of the current members. */
let members: readonly number[]

const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address
const attempt = (inputs: Texts): Promise<RunResult> => {
  const always = { hosts: members.map(addressOf).join('\n'), 'archive-sha256': mirrorDigests(cluster.lab) }
  return cluster.go('', { ...always, ...inputs })
}
const go = async (inputs: Texts): Promise<RunResult> => {
  const result = await attempt(inputs)
  expect(result.exitCode, shownLog(result)).toBe(0)
  return result
}

/** Takes a snapshot and switches over. Returns the new roles, and the inputs that restore the snapshot. */
const backUpAndSwitchOver = async () => {
  const former = await patroni.settled()
  const primary = otherThan(former)
  const { outputs } = await go({ operation: 'backup' })
  await patroni.patronictl('switchover', '--candidate', primary, '--force')
  expect(await patroni.settled()).toBe(primary)
  const restore = {
    operation: 'restore',
    'restore-from': outputs['snapshot']!.split('/').at(-1)!,
    confirm: outputs['cluster-id']!,
  }
  return { former, primary, restore }
}

const TITLE = 'PostgreSQL under Patroni'

describe.skipIf(missing)(missing ? `${TITLE} (skipped: ${missing})` : TITLE, () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, { 'certificate-days': '60' })
    members = cluster.hosts
    patroni = await startPatroni(programs, { addresses: cluster.addresses, tls: cluster.client })
    return async () => {
      await patroni.remove()
      await cluster.leave()
    }
  })

  test('is not disturbed by an upgrade, a member replacement, a certificate renewal or a defragmentation', async ({
    skip,
  }) => {
    const version = newestIn(cluster.lab)
    skip(version === VERSION, 'there is no newer etcd on this machine')
    const primary = await patroni.settled()
    const change = (what: string, inputs: Texts) =>
      patroni.unnoticed(what, primary, async () => expect((await go(inputs)).outputs['changed']).toBe('true'))

    await change('upgrade', { version })
    expect(await cluster.versions()).toEqual([version, version, version])
    members = [1, 2, 4]
    const hosts = [...members.map(addressOf), `${addressOf(3)} leave`].join('\n')
    await change('replaced member', { hosts })
    await change('renewal', { 'certificate-days': '365', 'renew-before': '90d' })
    await leaveUnusedSpace(cluster.addresses[0]!, cluster.client)
    await change('defragmentation', { operation: 'defrag', 'defrag-threshold': '0% 0MiB' })
  })

  test('keeps its primary when etcd is restored to before a switchover, if Patroni is paused as the plan advises', async () => {
    const { former, primary, restore } = await backUpAndSwitchOver()
    const refused = await attempt(restore)
    expect(findingsOf(refused)).toEqual([finding('leases-not-chosen', 'restore-leases', '/service/pg')])
    const plan = await go({ ...restore, operation: 'plan-restore', 'restore-leases': 'revoke' })
    expect(plan.log).toMatch(/clients will notice: Patroni \(\/service\/pg\).*patronictl pause --wait/)
    expect(plan.log).not.toContain('Kubernetes')
    expect(plan.log).toContain('/service/pg (3 keys)')

    await patroni.unnoticed('restore', primary, async () => {
      await patroni.patronictl('pause', '--wait')
      await patroni.stop(former)
      await go({ ...restore, 'restore-leases': 'revoke' })
      await patroni.until('there is a leader', async () =>
        (await patroni.patronictl('list')).includes('Leader'),
      )
      patroni.start(former)
      expect(await patroni.patronictl('list')).not.toContain('Maintenance mode')
    })
  })

  test('promotes the node with the newest data after an etcd outage and restore, if Patroni keeps running as the plan advises', async () => {
    const { former, primary, restore } = await backUpAndSwitchOver()
    // The former primary falls behind, because it may no longer connect.
    await patroni.sql(primary, 'alter role replicator nologin')
    await patroni.sql(primary, 'select pg_terminate_backend(pid) from pg_stat_replication')
    const id = await patroni.sql(
      primary,
      'with row as (insert into writes default values returning id) table row',
    )
    await Promise.all(members.map((host) => cluster.lab.on(host, 'systemctl stop etcd')))
    await patroni.until(
      'the primary is demoted',
      async () => (await patroni.states())[primary]?.isReplica === true,
    )
    expect(await patroni.sql(former, `select id from writes where id = ${id}`)).toBe('')

    const { log } = await go({ ...restore, 'restore-leases': 'revoke' })
    expect(log).toMatch(/clients will notice: Patroni .*keep it running on all nodes/)
    await patroni.until('it is promoted', async () => (await patroni.states())[primary]?.isReplica === false)
    await patroni.sql(primary, 'alter role replicator login')
    expect(await patroni.settled()).toBe(primary)
    await expect.poll(() => patroni.sql(former, `select id from writes where id = ${id}`)).toBe(id)
  })

  test('restarts its primary in spite of a pause if an etcd restore keeps the leases', async () => {
    const { primary, restore } = await backUpAndSwitchOver()
    const before = (await patroni.states())[primary]
    await patroni.patronictl('pause', '--wait')
    await go({ ...restore, 'restore-leases': 'keep' })
    await patroni.settled()
    expect((await patroni.states())[primary]?.startedAt).not.toBe(before?.startedAt)
  })
})
