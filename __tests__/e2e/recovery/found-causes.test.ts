import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { makeToolCache, passed } from '../support/shape.js'

const HOSTS = [1, 2, 3]

/**
 * For each host: a drop-in setting that makes systemd fail before etcd runs, and the start of the
 * explanation.
 */
const STEPS: Readonly<Record<number, readonly [setting: string, words: string]>> = {
  1: ['User=nobody-of-that-name', '217/USER: its user'],
  2: ['ReadWritePaths=/not/there', '226/NAMESPACE: its sandbox'],
  3: ['StandardOutput=file:/not/there/log', '209/STDOUT: its standard output'],
}
const DROP_IN = '/etc/systemd/system/etcd.service.d/theirs.conf'

describe('reporting why a member is down', () => {
  let lab: Lab
  let inputs: Record<string, string>
  let health: Record<string, string>
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  const nameOf = (host: number): string => `etcd-${lab.hosts[host - 1]?.address}`
  const causeOn = (host: number): RegExp => new RegExp(`etcd on ${nameOf(host)} [^;]*${STEPS[host]?.[1]}`)

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    inputs = await lab.inputs(HOSTS, VERSION)
    health = { ...inputs, operation: 'health', 'health-timeout': '1s' }
  })
  beforeEach(() => resetHosts(lab, HOSTS))
  afterAll(async () => {
    await cache?.remove()
    await blankHosts(lab, HOSTS)
  })

  test("deploy and health report systemd's own start failures, and the next run succeeds after the fix", async () => {
    await Promise.all(
      HOSTS.map((host) =>
        lab.on(
          host,
          `mkdir -p ${DROP_IN.slice(0, DROP_IN.lastIndexOf('/'))} && printf '[Service]\\nRestart=no\\n${STEPS[host]?.[0]}\\n' >${DROP_IN}`,
        ),
      ),
    )
    const result = failed(await run(inputs, cache.options))
    const host = HOSTS.find((candidate) => result.failure.startsWith(nameOf(candidate))) ?? 0
    expect(result.failure).toContain(`${nameOf(host)} (root@`)
    expect(result.failure).toMatch(causeOn(host))
    expect(result.log).toContain(`systemctl status etcd on ${nameOf(host)}:`)
    expect(result.summary).toContain(`<summary>Status and journal of ${nameOf(host)}</summary>`)
    expect(result.summary).toMatch(/code=exited, status=\d/)

    const { failure } = failed(await run(health, cache.options))
    for (const down of HOSTS) expect(failure).toMatch(causeOn(down))
    expect(failure).not.toContain('the deploy operation starts')

    await Promise.all(HOSTS.map((host) => lab.on(host, `rm ${DROP_IN} && systemctl daemon-reload`)))
    passed(await run(inputs, cache.options))
  })

  test(
    'health lists the members that a deploy would start after quorum loss, and the deploy succeeds',
    { tags: ['long'] },
    async () => {
      passed(await run(inputs, cache.options))
      await Promise.all([1, 2].map((host) => lab.on(host, 'systemctl stop etcd')))
      const ill = failed(await run(health, cache.options))
      expect(reportOf(ill).next).toContain(`the deploy operation starts ${nameOf(1)}, ${nameOf(2)} `)
      passed(await run({ ...inputs, soak: '0s' }, cache.options))
    },
  )
})
