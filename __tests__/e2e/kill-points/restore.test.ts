import { expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { disturbed, killing, recorded } from '../support/kill-at.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { restorable } from '../support/restoring.js'
import { notReached, type Victims } from '../support/roll-kill.js'
import { tryAll, UNHURRIED } from './try-all.js'

test('a restore is killed at every command, and the next run finishes or cancels it', UNHURRIED, async () => {
  const cluster = await restorable()
  const gates = await openGates(cluster.lab, cluster.hosts)
  onTestFinished(() => gates.close().then(cluster.leave))

  const beforeCommit = new Set<string>()
  const record: Victims['record'] = async () => {
    const commands = await recorded(gates, () => cluster.succeed(cluster.asking()))
    const names = commands.map(({ name }) => name)
    const commit = names.indexOf('record the restore as committed')
    for (const name of names) if (names.lastIndexOf(name) < commit) beforeCommit.add(name)
    return commands
  }

  let uncommitted = 0
  const kill: Victims['kill'] = async (point) => {
    await cluster.onAll('rm -rf /var/lib/etcd/member.removed-*')
    await putKeys(cluster, 'later/', 1)
    const asked = cluster.asking()
    let died = false
    const killAndCancel = async (): Promise<void> => {
      const ended = await disturbed(
        gates,
        await cluster.inputs('', asked),
        { ...point, act: killing(point) },
        { ...cluster.options, post: false },
      )
      died = ended.signal === 'SIGKILL'
      gates.decide(() => 'run')
      // Every second point before the commit is followed by a cancel, and then by a new restore.
      if (!beforeCommit.has(point.command) || uncommitted++ % 2 === 1) return
      await cluster.succeed({ 'cancel-restore': 'true', 'expect-cluster-id': asked['confirm']! })
      expect(await keysOn(cluster, 'later/')).toEqual([1, 1, 1])
      expect(await cluster.onAll('ls -A /var/lib/etcd')).toEqual(['member', 'member', 'member'])
      await cluster.expectNothingLeft()
    }
    await cluster.underWrites(async () => {
      await killAndCancel()
      await cluster.succeed(asked)
    })
    await cluster.expectRestored()
    await cluster.expectNothingLeft()
    // Each host has set data aside exactly once, and that is the old data.
    const aside = await cluster.onAll(
      'for db in /var/lib/etcd/member.*/snap/db; do grep -aq later/1 $db; echo $?; done',
    )
    expect(aside).toEqual(['0', '0', '0'])
    const endured = { healedAfterS: undefined, problems: [] }
    return died ? endured : notReached(point, endured)
  }

  const bad = await tryAll({
    clusters: [{ record, kill }],
    of: 'restore',
  })
  expect(bad).toEqual([])
})
