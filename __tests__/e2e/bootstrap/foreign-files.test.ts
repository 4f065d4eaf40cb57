import { copyFile, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { makeToolCache, passed, succeeded } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const KIND = 'file-in-the-way'
const CA = '/etc/kubernetes/ssl/ca.pem'
const ETCDCTL = '/opt/kube/bin/etcdctl'
const PACKAGE_UNIT = '/usr/local/lib/systemd/system/etcd.service'

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
})
afterAll(() => cache?.remove())

const inputsFor = async (hosts: readonly number[], more: Texts = {}): Promise<Texts> => ({
  ...(await lab.inputs(hosts, VERSION)),
  'allow-even-members': 'true',
  'allow-downtime': 'true',
  soak: '0s',
  ...more,
})

const succeed = async (inputs: Texts): Promise<RunResult> => succeeded(await run(inputs, cache.options))

const put = (host: number, path: string, text: string, mode = '644'): Promise<string> =>
  lab.on(
    host,
    `umask 022; mkdir -p "$(dirname ${path})" && echo ${Buffer.from(text).toString('base64')} | base64 -d >${path} && chmod ${mode} ${path}`,
  )

const otherCa = async () => ({
  'ca-cert': await readFile(lab.ca.ecdsaCertFile, 'utf8'),
  'ca-key': await readFile(lab.ca.ecdsaKeyFile, 'utf8'),
})

const etcdctlOf = (version: string): string => `#!/bin/sh\necho 'etcdctl version: ${version}'\n`

/** Gives a host the CA file of a Kubernetes cluster, and an etcdctl of another release. */
const asKubernetesNode = async (host: number): Promise<void> => {
  await put(host, CA, (await otherCa())['ca-cert'])
  await put(host, ETCDCTL, etcdctlOf('3.3.1'), '755')
}

/** Changes if a file is replaced or written, or gets another owner or mode. */
const stateOf = (host: number, ...paths: readonly string[]): Promise<string> =>
  lab.on(host, `stat -c '%n %F %i %s %.9Z %a %U:%G' ${paths.join(' ')}`)

const advisedValues = (result: RunResult): Texts =>
  Object.assign({}, ...(reportOf(result).failed?.advice ?? []).map(({ set }) => set)) as Texts

const NODE_CONFLICTS = [finding(KIND, undefined, CA), finding(KIND, undefined, ETCDCTL, '3.3.1')]

test("a first deploy lists other programs' files, and leaves them alone with the advised inputs", async () => {
  await resetHosts(lab, [1])
  await asKubernetesNode(1)
  await put(1, PACKAGE_UNIT, '[Service]\nExecStart=/bin/true\n')
  onTestFinished(async () => void (await lab.on(1, `rm ${PACKAGE_UNIT}; systemctl daemon-reload`)))
  await lab.on(1, 'ln -s /mnt/keys/etcd-key.pem /etc/kubernetes/ssl/; systemctl daemon-reload')
  const theirs = [CA, ETCDCTL, PACKAGE_UNIT, '/etc/kubernetes/ssl/etcd-key.pem']
  const before = await stateOf(1, ...theirs)
  const inputs = await inputsFor([1])

  const refusal = await refused(lab, inputs, [1])
  expect(findingsOf(refusal)).toEqual([
    finding(KIND, undefined, CA),
    finding(KIND, undefined, 'etcd-key.pem', 'broken link'),
    finding(KIND, undefined, ETCDCTL, '3.3.1'),
    finding(KIND, undefined, 'etcd.service', 'would override'),
  ])
  expect(findingsOf(await run({ ...inputs, operation: 'plan' }))).toEqual(findingsOf(refusal))

  passed(await run({ ...inputs, ...advisedValues(refusal) }, cache.options))
  expect(await stateOf(1, ...theirs)).toBe(before)
})

test('a CA file and a tool that fit are shared, and outlast the cluster', async () => {
  await blankHosts(lab, [1])
  const inputs = await inputsFor([1])
  await put(1, CA, `# Kubernetes\r\n${inputs['ca-cert']!.replaceAll('\n', '\r\n')}`, '444')
  await copyFile(lab.mirror.archives[VERSION]!.file, `${lab.dir}/hosts/1/root/root/etcd.tar.gz`)
  await lab.on(
    1,
    "mkdir -p /opt/kube/bin && tar -xzf /root/etcd.tar.gz -C /opt/kube/bin --strip-components=1 --no-same-owner --wildcards '*/etcdctl'",
  )
  const before = await stateOf(1, CA, ETCDCTL)

  const deployed = await succeed(inputs)
  expect((await succeed(inputs)).outputs['changed']).toBe('false')
  await succeed({ ...inputs, operation: 'destroy', confirm: deployed.outputs['cluster-id']! })
  const withOtherCa = await refused(lab, { ...inputs, ...(await otherCa()), 'cluster-state': 'new' }, [1])
  expect(findingsOf(withOtherCa)).toEqual([finding(KIND, undefined, CA)])
  expect(await stateOf(1, CA, ETCDCTL)).toBe(before)
})

test(
  'a join and a restore refuse a Kubernetes node, and succeed as advised',
  { timeout: 600_000 },
  async () => {
    await resetHosts(lab, [1, 2, 3])
    await Promise.all([2, 3].map(asKubernetesNode))
    const theirFiles = () => Promise.all([2, 3].map((host) => stateOf(host, CA, ETCDCTL)))
    const before = await theirFiles()
    const clusterId = (await succeed(await inputsFor([1]))).outputs['cluster-id']!
    const directory = await mkdtemp(`${tmpdir()}/foreign-files-`)
    onTestFinished(() => rm(directory, { recursive: true }))
    const backup = await succeed(
      await inputsFor([1], { operation: 'backup', 'snapshot-download': directory }),
    )
    const restore = {
      operation: 'restore',
      'restore-from': `${directory}/${basename(backup.outputs['snapshot']!)}`,
    }

    const overCluster = failed(
      await run(await inputsFor([1, 2], { ...restore, confirm: clusterId }), cache.options),
    )
    expect(findingsOf(overCluster)).toEqual(NODE_CONFLICTS)
    expect(overCluster.failure).toContain('restore without this host')

    const join = await refused(lab, await inputsFor([1, 2]), [1, 2])
    expect(findingsOf(join)).toEqual(NODE_CONFLICTS)
    expect(reportOf(join).failed?.advice).toMatchObject([
      { onlyHosts: [lab.hosts[0]!.address], isFirst: true },
    ])
    await succeed(await inputsFor([1], advisedValues(join)))
    await succeed(await inputsFor([1, 2]))

    const clone = await inputsFor([3], restore)
    const toBlankHost = failed(await run(clone, cache.options))
    expect(findingsOf(toBlankHost)).toEqual(NODE_CONFLICTS)
    await succeed({ ...clone, ...advisedValues(toBlankHost) })
    expect(await theirFiles()).toEqual(before)
  },
)

test("a new cluster replaces a destroyed cluster's files, even with another CA", async () => {
  await resetHosts(lab, [1])
  const inputs = await inputsFor([1])
  const confirm = (await succeed(inputs)).outputs['cluster-id']!
  await succeed({ ...inputs, operation: 'destroy', confirm })
  const ca = await otherCa()
  await succeed({ ...inputs, ...ca, 'cluster-state': 'new' })
  expect((await lab.on(1, `cat ${CA}`)).trim()).toBe(ca['ca-cert'].trim())
})
