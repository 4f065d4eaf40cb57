import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../lab/lab.js'
import { FORM_NAMES } from '../../lab/layouts/lay-out.js'
import { casesOf, longDescribe, longTest } from '../extent.js'
import { adopt, type Adopted, CHANGEABLE } from './adopted.js'
import { blankHosts, e2eLab, VERSION } from './lab.js'

const HOSTS = [1, 2, 3, 4]

let lab: Lab
let cluster: Adopted
let four: Record<string, string>
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  const { hosts = '', 'ssh-known-hosts': known = '' } = await lab.inputs(HOSTS, VERSION)
  four = { hosts, 'ssh-known-hosts': known, 'allow-even-members': 'true' }
})
afterAll(() => blankHosts(lab, HOSTS))

const addressOf = (host: number): string => lab.hosts[host - 1]!.address
const leaving = (): Record<string, string> => ({ ...four, hosts: `${four['hosts']?.trimEnd()} leave` })
const systemctl = (host: number, words: string) => lab.on(host, `systemctl ${words} ${cluster.form.service}`)
const processes = (...hosts: number[]) => Promise.all(hosts.map((host) => systemctl(host, 'show -p MainPID')))

/** Returns the ID of the started voter on each host; empty if it has none. */
const voters = async (): Promise<readonly string[]> => {
  const rows = (await cluster.etcdctl('member', 'list'))
    .split('\n')
    .filter((row) => /, started, .*false$/.test(row))
  return HOSTS.map((host) => rows.find((row) => row.includes(`//${addressOf(host)}:`))?.split(',')[0] ?? '')
}

/** Stops a member that does not lead, and deletes its data. */
const loseDisk = async (host: number): Promise<void> => {
  await cluster.etcdctl('move-leader', (await voters())[host === 2 ? 0 : 1]!)
  await systemctl(host, 'stop')
  await lab.on(host, `rm -rf ${cluster.form.dataDir} /srv/etcd/log`)
}

/** Deploys an approved plan under writes, and checks that nothing is left to do. Returns the log. */
const change = async (inputs: Record<string, string> = {}): Promise<string> => {
  const digest = (await cluster.succeed('plan', inputs)).outputs['plan-digest'] ?? ''
  const { outputs, log } = await cluster.underWrites(() =>
    cluster.succeed('deploy', { ...inputs, 'expect-plan': digest }),
  )
  expect(outputs).toMatchObject({ healthy: 'true', changed: 'true', 'cluster-id': cluster.clusterId })
  const next = await cluster.succeed('plan', inputs)
  expect(next.outputs['plan-kind'], next.log).toBe('none')
  expect(next.log).not.toMatch(/were edited|hides later edits/)
  return log
}

/** Describes how a host runs its member, with the owners and modes of its files. */
const layoutOn = (host: number): Promise<string> =>
  lab.on(
    host,
    `systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles,User,Type,UnitFileState ${cluster.form.service}
pid=$(systemctl show --value -p MainPID ${cluster.form.service}); readlink /proc/$pid/exe
{ cat /proc/$pid/cmdline /proc/$pid/environ | tr '\\0' '\\n'; cat /etc/etcd/prod.yml 2>/dev/null; } | grep -v '^ETCDCTL_\\|etcd-key.pem' |
  grep -oE '/etc/[^ "]+' | while read -r file; do stat -c '%n %a %U:%G' $file \${file%/*}; done | sed -E 's/member-(node.|etcd-[0-9.]*[0-9])/member/' | sort -u
stat -c '%a %U:%G' ${cluster.form.dataDir}`,
  )

describe.each(casesOf(CHANGEABLE, CHANGEABLE.indexOf('config-file')))('members in the form %s', (name) => {
  beforeAll(async () => {
    await blankHosts(lab, [4])
    cluster = await adopt(lab, name)
  })

  test('a blank host joins in the layout of the others, and leaves again', async () => {
    const before = await processes(1, 2, 3)
    expect(await change(four)).toContain("add it to that tool's inventory")
    expect(await voters()).not.toContain('')
    expect(await layoutOn(4)).toBe(await layoutOn(1))

    expect(await change(leaving())).toContain("remove it from that tool's inventory")
    expect((await voters())[3]).toBe('')
    expect(await systemctl(4, 'show --value -p ActiveState,UnitFileState')).toBe('inactive\ndisabled\n')
    expect(await lab.on(4, `ls ${cluster.form.dataDir}; [ ! -e /srv/etcd/log ]`)).toMatch(
      /^member\.removed-\S+\n$/,
    )
    expect(await processes(1, 2, 3)).toEqual(before)
    await cluster.expectFilesUnchanged()
  })

  test('a member that lost its disk is replaced under the unit that would bootstrap', async () => {
    const [old, ...others] = await voters()
    const layout = await layoutOn(1)
    await loseDisk(1)
    await change()
    const [now, ...same] = await voters()
    expect(['', old]).not.toContain(now)
    expect(same).toEqual(others)
    expect(await layoutOn(1)).toBe(layout)
    await cluster.expectFilesUnchanged()
  })

  test.each(casesOf([[1, 2, 3], [2, 3], [3]], 0).map((hosts) => [hosts]))(
    'the stopped members %j are started as they are',
    async (hosts) => {
      const before = await voters()
      for (const host of hosts) await systemctl(host, 'stop')
      const { log, outputs } = await cluster.succeed('deploy')
      expect(log).toContain(`start ${hosts.length} stopped member`)
      expect(outputs).toMatchObject({ healthy: 'true', 'cluster-id': cluster.clusterId })
      expect(await voters()).toEqual(before)
      await cluster.expectFilesUnchanged()
    },
  )

  longTest('a host that was installed again gets its member back, with its name', async () => {
    const names = async () => (await cluster.etcdctl('member', 'list')).match(/started, [^,]+/g)?.sort()
    const before = await names()
    await loseDisk(3)
    await blankHosts(lab, [3])
    await change()
    expect(await names()).toEqual(before)
    expect(await layoutOn(3)).toBe(await layoutOn(2))
  })
})

longDescribe('members in containers', () => {
  for (const name of FORM_NAMES.filter((form) => !CHANGEABLE.includes(form))) {
    test(`are named if they are stopped, and none is added: ${name}`, async () => {
      await blankHosts(lab, [4])
      cluster = await adopt(lab, name)
      expect(await cluster.refusal('deploy', four)).toContain(
        'neither changes nor starts members in containers',
      )
      for (const hosts of [[3], [1, 2, 3]]) {
        await cluster.stop(hosts)
        const failure = await cluster.refusal('deploy')
        expect(failure).toMatch(/the (static pod|container) \S+ is stopped/)
      }
      for (const host of HOSTS)
        await lab.on(host, '! pgrep -x etcd && [ ! -e /etc/systemd/system/etcd.service ]')
      await cluster.start()
      await cluster.expectFilesUnchanged()
    })
  }
})
