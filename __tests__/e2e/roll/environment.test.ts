import { afterEach, describe, expect, test } from 'vitest'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import {
  cutOneWay,
  DROP_IN,
  dropIn,
  giveAll,
  linksUp,
  restoreOneWay,
  removeDropIns,
  takeFromAll,
} from './environment.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { resetHosts } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { passed } from '../support/shape.js'

const VERSION = '3.5.30'
const ALL_UP = 6
/** Nothing listens at this address. */
const PROXY = 'http://proxy-user:proxy-password@10.255.255.1:3128'

let cluster: RunningCluster
let roll = 0
/** The inputs that the members currently run with. */
let current: Readonly<Record<string, string>> = {}
/** Returns new inputs on each call, which need a restart of every member. */
const rolling = () => ({ 'etcd-args': `--snapshot-count=${10_000 + 100 * roll++}` })
/** A member that started before another one connects to it a moment later. */
const expectAllUp = (): Promise<void> => expect.poll(() => linksUp(cluster), { timeout: 30_000 }).toBe(ALL_UP)

shareUntilFailure(async () => {
  cluster = await runningCluster(3, VERSION)
  current = {}
  return () => cluster.leave()
})

describe('a host-wide proxy setting', () => {
  afterEach(() => takeFromAll(cluster))

  test('is not used between members after a rolling restart', async () => {
    await giveAll(cluster, cluster.hosts, `HTTPS_PROXY=${PROXY}`)
    current = rolling()
    passed(await cluster.go(VERSION, current))
    await expectAllUp()
    const environments = await cluster.onAll(
      'tr "\\0" "\\n" </proc/$(pidof etcd)/environ | grep -i proxy; true',
    )
    expect(environments).toEqual(['', '', ''])
  })

  test('is not used between members of a new cluster', { tags: ['long'] }, async () => {
    await resetHosts(cluster.lab)
    await giveAll(cluster, cluster.hosts, `https_proxy=${PROXY} ALL_PROXY=${PROXY}`)
    current = {}
    passed(await cluster.go(VERSION))
    await expectAllUp()
  })

  test('is reported and removed if it already cuts off running members', { tags: ['long'] }, async () => {
    const hosts = [1, 2]
    await giveAll(cluster, hosts, `HTTPS_PROXY=${PROXY}`)
    // Recreate a unit of an earlier release, which unsets no variables.
    for (const host of hosts) {
      await cluster.lab.on(
        host,
        'sed -i /^UnsetEnvironment/d /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl restart etcd',
      )
    }
    await expect.poll(() => linksUp(cluster), { timeout: 60_000 }).toBeLessThan(ALL_UP)
    const health = await cluster.go(VERSION, { ...current, operation: 'health' })
    passed(health)
    expect(health.warnings.join('\n')).toMatch(/no outgoing connection.* etcd-/)
    current = {}
    const repaired = await cluster.go(VERSION)
    passed(repaired)
    expect(repaired.log).toMatch(/HTTPS_PROXY=http:\/\/10\.255\.255\.1:3128.*no outgoing connection/)
    expect(repaired.log).not.toContain('proxy-password')
    await expectAllUp()
  })
})

const FOR_ALL_SERVICES = '/etc/systemd/system/service.d/test.conf'

/** Drop-ins with which etcd would not start as asked, and the finding that each one causes. */
const DROP_INS = [
  {
    name: 'a variable that conflicts with a flag',
    lines: 'Environment=ETCD_SNAPSHOT_COUNT=5',
    kind: 'variable-conflicts-with-flag',
    facts: ['ETCD_SNAPSHOT_COUNT=5', `${DROP_IN}, line 2`, '--snapshot-count'],
  },
  {
    name: 'a variable in a file that duplicates a flag',
    lines: 'EnvironmentFile=-/etc/default/etcd-test',
    kind: 'variable-conflicts-with-flag',
    facts: ['ETCD_CLIENT_CERT_AUTH=true', '/etc/default/etcd-test, line 1', '--client-cert-auth'],
  },
  {
    name: 'a variable for all services',
    lines: 'Environment="ETCD_NAME=x y"',
    path: FOR_ALL_SERVICES,
    kind: 'variable-conflicts-with-flag',
    facts: ['ETCD_NAME=x y', `${FOR_ALL_SERVICES}, line 2`],
  },
  {
    name: 'a config file',
    lines: 'Environment=ETCD_CONFIG_FILE=/etc/etcd.yml',
    kind: 'config-file-variable',
    facts: ['ETCD_CONFIG_FILE', '/etc/etcd.yml'],
  },
  {
    name: 'a missing environment file',
    lines: 'EnvironmentFile=/etc/default/gone',
    kind: 'environment-file-missing',
    facts: ['/etc/default/gone', `${DROP_IN}, line 2`],
  },
  {
    name: 'another command',
    lines: 'ExecStart=\\nExecStart=/opt/kube/bin/etcd --data-dir=/elsewhere',
    kind: 'drop-in-replaces-command',
    facts: [`${DROP_IN}, line 3`],
  },
]

