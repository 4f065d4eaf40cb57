/** The lifecycle of a cluster on one kind of host (lab/kinds/), in a dedicated lab. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { start } from '../../../lab/runner.js'
import { FAILS_AT_START, START_FAILURE } from '../../../lab/start-failure.js'
import { initCluster, type OwnCluster, release } from '../smoke/own-cluster.js'
import { approving, HOSTS, onAll, thrice } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { adopt } from '../support/adopted.js'
import { reportOf } from '../support/findings.js'
import { labOfKind, missingIn, VERSION } from '../support/lab.js'
import { base64 } from '../support/member-gateway.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog, succeeded } from '../support/shape.js'

export interface Kind {
  readonly name: string
  /** Commands to run over SSH, each with the output that identifies this kind of host. */
  readonly marks: Readonly<Record<string, RegExp>>
  /** The release that is deployed, and the one that it is upgraded to. */
  readonly releases?: readonly [string, string]
  /** `false` where the lab cannot lay out the clusters of other tools. */
  readonly forms?: false
}

/** The processes of the action's commands. The brackets keep pgrep from finding its own shell. */
const COMMANDS = 'pgrep -af "etcd-deplo[y]: " || true'

let lab: Lab
let cluster: OwnCluster
let backup: { readonly name: string; readonly revision: string }

const pids = () => onAll(lab, 'systemctl show -P MainPID etcd')
const versions = async () => (await cluster.statuses()).map(({ version }) => version)
const memberIds = async () => (await cluster.statuses()).map(({ header }) => header.member_id)
const clusterId = async () => BigInt((await cluster.statuses())[0]!.header.cluster_id).toString(16)
const put = (value: string) => cluster.ask(1, '/v3/kv/put', { key: base64('state'), value: base64(value) })
const states = async () => (await cluster.keysOnAll('state')).map((keys) => keys.get('state')?.value)

/** Checks that the member is the only etcd on each host. */
const expectNoScratchEtcd = async (): Promise<void> =>
  expect(await onAll(lab, 'pgrep -x etcd')).toEqual(await pids())

const deploys = async (version: string): Promise<void> => {
  const plan = succeeded(await cluster.go('plan'))
  expect(await onAll(lab, 'ss -Hltn sport = :2380')).toEqual(thrice(''))
  passed(await cluster.go('deploy', approving(plan)))
  expect(await versions()).toEqual(thrice(version))
  const owners = 'ps -o user= -C etcd; stat -c "%U:%G %a" /var/lib/etcd /etc/etcd/pki/etcd-key.pem'
  expect(await onAll(lab, owners)).toEqual(thrice('etcd\netcd:etcd 700\netcd:etcd 600'))
  expect(succeeded(await cluster.go('plan')).outputs['plan-kind']).toBe('none')
}

const isHealthy = async (): Promise<void> => {
  const result = await cluster.go('health')
  passed(result)
  expect(JSON.parse(result.outputs['endpoints']!)).toMatchObject(thrice({ healthy: true }))
}

const backsUp = async (): Promise<void> => {
  await put('saved')
  const { outputs } = succeeded(await cluster.go('backup', { 'snapshot-verify': 'restore' }))
  const { snapshot: path = '', 'snapshot-revision': revision = '' } = outputs
  const listed = succeeded(await cluster.go('snapshots'))
  expect(JSON.parse(listed.outputs['snapshots']!)).toContainEqual(
    expect.objectContaining({ path, revision, proven: true }),
  )
  await expectNoScratchEtcd()
  backup = { name: basename(path), revision }
  await put('later')
}

const upgrades = async (version: string): Promise<void> => {
  cluster.edit(release(lab, version))
  passed(await cluster.underWrites(() => cluster.go('deploy')))
  expect(await versions()).toEqual(thrice(version))
}

const renewsCertificates = async (): Promise<void> => {
  const before = await pids()
  cluster.edit({ 'certificate-sans': 'etcd.example.com' })
  expect(succeeded(await cluster.go('deploy')).outputs['changed']).toBe('true')
  expect(await pids()).toEqual(before)
  await expectNoScratchEtcd()
}

const reverts = async (): Promise<void> => {
  const units = () => onAll(lab, 'systemctl cat etcd')
  const [pidsBefore, unitsBefore] = await Promise.all([pids(), units()])
  const result = failed(await cluster.go('deploy', FAILS_AT_START))
  const restarted = (await pids()).flatMap((pid, at) => (pid === pidsBefore[at] ? [] : cluster.name(at + 1)))
  expect(restarted, shownLog(result)).toHaveLength(1)
  expect(reportOf(result).roll).toMatchObject({ rolled: [], reverted: restarted[0] })
  expect(await units()).toEqual(unitsBefore)
}

