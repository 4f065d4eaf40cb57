import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { advisedInputs, kindsOf } from '../support/findings.js'
import { labCommand, LATEST } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'

const [OLD, NEW] = LATEST
const CRASHED = 'crashed-since-change'

test("a member's crash during a minor upgrade blocks the rest until the restart operation has run, and a reboot does not clear that", async () => {
  const cluster = await runningCluster(3, OLD)
  onTestFinished(cluster.leave)
  const { lab } = cluster
  const leader = await cluster.leaderNow()
  const [first, second] = cluster.hosts.filter((host) => host !== leader) as [number, number]
  const plan = () => cluster.go(NEW, { operation: 'plan' })
  const reboot = async () => {
    await lab.command('reboot', String(first))
    passed(await cluster.go(NEW, { operation: 'health' }))
  }
  const oldMembers = async () => (await cluster.versions()).filter((version) => version === OLD).length

  // The member is healthy again before the hook ends, so no gate sees it down.
  const crash = `${labCommand(lab)} exec ${first} -- sh -c 'systemctl kill -s KILL etcd; sleep 1; systemctl restart etcd'`
  const hook = `if [ "$ETCD_DEPLOY_MEMBER" = ${cluster.name(second)} ]; then ${crash}; fi`
  const stopped = failed(await cluster.go(NEW, { 'after-member': hook }))
  expect(kindsOf(stopped)).toEqual([CRASHED])
  const [, journal] = stopped.log.split('last lines of the process that crashed:')
  expect(journal).toContain('code=killed, status=9/KILL')
  expect(await oldMembers()).toBe(1)

  // systemd restarts it after the second crash, which the health check reports too.
  await lab.on(
    first,
    'systemctl kill -s KILL etcd; sleep 1; until systemctl -q is-active etcd; do sleep 1; done',
  )
  const refused = await plan()
  expect(kindsOf(refused)).toEqual([CRASHED])
  expect(refused.summary).toMatch(
    new RegExp(
      `${cluster.name(first)} \\| ${NEW} \\| .* ago \\| 2 crashes, .*signal.* \\| systemd has restarted .* ms \\|`,
    ),
  )
  expect(refused.summary).toContain(`${cluster.name(leader)} | ${OLD} | not yet |`)

  // A reboot resets systemd's counter, but not the journal.
  await reboot()
  expect(kindsOf(failed(await cluster.go(NEW)))).toEqual([CRASHED])
  expect(await oldMembers()).toBe(1)

  const otherPids = () =>
    Promise.all([second, leader].map((host) => lab.on(host, 'systemctl show -P MainPID etcd')))
  const before = await otherPids()
  passed(await cluster.go(NEW, advisedInputs(refused, CRASHED)))
  expect(await otherPids()).toEqual(before)
  expect(await oldMembers()).toBe(1)
  const approved = await plan()
  expect(approved.exitCode, shownLog(approved)).toBe(0)
  expect(
    approved.summary.match(/ ago \| no crash \| no findings \| [\d.]+ ms \| \d+ MiB/g),
    approved.summary,
  ).toHaveLength(2)

  // The table describes the members as they are, whatever else the inputs ask for.
  const moved = await cluster.go(NEW, { operation: 'plan', 'peer-port': '2390' })
  expect(moved.summary.match(/\| no findings \|/g), moved.summary).toHaveLength(3)

  await reboot()
  passed(await cluster.go(NEW, { 'expect-plan': approved.outputs['plan-digest']! }))
  expect(await oldMembers()).toBe(0)
  await cluster.expectClean()
})

test('a crash with staged settings blocks further members, but not their rollback or later settings', async () => {
  const setting = (value: number) => ({ 'etcd-args': `--max-txn-ops=${value}` })
  const cluster = await runningCluster(3, NEW, setting(128))
  onTestFinished(cluster.leave)
  const crash = () => cluster.lab.on(1, 'systemctl kill -s KILL etcd; sleep 1; systemctl restart etcd')

  await moveLeaderTo(cluster, 3)
  passed(await cluster.go(NEW, { ...setting(200), 'stop-after': '1' }))
  await crash()
  passed(await cluster.go(NEW, { ...setting(201), 'stop-after': '1' }))
  const refused = await cluster.go(NEW, { ...setting(201), operation: 'plan' })
  expect(kindsOf(refused)).toEqual([CRASHED])
  expect(refused.summary).toContain('The rollout so far')
  expect(refused.summary).toMatch(new RegExp(`${cluster.name(1)} \\| ${NEW} \\| .* ago \\| 1 crash`))
  expect(kindsOf(await cluster.go(NEW, { 'etcd-args': '' }))).toEqual(['flags-ambiguous'])
  passed(await cluster.go(NEW))

  await moveLeaderTo(cluster, 3)
  passed(await cluster.go(NEW, { ...setting(202), 'stop-after': '1' }))
  // A process that is killed while systemd stops it has not crashed.
  await cluster.lab.on(
    1,
    `mkdir -p /run/systemd/system/etcd.service.d && cd /run/systemd/system/etcd.service.d && printf '[Service]\\nKillSignal=SIGCONT\\nTimeoutStopSec=1\\n' >stop.conf && systemctl daemon-reload && systemctl stop etcd; systemctl is-failed etcd && rm -r "$PWD" && systemctl daemon-reload && systemctl start etcd`,
  )
  // The last stage does not restart the first member, but ends the rollout there too.
  passed(await cluster.go(NEW, setting(202)))
  await crash()
  const later = await cluster.go(NEW, { ...setting(203), operation: 'plan' })
  expect(later.exitCode, shownLog(later)).toBe(0)
})
