/** Runs every operation on the layouts that packages, guides and database installers create. */
import { mkdtemp } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { labAuthority, SERVER_AND_CLIENT } from '../../../lab/layouts/authority.js'
import { memberNames, quote } from '../../../lab/layouts/form.js'
import { type FormName, FORMS } from '../../../lab/layouts/lay-out.js'
import { run } from '../../../lab/runner.js'
import { longUnless } from '../../long.js'
import { adopt, type Adopted, hostLines } from '../support/adopted.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { initFor } from '../support/init.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const HOSTS = [1, 2, 3, 4]
const NO_CA = { 'ca-cert': '', 'ca-key': '' }

let lab: Lab
let cluster: Adopted
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const init = (hosts = cluster.inputs['hosts']) => initFor(lab, hosts)

/** Deploys, under writes unless the only member restarts, and checks that nothing is left to do. */
const change = async (inputs: Texts): Promise<void> => {
  const { outputs, log } = await (cluster.form.isSingle
    ? cluster.succeed('deploy', { ...inputs, 'allow-downtime': 'true' })
    : cluster.underWrites(() => cluster.succeed('deploy', inputs)))
  expect(log).not.toContain('not in the plan that was shown')
  expect(outputs).toMatchObject({ healthy: 'true', changed: 'true' })
  const next = await cluster.succeed('plan', inputs)
  expect(next.outputs['plan-kind'], shownLog(next)).toBe('none')
  expect(next.log).not.toMatch(/were edited|hides later edits/)
  await cluster.expectFilesUnchanged()
}

