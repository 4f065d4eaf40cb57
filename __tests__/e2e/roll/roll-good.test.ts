import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { OLD, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { passed, runningArgv } from '../support/shape.js'
import { hostState } from '../support/host-state.js'
import { reportedFailure } from './reported-failure.js'

const HOSTS = [1, 2, 3]
const MIDDLE = '3.5.16'
const RUN_URL = 'https://github.com/org/repo/actions/runs/42'

let cluster: RunningCluster
let tempDir: string

/** Upgrades the cluster to the release that a test begins with, unless it is there already. */
const beginAt = async (version: string): Promise<void> => {
  if ((await cluster.versions()).some((served) => served !== version)) passed(await cluster.go(version))
}

/** The tests share one cluster of three members, which is upgraded step by step while clients write. */
describe('a rolling change of three members under writes', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(HOSTS.length, OLD)
    tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-roll-'))
    return async () => {
      await cluster.leave()
      await rm(tempDir, { recursive: true, force: true })
    }
  })

  test('applies a planned minor upgrade with the leader last, runs the hooks, and logs to the journals', async () => {
    const before = await hostState(cluster.lab, HOSTS)
    const planned = await cluster.go(MIDDLE, { operation: 'plan' })
    expect(planned.errors).toEqual([])
    expect(planned.outputs).toMatchObject({ changed: 'false', healthy: '', 'plan-kind': 'change' })
    expect(planned.outputs['cluster-id']).toMatch(/^[0-9a-f]{13,16}$/)
    expect(planned.outputs['plan-digest']).toMatch(/^[0-9a-f]{64}$/)
    expect(planned.log).toMatch(/3 voters, 1 down.*quorum 2/)
    expect(await hostState(cluster.lab, HOSTS)).toEqual(before)

    const notes = join(tempDir, 'hooks')
    const hook = (when: string): string =>
      `echo "${when} $ETCD_DEPLOY_MEMBER $ETCD_DEPLOY_ENDPOINT $ETCD_DEPLOY_STEP $(env | grep -c INPUT_)" >>${notes}`
    const watched = await watch(cluster, () =>
      cluster.go(MIDDLE, {
        'expect-plan': planned.outputs['plan-digest'] ?? '',
        'before-member': hook('before'),
        'after-member': hook('after'),
      }),
    )
    expectUndisturbed(`${OLD} -> ${MIDDLE}`, watched)
    const { outputs, summary } = watched.result
    expect(outputs).toMatchObject({ changed: 'true', healthy: 'true', version: MIDDLE, failure: '' })
    expect(await cluster.versions()).toEqual([MIDDLE, MIDDLE, MIDDLE])
    const order = watched.restarted.map((place) => place + 1)
    expect([...order].sort()).toEqual(HOSTS)
    expect(summary).toContain('**longest write gap ')
    expect(summary).toContain(outputs['snapshot-sha256'])

    expect((await readFile(notes, 'utf8')).trim().split('\n')).toEqual(
      order.flatMap((host) =>
        ['before', 'after'].map(
          (when) => `${when} ${cluster.name(host)} https://${cluster.addresses[host - 1]}:2379 roll 0`,
        ),
      ),
    )
    const journals = await cluster.onAll('journalctl -q -t etcd-deploy -o cat')
    journals.forEach((journal, index) => {
      const told = [`new cluster, etcd ${OLD}`, `rolled, serves ${MIDDLE} changes=version`]
      for (const what of told)
        expect(journal).toMatch(
          new RegExp(`${cluster.name(index + 1)}: .*${what} service=etcd run=${RUN_URL} actor=octocat`),
        )
    })
    const followers = order.slice(0, -1)
    const digests = await Promise.all(
      followers.map((host) =>
        cluster.lab.on(host, `test ! -f ${outputs['snapshot']} || sha256sum <${outputs['snapshot']}`),
      ),
    )
    expect(outputs['snapshot-sha256']).toMatch(/^[0-9a-f]{64}$/)
    expect(digests.filter((digest) => digest !== '')).toEqual([`${outputs['snapshot-sha256']}  -\n`])
    const revision = BigInt(outputs['snapshot-revision'] ?? '')
    expect(revision).toBeGreaterThan(1n)
    expect(revision).toBeLessThan(watched.free.acknowledged.at(-1)!.revision)
    for (const list of await cluster.onAll(
      'find /opt/kube /var/lib/etcd-deploy -name etcd -type f -exec {} --version \\;',
    )) {
      expect(list).toContain(`etcd Version: ${OLD}`)
      expect(list).toContain(`etcd Version: ${MIDDLE}`)
    }
    await cluster.expectClean()
  })

  test('refuses a stale approved plan, and upgrades once the plan matches again', async () => {
    await beginAt(MIDDLE)
    const planned = await cluster.go(VERSION, { operation: 'plan' })
    const digest = planned.outputs['plan-digest'] ?? ''
    const unit = '/etc/systemd/system/etcd.service'
    await cluster.lab.on(
      2,
      `cp -p ${unit} /root/unit; sed -i s/snapshot-count=50000/snapshot-count=40000/ ${unit}; systemctl daemon-reload`,
    )
    const before = await hostState(cluster.lab, HOSTS)
    const stale = failed(await cluster.go(VERSION, { 'expect-plan': digest }))
    expect(reportOf(stale).failed?.why).toContain(`expect-plan is ${digest}`)
    expect(stale.outputs['changed']).toBe('false')
    expect(await hostState(cluster.lab, HOSTS)).toEqual(before)

    await cluster.lab.on(2, `mv /root/unit ${unit}; systemctl daemon-reload`)
    const watched = await watch(cluster, () => cluster.go(VERSION, { 'expect-plan': digest, soak: '1s' }))
    expectUndisturbed(`${MIDDLE} -> ${VERSION}`, watched)
    expect(watched.result.outputs).toMatchObject({ changed: 'true', version: VERSION })
    expect(await cluster.versions()).toEqual([VERSION, VERSION, VERSION])
    expect(watched.restarted).toHaveLength(3)
    await cluster.expectClean()
  })

  test('restarts only the member whose running flags differ from its unit', { tags: ['long'] }, async () => {
    await beginAt(VERSION)
    await cluster.lab.on(
      2,
      'sed -i s/snapshot-count=50000/snapshot-count=40000/ /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl restart etcd',
    )
    await cluster.lab.on(
      2,
      'sed -i s/snapshot-count=40000/snapshot-count=50000/ /etc/systemd/system/etcd.service',
    )
    const result = await cluster.go(VERSION)
    passed(result)
    expect(reportOf(result).roll?.rolled).toEqual([cluster.name(2)])
    expect(await runningArgv(cluster.lab, 2)).toContain('--snapshot-count=50000')
  })

  test(
    'stops at the member for which before-member fails, and the next run continues there',
    { tags: ['long'] },
    async () => {
      await beginAt(VERSION)
      const flags = { 'etcd-args': '--snapshot-count=40000' }
      const leader = await cluster.leaderNow()
      const [first, second] = HOSTS.filter((host) => host !== leader)
      const processes = await cluster.onAll('systemctl show -p MainPID --value etcd')
      const stopped = failed(
        await cluster.go(VERSION, {
          ...flags,
          'before-member': `[ "$ETCD_DEPLOY_MEMBER" != ${cluster.name(second!)} ]`,
        }),
      )
      expect(reportedFailure(cluster, stopped)).toMatchObject({ member: second, rolled: [first] })
      expect(stopped.failure).toContain('before-member failed')
      expect(stopped.outputs['changed']).toBe('true')
      const after = await cluster.onAll('systemctl show -p MainPID --value etcd')
      expect(HOSTS.filter((host) => after[host - 1] !== processes[host - 1])).toEqual([first])
      expect(await runningArgv(cluster.lab, second!)).toContain('--snapshot-count=50000')

      const watched = await watch(cluster, () => cluster.go(VERSION, flags))
      expectUndisturbed('a flag, from the second member on', watched)
      expect(watched.result.outputs).toMatchObject({ snapshot: '', 'snapshot-sha256': '' })
      for (const host of HOSTS)
        expect(await runningArgv(cluster.lab, host)).toContain('--snapshot-count=40000')
      const last = await cluster.onAll('systemctl show -p MainPID --value etcd')
      expect(last[first! - 1]).toBe(after[first! - 1])
      await cluster.expectClean()
    },
  )

  test('adds a second trusted CA, and changes nothing when repeated', { tags: ['long'] }, async () => {
    await beginAt(VERSION)
    const bundle = [cluster.lab.ca.certFile, cluster.lab.ca.ecdsaCertFile].map((file) =>
      readFile(file, 'utf8'),
    )
    const more = { 'etcd-args': '--snapshot-count=40000', 'ca-cert': (await Promise.all(bundle)).join('') }
    const watched = await watch(cluster, () => cluster.go(VERSION, more))
    expectUndisturbed('a CA bundle', watched)
    expect(await cluster.onAll('grep -c BEGIN /etc/kubernetes/ssl/ca.pem')).toEqual(['2', '2', '2'])
    await cluster.expectClean()

    const before = await hostState(cluster.lab, HOSTS)
    const again = await cluster.go(VERSION, more)
    passed(again)
    expect(again.outputs).toMatchObject({ changed: 'false', 'max-write-gap-ms': '', snapshot: '' })
    expect(JSON.parse(again.outputs['plan'] ?? '')).toMatchObject({ kind: 'none', stages: [] })
    expect(await hostState(cluster.lab, HOSTS)).toEqual(before)
  })
})