const outlivesItsRunner = async (): Promise<void> => {
  const flag = '--snapshot-count=20000'
  const haveFlag = async () =>
    (await onAll(lab, 'ps -o args= -C etcd || true')).filter((line) => line.includes(flag)).length
  cluster.edit({ 'etcd-args': flag })
  const doomed = await start({ ...cluster.inputs(), soak: '10m' }, { ...cluster.options, post: false })
  try {
    await expect.poll(haveFlag, { timeout: 180_000, interval: 500 }).toBe(1)
    expect(await onAll(lab, COMMANDS)).not.toContain('')
  } finally {
    doomed.signal('SIGKILL')
    await doomed.done
  }
  await expect.poll(() => onAll(lab, COMMANDS), { timeout: 60_000, interval: 500 }).toEqual(thrice(''))
  passed(await cluster.go('deploy'))
  expect(await haveFlag()).toBe(HOSTS.length)
}

const takesNewMember = async (): Promise<void> => {
  const before = await memberIds()
  // The backup that the next step restores is on only one host.
  const lost = (await onAll(lab, 'ls /var/backups/etcd || true')).findLastIndex(
    (names) => !names.includes(backup.name),
  )
  await lab.command('wipe', String(lost + 1))
  passed(await cluster.go('deploy'))
  expect((await memberIds()).map((id, at) => id === before[at])).toEqual(before.map((_, at) => at !== lost))
  expect(await states()).toEqual(thrice('later'))
}

const restores = async (): Promise<void> => {
  const result = await cluster.go('restore', { 'restore-from': backup.name, confirm: await clusterId() })
  passed(result)
  expect(result.outputs['restored-revision']).toBe(backup.revision)
  expect(await states()).toEqual(thrice('saved'))
  await expectNoScratchEtcd()
}

/** The plan reads the member list from the survivor's database file. */
const rebuildsFromOneMember = async (): Promise<void> => {
  const confirm = await clusterId()
  const loseData = 'systemctl kill -s KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/member'
  await Promise.all([2, 3].map((host) => lab.on(host, loseData)))
  passed(await cluster.go('deploy', { 'force-new-cluster': cluster.name(1), confirm }))
  expect(await states()).toEqual(thrice('saved'))
}

const adoptsPlainHttp = async (): Promise<void> => {
  const theirs = await adopt(lab, 'plain-http')
  expect((await theirs.succeed('plan')).outputs['plan-kind']).toBe('none')
  passed(await theirs.succeed('health'))
  expect((await theirs.succeed('backup')).outputs['snapshot']).toMatch(/\.db$/)
  const { outputs } = await theirs.succeed('deploy', { version: VERSION })
  expect(outputs).toMatchObject({ healthy: 'true', changed: 'true', version: VERSION })
  await theirs.expectFilesUnchanged()
}

/** kubeasz has regular files in bin-dir, which each change saves as hard links for its rollback. */
const takesOverBinaries = async (): Promise<void> => {
  const theirs = await adopt(lab, 'kubeasz', [1])
  const own = { layout: 'own', 'allow-downtime': 'true' }
  await theirs.succeed('deploy', own)
  const result = await theirs.refusal('deploy', { ...own, ...FAILS_AT_START })
  expect(result.failure).toMatch(START_FAILURE)
  expect(reportOf(result).roll, shownLog(result)).toMatchObject({ reverted: `etcd-${lab.hosts[0]!.address}` })
  const { outputs } = await theirs.succeed('deploy', { ...own, version: VERSION })
  expect(outputs).toMatchObject({ healthy: 'true', version: VERSION })
}

/** Declares the lifecycle's steps as tests. Call it once per file. */
export const lifeOn = ({ name, marks, releases = ['3.5.16', VERSION], forms }: Kind): void => {
  const [from, to] = releases
  const step = story()
  let dir: string
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-kind-'))
    lab = await labOfKind(name, HOSTS.length)
  })
  afterAll(() => Promise.all([lab.command('down'), rm(dir, { recursive: true, force: true })]))

  step(`the hosts are of the kind ${name}`, async (context) => {
    for (const [line, printed] of Object.entries(marks))
      expect(await lab.command('ssh', '1', '--', line), line).toMatch(printed)
    context.skip(missingIn(lab, releases).length > 0, `this machine cannot have etcd ${from} and ${to}`)
  })
  step('init, plan and deploy create a cluster, and the next plan is empty', async () => {
    const given = { ...release(lab, from), 'ssh-user': lab.ssh.user, 'certificate-key': 'ecdsa-p256' }
    cluster = await initCluster(lab, dir, given)
    await deploys(from)
  })
  step('health passes', isHealthy)
  step('the cluster is upgraded while clients write', () => upgrades(to))
  step('certificates are renewed without a restart', renewsCertificates)
  step('a flag that etcd rejects is rolled back on the first member', reverts)
  step(
    'a killed runner leaves no command on a host, and the next run completes its change',
    outlivesItsRunner,
  )
  step('a backup is taken and verified', backsUp)
  step('a blank host becomes a new member', takesNewMember)
  step('the backup is restored', restores)
  step('the cluster is rebuilt from one member after quorum loss', rebuildsFromOneMember)
  if (forms === false) return
  step('an adopted plain HTTP cluster is checked, backed up and upgraded', adoptsPlainHttp)
  step("kubeasz's cluster gets the action's layout, and is rolled back and upgraded", takesOverBinaries)
}
