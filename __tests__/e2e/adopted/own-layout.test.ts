import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { FAILS_AT_START } from '../../../lab/start-failure.js'
import { longUnless } from '../../long.js'
import { adopt, type Adopted, CHANGEABLE, underWrites } from '../support/adopted.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, newestIn } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const OWN = { layout: 'own' }
const MINUTES = 600_000

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const onAll = (line: string) => Promise.all(HOSTS.map(async (host) => (await lab.on(host, line)).trim()))
const thrice = (text: string) => HOSTS.map(() => text)
const pid = (service = 'etcd') => `$(systemctl show -p MainPID --value ${service})`
const runsAs = (service?: string) =>
  onAll(`ps -o user=,args= -p ${pid(service)} | tr -s ' ' | cut -d ' ' -f 1,2`)

/** Returns the settings that each member logged at its last start, except those that depend on the layout. */
const settings = async (service?: string) =>
  (await onAll(`journalctl -o cat _PID=${pid(service)} | grep -F 'starting an etcd server'`)).map((line) =>
    // etcd's default mode is empty only with a config file. Without a retention it has no effect.
    Object.entries(
      JSON.parse(line.replace(/""(?=,"auto-compaction-retention":"0s")/, '"periodic"')) as object,
    ).filter(
      ([name]) =>
        !/^(ts|caller|go-.*|git-sha|member-initialized|initial-cluster.*|listen-metrics-urls)$/.test(name),
    ),
  )

const expectEmptyPlan = async (cluster: Adopted, more: Record<string, string> = {}): Promise<void> =>
  expect((await cluster.succeed('plan', more)).outputs['plan-kind']).toBe('none')

for (const name of CHANGEABLE) {
  test(
    `layout: own converts a ${name} cluster and keeps its settings`,
    { ...longUnless(name === 'kubespray'), timeout: MINUTES },
    async () => {
      const cluster = await adopt(lab, name)
      const { service } = cluster.form.placesOn(1)
      const kept = () =>
        Promise.all([
          settings(service),
          cluster.etcdctl('member', 'list'),
          onAll(`echo ${pid('etcd-events')}`),
        ])
      const before = await kept()
      const digest = (await cluster.succeed('plan', OWN)).outputs['plan-digest']!
      await cluster.expectFilesUnchanged()

      const { log, summary, outputs } = await cluster.underWrites(() =>
        cluster.succeed('deploy', { ...OWN, 'expect-plan': digest }),
      )
      expect(outputs).toMatchObject({ changed: 'true', healthy: 'true', 'cluster-id': cluster.clusterId })
      expect(log.match(/9\.\d UNSAFE before, 1\.\d OK after/g)).toHaveLength(3)
      expect(summary).toMatch(/9\\?\.\d UNSAFE \| 1\\?\.\d OK/)
      expect(await runsAs(service)).toEqual(thrice('etcd /opt/kube/bin/etcd'))
      expect(await kept()).toEqual(before)
      await Promise.all([expectEmptyPlan(cluster), expectEmptyPlan(cluster, OWN), cluster.succeed('backup')])
      if (name === 'debian') {
        expect(await onAll('systemctl start etcd2; pgrep -cx etcd')).toEqual(thrice('1'))
        const renamed = await cluster.refusal('plan', { 'service-name': 'other' })
        expect(kindsOf(renamed)).toContain('unit-would-come-back')
      }
      if (name === 'kubespray')
        expect(await lab.on(1, 'openssl x509 -noout -text -in /etc/kubernetes/ssl/etcd.pem')).toContain(
          'DNS:etcd.kube-system.svc',
        )
    },
  )
}

test('layout: own converts an adopted cluster that has a stopped member', { timeout: MINUTES }, async () => {
  const cluster = await adopt(lab, 'etcdadm')
  await cluster.stop([3])
  const { outputs } = await cluster.succeed('deploy', OWN)
  expect(outputs).toMatchObject({ healthy: 'true', 'cluster-id': cluster.clusterId })
  expect(await runsAs()).toEqual(thrice('etcd /opt/kube/bin/etcd'))
})

test(
  "layout: own converts both of kubespray's clusters, and upgrades one with its inherited flags",
  { tags: ['long'], timeout: MINUTES },
  async () => {
    const cluster = await adopt(lab, 'kubespray')
    const events = { 'peer-port': '2382' }
    await underWrites({ ...cluster, ...cluster.events }, () =>
      cluster.underWrites(async () => {
        await cluster.succeed('deploy', { ...OWN, ...events })
        const pids = await onAll(`echo ${pid('etcd-events')}`)
        await cluster.succeed('deploy', { ...OWN, version: newestIn(lab) })
        expect(await onAll(`echo ${pid('etcd-events')}`)).toEqual(pids)
      }),
    )
    expect(await runsAs('etcd-events')).toEqual(thrice('etcd /opt/etcd-deploy/etcd-events/bin/etcd'))
    expect(await runsAs()).toEqual(thrice('etcd /opt/kube/bin/etcd'))
    for (const more of [{}, events, { 'service-name': 'etcd-events' }]) await expectEmptyPlan(cluster, more)
  },
)