describe("a user's systemd drop-in", () => {
  afterEach(() => removeDropIns(cluster, FOR_ALL_SERVICES))

  for (const { name, lines, path, kind, facts } of DROP_INS)
    test(
      `that sets ${name} blocks plan and deploy before any member is stopped`,
      longUnless(name === 'another command'),
      async () => {
        await cluster.lab.on(2, 'echo ETCD_CLIENT_CERT_AUTH=true >/etc/default/etcd-test')
        await dropIn(cluster, 2, lines, path)
        const before = await cluster.starts()
        const inputs = rolling()
        const planned = await cluster.go(VERSION, { ...inputs, operation: 'plan' })
        const deployed = failed(await cluster.go(VERSION, inputs))
        expect(findingsOf(planned)).toContainEqual(finding(kind, cluster.name(2), ...facts))
        expect(deployed.failure).toBe(planned.outputs['failure'])
        expect(deployed.outputs['changed']).toBe('false')
        expect(await cluster.starts()).toEqual(before)
        // If no restart is needed, the plan passes and warns about the next start.
        const unasked = await cluster.go(VERSION, { ...current, operation: 'plan' })
        expect(unasked.exitCode).toBe(0)
        expect(unasked.warnings.join('\n')).toContain(`${cluster.name(2)} would not come back`)
      },
    )

  test('that changes the raft timings of only one member causes a warning', async () => {
    await dropIn(cluster, 3, 'Environment=ETCD_HEARTBEAT_INTERVAL=250 ETCD_ELECTION_TIMEOUT=2500')
    await cluster.lab.on(3, 'systemctl restart etcd')
    const planned = await cluster.go(VERSION, { ...current, operation: 'plan' })
    expect(planned.exitCode).toBe(0)
    expect(reportOf(planned).plan?.kind).toBe('none')
    const warning = planned.warnings.find((text) => text.includes('ETCD_HEARTBEAT_INTERVAL'))
    for (const fact of [`${cluster.name(1)} without`, `${cluster.name(2)} without`, `${cluster.name(3)} 250`])
      expect(warning).toContain(fact)
    await removeDropIns(cluster)
    await cluster.lab.on(3, 'systemctl restart etcd')
  })
})

describe('a member that cannot open connections to another one', () => {
  test('fails its health check after the restart, and no other member is stopped', async () => {
    const leader = await cluster.leaderNow()
    const [first = 0, second = 0] = cluster.hosts.filter((host) => host !== leader)
    await cutOneWay(cluster, first, second)
    const before = await cluster.starts()
    try {
      const inputs = { ...rolling(), 'health-timeout': '12s' }
      const stopped = reportOf(failed(await cluster.go(VERSION, inputs))).failed
      expect(stopped?.why).toMatch(new RegExp(`no outgoing connection.* ${cluster.name(second)}`))
      const after = await cluster.starts()
      const [rolled = 0, ...others] = cluster.hosts.filter((host) => after[host - 1] !== before[host - 1])
      expect(others).toEqual([])
      // Leadership may have moved by the time that the run chose the order.
      expect((await cluster.leaderNow()) === leader ? [first] : cluster.hosts).toContain(rolled)
      expect(stopped?.where).toBe(cluster.name(rolled))
      expect(await cluster.versions()).toEqual([VERSION, VERSION, VERSION])
      const next = await cluster.go(VERSION, { ...inputs, operation: 'plan' })
      expect(findingsOf(next)).toContainEqual(finding('peer-link-missing', undefined, cluster.name(second)))
      expect(await cluster.starts()).toEqual(after)
    } finally {
      await restoreOneWay(cluster, first, second)
    }
    await expectAllUp()
    passed(await cluster.go(VERSION, rolling()))
    await cluster.expectClean()
  })
})
