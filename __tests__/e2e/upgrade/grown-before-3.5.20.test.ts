import { afterEach, beforeAll, describe, expect, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { LATEST, missingIn, VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { upgradeManually } from '../support/manual-upgrade.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

/** Up to 3.5.19, etcd's database keeps promoted learners as learners, and 3.6 starts from that database. */
const OLD = '3.5.16'
const [SOUND, NEWEST] = LATEST

/** Returns the member list as each member reports it, without the IDs. */
const lists = ({ lab, hosts }: RunningCluster): Promise<readonly string[]> =>
  Promise.all(
    hosts.map(async (host) =>
      (await lab.on(host, `${etcdctl(lab, host)} member list | cut -d' ' -f2- | sort`)).trim(),
    ),
  )

/** Returns the expected lists: each member with its name and client URL, and no learner. */
const complete = ({ hosts, addresses, name }: RunningCluster): readonly string[] => {
  const rows = addresses.map(
    (address, index) =>
      `started, ${name(index + 1)}, https://${address}:2380, https://${address}:2379, false`,
  )
  return hosts.map(() => [...rows].sort().join('\n'))
}

describe('a cluster that added members before etcd 3.5.20', () => {
  let cluster: RunningCluster
  let missing: readonly string[]
  const go = (version: string, more: Readonly<Record<string, string>> = {}) =>
    cluster.go(version, { 'archive-sha256': mirrorDigests(cluster.lab), ...more })

  const grow = async (): Promise<void> => {
    cluster = await runningCluster(3, OLD, {}, 1)
    missing = missingIn(cluster.lab, [SOUND, NEWEST])
    await putKeys(cluster, 'kept/', 20)
  }
  afterEach(() => cluster?.leave())

  describe('and still runs that release', () => {
    beforeAll(grow)

    test('is upgraded to 3.6 in one run, and every member lists all others', async (context) => {
      if (missing.length > 0) return context.skip()
      const result = await go(NEWEST)
      passed(result)
      expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
      expect(result.log).toContain('now lists all members')
      expect(await lists(cluster)).toEqual(complete(cluster))
      expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
      expect((await go(NEWEST)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
    })
  })

  /**
   * Starts the last restarted member on 3.6 by hand, as an earlier release of the action did. Its database
   * has the fewest member names.
   */
  const startLastOnNewest = async (): Promise<number> => {
    const starts = await cluster.starts()
    const last = starts.indexOf(Math.max(...starts)) + 1
    await upgradeManually(cluster.lab, last, NEWEST)
    return last
  }
  const isBroughtToTheEnd = async (): Promise<void> => {
    const planned = await go(NEWEST, { operation: 'plan' })
    expect(planned.exitCode, shownLog(planned)).toBe(0)
    const result = await go(NEWEST)
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    expect(await lists(cluster)).toEqual(complete(cluster))
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
  }

  describe('and was left partly upgraded to 3.6', () => {
    beforeAll(async () => {
      await grow()
      if (missing.length > 0) return
      // Force a raft snapshot that is newer than the membership changes, or 3.6 would not start at all.
      passed(await go(SOUND, { 'etcd-args': '--snapshot-count=10' }))
      await putKeys(cluster, 'kept/', 20)
      const last = await startLastOnNewest()
      const told = await lists(cluster)
      expect(told[last - 1]!.match(/^unstarted/gm)).toHaveLength(2)
    })

    test('is fully upgraded by the next run', async (context) => {
      if (missing.length > 0) return context.skip()
      await isBroughtToTheEnd()
    })
  })

  describe('and has a member that does not start on 3.6', { tags: ['long'] }, () => {
    beforeAll(async () => {
      await grow()
      if (missing.length > 0) return
      passed(await go(SOUND))
      const last = await startLastOnNewest()
      expect(await cluster.lab.on(last, 'journalctl -u etcd')).toContain(
        'too many learner members in cluster',
      )
    })

    test('is fully upgraded by way of the release that the other members run', async (context) => {
      if (missing.length > 0) return context.skip()
      await isBroughtToTheEnd()
    })
  })

  describe('and has run a later 3.5 release since', { tags: ['long'] }, () => {
    beforeAll(grow)

    test('is upgraded to 3.6', async (context) => {
      if (missing.length > 0) return context.skip()
      passed(await go(VERSION))
      passed(await go(NEWEST))
      expect(await lists(cluster)).toEqual(complete(cluster))
    })
  })
})
