import { expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { disturbed, killing, recorded } from '../support/kill-at.js'
import { putKeys } from '../support/lost-disks.js'
import { restorable } from '../support/restoring.js'
import { notReached, type Victims } from '../support/roll-kill.js'
import { tryAll, UNHURRIED } from './try-all.js'

test('a restore is killed at every command, and the next one finishes it', UNHURRIED, async () => {
  const cluster = await restorable()
  const gates = await openGates(cluster.lab, cluster.hosts)
  onTestFinished(() => gates.close().then(cluster.leave))

  const kill: Victims['kill'] = async (point) => {
    await cluster.onAll('rm -rf /var/lib/etcd/member.removed-*')
    await putKeys(cluster, 'later/', 1)
    const asked = cluster.asking()
    let died = false
    await cluster.underWrites(async () => {
      const ended = await disturbed(
        gates,
        await cluster.inputs('', asked),
        { ...point, act: killing(point) },
        { ...cluster.options, post: false },
      )
      died = ended.signal === 'SIGKILL'
      gates.decide(() => 'run')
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
    clusters: [{ record: () => recorded(gates, () => cluster.succeed(cluster.asking())), kill }],
    of: 'restore',
  })
  expect(bad).toEqual([])
})
