import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { FAILS_AT_START, START_FAILURE } from '../../../lab/start-failure.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { type Mirror, serveArchive } from './mirror.js'
import { failed, refused } from '../support/refusal.js'
import { etcdctl, passed } from '../support/shape.js'

describe('a deploy to hosts that another run has locked or that already have an etcd', () => {
  let lab: Lab
  let inputs: Record<string, string>
  let mirror: Mirror
  const nameOf = (host: number): string => `etcd-${lab.hosts[host - 1]?.address}`

  beforeAll(async () => {
    lab = await e2eLab()
    inputs = await lab.inputs([1, 2, 3], VERSION)
    mirror = await serveArchive(lab.mirror.archives[VERSION]?.file ?? '', VERSION, VERSION)
  })
  afterAll(() => mirror.close())

  /** Whether an earlier test has left a healthy cluster on the hosts 1 to 3, and the others blank. */
  let hasCluster = false
  const ensureCluster = async (): Promise<void> => {
    if (hasCluster) return
    await blankHosts(lab)
    passed(await run(inputs))
    hasCluster = true
  }

  test('refuses a concurrent run and reports who holds the lock, while the first run succeeds', async () => {
    hasCluster = false
    await blankHosts(lab)
    const release = mirror.hold()
    const first = await start(
      { ...inputs, 'download-base-url': mirror.url },
      { env: { GITHUB_RUN_ID: '4711', GITHUB_ACTOR: 'hubot', RUNNER_TOOL_CACHE: '' } },
    )
    onTestFinished(async () => {
      release()
      await first.done
    })
    await first.sees('Downloading')
    const same = await refused(lab, inputs, [1, 2, 3])
    const overlapping = await refused(lab, await lab.inputs([3, 4, 5], VERSION), [3, 4, 5])
    release()
    for (const result of [same, overlapping]) {
      expect(result.failure).toContain('another run is working')
      expect(reportOf(result).failed?.why).toMatch(
        /https:\/\/github\.com\/org\/repo\/actions\/runs\/4711\b.* hubot\b.* 20\d\d-/,
      )
    }
    expect(overlapping.failure).toContain(nameOf(3))
    passed(await first.done)
    hasCluster = true
  })

  test('refuses to form a cluster with a host that is a member of another one', async () => {
    await ensureCluster()
    const result = await refused(lab, await lab.inputs([3, 4, 5], VERSION), [3, 4, 5])
    // A member that is only in the member list is named with its ID.
    const unlisted = findingsOf(result)
      .filter(({ kind }) => kind === 'not-in-hosts')
      .map(({ member }) => member.split(' ')[0])
    expect(new Set(unlisted)).toEqual(new Set([nameOf(1), nameOf(2)]))
  })

  test('refuses a second service with another data directory on the same ports', async () => {
    await ensureCluster()
    const other = { ...inputs, 'service-name': 'etcd-two', 'data-dir': '/srv/two' }
    const findings = findingsOf(await refused(lab, other, [1, 2, 3]))
    for (const host of [1, 2, 3]) {
      expect(findings).toContainEqual(
        finding('identity-flag-differs', nameOf(host), '--data-dir=/var/lib/etcd', '/srv/two'),
      )
    }
  })

  test('reports an etcd process of another service, and leaves it alone', async () => {
    await blankHosts(lab, [4])
    onTestFinished(() => blankHosts(lab, [4]))
    await lab.on(
      4,
      'cp /bin/sleep /usr/local/bin/etcd && systemd-run --quiet --unit=theirs /usr/local/bin/etcd 600',
    )
    const result = await refused(lab, await lab.inputs([4], VERSION), [4])
    expect(findingsOf(result)).toContainEqual(finding('other-etcd', nameOf(4), 'pid ', 'theirs.service'))
  })

  test('never bootstraps over the last copy of the data, whether its member runs or not and whatever hosts lists', async () => {
    await ensureCluster()
    hasCluster = false
    // Host 1 now has no quorum, and holds the only copy of the data.
    for (const host of [2, 3]) await lab.on(host, 'systemctl stop etcd && rm -rf /var/lib/etcd/*')
    const lastCopy = finding('has-data', nameOf(1), 'keep /var/lib/etcd', 'only copy')
    expect(findingsOf(await refused(lab, inputs, [1, 2, 3]))).toContainEqual(lastCopy)

    await lab.on(1, 'systemctl stop etcd')
    expect(findingsOf(await refused(lab, inputs, [1, 2, 3]))).toContainEqual(lastCopy)

    const withOthers = await refused(lab, await lab.inputs([1, 4, 5], VERSION), [1, 4, 5])
    expect(findingsOf(withOthers)).toContainEqual(finding('has-data', nameOf(1), '/var/lib/etcd'))

    await lab.on(1, 'rm /etc/systemd/system/etcd.service && systemctl daemon-reload')
    const alone = await refused(lab, await lab.inputs([1], VERSION), [1])
    expect(findingsOf(alone)).toContainEqual(finding('no-quorum', nameOf(1), 'inactive'))
  })
})

