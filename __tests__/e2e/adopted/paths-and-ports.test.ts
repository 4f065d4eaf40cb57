import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { FORM_NAMES, type FormName, GUIDE_FORMS, type LaidOut, layOut } from '../../../lab/layouts/lay-out.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { longUnless } from '../../long.js'
import { kindsOf } from '../support/findings.js'
import { inShell } from '../support/in-shell.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { expectEveryDatabaseToShrink } from '../support/unused-space.js'

type Texts = Readonly<Record<string, string>>
const HOSTS = [1, 2, 3]

let lab: Lab
let login: Texts
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  const inputs = Object.entries(await lab.inputs(HOSTS, VERSION))
  login = Object.fromEntries(inputs.filter(([name]) => name === 'hosts' || name.startsWith('ssh-')))
})
afterAll(() => blankHosts(lab, HOSTS))

const onAll = (line: string) => Promise.all(HOSTS.map((host) => lab.on(host, line)))
const succeed = async (operation: string, more: Texts = {}): Promise<RunResult> => {
  const result = await run({ ...login, operation, ...more })
  expect([result.exitCode, result.outputs['failure']], shownLog(result)).toEqual([0, ''])
  return result
}
/** Returns the failure of a run that must end without waiting for the cluster. */
const refusal = async (operation: string, more: Texts = {}): Promise<string> => {
  const { exitCode, outputs, log } = await run({ ...login, operation, ...more })
  expect(exitCode, log).toBe(1)
  expect(log).not.toMatch(/waiting up to|unhealthy/)
  return outputs['failure'] ?? ''
}

/** Runs all three operations, and checks their results on the hosts. */
const operate = async (clusterId: string, etcdctl: LaidOut['etcdctl']): Promise<void> => {
  const processes = await onAll('pgrep -x etcd')
  const health = await succeed('health')
  expect(health.outputs).toMatchObject({ healthy: 'true', 'cluster-id': clusterId })
  expect(health.outputs['findings']).not.toMatch(/"(?:disk-full|restarts|boot|clock)"/)
  expect(shownLog(health)).not.toMatch(/not checked:.*(?:data files|disk space|frozen processes)/)
  expect(Number(health.outputs['certificate-days-left'])).toBeGreaterThan(300)
  expect(await inShell(login, 'echo typed | etcd-deploy etcdctl -- put key')).toMatchObject({
    code: 0,
    stdout: 'OK\n',
  })

  const revision = /"revision":(\d+)/.exec(await etcdctl('put', 'key', 'small', '-w', 'json'))?.[1] ?? ''
  const { outputs, log } = await succeed('backup', { 'snapshot-verify': 'restore' })
  expect(outputs).toMatchObject({ 'cluster-id': clusterId, 'snapshot-revision': revision })
  expect(log).toContain('had the same data')
  const kept = await onAll(
    `find /var/backups/etcd -mindepth 1 ! -name '.*.db.info' -printf '%m %u ' -exec sha256sum {} + 2>/dev/null; true`,
  )
  expect(kept.join('')).toBe(`600 root ${outputs['snapshot-sha256']}  ${outputs['snapshot']}\n`)
  expect(JSON.parse((await succeed('snapshots')).outputs['snapshots'] ?? '')).toMatchObject([
    { path: outputs['snapshot'], clusterId, revision, proven: true },
  ])

  await expectEveryDatabaseToShrink(etcdctl, async () => {
    const { report } = await succeed('defrag', { 'defrag-threshold': '40% 0MiB', soak: '0s' })
    expect(report).toMatchObject({ plan: { clusterId }, defragmented: [{}, {}, {}] })
  })
  expect(await onAll('pgrep -x etcd')).toEqual(processes)
}

/** Stops a unit on the first host when the test ends. */
const stopAtEnd = (unit: string): void =>
  onTestFinished(async () => void (await lab.on(1, `systemctl stop ${unit}`)))

