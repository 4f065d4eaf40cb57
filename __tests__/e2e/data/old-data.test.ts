/** Data that was set aside is listed, can be restored, and is deleted only on request. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import type { OldData } from '../../../src/cluster/data/old-data.js'
import { reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const HOSTS = [1, 2, 3]
const ON_HOST = '/var/backups/etcd-2026-12-26_03:00:00/snapshot.db'

let lab: Lab
let action: WithLogin
let confirm: string
let undoInputs: Texts
let mirror: Texts
beforeAll(async () => {
  lab = await e2eLab()
  action = await withLogin(lab, HOSTS)
  await blankHosts(lab, HOSTS)
  const inputs: Texts = { ...(await lab.inputs(HOSTS, VERSION)), 'wal-dir': '/srv/wal' }
  mirror = { 'download-base-url': inputs['download-base-url']! }
  confirm = (await action.succeed('deploy', inputs)).outputs['cluster-id']!
})
afterAll(() => blankHosts(lab, HOSTS))

const ctl = (words: string, host = 1) => lab.on(host, `${etcdctl(lab, host)} ${words}`)
const restore = async (inputs: Texts): Promise<RunResult> => {
  const result = await action.succeed('restore', { snapshot: 'never', ...mirror, ...inputs })
  confirm = result.outputs['cluster-id']!
  return result
}
/** Returns the inputs that the end of a run advises. */
const advised = ({ log }: RunResult): Texts => {
  const [, from = '', id = ''] = /To undo this.* restore-from: (\S+Z)(?: and confirm: (\w+))?/.exec(log) ?? []
  return { 'restore-from': from, confirm: id }
}
const listed = async (): Promise<readonly OldData[]> => {
  const result = await action.succeed('snapshots')
  expect(result.outputs['snapshots']).not.toContain('.removed-')
  return reportOf(result).oldData ?? []
}
const oldDataCounts = () => action.onAll('ls -d /var/lib/etcd/member.* /srv/wal/wal.* 2>/dev/null | wc -l')

test('restore accepts the path of a snapshot on a host, and the data that it replaced is listed afterwards', async () => {
  for (const host of [1, 2]) {
    await ctl(`put a ${host}`)
    await lab.on(host, `mkdir -p "$(dirname ${ON_HOST})"`)
    await ctl(`snapshot save ${ON_HOST} 2>&1`, host)
  }
  // These keys need several pages of the database.
  await lab.on(1, `for n in 1 2 3 4 5 6; do seq 800 | ${etcdctl(lab, 1)} put later/$n; done`)
  const revision = /"revision":(\d+)/.exec(await ctl('get a -w json'))![1]
  const clusterId = confirm
  const second = `${lab.hosts[1]!.address}:${ON_HOST}`
  expect((await action.refusal('restore', { 'restore-from': ON_HOST, confirm })).failure).toContain('differ')
  const mistyped = await action.refusal('plan-restore', { 'restore-from': '/root/missing.db' })
  expect(mistyped.failure).toContain('no such file on this machine')
  undoInputs = advised(await restore({ 'restore-from': second, confirm }))
  expect(await ctl("get '' --from-key")).toBe('a\n2\n')
  expect((await listed()).map((one) => [one.name.split('.')[0], one.clusterId, one.revision])).toEqual(
    HOSTS.flatMap(() => [
      ['wal', clusterId, ''],
      ['member', clusterId, revision],
    ]),
  )
})

test('an old data directory kept by a restore or destroy can restore single keys or undo that run, and stays unmodified', async () => {
  const sums = `cd /var/lib/etcd; find member.*-${undoInputs['restore-from']!.slice(-16)} -printf '%p %s %T@ %m %u\\n'`
  const before = await action.onAll(sums)
  await action.succeed('restore-keys', { ...undoInputs, 'restore-keys': 'later/1' })
  expect(await ctl('get later/ --prefix --keys-only')).toBe('later/1\n\n')
  await restore(undoInputs)
  await ctl('put last 1')
  const undo = advised(await action.succeed('destroy', { confirm }))
  expect((await listed()).map(({ name }) => name)).toContain(undo['restore-from'])
  await action.refusal('plan-restore', { 'restore-from': 'latest' })
  expect((await restore(undo)).outputs['version']).toBe(VERSION)
  expect((await ctl('get l --prefix --keys-only')).match(/\S+/g)).toHaveLength(7)
  expect(await action.onAll(sums)).toEqual(before)
})

test('a backup deletes only old data directories beyond the age in remove-old-data, and a destroy lists the rest', async () => {
  const time = undoInputs['restore-from']!.slice(-16)
  await action.onAll(
    `mkdir /var/lib/etcd/member.removed-1; for old in /var/lib/etcd/*${time} /srv/wal/*${time}; do mv $old \${old%-*}-20200101T000000Z; done`,
  )
  const { log } = await action.succeed('plan-backup', { 'remove-old-data': '30d' })
  expect(log.match(/- delete \S+20200101T000000Z on /g)).toHaveLength(6)
  expect(await oldDataCounts()).toEqual(['7\n', '7\n', '7\n'])
  await action.succeed('backup', { 'remove-old-data': '30d' })
  expect(await oldDataCounts()).toEqual(['5\n', '5\n', '5\n'])

  const end = await action.succeed('destroy', { confirm, 'remove-data': 'true' })
  expect(end.log).toContain(`Destroyed cluster ${confirm}, but older copies of its data remain`)
  const commands = end.log.match(/rm -r \/.+/g)!
  for (const host of HOSTS) await lab.on(host, commands[host - 1]!)
  expect(await oldDataCounts()).toEqual(['1\n', '1\n', '1\n'])
})

test('undoing a restore keeps the last writes of a member with a long backend-batch-interval', async () => {
  await blankHosts(lab, [1])
  action = await withLogin(lab, [1])
  const seldom = { 'etcd-args': '--backend-batch-interval=10m' }
  const { outputs } = await action.succeed('deploy', { ...(await lab.inputs([1], VERSION)), ...seldom })
  await ctl('put first 1')
  await action.succeed('backup')
  // etcd is slow to stop while a client watches.
  await lab.on(1, `systemd-run -q env ${etcdctl(lab, 1)} watch last`)
  await ctl('put last 1')
  await restore(advised(await restore({ 'restore-from': 'latest', confirm: outputs['cluster-id']! })))
  expect(await ctl('get last')).toBe('last\n1\n')
})
