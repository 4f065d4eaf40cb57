import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { type Fate, openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import { longUnless } from '../../long.js'
import { adopt, type Adopted, CHANGEABLE, UNIFORM } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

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

const layOut = async (name: FormName): Promise<void> => {
  await blankHosts(lab, [4])
  cluster = await adopt(lab, name)
}

const addressOf = (host: number): string => lab.hosts[host - 1]!.address
const leaving = (): Record<string, string> => ({ ...four, hosts: `${four['hosts']?.trimEnd()} leave` })
const pathsAndPortsOn = (host: number) => cluster.form.placesOn(host)
const systemctl = (host: number, words: string) =>
  lab.on(host, `systemctl ${words} ${pathsAndPortsOn(host).service}`)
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
  await lab.on(host, `rm -rf ${pathsAndPortsOn(host).dataDir} /srv/etcd/log`)
}

/** Deploys under writes, and checks that nothing is left to do. Returns the log. */
const change = async (inputs: Record<string, string> = {}): Promise<string> => {
  const { outputs, log } = await cluster.underWrites(() => cluster.succeed('deploy', inputs))
  expect(log).not.toContain('not in the plan that was shown')
  expect(outputs).toMatchObject({ healthy: 'true', changed: 'true', 'cluster-id': cluster.clusterId })
  const next = await cluster.succeed('plan', inputs)
  expect(next.outputs['plan-kind'], shownLog(next)).toBe('none')
  expect(next.log).not.toMatch(/were edited|hides later edits/)
  return log
}

/** Describes how a host runs its member, with the owners and modes of its files. */
const layoutOn = (host: number): Promise<string> =>
  lab.on(
    host,
    `systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles,User,Type,UnitFileState ${pathsAndPortsOn(host).service}
pid=$(systemctl show --value -p MainPID ${pathsAndPortsOn(host).service}); readlink /proc/$pid/exe
{ cat /proc/$pid/cmdline /proc/$pid/environ | tr '\\0' '\\n'; cat /etc/etcd/prod.yml 2>/dev/null; } | grep -v '^ETCDCTL_\\|etcd-key.pem' |
  grep -oE '/etc/[^ "]+' | while read -r file; do stat -c '%n %a %U:%G' $file \${file%/*}; done | sed -E 's/member-(node.|etcd[0-9]|etcd-[0-9.]*[0-9])/member/' | sort -u
stat -c '%a %U:%G' ${pathsAndPortsOn(host).dataDir}`,
  )

