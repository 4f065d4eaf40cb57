import { X509Certificate } from 'node:crypto'
import { basename, dirname } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { mirrorDigests } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { adopt, underWrites } from '../support/adopted.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, labCommand, LATEST, missingIn } from '../support/lab.js'
import { etcdctl, HOSTS } from '../support/roll-faults.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { passed, shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const [V35, V36, V37] = LATEST
const ALLOWED = { 'allow-downgrade': 'true' }
const ARM = 'set the rollback timer'
const lab = await e2eLab()
const missing = missingIn(lab, LATEST)

interface Status {
  readonly header: { readonly member_id: number }
  readonly leader: number
  readonly version: string
  readonly storageVersion?: string
  readonly downgradeInfo?: { readonly enabled?: boolean }
}

let cluster: RunningCluster

const on = (host: number, line: string): Promise<string> => lab.on(host, `${etcdctl(lab, host)} ${line}`)
/** etcdctl 3.5 omits the storage version, so this uses the newest etcdctl on the host. */
const statusOf = async (host: number): Promise<Status> => {
  const newest = etcdctl(lab, host).replace(
    '/opt/kube/bin',
    '$(ls -d /opt/kube/bin/.etcd/v3.[67].* | tail -1)',
  )
  return (JSON.parse(await lab.on(host, `${newest} endpoint status -w json`)) as [{ Status: Status }])[0]
    .Status
}
/** Each member's release, with its storage version and `enabled` where it reports them, oldest first. */
const states = async (): Promise<readonly string[]> =>
  (await Promise.all(cluster.hosts.map(statusOf)))
    .map(({ version, storageVersion, downgradeInfo }) =>
      [version, storageVersion ?? [], downgradeInfo?.enabled ? 'enabled' : []].flat().join(' '),
    )
    .sort()
const hostWith = async (version: string): Promise<number> =>
  (await Promise.all(cluster.hosts.map(statusOf))).findIndex((status) => status.version === version) + 1

/** Checks that all members and tools have this release, and that nothing is left of a downgrade. */
const expectSettledOn = async (version: string): Promise<void> => {
  const state = version === V35 ? version : `${version} ${version.slice(0, 3)}.0`
  await expect.poll(states, { timeout: 10_000 }).toEqual(cluster.hosts.map(() => state))
  const seen = await cluster.onAll(
    'cd /opt/kube/bin; { ./etcdctl version; ./etcdutl version; } | sed -n "s/^etcd.* version: //p"; ls /var/lib/etcd-deploy/etcd | grep downgrade || true',
  )
  expect(seen).toEqual(cluster.hosts.map(() => `${version}\n${version}`))
}

/**
 * Returns the outputs of a run that must end with this exit code. Unlike a deploy, it may have no health
 * result.
 */
const outputsOf = (result: RunResult, exitCode = 0): RunResult['outputs'] => {
  expect(result.exitCode, shownLog(result)).toBe(exitCode)
  return result.outputs
}

/** Runs with `version` omitted. */
const goWithoutVersion = (): Promise<RunResult> => cluster.go(V36, { version: '' })

/** Starts a downgrade to 3.5, and kills the runner instead of sending the first command of that name. */
const killAt = async (command: string): Promise<void> => {
  const gates = await openGates(lab, cluster.hosts)
  const at = { command, turn: 1, act: killing({ fate: 'drop' }) }
  const result = await disturbed(gates, await cluster.inputs(V35, ALLOWED), at, {
    ...cluster.options,
    post: false,
  }).finally(() => gates.close())
  expect(result.signal, shownLog(result)).toBe('SIGKILL')
}

const DIGESTS = { 'archive-sha256': mirrorDigests(lab) }