test(
  'layout: own rolls back the unit, drop-in and data owner if etcd fails to start, and resumes after a kill',
  { tags: ['long'], timeout: MINUTES },
  async () => {
    const cluster = await adopt(lab, 'etcdadm')
    await cluster.succeed('deploy', { 'etcd-args': '--snapshot-count=12345' })
    const state = () => onAll('systemctl cat etcd; find /var/lib/etcd ! -user root')
    const before = await state()
    await cluster.underWrites(async () => {
      const refusal = await cluster.refusal('deploy', {
        ...OWN,
        ...FAILS_AT_START,
      })
      expect(reportOf(refusal).roll?.reverted).toBeDefined()
      expect(await state()).toEqual(before)
      expect(await runsAs()).toEqual(thrice('root /opt/bin/etcd'))
      await cluster.expectFilesUnchanged()

      const gates = await openGates(lab, HOSTS)
      for (const fate of ['drop', 'orphan'] as const) {
        const act = killing({ fate })
        const killed = await disturbed(
          gates,
          { ...cluster.inputs, ...OWN },
          { command: 'restart etcd', turn: 1, act },
          {},
        )
        expect(killed.exitCode, shownLog(killed)).toBeNull()
      }
      await cluster.succeed('deploy', OWN)
      await expectEmptyPlan(cluster)
      await gates.close()
    })
    expect(await onAll('systemctl cat etcd | grep -c -e "^# /" -e snapshot-count=12345')).toEqual(thrice('2'))
  },
)

for (const name of ['debian', 'config-file'] as const) {
  test(
    `after layout: own, the directories of ${name} work for a replacement and a restore, and can be moved`,
    { tags: ['long'], timeout: MINUTES },
    async () => {
      const cluster = await adopt(lab, name)
      await cluster.succeed('deploy', OWN)
      const { service } = cluster.form.placesOn(1)
      const before = await settings(service)
      await blankHosts(lab, [3])
      await cluster.succeed('deploy')
      expect(await settings(service)).toEqual(before)
      await cluster.succeed('backup')
      await cluster.succeed('restore', { 'restore-from': 'latest', confirm: cluster.clusterId })
      await cluster.underWrites(() =>
        cluster.succeed('deploy', { 'data-dir': '/srv/moved', 'wal-dir': 'none', 'move-data': 'true' }),
      )
      expect(await onAll('ls /srv/moved/member')).toEqual(thrice('snap\nwal'))
      await expectEmptyPlan(cluster)
    },
  )
}

test(
  "a destroyed cluster is restored with layout: own, although its unit overrode a package's unit",
  { tags: ['long'], timeout: MINUTES },
  async () => {
    const cluster = await adopt(lab, 'debian')
    await cluster.succeed('deploy', OWN)
    await cluster.succeed('backup')
    const before = await settings()
    await cluster.succeed('destroy', { confirm: cluster.clusterId })
    await cluster.succeed('restore', { 'restore-from': 'latest' })
    expect(await runsAs()).toEqual(thrice('etcd /opt/kube/bin/etcd'))
    expect(await settings()).toEqual(before)
    await expectEmptyPlan(cluster, OWN)
  },
)

test(
  'after layout: own, members keep the names that kubespray gave them, also for force-new-cluster after a member has left',
  { timeout: MINUTES },
  async () => {
    const cluster = await adopt(lab, 'kubespray')
    const two = {
      hosts: `${cluster.inputs['hosts']?.trimEnd()} leave`,
      'allow-even-members': 'true',
      'allow-downtime': 'true',
    }
    await cluster.succeed('deploy', two)
    const renamed = await cluster.refusal('plan', { ...two, ...OWN, 'service-name': 'other' })
    expect(kindsOf(renamed)).toContain('layout-with-other-name')
    await cluster.succeed('deploy', { ...two, ...OWN })
    await lab.on(2, 'systemctl stop etcd && rm -r /var/lib/etcd/member')
    const { failure } = await cluster.refusal('deploy', two)
    expect(failure).toContain(`deploy with force-new-cluster: etcd1 and confirm: ${cluster.clusterId}`)
    await cluster.succeed('deploy', { ...two, 'force-new-cluster': 'etcd1', confirm: cluster.clusterId })
    await expectEmptyPlan(cluster, two)
  },
)

test('CA rotation does not change the CA file of Kubernetes', { timeout: MINUTES }, async () => {
  const cluster = await adopt(lab, 'kubeasz')
  await lab.on(2, 'touch /etc/kubernetes/ssl/kubelet.pem')
  const before = await onAll('cat /etc/kubernetes/ssl/ca.pem')
  await cluster.succeed('deploy', OWN)
  const newCa = {
    'ca-cert': await readFile(lab.ca.ecdsaCertFile, 'utf8'),
    'ca-key': await readFile(lab.ca.ecdsaKeyFile, 'utf8'),
  }
  const refused = await cluster.refusal('deploy', newCa)
  expect(kindsOf(refused)).toEqual(['ca-file-shared'])

  const caDir = /such as (\S+);/.exec(refused.failure)![1]!
  await cluster.succeed('deploy', { 'ca-dir': caDir })
  await cluster.succeed('deploy', newCa)
  expect(await onAll(`grep -c BEGIN ${caDir}/ca.pem`)).toEqual(thrice('2'))
  expect(await onAll('cat /etc/kubernetes/ssl/ca.pem')).toEqual(before)
})
