/**
 * Every operation on a cluster whose hosts differ in service, user, directories, client port and settings.
 */
import type { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:tls'
import { afterAll, beforeAll, expect, test, type TestContext } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { LAYOUT_VERSION } from '../../../lab/layouts/lay-out.js'
import { motley } from '../../../lab/layouts/heterogeneous.js'
import { FAILS_AT_START, START_FAILURE } from '../../../lab/start-failure.js'
import { approving, changingNothing, HOSTS, onAll, type Texts, thrice } from '../smoke/runs.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { initFor } from '../support/init.js'
import { blankHosts, e2eLab, newestIn, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { expectEveryDatabaseToShrink } from '../support/unused-space.js'

/** The names of the members, by host. */
const NAMES = ['m1', 'm2', 'm3']
/** Health, backup and defrag need only hosts and a login. */
const NO_CA = { 'ca-cert': '', 'ca-key': '' }

let lab: Lab
let cluster: Adopted
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
shareUntilFailure(async () => {
  cluster = await adopt(lab, 'motley')
})
afterAll(() => blankHosts(lab, HOSTS))

const serviceOn = (host: number): string => motley.placesOn(host).service!

/** Runs a shell line on a host, with `$service`, `$data` and `$pid` of its member. */
const on = async (host: number, line: string): Promise<string> => {
  const variables = `service=${serviceOn(host)} data=${motley.placesOn(host).dataDir}`
  return (await lab.on(host, `${variables}; pid=$(systemctl show -P MainPID $service); ${line}`)).trim()
}
const onEach = (line: string, hosts: readonly number[] = HOSTS) =>
  Promise.all(hosts.map((host) => on(host, line)))
const pids = () => onEach('echo $pid')

interface Status {
  readonly header: { readonly cluster_id: string; readonly member_id: string }
  readonly leader: string
  readonly version: string
  readonly raftIndex: string
}

/** Returns the status of members. Its numbers are text, because IDs have 64 bits. */
const statuses = async (hosts = HOSTS): Promise<readonly Status[]> => {
  const endpoints = `--endpoints=${hosts.map((host) => cluster.clientUrls[host - 1]).join()}`
  const json = await cluster.etcdctl(endpoints, 'endpoint', 'status', '--write-out=json')
  return (JSON.parse(json.replace(/":(\d+)/g, '":"$1"')) as { Status: Status }[]).map((row) => row.Status)
}
const hex = (decimal: string): string => BigInt(decimal).toString(16)
const clusterId = async (): Promise<string> => hex((await statuses([2]))[0]!.header.cluster_id)
const memberIds = async () => (await statuses()).map(({ header }) => hex(header.member_id))

/** Returns the names of the voters that have started. */
const voters = async (): Promise<readonly string[]> => {
  const list = await cluster.etcdctl(`--endpoints=${cluster.clientUrls[1]}`, 'member', 'list')
  return [...list.matchAll(/, started, (\w+), .*false$/gm)].map(([, name]) => name!).sort()
}

/** Returns the values below a prefix, as each member has them. */
const valuesOnEach = (prefix: string) =>
  Promise.all(
    cluster.clientUrls.map((url) =>
      cluster.etcdctl(`--endpoints=${url}`, 'get', '--prefix', '--print-value-only', prefix),
    ),
  )

/** Returns the certificates that the members serve to clients and to peers. */
const served = (): Promise<readonly X509Certificate[]> => {
  const { ca, client } = cluster
  const tls = { ca: ca.certificate, cert: client.certificate, key: client.key }
  const ask = async (host: number, port: number) => {
    const socket = connect({ host: lab.hosts[host - 1]!.address, port, ...tls })
    await once(socket, 'secureConnect')
    const certificate = socket.getPeerX509Certificate()!
    socket.destroy()
    return certificate
  }
  return Promise.all(
    HOSTS.flatMap((host) => {
      const { ports } = motley.placesOn(host)
      return [ask(host, ports.client), ask(host, ports.peer)]
    }),
  )
}

/**
 * Kills members first: a leader would wait for seconds to transfer leadership to a member that also stops.
 */
const stop = (hosts: readonly number[]) =>
  onEach('systemctl kill -s KILL $service; systemctl stop $service', hosts)

/**
 * Checks that each member runs as its own user on its own directory, that no host has anything under the
 * name of another host's service, and that no file of the other tool has changed.
 */
const expectOwnPathsAndPorts = async (): Promise<void> => {
  expect(await onEach('ps -o user= -p $pid')).toEqual(['root', 'keeper', 'etcd'])
  expect(await onEach('ls -l /proc/$pid/fd | grep -c " $data/member/snap/db$"')).toEqual(thrice('1'))
  const named = 'ls -d /var/lib/etcd-deploy/* /opt/etcd-deploy/* /etc/systemd/system/etcd*.d 2>/dev/null'
  expect(await onEach(`${named} | grep -vE "/$service(.service.d)?$"; true`)).toEqual(thrice(''))
  await cluster.expectFilesUnchanged()
}

const expectEmptyPlan = async (more: Texts = {}): Promise<void> => {
  const plan = await cluster.succeed('plan', more)
  expect(plan.outputs['plan-kind'], shownLog(plan)).toBe('none')
}

test('on adopted hosts with different layouts, the first plan is empty, and health finds each member at its port', async () => {
  const { outputs } = await changingNothing(lab, async () => {
    await expectEmptyPlan()
    return cluster.succeed('health', NO_CA)
  })
  expect(outputs).toMatchObject({ healthy: 'true', version: LAYOUT_VERSION, 'cluster-id': cluster.clusterId })
  expect(Number(outputs['certificate-days-left'])).toBeGreaterThan(3000)
  expect(JSON.parse(outputs['endpoints']!)).toMatchObject(
    (await memberIds()).map((memberId, index) => ({ name: NAMES[index], memberId, healthy: true })),
  )
})

test("on adopted hosts with different layouts, init finds each host's service, and writes no service-name", async () => {
  const { stdout, file } = await initFor(lab, cluster.inputs['hosts'])
  expect(stdout).toContain('its plan is empty')
  expect(file).not.toContain('service-name')
})

test('on adopted hosts with different layouts, backup verifies a snapshot, snapshots lists it, and restore-keys reads it', async () => {
  await cluster.etcdctl('put', 'keys/a', 'saved')
  const before = await pids()
  const { outputs } = await cluster.succeed('backup', { ...NO_CA, 'snapshot-verify': 'restore' })
  const { snapshot: path = '', 'snapshot-sha256': sha256 } = outputs
  const digests = await onAll(lab, `sha256sum ${path} 2>/dev/null | cut -c 1-64`)
  expect(digests.filter(Boolean)).toEqual([sha256])
  const listed = await cluster.succeed('snapshots', NO_CA)
  expect(JSON.parse(listed.outputs['snapshots']!)).toMatchObject([{ path, sha256, proven: true }])

  await cluster.etcdctl('del', 'keys/a')
  await cluster.etcdctl('put', 'keys/b', 'later')
  await cluster.succeed('restore-keys', { ...NO_CA, 'restore-from': path, 'restore-keys': 'keys/' })
  expect(await valuesOnEach('keys/')).toEqual(thrice('saved\nlater\n'))
  expect(await pids()).toEqual(before)
})

test("on adopted hosts with different layouts, defrag shrinks every member's database", async () => {
  await expectEveryDatabaseToShrink(cluster.etcdctl, () =>
    cluster.succeed('defrag', { ...NO_CA, 'defrag-threshold': '40% 0MiB' }),
  )
})

test('a deploy applies a setting to members configured by flags, variables or a config file, while a client writes', async () => {
  const setting = { 'etcd-args': '--snapshot-count=12345' }
  const before = await memberIds()
  await cluster.underWrites(() => cluster.succeed('deploy', setting))
  for (const line of await onEach("journalctl -o cat _PID=$pid | grep 'starting an etcd server'"))
    expect(line).toContain('"snapshot-count":12345')
  expect(await memberIds()).toEqual(before)
  await expectOwnPathsAndPorts()
  await expectEmptyPlan(setting)
})

test("on adopted hosts with different layouts, a deploy rolls back a flag that etcd rejects, and shows the right unit's journal", async () => {
  // The leader is restarted last, so the member that fails is not the first one.
  await cluster.etcdctl('move-leader', (await memberIds())[0]!)
  const units = () => onEach('systemctl cat $service')
  const [pidsBefore, unitsBefore] = await Promise.all([pids(), units()])
  const result = await cluster.refusal('deploy', { ...FAILS_AT_START, snapshot: 'never' })
  const now = await pids()
  const restarted = HOSTS.filter((host) => now[host - 1] !== pidsBefore[host - 1])
  expect(restarted, shownLog(result)).toHaveLength(1)
  const host = restarted[0]!
  expect(reportOf(result).roll).toMatchObject({ rolled: [], reverted: NAMES[host - 1] })
  expect(result.failure).toMatch(START_FAILURE)
  expect(result.log).toContain(`${serviceOn(host)}.service - etcd`)
  expect(result.log).not.toMatch(/etcd1\.service could not be found|-u etcd1\b/)
  expect(await units()).toEqual(unitsBefore)
  await expectOwnPathsAndPorts()
})

test('a deploy removes its new files from all hosts, and restarts no member, if it cannot write them on one host', async () => {
  const state = `/var/lib/etcd-deploy/${serviceOn(1)}`
  const before = await pids()
  // The plan's checks detect a read-only state directory, but not a read-only staging directory.
  await lab.on(1, `mkdir -p -m 700 /var/lib/etcd-deploy ${state} ${state}/next`)
  await lab.command('readonly', '1', `${state}/next`)
  const result = await cluster.refusal('deploy', { 'etcd-args': '--snapshot-count=777', snapshot: 'never' })
  await lab.command('readwrite', '1', `${state}/next`)
  await lab.on(1, `rmdir ${state}/next`)
  expect(result.log.match(/\bm\d(?=: new files staged)/g)?.sort(), shownLog(result)).toEqual(['m2', 'm3'])
  expect(await onAll(lab, 'find /var/lib/etcd-deploy -name next')).toEqual(thrice(''))
  expect(await pids()).toEqual(before)
})

test("on adopted hosts with different layouts, health reports a stopped member's unit, and deploy starts a stopped cluster", async () => {
  const before = await memberIds()
  await cluster.etcdctl('move-leader', before[0]!)
  await cluster.stop([2])
  const health = await cluster.refusal('health', { ...NO_CA, 'health-timeout': '2s' })
  expect(health.failure).toContain('etcd@m2.service on m2 is stopped')
  expect(health.failure).toContain('systemctl start etcd@m2 ')
  await stop([1, 3])
  await cluster.succeed('deploy')
  expect(await memberIds()).toEqual(before)
  await expectOwnPathsAndPorts()
})

test('layout: own is refused for members with different layouts, with a list of the differences', async () => {
  const refused = await changingNothing(lab, () => cluster.refusal('deploy', { layout: 'own' }))
  expect(findingsOf(refused)).toEqual([
    finding('layout-with-unlike-members', undefined, 'etcd1.service and 443', 'etcd@m2.service and 12379'),
  ])
})

test("on adopted hosts with different layouts, restore keeps each member's own paths and ports", async () => {
  await cluster.etcdctl('put', 'whole/a', 'saved')
  const { snapshot = '' } = (await cluster.succeed('backup')).outputs
  await cluster.etcdctl('put', 'whole/a', 'later')
  const confirm = await clusterId()
  const asked = { 'restore-from': snapshot }
  const plan = await cluster.succeed('plan-restore', asked)
  const { outputs } = await cluster.succeed('restore', { ...asked, ...approving(plan), confirm })
  expect(outputs['cluster-id']).toBe(await clusterId())
  expect(outputs['cluster-id']).not.toBe(confirm)
  expect(await valuesOnEach('whole/')).toEqual(thrice('saved\n'))
  expect(await voters()).toEqual(NAMES)
  await expectOwnPathsAndPorts()
  await expectEmptyPlan()
})

/** Does `work`, and checks that it has left a newer raft snapshot in the directories of these hosts. */
const savingRaftSnapshots = async (hosts: readonly number[], work: () => Promise<unknown>): Promise<void> => {
  const before = Number((await statuses([2]))[0]!.raftIndex)
  await work()
  // The name of a raft snapshot is TERM-INDEX.snap, in hexadecimal.
  for (const name of await onEach('cd $data/member/snap; ls *.snap | tail -n 1', hosts))
    expect(parseInt(name.split('-')[1] ?? '', 16)).toBeGreaterThan(before)
}

/** Upgrades the cluster to 3.6, unless an earlier test has. Skips the test if the mirror lacks it. */
const reach36 = async ({ skip }: TestContext): Promise<void> => {
  const version = newestIn(lab)
  skip(version === VERSION, 'the mirror has no release of etcd 3.6')
  if ((await statuses([2]))[0]!.version === version) return
  await savingRaftSnapshots(HOSTS, () => cluster.underWrites(() => cluster.succeed('deploy', { version })))
  expect((await statuses()).map((status) => status.version)).toEqual(thrice(version))
}

test('an upgrade to 3.6 finds the raft snapshots of members with different data directories', async (context) => {
  await reach36(context)
  await expectOwnPathsAndPorts()
  await expectEmptyPlan()
})

test('on adopted hosts with different layouts, a deploy removes the first member on etcd 3.6', async (context) => {
  await reach36(context)
  const hosts = cluster.inputs['hosts']!.replace('\n', ' leave\n')
  const inputs = { hosts, 'allow-even-members': 'true', 'allow-downtime': 'true' }
  await savingRaftSnapshots([2, 3], () => cluster.succeed('deploy', inputs))
  expect(await voters()).toEqual(['m2', 'm3'])
  expect(await on(1, 'systemctl show -P ActiveState,UnitFileState $service; ls $data')).toMatch(
    /^inactive\ndisabled(\nmember\.\S+)+$/,
  )
  await expectEmptyPlan(inputs)
})

test('on 3.6, force-new-cluster rebuilds the cluster from a member other than the first', async (context) => {
  await reach36(context)
  await cluster.etcdctl(`--endpoints=${cluster.clientUrls[1]}`, 'put', 'forced/a', 'kept')
  const confirm = await clusterId()
  await stop([1, 3])
  await onEach('rm -rf $data/member', [1, 3])
  expect(findingsOf(await cluster.refusal('deploy'))).toContainEqual(
    finding('option-force-new-cluster', 'm2', confirm),
  )
  await cluster.succeed('deploy', { 'force-new-cluster': 'm2', confirm })
  expect([await clusterId(), await voters()]).toEqual([confirm, NAMES])
  expect(await valuesOnEach('forced/')).toEqual(thrice('kept\n'))
  await expectOwnPathsAndPorts()
})

// This changes files of the other tool, which the tests above compare.
test('on adopted hosts with different layouts, a deploy renews each certificate in place, without a restart', async () => {
  const state = () =>
    Promise.all([pids(), onAll(lab, 'find /etc /opt -name "*.key" -printf "%p %m %u\\n" | sort')])
  const [before, old] = await Promise.all([state(), served()])
  await cluster.succeed('deploy', { 'certificate-sans': 'etcd.example.com' })
  const renewed = await served()
  expect(renewed.map(({ subject }) => subject)).toEqual(old.map(({ subject }) => subject))
  for (const { subjectAltName } of renewed) expect(subjectAltName).toContain('DNS:etcd.example.com')
  expect(await state()).toEqual(before)
})

test('on adopted hosts with different layouts, destroy disables each service, and sets its data aside', async () => {
  const confirm = await clusterId()
  await cluster.succeed('destroy', { ...NO_CA, confirm })
  const left = await onEach(
    `pgrep -x etcd; systemctl is-enabled $service; cd $data; ls -d member 2>/dev/null; ls member.removed-${confirm}-*`,
  )
  expect(left).toEqual(thrice('disabled\nsnap\nwal'))
})
