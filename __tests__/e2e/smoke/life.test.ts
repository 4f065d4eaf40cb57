/** Runs every operation on one cluster on real hosts, from `init` to `destroy`. */
import { createHash } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { OPERATION_VALUES } from '../../../src/cluster/operations.js'
import { diagnosisOf, lastingCausesIn } from '../support/diagnosis.js'
import { fill } from '../support/fill.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { base64 } from '../support/member-gateway.js'
import { turnsIn } from '../support/readable-log.js'
import { failed } from '../support/refusal.js'
import { BOOT_ID } from '../support/restarting.js'
import { FROM } from '../support/roll-faults.js'
import { passed, succeeded } from '../support/shape.js'
import { commandLines, expectNothingLeft, expectThreeVoters, memberIds, pids, WIPE } from './members.js'
import { BASE_INPUTS, initCluster, type OwnCluster, release, type Status } from './own-cluster.js'
import { approving, changingNothing, expectNoSecretIn, HOSTS, onAll, thrice } from './runs.js'
import { inLongRuns, story } from './story.js'

const MIB = 1 << 20

let lab: Lab
let tempDir: string
let cluster: OwnCluster
/** The snapshot from which keys and later the whole cluster are restored. */
let backup: { readonly name: string; readonly revision: string }

beforeAll(async () => {
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-life-'))
  lab = await e2eLab(HOSTS.length)
  await blankHosts(lab, HOSTS)
})
afterAll(() => rm(tempDir, { recursive: true, force: true }))

const hex = (decimal: string): string => BigInt(decimal).toString(16)
const clusterId = async (): Promise<string> => hex((await cluster.statuses())[0]!.header.cluster_id)
const versions = async () => (await cluster.statuses()).map(({ version }) => version)
const put = (key: string, value: string) =>
  cluster.ask(1, '/v3/kv/put', { key: base64(key), value: base64(value) })
const valuesOnAll = async (prefix: string) =>
  (await cluster.keysOnAll(prefix)).map((has) => [...has.values()].map(({ value }) => value))

const step = story()
const longStep = inLongRuns(step)

step('init writes a workflow and a CA for blank hosts', async () => {
  const given = { ...release(lab, FROM), ...BASE_INPUTS }
  cluster = await changingNothing(lab, () => initCluster(lab, tempDir, given))
  lab = cluster.lab
  expect(cluster.inputs()).toMatchObject(given)
})

step('deploy bootstraps three members as planned', async () => {
  const plan = await cluster.look('plan')
  expect(plan.outputs['plan-kind']).toBe('bootstrap')
  const result = await cluster.go('deploy', approving(plan))
  passed(result)
  expect(result.outputs).toMatchObject({ changed: 'true', version: FROM, 'cluster-id': await clusterId() })
  expect(await versions()).toEqual(thrice(FROM))
  await expectThreeVoters(cluster)
  const service = 'systemctl is-enabled etcd; ps -o user= -C etcd; stat -c %a /var/lib/etcd'
  expect(await onAll(lab, service)).toEqual(thrice('enabled\netcd\n700'))
  expect(await onAll(lab, 'find /etc/kubernetes/ssl -name "*key*" -perm /o=r')).toEqual(thrice(''))
  for (const line of await commandLines(lab))
    expect(line).toMatch(/ --client-cert-auth[ =][^]*--peer-client-cert-auth[ =]/)
})

step('the same deploy again changes nothing', async () => {
  const result = await cluster.underWrites(() => cluster.look('deploy'))
  expect(result.outputs).toMatchObject({ healthy: 'true', changed: 'false', 'plan-kind': 'none' })
})

step('health reports the name, ID and health of each member', async () => {
  const { outputs } = await cluster.underWrites(() => cluster.look('health'))
  expect(outputs).toMatchObject({ healthy: 'true', version: FROM, 'cluster-id': await clusterId() })
  expect(JSON.parse(outputs['endpoints']!)).toMatchObject(
    (await memberIds(cluster)).map((id, index) => ({
      name: cluster.name(index + 1),
      memberId: hex(id),
      healthy: true,
    })),
  )
})

