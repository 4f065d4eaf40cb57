import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const INSTALL = `tar -xzf /root/etcd.tar.gz -C /usr/local/bin --strip-components=1 --no-same-owner --wildcards '*/etcd' '*/etcdctl'`

/** Sets up an existing etcd with a config file, an unusual unit name and an unusual data directory. */
const byFile = (address: string, cluster: string): string => `mkdir -p /etc/etcd
cat >/etc/etcd/main.yml <<END
name: m-${address}
data-dir: /srv/kv/main
listen-peer-urls: http://${address}:2380
initial-advertise-peer-urls: http://${address}:2380
listen-client-urls: http://${address}:2379
advertise-client-urls: http://${address}:2379
initial-cluster: ${cluster}
END
cat >/etc/systemd/system/kv-main.service <<END
[Service]
Type=notify
ExecStart=/usr/local/bin/etcd --config-file /etc/etcd/main.yml
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload
systemctl enable -q kv-main
systemctl start --no-block kv-main`

/**
 * Like kubespray's events cluster: other ports and directories, and an environment file. One member is enough
 * here.
 */
const EVENTS = `cat >/etc/etcd-events.env <<END
ETCD_DATA_DIR=/var/lib/etcd-events
ETCD_NAME=events
ETCD_LISTEN_PEER_URLS=http://127.0.0.1:2382
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://127.0.0.1:2382
ETCD_INITIAL_CLUSTER=events=http://127.0.0.1:2382
ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:2383
ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:2383
END
cat >/etc/systemd/system/etcd-events.service <<END
[Service]
Type=notify
EnvironmentFile=-/etc/etcd-events.env
ExecStart=/usr/local/bin/etcd
END
systemctl daemon-reload
systemctl start etcd-events`

const POD = `mkdir -p /etc/kubernetes/manifests
cat >/etc/kubernetes/manifests/etcd.yaml <<END
spec:
  containers:
  - command:
    - etcd
    - --data-dir=/var/lib/etcd-pod
    - --listen-peer-urls=https://127.0.0.1:2380
END`