const testMembers = (name: FormName): void => {
  beforeAll(() => layOut(name))

  test('adds a blank host with the layout of the other members, and removes it again', async () => {
    const before = await processes(1, 2, 3)
    expect(await change(four)).toContain("to that tool's inventory")
    expect(await voters()).not.toContain('')
    expect(await layoutOn(4)).toBe(await layoutOn(1))
    if (name === 'kubespray') await lab.on(4, 'env $(grep ^ETCDCTL_ /etc/etcd.env) etcdctl endpoint health')

    expect(await change(leaving())).toContain("from that tool's inventory")
    expect((await voters())[3]).toBe('')
    expect(await systemctl(4, 'show --value -p ActiveState,UnitFileState')).toBe('inactive\ndisabled\n')
    expect(await lab.on(4, `ls ${pathsAndPortsOn(4).dataDir}; [ ! -e /srv/etcd/log ]`)).toMatch(
      /^member\.removed-\S+\n$/,
    )
    expect(await processes(1, 2, 3)).toEqual(before)
    await cluster.expectFilesUnchanged()
  })

  test('replaces a member that lost its disk, although its unit is configured to bootstrap', async () => {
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

  for (const hosts of [[1, 2, 3], [2, 3], [3]]) {
    test(
      `starts the stopped members ${hosts.join(', ')} without changing them`,
      longUnless(hosts.length === 3),
      async () => {
        const before = await voters()
        for (const host of hosts) await systemctl(host, 'stop')
        const { log, outputs } = await cluster.succeed('deploy')
        expect(log).toContain(`start ${hosts.length} stopped member`)
        expect(outputs).toMatchObject({ healthy: 'true', 'cluster-id': cluster.clusterId })
        expect(await voters()).toEqual(before)
        await cluster.expectFilesUnchanged()
      },
    )
  }

  test('replaces the member of a reinstalled host under the same name', { tags: ['long'] }, async () => {
    const names = async () => (await cluster.etcdctl('member', 'list')).match(/started, [^,]+/g)?.sort()
    const before = await names()
    await loseDisk(3)
    await blankHosts(lab, [3])
    await change()
    expect(await names()).toEqual(before)
    expect(await layoutOn(3)).toBe(await layoutOn(2))
  })
}

for (const name of CHANGEABLE)
  describe(`membership changes in an adopted ${name} cluster`, longUnless(name === 'config-file'), () =>
    testMembers(name),
  )

test('a member that was removed and added again by hand joins, and members get a log file', async () => {
  await layOut('kubespray')
  const [leader, , old] = await voters()
  await cluster.etcdctl('move-leader', leader!)
  const [, name, url] = new RegExp(`${old}, started, (\\S+), (\\S+),`).exec(
    await cluster.etcdctl('member', 'list'),
  )!
  // etcd changes its members only after they have been connected for five seconds.
  const patiently = (...args: string[]) =>
    vi.waitFor(() => cluster.etcdctl(`--endpoints=${cluster.clientUrls[0]}`, 'member', ...args), {
      timeout: 30_000,
      interval: 1000,
    })
  await patiently('remove', old!)
  await patiently('add', name!, `--peer-urls=${url}`)
  await systemctl(3, 'restart --no-block')

  await cluster.succeed('deploy')
  expect(['', old]).not.toContain((await voters())[2])
  expect(await lab.on(3, `ls ${pathsAndPortsOn(3).dataDir}`)).toMatch(/^member\nmember\.removed-\S+\n$/)

  for (const host of [1, 2, 3]) await lab.on(host, 'rm -rf /var/log/etcd')
  await change({ 'etcd-args': '--log-outputs=stderr,/var/log/etcd/etcd.log' })
  for (const host of [1, 2, 3]) await lab.on(host, 'test -s /var/log/etcd/etcd.log && rm -r /var/log/etcd')
  await cluster.expectFilesUnchanged()
}, 600_000)

describe('a deploy to members that run in containers', { tags: ['long'] }, () => {
  for (const name of UNIFORM.filter((form) => !CHANGEABLE.includes(form))) {
    test(`refuses to add a member, and reports stopped ones instead of starting them: ${name}`, async () => {
      await layOut(name)
      expect(findingsOf(await cluster.refusal('deploy', four))).toContainEqual(
        finding('changes-container', 'hosts'),
      )
      for (const hosts of [[3], [1, 2, 3]]) {
        await cluster.stop(hosts)
        expect(kindsOf(await cluster.refusal('deploy'))).toContain('container-stopped')
      }
      for (const host of HOSTS)
        await lab.on(host, '! pgrep -x etcd && [ ! -e /etc/systemd/system/etcd.service ]')
      await cluster.start()
      await cluster.expectFilesUnchanged()
    })
  }
})

/** Kills one run at each of these commands in turn, and then lets a run finish. */
const killAtEach = async (
  inputs: Record<string, string>,
  points: Record<string, Exclude<Fate, 'count'>>,
): Promise<void> => {
  const gates = await openGates(lab, HOSTS)
  try {
    await cluster.underWrites(async () => {
      for (const [command, fate] of Object.entries(points)) {
        const point = { command, turn: 1, act: killing({ fate }) }
        const { exitCode, log } = await disturbed(gates, { ...cluster.inputs, ...inputs }, point, {
          post: false,
        })
        expect([0, 1], `${command}\n${log}`).not.toContain(exitCode)
      }
      gates.decide(() => 'run')
    })
    await change(inputs)
    await cluster.expectFilesUnchanged()
  } finally {
    await gates.close()
  }
}

describe(
  'the next run finishes a membership change in an adopted cluster after the runner was killed',
  { tags: ['long'] },
  () => {
    const SET_ASIDE = 'rename the data directory of a removed member'
    const END_FIRST_START = 'remove zzz-etcd-deploy-join.conf'

    test('while a blank host joins and leaves', { timeout: 600_000 }, async () => {
      await layOut('config-file')
      await killAtEach(four, {
        'create node.crt': 'starve',
        'create etcd-prod.service': 'drop',
        'start etcd-prod': 'drop',
        [END_FIRST_START]: 'drop',
      })
      expect(await layoutOn(4)).toBe(await layoutOn(1))
      await killAtEach(leaving(), { [SET_ASIDE]: 'drop' })
    })

    test(
      'while replacing a member whose initial-cluster lists only itself',
      { timeout: 600_000 },
      async () => {
        await layOut('etcdadm')
        await loseDisk(1)
        await killAtEach({}, { [SET_ASIDE]: 'drop', 'start etcd': 'orphan', [END_FIRST_START]: 'orphan' })
        expect(await layoutOn(1)).toBe(await layoutOn(2))
      },
    )
  },
)

describe('other membership changes in an adopted cluster', { tags: ['long'] }, () => {
  test('a new member gets the release and settings of the drop-in', { timeout: 600_000 }, async () => {
    await layOut('kubespray')
    await cluster.succeed('deploy', { version: '3.5.30', 'etcd-args': '--snapshot-count=4321' })
    await loseDisk(3)
    await change({ ...four, hosts: [1, 2, 4].map(addressOf).join('\n'), prune: 'true' })
    const started = await lab.on(4, 'cd /proc/$(pgrep -x etcd); ./exe --version; cat cmdline')
    expect(started).toMatch(/Version: 3\.5\.30[^]*--snapshot-count=4321/)
    await cluster.events?.etcdctl('endpoint', 'health')
  })

  test('a member is replaced while systemd keeps starting it without data', async () => {
    await layOut('kubespray')
    await loseDisk(3)
    await lab.on(3, '! systemctl start etcd')
    await cluster.underWrites(() => cluster.succeed('deploy'))
    expect((await voters())[2]).not.toBe('')
    await cluster.expectFilesUnchanged()
  })

  test('one plan adds a member and then changes a setting', { timeout: 600_000 }, async () => {
    await layOut('by-hand')
    const inputs = { ...four, 'etcd-args': '--snapshot-count=4321' }
    const { outputs } = await cluster.succeed('plan', inputs)
    await change({ ...inputs, 'expect-plan': outputs['plan-digest'] ?? '' })
    for (const host of HOSTS) await lab.on(host, 'grep -q count=4321 /proc/$(pgrep -x etcd)/cmdline')
  })

  test(
    'refuses to bootstrap after quorum loss, and rebuilds with force-new-cluster',
    { timeout: 600_000 },
    async () => {
      await layOut('etcdadm')
      await cluster.etcdctl('put', 'key', 'kept')
      await cluster.stop([1, 3])
      for (const host of [1, 3]) await lab.on(host, 'rm -r /var/lib/etcd/member')
      expect(kindsOf(await cluster.refusal('deploy'))).toContain('option-bring-members-back')
      await cluster.succeed('deploy', {
        'force-new-cluster': `etcd-${addressOf(2)}`,
        confirm: cluster.clusterId,
      })
      expect((await voters()).slice(0, 3)).not.toContain('')
      expect(await cluster.etcdctl('get', 'key', '--print-value-only')).toBe('kept\n')
      await cluster.expectFilesUnchanged()
    },
  )

  test('refuses to move data, addresses or ports, and advises layout: own', async () => {
    await layOut('kubeasz')
    const moved = (host: number): string => `${addressOf(host)}0 ssh=root@${addressOf(host)}`
    for (const host of [1, 2, 3]) await lab.on(host, `ip address add ${addressOf(host)}0/24 dev eth0`)
    const moves: [kind: string, inputs: Record<string, string>][] = [
      ['needs-own-layout', { 'data-dir': '/srv/moved', 'move-data': 'true' }],
      ['adopted-without-unit', { hosts: [addressOf(1), addressOf(2), moved(3)].join('\n') }],
      ['adopted-at-other-urls', { hosts: [1, 2, 3].map(moved).join('\n') }],
      ['adopted-at-other-urls', { 'peer-port': '2480' }],
    ]
    for (const [kind, inputs] of moves) {
      expect
        .soft(findingsOf(await cluster.refusal('deploy', inputs)))
        .toContainEqual(finding(kind, undefined, 'layout', 'to own'))
    }
    await cluster.expectFilesUnchanged()
  })
})