step('backup takes a snapshot and verifies it, and snapshots lists it', async () => {
  for (const key of ['deleted', 'edited']) await put(`shop/${key}`, `${key} later`)
  const asked = { 'snapshot-verify': 'restore', 'snapshot-download': join(tempDir, 'copies') }
  const { outputs } = await cluster.underWrites(async () => {
    await cluster.look('plan-backup', asked)
    return succeeded(await cluster.go('backup', asked))
  })
  const { snapshot: path = '', 'snapshot-revision': revision = '', 'snapshot-sha256': sha256 } = outputs
  const copy = await readFile(outputs['snapshot-file']!)
  expect(createHash('sha256').update(copy).digest('hex')).toBe(sha256)
  const listed = await cluster.look('snapshots')
  expect(JSON.parse(listed.outputs['snapshots']!)).toMatchObject([{ path, revision, sha256, proven: true }])
  backup = { name: basename(path), revision }
})

step('status shows the members and the newest snapshot', async () => {
  const { log } = await cluster.look('status')
  expect(log.match(new RegExp(` ok +(leader|follower) +${FROM} .* GiB .* ms +\\d+ d$`, 'gm'))).toHaveLength(3)
  expect(log).toMatch(/^Newest snapshot +\d.* old /m)
})

step('diagnose reads every member and a database', async () => {
  const diagnosis = diagnosisOf(await cluster.look('diagnose'))
  expect([lastingCausesIn(diagnosis), diagnosis.unchecked]).toEqual([[], []])
  expect(diagnosis.database?.keys).toBeGreaterThan(0)
})

step('an upgrade needs the digest of its own plan, and restarts the leader last', async () => {
  cluster.edit(release(lab, VERSION))
  const plan = await cluster.look('plan')
  expect(plan.outputs['plan-kind']).toBe('change')
  const other = { ...approving(plan), 'etcd-args': '--snapshot-count=777' }
  expect(failed(await changingNothing(lab, () => cluster.go('deploy', other))).failure).toContain(
    'expect-plan',
  )

  const before = await cluster.statuses()
  const result = await cluster.underWrites(() => cluster.go('deploy', approving(plan)))
  passed(result)
  expect(result.outputs).toMatchObject({ changed: 'true', version: VERSION })
  expect(result.outputs['snapshot']).toMatch(/\.db$/)
  expect(turnsIn(result).map(({ said }) => said)).toEqual(
    thrice(expect.stringMatching(/^stopped at .* healthy again at .*; longest write gap \d/)),
  )
  expect(await versions()).toEqual(thrice(VERSION))
  await expectNothingLeft(lab)

  // On a busy machine members may elect another leader by themselves, which makes the order meaningless.
  const elections = Number((await cluster.statuses())[0]!.raftTerm) - Number(before[0]!.raftTerm)
  const leader = before.findIndex(({ header, leader }) => header.member_id === leader)
  const starts = (await onAll(lab, 'systemctl show -P ExecMainStartTimestampMonotonic etcd')).map(Number)
  if (elections <= 1 && leader >= 0) expect(starts[leader]).toBe(Math.max(...starts))
})

step('defrag reclaims unused space', async () => {
  const sizes = async () => (await cluster.statuses()).map(({ dbSize }) => Number(dbSize))
  await fill(cluster.addresses[0]!, cluster.client, 8)
  const filled = { key: base64('bench-fill/'), range_end: base64('bench-fill0') }
  const { header } = await cluster.ask<Pick<Status, 'header'>>(1, '/v3/kv/deleterange', filled)
  await cluster.ask(1, '/v3/kv/compaction', { revision: header.revision })
  await cluster.underWrites(async () => {
    // etcd counts a page as free only after further writes.
    const mostInUse = async () =>
      Math.max(...(await cluster.statuses()).map((one) => Number(one.dbSizeInUse)))
    await expect.poll(mostInUse, { timeout: 60_000, interval: 250 }).toBeLessThan(2 * MIB)
    const asked = { 'defrag-threshold': '40% 4MiB' }
    await cluster.look('plan-defrag', asked)
    expect(Math.min(...(await sizes()))).toBeGreaterThan(8 * MIB)
    passed(await cluster.go('defrag', asked))
  })
  expect(Math.max(...(await sizes()))).toBeLessThan(4 * MIB)
})

step('restart gives every member a new process', async () => {
  const before = await pids(lab)
  const plan = await cluster.look('plan-restart')
  passed(await cluster.underWrites(() => cluster.go('restart', approving(plan))))
  expect((await pids(lab)).filter((pid) => before.includes(pid))).toEqual([])
})