const testForm = (name: FormName): void => {
  const { tls, isSingle, advertisesNames } = FORMS[name]
  const members = isSingle ? [1] : [1, 2, 3]
  beforeAll(async () => {
    await blankHosts(lab, HOSTS)
    cluster = await adopt(lab, name)
  })

  test('the first plan is empty, the first deploy changes nothing, and health passes', async () => {
    const { outputs, warnings } = await cluster.succeed('plan')
    expect(outputs['plan-kind']).toBe('none')
    const same = { healthy: 'true', 'cluster-id': cluster.clusterId }
    expect((await cluster.succeed('deploy')).outputs).toMatchObject({ ...same, changed: 'false' })
    const health = await cluster.succeed('health', NO_CA)
    expect(health.outputs).toMatchObject(same)
    for (const said of [warnings, reportOf(health).verdict?.notes ?? []]) {
      expect(said.join().includes('layout: own')).toBe(tls === undefined)
      expect(said.join()).not.toMatch(/local-http-listener|remove it where it is set/)
    }
    await cluster.expectFilesUnchanged()
  })

  test('init writes a workflow with an empty plan, and mentions CA secrets only if the cluster has a CA', async () => {
    const { stdout, steps, workflow } = await init()
    expect(stdout).toContain('its plan is empty')
    for (const text of [steps, workflow]) expect(/CA_CERT|CA_KEY/.test(text)).toBe(tls === undefined)
  })

  if (tls !== undefined && !isSingle) {
    test('refuses layout: own because the cluster has no CA', async () => {
      const refusal = await cluster.refusal('plan', { layout: 'own', 'ca-cert': cluster.ca.certificate })
      expect(new Set(kindsOf(refusal))).toEqual(
        new Set([tls === 'auto' ? 'layout-without-ca' : 'layout-with-plain-http']),
      )
    })
  }

  if (advertisesNames) {
    test('accepts the addresses of advertised host names in hosts, and lists the names for other addresses', async () => {
      const { hosts = '' } = await lab.inputs(members, VERSION)
      expect((await cluster.succeed('plan', { hosts })).outputs['plan-kind']).toBe('none')
      await cluster.succeed('health', { hosts })
      expect((await init(hosts)).stdout).toContain('its plan is empty')
      const others = lab.hosts.slice(0, 3).map(({ address, address6 }) => `${address6} ssh=${address}`)
      const { failure } = await cluster.refusal('plan', { hosts: others.join('\n') })
      expect(failure).toContain('list the addresses that the members advertise in hosts')
      expect(failure).toContain(`etcd.service at http://${lab.hosts[0]?.name}:2380`)
    })
  }

  if (tls === 'auto') {
    test('health warns about an expiring auto-TLS certificate, and explains how to regenerate it', async () => {
      const restart = async (script: string) => {
        await cluster.stop([2])
        await lab.on(2, script)
        await cluster.start([2])
        return (await cluster.succeed('health')).warnings.join('\n')
      }
      const authority = await labAuthority(lab, await mkdtemp(join(lab.dir, 'expiring-')))
      const { certificate, key } = await authority.issue(
        'old',
        '/O=etcd',
        SERVER_AND_CLIENT,
        memberNames(lab.hosts[1]!),
        10,
      )
      const dir = '/var/lib/etcd/fixtures'
      const warnings = await restart(
        `echo ${quote(certificate)} >${dir}/client/cert.pem; echo ${quote(key)} >${dir}/client/key.pem`,
      )
      expect(warnings).toMatch(new RegExp(`expires in (9|10) days.* delete ${dir} `))
      expect((await cluster.succeed('deploy', NO_CA)).warnings.join('\n')).toContain(` delete ${dir} `)
      expect(await restart(`rm -r ${dir}`)).not.toContain('expires')
    })
  }

  test('a backup is restored', async () => {
    await cluster.etcdctl('put', 'state', 'saved')
    const { snapshot = '' } = (await cluster.succeed('backup', NO_CA)).outputs
    await cluster.etcdctl('put', 'state', 'later')
    await cluster.succeed('restore', { 'restore-from': snapshot, confirm: cluster.clusterId })
    expect(await cluster.etcdctl('get', 'state', '--print-value-only')).toBe('saved\n')
    await cluster.expectFilesUnchanged()
  })

  test('upgrades etcd', async () => {
    await change({ version: VERSION })
    const status = await cluster.etcdctl('endpoint', 'status')
    expect(status.split(`, ${VERSION},`)).toHaveLength(members.length + 1)
  })

  test('changes a setting', async () => {
    await change({ 'etcd-args': '--snapshot-count=7777' })
    for (const host of members)
      expect(await lab.on(host, 'journalctl -u etcd -o cat | grep -c snapshot-count.:7777')).not.toBe('0\n')
  })

  test('adds members', async () => {
    const hosts = isSingle ? [1, 2, 3] : HOSTS
    const { 'ssh-known-hosts': known = '' } = await lab.inputs(hosts, VERSION)
    const grown = {
      hosts: hostLines(lab, name, hosts),
      'ssh-known-hosts': known,
      'allow-even-members': 'true',
    }
    if (isSingle) expect(kindsOf(await cluster.refusal('plan', grown))).toEqual(['downtime-not-allowed'])
    await change(grown)
    await cluster.succeed('health', grown)
    expect((await cluster.etcdctl('member', 'list')).match(/, started, .*false$/gm)).toHaveLength(
      hosts.length,
    )
  })
}

const FORMS_TESTED: readonly FormName[] = ['plain-http', 'autobase', 'auto-tls', 'rpm', 'host-names']
const USUAL: readonly FormName[] = ['auto-tls', 'rpm']

for (const name of FORMS_TESTED)
  describe(`an adopted ${name} cluster`, longUnless(USUAL.includes(name)), () => testForm(name))

test('requires ca-cert to create a cluster, or to deploy to one that has a CA', async () => {
  const missing = async (inputs: Texts, operation: string) => {
    const { outputs } = await run({ ...inputs, ...NO_CA, operation })
    expect(outputs['failure']).toMatch(/^\d invalid inputs?; nothing was changed on any host/)
    return outputs['failure']?.match(/(?<=^- )\S+(?= is empty)/gm)
  }
  await blankHosts(lab, [1])
  const blank = await lab.inputs([1], VERSION)
  expect(await missing(blank, 'plan')).toEqual(['ca-cert'])
  expect(await missing(blank, 'deploy')).toEqual(['ca-cert', 'ca-key'])
  cluster = await adopt(lab, 'autobase', [1])
  expect(await missing(cluster.inputs, 'deploy')).toEqual(['ca-cert'])
  await cluster.succeed('deploy', { 'ca-key': '' })
})
