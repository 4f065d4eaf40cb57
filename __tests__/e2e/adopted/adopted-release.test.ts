import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { type FormName, FORMS, LAYOUT_VERSION } from '../../../lab/layouts/lay-out.js'
import { longUnless } from '../../long.js'
import { adopt, type Adopted, UNIFORM } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, LATEST, missingIn, VERSION } from '../support/lab.js'

const HOSTS = [1, 2, 3]
const NEXT_MINOR = LATEST[1]
/** Nothing here needs a new certificate. */
const KEYLESS = { 'ca-key': '' }

let lab: Lab
let cluster: Adopted
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const onAll = (line: string) => Promise.all(HOSTS.map((host) => lab.on(host, line)))
const pidsOf = (service: string) => onAll(`systemctl show -P MainPID ${service}`)
const dropIns = async () => (await onAll('find /etc/systemd/system -name "zz-etcd-deploy.*"')).filter(Boolean)
const all = (version: string) => HOSTS.map(() => version)

const versions = async (of: Pick<Adopted, 'etcdctl'> = cluster): Promise<readonly string[]> =>
  [...(await of.etcdctl('endpoint', 'status', '-w', 'json')).matchAll(/"version":"([^"]+)"/g)]
    .map(([, version]) => version!)
    .sort()

/** Kills a deploy of VERSION just before it sends a command for the first time, and returns that host. */
const killAt = async (command: string): Promise<number> => {
  const gates = await openGates(lab, HOSTS)
  let at = 0
  const act: ReturnType<typeof killing> = (started, host) => {
    at = host
    return killing({ fate: 'drop' })(started, host)
  }
  const { log } = await disturbed(
    gates,
    { ...cluster.inputs, version: VERSION },
    { command, turn: 1, act },
    {},
  )
  await gates.close()
  expect(at, log).not.toBe(0)
  return at
}

/** For each way to set up etcd, a file and an edit of it that changes a setting. */
const EDITS: Partial<Record<FormName, readonly [file: string, sed: string]>> = {
  kubespray: ['/etc/etcd.env', 's/SNAPSHOT_COUNT=.*/SNAPSHOT_COUNT=777/'],
  'by-hand': ['/etc/systemd/system/etcd3.service', 's/--name/--snapshot-count 777 &/'],
  'config-file': ['/etc/etcd/prod.yml', '$a snapshot-count: 777'],
}

const testReleases = (name: FormName, service: string): void => {
  const [file, sed] = EDITS[name] ?? []
  if (file) {
    test('refuses an upgrade if a configuration file was edited after etcd started', async () => {
      await lab.on(2, `cp -p ${file} /root/before; sed -i '${sed}' ${file}; touch -d '5 seconds' ${file}`)
      const refusal = await cluster.refusal('deploy', { version: VERSION })
      await lab.on(2, `cp -p /root/before ${file}; systemctl daemon-reload`)
      expect(findingsOf(refusal)).toContainEqual(finding('edited-since-start', undefined, file))
      expect(await dropIns()).toEqual([])
    })
  }

  test("after a killed upgrade, the host's rollback deletes the drop-in and starts the old binary", () =>
    cluster.underWrites(async () => {
      const host = await killAt('confirm the change')
      expect([await versions(), (await dropIns()).length]).toEqual([
        [LAYOUT_VERSION, LAYOUT_VERSION, VERSION],
        1,
      ])
      // The timer would start this unit in two minutes.
      const revert = `etcd-deploy-revert-${service}`
      await lab.on(host, `systemctl is-active -q ${revert}.timer && systemctl start ${revert}`)
      await expect.poll(() => versions(), { timeout: 60_000 }).toEqual(all(LAYOUT_VERSION))
      expect(await dropIns()).toEqual([])
    }))

  test("finishes a patch upgrade after a kill, without changing the other tool's files", async () => {
    const events = await pidsOf('etcd-events')
    await cluster.underWrites(async () => {
      await killAt(`restart ${service}`)
      await cluster.succeed('deploy', { ...KEYLESS, version: VERSION })
    })
    expect(await versions()).toEqual(all(VERSION))
    expect(await pidsOf('etcd-events')).toEqual(events)
    await cluster.expectFilesUnchanged()
  })

  test(
    'upgrades to the next minor as planned, keeps it when version is omitted, and backs it up',
    { tags: ['long'] },
    async ({ skip }) => {
      skip(missingIn(lab, LATEST.slice(0, 2)).length > 0)
      const { outputs } = await cluster.succeed('plan', { version: NEXT_MINOR })
      const approved = { version: NEXT_MINOR, 'expect-plan': outputs['plan-digest']! }
      await cluster.underWrites(() => cluster.succeed('deploy', approved))
      expect(await versions()).toEqual(all(NEXT_MINOR))
      expect((await cluster.succeed('plan')).outputs['plan-kind']).toBe('none')
      await cluster.succeed('backup', { 'snapshot-verify': 'restore' })
      await cluster.expectFilesUnchanged()
    },
  )
}