describe.skipIf(missing.length > 0)('downgrading three members with authentication', () => {
  /** 3.5 has other names for the last two. With the first two, a member that lags soon needs a snapshot. */
  const ARGS = '--snapshot-count=20,--snapshot-catchup-entries=10,--feature-gates=CompactHashCheck=true'

  const writing = <T>(work: () => Promise<T>): Promise<T> =>
    underWrites(
      {
        clientUrls: cluster.addresses.map((address) => `https://${address}:2379`),
        ca: { certificate: cluster.client.ca },
        client: { certificate: cluster.client.cert, key: cluster.client.key },
        form: {},
        etcdctl: (...words) => on(1, words.join(' ')),
      },
      work,
    )
  const beginAt36 = async (): Promise<void> => {
    if ((await states()).some((state) => state !== `${V36} 3.6.0`)) passed(await cluster.go(V36, ALLOWED))
  }
  /** Downgrades the first member to 3.5, and returns its host. */
  const goHalfWay = async (): Promise<number> => {
    const { failure } = outputsOf(await cluster.go(V35, { ...ALLOWED, 'after-member': 'exit 1' }), 1)
    expect(failure).toContain('the downgrade is unfinished')
    expect(await states()).toEqual([V35, `${V36} 3.5.0 enabled`, `${V36} 3.5.0 enabled`])
    return hostWith(V35)
  }

  /** A follower, because a new leader on 3.5 would end a downgrade by itself. */
  const loseDataOfFollowerOn = async (release: string): Promise<void> => {
    const lost = (await Promise.all(HOSTS.map(statusOf))).findIndex(
      ({ version, header, leader }) => version === release && header.member_id !== leader,
    )
    await lab.on(HOSTS[lost]!, 'systemctl stop etcd && rm -r /var/lib/etcd/member')
  }

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, V37, { ...DIGESTS, 'etcd-args': ARGS })
    const writer = /CN=(.*)/.exec(new X509Certificate(cluster.client.cert).subject)![1]!
    for (const user of new Set(['root', 'etcd', writer]))
      await lab.on(
        1,
        `${etcdctl(lab, 1)} user add ${user}:pw && ${etcdctl(lab, 1)} user grant-role ${user} root`,
      )
    await on(1, 'auth enable')
    return cluster.leave
  })

  test('downgrades from 3.7 to 3.6 in one approved run, without failing a write', async () => {
    expect(outputsOf(await cluster.go(V36, { operation: 'plan' }), 1)['failure']).toContain('allow-downgrade')
    const planned = await cluster.go(V36, { ...ALLOWED, operation: 'plan' })
    const approved = { ...ALLOWED, 'expect-plan': outputsOf(planned)['plan-digest']! }
    const result = await writing(() => cluster.go(V36, approved))
    passed(result)
    expect(result.outputs['snapshot-sha256']).toMatch(/^[0-9a-f]{64}$/)
    await expectSettledOn(V36)
  })

  test('health reports a downgrade that was enabled but not begun, and a run without version cancels it', async () => {
    await beginAt36()
    await killAt('restart etcd')
    expect(await states()).toEqual(HOSTS.map(() => `${V36} 3.5.0 enabled`))
    const health = await cluster.go(V36, { operation: 'health' })
    expect(health.warnings.join('\n')).toMatch(/downgrade to etcd 3\.5\.0 is enabled.*is still 3\.5/)
    passed(await goWithoutVersion())
    await expectSettledOn(V36)
  })

  test('a run without version upgrades the only downgraded member again', { tags: ['long'] }, async () => {
    await beginAt36()
    await writing(async () => {
      await goHalfWay()
      passed(await goWithoutVersion())
    })
    await expectSettledOn(V36)
  })

  test('a half-finished downgrade survives a snapshot transfer, kill -9 and a leader on 3.5, and is then finished', async () => {
    await beginAt36()
    const older = await writing(goHalfWay)
    const newer = HOSTS.find((host) => host !== older)!
    const serves = () => expect.poll(() => on(older, 'put served yes'), { timeout: 60_000 }).toContain('OK')

    await lab.on(older, 'systemctl stop etcd')
    await lab.on(newer, `for n in $(seq 50); do ${etcdctl(lab, newer)} put missed $n; done`)
    await lab.on(older, 'systemctl start etcd')
    await serves()
    expect(await lab.on(older, 'journalctl -q -u etcd -o cat')).toContain('applied snapshot')

    await Promise.all([older, newer].map((host) => lab.on(host, 'systemctl kill -s KILL etcd')))
    await serves()
    await expect.poll(states, { timeout: 30_000 }).toHaveLength(3)

    const id = (await on(older, 'endpoint status')).split(', ')[1]!
    for (const host of HOSTS) await on(host, `move-leader ${id} || true`)
    await expect.poll(states, { timeout: 30_000 }).toEqual([V35, `${V36} 3.5.0`, `${V36} 3.5.0`])

    const result = await writing(() => cluster.go(V35, ALLOWED))
    passed(result)
    expect(shownLog(result)).toContain('no downgrade is enabled any more')
    await expectSettledOn(V35)
    for (const command of await cluster.onAll('ps -ww -o args= -C etcd'))
      expect(command).toContain('--experimental-compact-hash-check-enabled=true')
    expect((await cluster.go(V35, { ...ALLOWED, operation: 'plan' })).outputs['plan-kind']).toBe('none')
  })

  test(
    'replaces a member that lost its data during a downgrade, and finishes the downgrade',
    { tags: ['long'] },
    async () => {
      await beginAt36()
      await goHalfWay()
      await loseDataOfFollowerOn(V36)
      const result = await cluster.go(V35, ALLOWED)
      passed(result)
      expect(shownLog(result)).toContain('the downgrade that an earlier run had left enabled is cancelled')
      await expectSettledOn(V35)
    },
  )

  test(
    'replaces a member that lost its data during the upgrade back to 3.6',
    { tags: ['long'] },
    async () => {
      await beginAt36()
      passed(await cluster.go(V35, ALLOWED))
      outputsOf(await cluster.go(V36, { 'after-member': 'exit 1' }), 1)
      expect(await states()).toEqual([V35, V35, expect.stringContaining(V36)])
      await loseDataOfFollowerOn(V35)
      // The new member starts on 3.5, so flags that 3.5 lacks would be refused.
      passed(await cluster.go(V36, { 'etcd-args': '--snapshot-count=20' }))
      await expectSettledOn(V36)
    },
  )

  test('upgrades again from 3.5 to 3.7, without failing a write', async () => {
    await writing(async () => {
      if ((await hostWith(V35)) === 0) {
        await beginAt36()
        passed(await cluster.go(V35, ALLOWED))
      }
      passed(await cluster.go(V36))
      passed(await cluster.go(V37))
    })
    await expectSettledOn(V37)
  })
})