/** Additional tests that apply to only one layout. */
const FURTHER: Partial<Record<FormName, (cluster: () => LaidOut) => void>> = {
  kubespray: (cluster) => {
    test('selects the events cluster if service-name is set to it', async () => {
      const { outputs } = await succeed('health', { 'service-name': 'etcd-events' })
      expect(outputs['cluster-id']).toBe(cluster().events?.clusterId)
    })
    test('a lock blocks only its own cluster', async () => {
      await lab.on(
        1,
        'mkdir -p -m 700 /run/etcd-deploy; systemd-run -q --unit=holder flock /run/etcd-deploy/etcd.lock sleep 600',
      )
      stopAtEnd('holder')
      expect(await refusal('backup')).toContain('another run is working')
      const { outputs } = await succeed('backup', { 'peer-port': '2382' })
      expect(outputs['cluster-id']).toBe(cluster().events?.clusterId)
    })
    test('ignores an etcd that a user started, whatever it advertises', async () => {
      const peer = `https://${lab.hosts[0]?.address}:2390`
      const etcd = `etcd --data-dir=/tmp/mine --initial-advertise-peer-urls=${peer} --initial-cluster=default=${peer} --listen-peer-urls=http://127.0.0.1:2390 --listen-client-urls=http://127.0.0.1:2389 --advertise-client-urls=http://127.0.0.1:2389`
      // Like a job of cron, it is inside a system service without being its main process.
      await lab.on(
        1,
        `systemd-run -q --unit=jobs --uid=nobody -E 'JOB=${etcd}' sh -c '$$JOB; true'
timeout 60 sh -c 'until [ -f /tmp/mine/member/snap/db ]; do sleep 0.1; done'`,
      )
      stopAtEnd('jobs')
      expect(await refusal('health', { 'peer-port': '2390' })).toContain('no etcd on the hosts matches')
    })
    test('refuses a backup if hosts omits a member', async () => {
      const hosts = lab.hosts[0]?.address ?? ''
      expect(await refusal('backup', { hosts })).toMatch(/etcd2 \(\S+\) is not in hosts/)
    })
    test('reports an etcdctl that is missing or that another user could replace', async () => {
      await lab.on(1, 'rm /usr/local/bin/etcdctl')
      await lab.on(2, 'chown nobody /usr/local/bin/etcdctl')
      await lab.on(3, 'chmod o+w /usr/local/bin')
      const failure = await refusal('health')
      expect(failure).toContain('there is no /usr/local/bin/etcdctl')
      expect(failure.match(/another user could replace/g)).toHaveLength(2)
    })
  },
  'static-pod': (cluster) => {
    test("runs the container's binaries without privileges on the host", async () => {
      const image = '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/1/fs'
      const tool = `${image}/usr/local/bin/etcdutl`
      await onAll(`{ echo /bin/sh; ldd /bin/sh | grep -o '/[^ ]*'; } | xargs cp -n -L --parents -t ${image}
mv ${tool} ${tool}.real; cat >${tool} <<'END'; chmod 755 ${tool}
#!/bin/sh
{ while read -r line; do echo "$line"; done </proc/self/status; [ . -ef .. ] && echo no parent; } >/tmp/rights
exec "$0.real" "$@"
END`)
      await succeed('backup')
      const rights = (await onAll(`cat ${image}/tmp/rights 2>/dev/null; true`)).join('')
      for (const line of [
        /^Uid:(\s65533){4}$/m,
        /^Groups:\s*$/m,
        /^CapPrm:\s0+$/m,
        /^NoNewPrivs:\s1$/m,
        /^no parent$/m,
      ])
        expect(rights).toMatch(line)
    })
    test('reports a stopped member, which does not prevent a backup', { tags: ['long'] }, async () => {
      await cluster().stop([1])
      await cluster().start([2, 3])
      const { failure } = failed(await run({ ...login, operation: 'health', 'health-timeout': '2s' }))
      expect(failure).toContain('/etc/kubernetes/manifests/etcd.yaml on cp-1 is stopped')
      await succeed('backup')
      expect(failed(await run({ ...login, operation: 'defrag' })).failure).toContain('cp-1')
    })
  },
}

const testForm = (name: FormName): void => {
  let cluster: LaidOut
  beforeAll(async () => {
    await blankHosts(lab, HOSTS)
    cluster = await layOut(lab, name, HOSTS)
  })

  test("health, backup and defrag need only hosts and a login, and leave the tool's files alone", async () => {
    const before = await cluster.fingerprint()
    await operate(cluster.clusterId, (...args) => cluster.etcdctl(...args))
    expect(await cluster.fingerprint()).toBe(before)
  })

  if (USUAL.includes(name))
    test('a deleted database file is reported, and health passes again after a defragmentation rewrites it', async () => {
      // kubespray runs a second etcd for events.
      const findPid = name === 'kubespray' ? 'systemctl show --value -p MainPID etcd' : 'pgrep -x etcd'
      const pid = (await lab.on(1, findPid)).trim()
      await lab.on(1, `rm "/proc/${pid}/root$(readlink /proc/${pid}/fd/* | grep '/member/snap/db$')"`)
      expect(kindsOf(await run({ ...login, operation: 'status' }))).toEqual(['data-missing'])
      await cluster.etcdctl('defrag', '--cluster')
      await succeed('health')
    })

  FURTHER[name]?.(() => cluster)

  test('reports that the cluster is stopped', async () => {
    await cluster.stop()
    expect(await refusal('plan-backup')).toContain(
      name === 'kubeasz' ? 'the deploy operation starts' : 'the cluster is stopped',
    )
  })
}

const USUAL: readonly FormName[] = ['kubespray', 'static-pod']

for (const name of FORM_NAMES.filter((form) => !(form in GUIDE_FORMS)))
  describe(`minimal inputs for a ${name} cluster`, longUnless(USUAL.includes(name)), () => testForm(name))

test('health, backup and defrag need only hosts and a login for a cluster with custom paths, ports, names and user', async () => {
  await blankHosts(lab, HOSTS)
  expect(await refusal('health')).toContain('no systemd service or container')
  const inputs = {
    ...(await lab.inputs(HOSTS, VERSION)),
    hosts: HOSTS.map((host) => `${lab.hosts[host - 1]?.address} name=store-${host}`).join('\n'),
    'bin-dir': '/opt/store/bin',
    'ca-dir': '/etc/store',
    'data-dir': '/srv/store',
    'service-name': 'store',
    'service-user': 'keeper',
    'client-port': '4379',
    'peer-port': '4380',
  }
  const deployed = await run(inputs)
  passed(deployed)
  const etcdctl = `cd /etc/store; /opt/store/bin/etcdctl --endpoints=https://${lab.hosts[0]?.address}:4379 --cacert=ca.pem --cert=etcd.pem --key=etcd-key.pem`
  await operate(deployed.outputs['cluster-id'] ?? '', (...args) => lab.on(1, `${etcdctl} ${args.join(' ')}`))
  expect(await lab.on(1, 'ls /run/etcd-deploy')).toBe('store.lock\n')
  expect((await succeed('plan-defrag')).log).toContain('store-2 is skipped')
  expect((await succeed('plan', inputs)).outputs['plan-kind']).toBe('none')
})
