import { copyFile, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { outsideClient } from '../support/running-cluster.js'
import { documentUnit, unitText } from '../support/document.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, OLD, VERSION } from '../support/lab.js'
import { sharedCertificate } from '../support/openssl.js'
import { refused } from '../support/refusal.js'
import { makeToolCache, passed, runningArgv, settled, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'
import { readBack, startWriter } from '../support/writers.js'

const HOSTS = [1, 2, 3]
const PKI = '/etc/kubernetes/ssl'

const START = `mkdir -p /opt/kube/bin
tar -xzf /root/etcd.tar.gz -C /opt/kube/bin --strip-components=1 --no-same-owner --wildcards '*/etcd' '*/etcdctl'
install -d -m 0700 /var/lib/etcd
systemctl daemon-reload
systemctl enable -q etcd
systemctl start --no-block etcd`

/**
 * Recreates what kubeasz's playbook leaves: its exact unit, one shared certificate, and a world-readable key.
 */
const asThePlaybook = async (lab: Lab, version: string): Promise<void> => {
  const addresses = lab.hosts.slice(0, 3).map(({ address }) => address)
  const cluster = addresses.map((address) => `etcd-${address}=https://${address}:2380`).join(',')
  const { certificate, key } = await sharedCertificate(lab, [...addresses, '127.0.0.1'])
  await blankHosts(lab, HOSTS)
  await Promise.all(
    HOSTS.map(async (host) => {
      const root = join(lab.dir, 'hosts', String(host), 'root')
      await mkdir(join(root, PKI), { recursive: true })
      await copyFile(lab.ca.certFile, join(root, PKI, 'ca.pem'))
      await writeFile(join(root, PKI, 'etcd.pem'), certificate)
      await writeFile(join(root, PKI, 'etcd-key.pem'), key)
      await writeFile(
        join(root, 'etc/systemd/system/etcd.service'),
        unitText(documentUnit(addresses[host - 1]!, cluster)),
      )
      await copyFile(lab.mirror.archives[version]!.file, join(root, 'root/etcd.tar.gz'))
      await lab.on(host, START)
    }),
  )
  const ready = 'timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.2; done"'
  await Promise.all(HOSTS.map((host) => lab.on(host, ready)))
}

/** The inputs with which workflows took a cluster over before there was `layout: own`. */
describe("taking over a cluster that kubeasz's playbook created", () => {
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  let inputs: Record<string, string>
  let plan: RunResult
  let clusterId: string
  let unplanned: readonly string[]

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    await asThePlaybook(lab, OLD)
    inputs = {
      ...(await lab.inputs(HOSTS, OLD)),
      'certificate-mode': 'shared',
      'local-http-listener': 'true',
      'service-user': 'root',
      hardening: 'false',
      soak: '0s',
    }
    unplanned = await hostState(lab, HOSTS)
    plan = await run({ ...inputs, 'ca-key': '', operation: 'plan' }, cache.options)
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    clusterId = reportOf(plan).plan?.clusterId ?? 'not told'
  })
  afterAll(() => cache?.remove())

  test('the plan lists the differences and changes nothing', async () => {
    expect(reportOf(plan).plan?.stages.find(({ kind }) => kind === 'roll')?.items).toHaveLength(3)
    // A difference that all hosts share is printed once.
    expect(plan.log.split(`all 3 hosts: ${PKI}/etcd-key.pem has mode 0644`)).toHaveLength(2)
    for (const difference of [
      'AssertPathExists: (none) -> /var/lib/etcd/member/wal',
      'TimeoutStartSec: (none) -> infinity',
      'UnsetEnvironment: (none) -> ',
      '--client-cert-auth: (none) -> true',
      '--peer-client-cert-auth: (none) -> true',
      '--listen-metrics-urls: (none) -> http://127.0.0.1:2381',
    ])
      expect(plan.log).toContain(difference)
    expect(await hostState(lab, HOSTS)).toEqual(unplanned)
  })

  test('refuses to change service-user for existing data', async () => {
    const result = await refused(lab, { ...inputs, 'service-user': 'etcd' }, HOSTS)
    expect(findingsOf(result)).toContainEqual(
      finding('service-user-differs', undefined, 'service-user to root'),
    )
  })

  test('a deploy without ca-key changes nothing', async () => {
    expect((await refused(lab, { ...inputs, 'ca-key': '' }, HOSTS)).failure).toContain('ca-key is empty')
  })

  test('deploy applies the plan without losing a write, and the next plan is empty', async () => {
    const addresses = lab.hosts.slice(0, 3).map(({ address }) => address)
    const client = await outsideClient(lab)
    // On a busy machine, a slow answer does not mean that a member is down.
    const writer = startWriter({
      prefix: 'taken over/',
      addresses,
      tls: client,
      everyMs: 25,
      answerMs: 2000,
    })
    const asPlanned = { ...inputs, 'expect-plan': plan.outputs['plan-digest'] ?? '' }
    const [ended] = await Promise.allSettled([run(asPlanned, cache.options)])
    const { acknowledged, failed } = await writer.stop()
    if (ended.status === 'rejected') throw ended.reason
    const deployed = ended.value
    expect(failed, shownLog(deployed)).toEqual([])
    expect(acknowledged.length).toBeGreaterThan(20)
    for (const address of addresses) {
      const has = await readBack(address, client, 'taken over/')
      expect(acknowledged.filter(({ key, value }) => has.get(key)?.value !== value)).toEqual([])
    }
    passed(deployed)
    expect(deployed.outputs).toMatchObject({ changed: 'true', 'cluster-id': clusterId })
    await settled({ lab, hosts: HOSTS, inputs, options: cache.options }, await hostState(lab, HOSTS))
  })

  describe('after the takeover', { tags: ['long'] }, () => {
    beforeAll(async () => passed(await run(inputs, cache.options)))

    test('switches to per-member certificates without a restart', async () => {
      const pids = await Promise.all(HOSTS.map((host) => lab.on(host, 'pidof etcd')))
      passed(await run({ ...inputs, 'certificate-mode': 'per-member' }, cache.options))
      const pems = await Promise.all(HOSTS.map((host) => lab.on(host, `cat ${PKI}/etcd.pem`)))
      expect(new Set(pems).size).toBe(3)
      expect(await Promise.all(HOSTS.map((host) => lab.on(host, 'pidof etcd')))).toEqual(pids)
    })

    test('applies hardening and an upgrade in a rolling restart', async () => {
      const safe = {
        ...(await lab.inputs(HOSTS, VERSION)),
        hardening: 'true',
        'local-http-listener': 'false',
        soak: '0s',
      }
      const result = await run(safe, cache.options)
      passed(result)
      expect(result.outputs).toMatchObject({ version: VERSION, 'cluster-id': clusterId })
      for (const host of HOSTS)
        expect((await runningArgv(lab, host)).join(' ')).not.toContain('http://127.0.0.1:2379')
      await settled({ lab, hosts: HOSTS, inputs: safe, options: cache.options }, await hostState(lab, HOSTS))
    })
  })
})