const testForm = (name: FormName): void => {
  const { service } = FORMS[name].placesOn(1)
  beforeAll(async () => {
    cluster = await adopt(lab, name)
  })

  test('the first plan and the first deploy change nothing', async () => {
    const traces = () =>
      onAll('pgrep -x etcd; ls -d /opt/* /var/lib/etcd* /etc/systemd/system/etcd* 2>&1; true')
    const before = await traces()
    const { outputs, log } = await cluster.succeed('plan', KEYLESS)
    expect(outputs['plan-kind']).toBe('none')
    expect(log).toContain(service ? 'without a sandbox; layout: own' : 'health, backup and defrag still work')
    expect(log.includes('local-http-listener: false closes it')).toBe(name === 'kubeasz')
    expect((await cluster.succeed('deploy', KEYLESS)).outputs).toMatchObject({
      changed: 'false',
      'cluster-id': cluster.clusterId,
    })
    expect(await traces()).toEqual(before)
    await cluster.expectFilesUnchanged()
  })

  if (service) testReleases(name, service)
  else {
    test('refuses to upgrade members in containers, or to bootstrap over them when they are stopped', async () => {
      expect(findingsOf(await cluster.refusal('deploy', { version: VERSION }))).toEqual(
        expect.arrayContaining([finding('changes-container', 'version'), finding('runs-in-container')]),
      )
      await cluster.stop()
      expect(kindsOf(await cluster.refusal('deploy'))).toContain('container-stopped')
    })
  }

  if (name === 'kubespray') {
    test(
      'upgrades the events cluster separately, even while the main cluster is locked',
      { tags: ['long'] },
      async () => {
        const main = await pidsOf('etcd')
        await lab.on(1, 'systemctl restart etcd-events')
        expect(await versions(cluster.events)).toEqual(all(LAYOUT_VERSION))
        await lab.on(
          1,
          'mkdir -p -m 700 /run/etcd-deploy; systemd-run -q --unit=holder flock /run/etcd-deploy/etcd.lock sleep 600',
        )
        await cluster.succeed('deploy', { 'peer-port': '2382', version: VERSION })
        expect(await versions(cluster.events)).toEqual(all(VERSION))
        expect(await pidsOf('etcd')).toEqual(main)
        await cluster.expectFilesUnchanged()
      },
    )
  }
}

const USUAL: readonly FormName[] = ['kubespray', 'static-pod']

for (const name of UNIFORM)
  describe(`versions of an adopted ${name} cluster`, longUnless(USUAL.includes(name)), () => testForm(name))

test('a destroyed cluster is restored with the release that it had', async () => {
  const one = await adopt(lab, 'etcdadm', [1])
  await one.succeed('deploy', { version: VERSION, 'allow-downtime': 'true' })
  await one.succeed('backup')
  const confirm = { confirm: one.clusterId }
  expect((await one.succeed('destroy', confirm)).log).toContain('zz-etcd-deploy.conf stays')
  expect((await one.succeed('destroy', confirm)).outputs['changed']).toBe('false')
  await one.succeed('restore', { 'restore-from': 'latest' })
  expect(await versions(one)).toEqual([VERSION])
}, 300_000)