describe.skipIf(missing.length > 0)('downgrading a single member', { tags: ['long'] }, () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(1, V36, { ...DIGESTS, 'allow-downtime': 'true' })
    await on(1, 'put kept before')
    return cluster.leave
  })

  test('the older etcd binary exits if it is started while no downgrade is enabled, and the newer one starts again', async () => {
    await killAt(ARM)
    passed(await cluster.go(V36))
    await expectSettledOn(V36)
    const older = `$(ls -d /opt/kube/bin/.etcd/v${V35}-*)/etcd`
    const said = await lab.on(
      1,
      `systemctl stop etcd; runuser -u etcd -- timeout 20 ${older} --data-dir=/var/lib/etcd 2>&1 || true; systemctl start etcd`,
    )
    expect(said).toContain('invalid downgrade; server version is lower than determined cluster version')
    await expectSettledOn(V36)
  })

  test('stops before the restart if someone cancels the downgrade, and the next run has nothing to cancel', async () => {
    const before = await cluster.starts()
    const cancel = `${labCommand(lab)} exec 1 -- ${etcdctl(lab, 1)} downgrade cancel`
    const { failure } = outputsOf(await cluster.go(V35, { ...ALLOWED, 'before-member': cancel }), 1)
    expect(failure).toContain(` would not start on etcd ${V35}`)
    expect(await cluster.starts()).toEqual(before)
    const next = await cluster.go(V36)
    passed(next)
    expect(shownLog(next)).not.toContain('is cancelled')
    await expectSettledOn(V36)
  })

  test('finishes a killed downgrade with the same inputs, and handles snapshots from before and after it', async () => {
    await killAt(ARM)
    const result = await cluster.go(V35, ALLOWED)
    passed(result)
    await expectSettledOn(V35)

    // The oldest is from before the downgrade was enabled.
    const stored = await lab.on(1, `ls ${dirname(result.outputs['snapshot']!)}/*.db`)
    const restore = { operation: 'plan-restore', 'restore-from': basename(stored.split('\n')[0]!) }
    expect(kindsOf(await cluster.go(V35, restore))).toEqual(['snapshot-too-new'])
    await on(1, 'del kept')
    outputsOf(await cluster.go(V35, { ...restore, operation: 'restore-keys', 'restore-keys': 'kept' }))
    outputsOf(await cluster.go(V35, { operation: 'backup', 'snapshot-verify': 'restore' }))
    const confirm = reportOf(result).plan?.clusterId ?? ''
    passed(await cluster.go(V35, { operation: 'restore', 'restore-from': 'latest', confirm }))
    expect(await on(1, 'get kept --print-value-only')).toBe('before\n')
  })
})

describe.skipIf(missing.length > 0)('a single member downgraded from 3.7', { tags: ['long'] }, () => {
  afterAll(() => cluster.leave())

  test('restores keys from a 3.7 snapshot, which 3.6 cannot open', async () => {
    cluster = await runningCluster(1, V37, { ...DIGESTS, 'allow-downtime': 'true' })
    await on(1, 'put kept before')
    passed(await cluster.go(V36, ALLOWED))
    await on(1, 'del kept')
    const keys = { operation: 'restore-keys', 'restore-from': 'latest', 'restore-keys': 'kept' }
    outputsOf(await cluster.go(V37, keys))
    expect(await on(1, 'get kept --print-value-only')).toBe('before\n')
    await expectSettledOn(V36)
  })
})

describe.skipIf(missing.length > 0)('downgrading an adopted cluster', { tags: ['long'] }, () => {
  afterAll(() => blankHosts(lab, HOSTS))

  test.each<['kubespray' | 'config-file', string, string]>([
    ['kubespray', '/etc/etcd.env', 'ETCD_CORRUPT_CHECK_TIME=7m'],
    ['config-file', '/etc/etcd/prod.yml', 'corrupt-check-time: 420000000000'],
  ])('keeps the settings of the %s layout', async (form, file, line) => {
    const theirs = await adopt(lab, form, [1])
    const deploy = (more: Texts) => theirs.succeed('deploy', { 'allow-downtime': 'true', ...more })
    const { service } = theirs.form.placesOn(1)
    // 3.5 ignores this setting, and 3.6 obeys it.
    await lab.on(1, `printf '\\n%s\\n' '${line}' >>${file}; systemctl restart ${service}`)
    await deploy({ version: V36 })
    const result = await deploy({ version: V35, ...ALLOWED })
    expect(result.outputs['version']).toBe(V35)
    const starts = await lab.on(
      1,
      `journalctl -q -u ${service} -o cat | grep 'starting an etcd server' | tail -1`,
    )
    expect(JSON.parse(starts)).toMatchObject({ 'etcd-version': V35, 'corrupt-check-time-interval': '7m0s' })
    expect((await theirs.succeed('plan', { version: V35 })).outputs['plan-kind']).toBe('none')
  })
})