describe('interrupted bootstraps', () => {
  let lab: Lab
  let inputs: Record<string, string>
  const nameOf = (host: number): string => `etcd-${lab.hosts[host - 1]?.address}`
  const processOf = (host: number): Promise<string> =>
    lab.on(host, 'systemctl show -P MainPID etcd').then((text) => text.trim())

  beforeAll(async () => {
    lab = await e2eLab()
    inputs = await lab.inputs([1, 2, 3], VERSION)
  })

  test('logs the status and journal of a member that fails to start, and the next run resumes without restarting the others', async () => {
    await blankHosts(lab, [1, 2, 3])
    // A flag that only etcd itself rejects stops all members.
    const flag = failed(await run({ ...inputs, ...FAILS_AT_START }))
    expect(flag.failure).toContain('etcd did not start')
    expect(flag.failure).toContain('journalctl -u etcd')
    expect(flag.outputs['changed']).toBe('true')
    expect(flag.log).toMatch(/systemctl status etcd on etcd-/)
    expect(flag.log).toMatch(new RegExp(`\\| .*${START_FAILURE.source}`))

    // With the flag removed, a problem on one host stops only that member.
    await lab.on(
      2,
      `mkdir -p /etc/systemd/system/etcd.service.d && printf '[Service]\\nExecStartPre=/bin/sh -c "echo no luck today; exit 3"\\n' >/etc/systemd/system/etcd.service.d/broken.conf`,
    )
    const host = failed(await run({ ...inputs, 'etcd-args': 'none' }))
    expect(host.failure).toMatch(new RegExp(`^${nameOf(2)} \\(root@.*: etcd did not start`))
    expect(host.failure).toContain('other members were started')
    expect(host.log).toContain(`systemctl status etcd on ${nameOf(2)}:`)
    expect(host.log).toMatch(/\| .*no luck today/)
    const others = [await processOf(1), await processOf(3)]
    for (const pid of others) expect(pid).toMatch(/^[1-9]\d*$/)

    await lab.on(2, 'rm -r /etc/systemd/system/etcd.service.d')
    passed(await run(inputs))
    expect([await processOf(1), await processOf(3)]).toEqual(others)
    expect(await lab.on(1, 'cat /etc/systemd/system/etcd.service')).not.toContain('log-outputs')
  })

  test(
    'the next run finishes a bootstrap after the runner was killed at several points',
    { tags: ['long'] },
    async () => {
      await blankHosts(lab, [1, 2, 3])
      const killedAt = async (text: string, afterMs = 0): Promise<void> => {
        // With debug output, each heading is printed when its section begins.
        const started = await start(inputs, { post: false, env: { RUNNER_DEBUG: '1' } })
        await started.sees(text)
        await new Promise((next) => setTimeout(next, afterMs))
        started.signal('SIGKILL')
        expect((await started.done).signal).toBe('SIGKILL')
      }
      await killedAt('::group::Bootstrap the cluster')
      await killedAt('::group::Bootstrap the cluster', 400)
      await killedAt('starting etcd-')
      await killedAt('::group::Health of every endpoint')
      // The cluster has formed by now, so this write must survive the next run.
      const ctl = etcdctl({ url: `https://${lab.hosts[0]?.address}:2379` })
      await lab.on(1, `${ctl} put mine kept`)
      const result = await run(inputs)
      passed(result)
      expect(JSON.parse(result.outputs['members'] ?? '[]')).toHaveLength(3)
      expect(await lab.on(1, `${ctl} get mine --print-value-only`)).toBe('kept\n')
      for (const host of [1, 2, 3]) {
        const left =
          "find /opt /etc /var/lib /tmp -name '.upload-*' -o -name '*.etcd-deploy-*' -o -path '/var/lib/etcd-deploy/*' -type f ! -name .etcd.loaded"
        expect(await lab.on(host, left)).toBe('')
      }
      const again = await run(inputs)
      passed(again)
      expect(again.outputs['changed']).toBe('false')
      expect(again.outputs['cluster-id']).toBe(result.outputs['cluster-id'])
    },
  )
})