step('reboot restarts only the host that needs it', async () => {
  const before = await onAll(lab, BOOT_ID)
  await lab.on(2, 'touch /run/reboot-required')
  const plan = await cluster.look('plan-reboot')
  passed(await cluster.underWrites(() => cluster.go('reboot', approving(plan))))
  expect((await onAll(lab, BOOT_ID)).map((id, at) => id !== before[at])).toEqual([false, true, false])
  await expectNothingLeft(lab)
})

step('restore-keys restores a deleted key, and keeps a newer value', async () => {
  await cluster.ask(1, '/v3/kv/deleterange', { key: base64('shop/deleted') })
  await put('shop/edited', 'newer')
  const asked = { 'restore-from': backup.name, 'restore-keys': 'shop/' }
  const before = await pids(lab)
  await cluster.underWrites(async () => {
    const plan = await cluster.look('plan-restore-keys', asked)
    expect(await valuesOnAll('shop/')).toEqual(thrice(['newer']))
    passed(await cluster.go('restore-keys', { ...asked, ...approving(plan) }))
  })
  expect(await valuesOnAll('shop/')).toEqual(thrice(['deleted later', 'newer']))
  expect(await pids(lab)).toEqual(before)
})

step('restore creates a new cluster with the data of the snapshot', async () => {
  const { header } = (await cluster.statuses())[0]!
  const confirm = hex(header.cluster_id)
  const asked = { 'restore-from': backup.name }
  const plan = await cluster.look('plan-restore', asked)
  const result = await cluster.go('restore', { ...asked, ...approving(plan), confirm })
  passed(result)
  expect(result.outputs['restored-revision']).toBe(backup.revision)
  expect(await clusterId()).not.toBe(confirm)
  expect(await valuesOnAll('shop/')).toEqual(thrice(['deleted later', 'edited later']))
  await cluster.expectRewoundTo(BigInt(backup.revision))
  // Clients that remember a revision of the old cluster must not see it again.
  for (const status of await cluster.statuses())
    expect(BigInt(status.header.revision)).toBeGreaterThan(BigInt(header.revision))
})

longStep('deploy refuses after quorum loss until force-new-cluster is set to the survivor', async () => {
  const confirm = await clusterId()
  await cluster.underWrites(() => put('shop/edited', 'after the restore'))
  await Promise.all([2, 3].map((host) => lab.on(host, `systemctl kill -s KILL etcd; ${WIPE}`)))
  const refused = failed(await changingNothing(lab, () => cluster.go('deploy')))
  expect(findingsOf(refused)).toContainEqual(finding('option-force-new-cluster', cluster.name(1), confirm))
  passed(await cluster.go('deploy', { 'force-new-cluster': cluster.name(1), confirm }))
  expect(await clusterId()).toBe(confirm)
  await expectThreeVoters(cluster)
  await cluster.expectNoWriteLost()
})

step(
  'destroy requires the cluster ID and an unchanged plan, removes the service and sets the data aside',
  async () => {
    await expectNoSecretIn(lab, cluster.published)
    const confirm = await clusterId()
    const plan = await cluster.look('plan-destroy')
    const refused = await changingNothing(lab, () => cluster.go('destroy', { confirm: 'c0ffee' }))
    expect([refused.exitCode, refused.outputs['failure']]).toEqual([1, expect.stringContaining(confirm)])
    const approved = { ...approving(plan), confirm }
    const { outputs } = await cluster.go('destroy', { ...approved, 'remove-data': 'true' })
    expect(outputs).toMatchObject({ changed: 'false', failure: expect.stringContaining('expect-plan') })
    succeeded(await cluster.go('destroy', approved))
    const left = 'pgrep -x etcd; find /etc/systemd/system -name "etcd*"; ls -d /var/lib/etcd/member; true'
    expect(await onAll(lab, left)).toEqual(thrice(''))
    const setAside = await onAll(lab, `ls /var/lib/etcd/member.removed-${confirm}-*`)
    expect(setAside).toEqual(thrice('snap\nwal'))
    await expectNoSecretIn(lab, cluster.published, [])
  },
)

step('every operation has passed at least once', () => {
  expect(cluster.operations).toEqual(new Set(['init', ...OPERATION_VALUES]))
})