describe('existing etcd installations on the hosts', () => {
  let lab: Lab
  let inputs: Record<string, string>
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  const addressOf = (host: number): string => lab.hosts[host - 1]?.address ?? ''
  const nameOf = (host: number): string => `etcd-${addressOf(host)}`
  const all = (line: string): Promise<readonly string[]> =>
    Promise.all(HOSTS.map((host) => lab.on(host, line)))
  const sums = (dir: string) => all(`find ${dir} -type f | sort | xargs sha256sum`)
  /** Checks that plan and deploy refuse for the same reasons and change nothing. Returns the findings. */
  const refuse = async (asked: Readonly<Record<string, string>>) => {
    const plan = await run({ ...asked, operation: 'plan' }, cache.options)
    expect(plan.exitCode, shownLog(plan)).toBe(1)
    const result = await refused(lab, asked, HOSTS)
    const { failure } = result
    expect(plan.outputs['failure']).toBe(failure)
    expect(failure).toContain('nothing was changed')
    expect(failure).not.toMatch(/\b(?:stop|remove|delete|empty) (?:it|that|the)\b|member remove|move the/)
    return findingsOf(result)
  }
  const otherEtcd = (host: number, ...facts: readonly string[]) =>
    finding('other-etcd', nameOf(host), ...facts)
  const otherEtcdOnAll = (...facts: readonly string[]): unknown =>
    expect.arrayContaining(HOSTS.map((host) => otherEtcd(host, ...facts)))
  /** What a finding must mention about the existing cluster. */
  const KV_MAIN = ["this member's address", 'kv-main.service', '/srv/kv/main', '/etc/etcd/main.yml']

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    await blankHosts(lab)
    inputs = await lab.inputs(HOSTS, VERSION)
    await Promise.all(
      HOSTS.map((host) =>
        copyFile(
          lab.mirror.archives[VERSION]!.file,
          join(lab.dir, 'hosts', String(host), 'root/root/etcd.tar.gz'),
        ),
      ),
    )
    const cluster = HOSTS.map((host) => `m-${addressOf(host)}=http://${addressOf(host)}:2380`).join(',')
    await all(INSTALL)
    await Promise.all(HOSTS.map((host) => lab.on(host, byFile(addressOf(host), cluster))))
    await all('timeout 60 sh -c "until systemctl is-active -q kv-main; do sleep 0.2; done"')
  })
  afterAll(async () => {
    await cache?.remove()
    await blankHosts(lab)
  })

  test('adopts a plain HTTP cluster with another unit name and a config file, without changes', async () => {
    const result = await run({ ...inputs, version: '', 'archive-sha256': '', 'certificate-key': '' })
    expect([result.exitCode, result.outputs['changed']], shownLog(result)).toEqual([0, 'false'])
    expect(result.log).toContain('the network without TLS')
  })

  test('verifies a backup by restoring it, although the cluster has no certificates', async () => {
    const asked = { operation: 'backup', 'snapshot-verify': 'restore', version: '', 'archive-sha256': '' }
    const result = await run({ ...inputs, ...asked, 'ca-cert': '', 'ca-key': '', 'certificate-key': '' })
    onTestFinished(async () => void (await all('rm -rf /var/backups/etcd /var/lib/etcd-deploy')))
    expect(result.exitCode, shownLog(result)).toBe(0)
    expect(result.log).toContain('had the same data')
  })

  test('reports the existing cluster and leaves it running if service-name differs', async () => {
    expect(await refuse({ ...inputs, 'service-name': 'etcd' })).toEqual(
      otherEtcdOnAll(...KV_MAIN, 'leave it running'),
    )
    expect(await all('systemctl is-active kv-main')).toEqual(['active\n', 'active\n', 'active\n'])
  })

  test('finds a stopped cluster by its units, and keeps its data', async () => {
    await all('systemctl stop kv-main')
    const before = await sums('/srv/kv/main')
    const facts = [
      ...KV_MAIN,
      'inactive',
      "a member's data",
      'keep its data',
      'systemctl start kv-main.service',
    ]
    expect(await refuse({ ...inputs, 'service-name': 'etcd' })).toEqual(otherEtcdOnAll(...facts))
    expect(await sums('/srv/kv/main')).toEqual(before)
  })

  describe('after the units of the existing cluster were removed', () => {
    beforeAll(async () => {
      await all(
        'systemctl disable -q --now kv-main; rm /etc/systemd/system/kv-main.service; systemctl daemon-reload',
      )
      await all('rm /etc/etcd/main.yml')
    })

    test('finds leftover data in a common directory on a single host', async () => {
      await lab.on(2, 'mkdir -p /data && cp -a /srv/kv/main /data/etcd')
      onTestFinished(async () => void (await lab.on(2, 'rm -r /data/etcd')))
      const findings = await refuse(inputs)
      expect(findings).toContainEqual(otherEtcd(2, '/data/etcd', 'keep its data'))
      expect(findings).toContainEqual(finding('no-data', nameOf(1), '/var/lib/etcd', 'no action'))
    })

    test('finds a static pod, whether or not its container runs', async () => {
      await lab.on(3, POD)
      const remove =
        'systemctl stop cri-containerd-abc.scope; rm -rf /etc/kubernetes/manifests /var/lib/etcd-pod'
      onTestFinished(async () => void (await lab.on(3, remove)))
      expect(await refuse(inputs)).toContainEqual(
        otherEtcd(3, 'static pod', '/etc/kubernetes/manifests/etcd.yaml'),
      )
      await lab.on(
        3,
        'systemd-run --quiet --unit=cri-containerd-abc --scope --slice=kubepods-pod1.slice /usr/local/bin/etcd --data-dir=/var/lib/etcd-pod ' +
          '--listen-peer-urls=https://127.0.0.1:2380 --peer-auto-tls >/dev/null 2>&1 & ' +
          'timeout 30 sh -c "until pgrep -x etcd; do sleep 0.1; done"',
      )
      expect(await refuse(inputs)).toContainEqual(
        otherEtcd(3, 'kubepods/cri-containerd-abc.scope', '/var/lib/etcd-pod', 'leave it running'),
      )
    })

    describe('with a new cluster created next to an events cluster', () => {
      const eventsPids = () => all('systemctl show -P MainPID etcd-events')
      let pids: readonly string[]
      let first: RunResult
      beforeAll(async () => {
        await all(EVENTS)
        pids = await eventsPids()
        first = await run(inputs, cache.options)
        passed(first)
      })

      test('reports the events cluster without restarting it, and a second deploy changes nothing', async () => {
        for (const host of HOSTS) {
          expect(shownLog(first)).toMatch(
            new RegExp(`${nameOf(host)}: also on this host: etcd-events.service .*/var/lib/etcd-events`),
          )
        }
        const again = await run(inputs, cache.options)
        passed(again)
        expect(again.outputs['changed']).toBe('false')
        expect(again.log).toContain('also on this host: etcd-events.service')
        expect(await eventsPids()).toEqual(pids)
      })

      test('refuses a changed data-dir, and reports the directory in use', async () => {
        const mistaken = { ...inputs, 'data-dir': '/data/etcd' }
        const remedy = 'set data-dir to /var/lib/etcd'
        const running = await refuse(mistaken)
        for (const host of HOSTS)
          expect(running).toContainEqual(
            finding('identity-flag-differs', nameOf(host), '/data/etcd', remedy, 'move-data'),
          )
        await all('systemctl stop etcd')
        expect(await refuse(mistaken)).toContainEqual(otherEtcd(1, remedy))
      })

      test('refuses another service-name for a stopped cluster, and reports the right one', async () => {
        await all('systemctl stop etcd')
        const remedy = 'set service-name to etcd, data-dir to /var/lib/etcd'
        expect(await refuse({ ...inputs, 'service-name': 'kv', 'data-dir': '/data/etcd' })).toEqual(
          otherEtcdOnAll('/data/etcd', 'etcd.service', remedy),
        )
      })
    })
  })
})
