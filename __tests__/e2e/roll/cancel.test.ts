import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { cancel, CANCEL, run, start, type RunResult } from '../../../lab/runner.js'
import type { ReportedFailure } from '../../../src/failure.js'
import { reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]

/**
 * Freezes a member that has started but not yet joined. The pattern skips the temporary etcd that checks the
 * certificate. Start this early: on a busy machine a member may join before a login completes.
 */
const HOLD_ETCD = `timeout 120 sh -c "until pkill -STOP -f '[-]-initial-cluster-token='; do sleep 0.02; done"`
const LET_ETCD_GO = 'pkill -CONT -x etcd'
const AWAIT_UPLOAD =
  'timeout 30 sh -c "until ls -d /opt/kube/bin/.etcd/.upload-* >/dev/null 2>&1; do sleep 0.05; done"'

describe("cancelling a bootstrap with a CI runner's signal timing", () => {
  let lab: Lab
  let inputs: Record<string, string>
  /** A shared tool cache, so that only the cancelled step takes time. */
  let cache: string

  beforeAll(async () => {
    lab = await e2eLab()
    inputs = await lab.inputs(HOSTS, VERSION)
    cache = await mkdtemp(join(tmpdir(), 'etcd-deploy-cache-'))
  })
  afterAll(() => rm(cache, { recursive: true }))
  beforeEach(() => blankHosts(lab, HOSTS))

  const env = () => ({ RUNNER_TOOL_CACHE: cache })

  /**
   * Checks that the run ended in time after a cancel during `part`, reported it, and left nothing to clean
   * up.
   */
  const cancelled = (result: RunResult, at: number, part: string): ReportedFailure => {
    expect(result.signal, shownLog(result)).toBe(null)
    expect(result.endedAt - at).toBeLessThan(CANCEL.sigtermAfterMs)
    expect(result.log).toContain('SIGINT: cancelling.')
    expect(result.summary).toContain('**Failed:** the run was cancelled')
    expect(result.post).toMatchObject({
      exitCode: 0,
      log: expect.not.stringContaining('::warning') as unknown,
    })
    const report = reportOf(failed(result))
    expect(report.cancelled).toBe(true)
    expect(report.failed?.why).toMatch(new RegExp(`SIGINT.*"${part}`))
    expect(report.next).toContain('run again')
    return report.failed!
  }

  const expectUnchanged = (result: RunResult, at: number, part: string): void => {
    const { state, each = [] } = cancelled(result, at, part)
    expect(state).toContain('nothing was changed')
    expect(each).toEqual([])
    expect(result.outputs['changed']).toBe('false')
  }

  const runsAgain = async (): Promise<void> => {
    const result = await run(inputs, { env: env() })
    expect(result.errors, shownLog(result)).toEqual([])
    expect(result.outputs['healthy']).toBe('true')
    expect(result.exitCode).toBe(0)
  }

  test('changes nothing if cancelled while a login hangs', async () => {
    await lab.on(3, 'pkill -STOP -x sshd')
    try {
      const started = await start(inputs, { env: { ...env(), RUNNER_DEBUG: '1' } })
      await started.sees('Connect to 3 hosts')
      const at = Date.now()
      expectUnchanged(await cancel(started), at, 'Connect to 3 hosts')
    } finally {
      await lab.on(3, 'pkill -CONT -x sshd')
    }
  })

  test('changes nothing and leaves no file on the runner if cancelled during a slow download', async () => {
    const own = await mkdtemp(join(tmpdir(), 'etcd-deploy-cache-'))
    try {
      const slow = { ...inputs, 'download-base-url': `${lab.mirror.url}/slow` }
      const started = await start(slow, { env: { RUNNER_TOOL_CACHE: own } })
      await started.sees('Downloading ')
      const at = Date.now()
      expectUnchanged(await cancel(started), at, 'Fetch the release')
      expect(await readdir(join(own, 'etcd-deploy'))).toEqual([])
    } finally {
      await rm(own, { recursive: true })
    }
    await runsAgain()
  })

  test('starts no member if cancelled during a slow upload, and the next run removes the partial upload', async () => {
    // Shadows `tee` in the scripts' PATH, so that the host accepts no data for a while.
    const slowly =
      'printf \'#!/bin/sh\\nsleep 5\\nexec /usr/bin/tee "$@"\\n\' >/usr/local/sbin/tee && chmod +x /usr/local/sbin/tee'
    await Promise.all(HOSTS.map((host) => lab.on(host, slowly)))
    const started = await start(inputs, { env: env() })
    await Promise.all(HOSTS.map((host) => lab.on(host, AWAIT_UPLOAD)))
    const at = Date.now()
    const { state, each = [] } = cancelled(await cancel(started), at, 'Bootstrap')
    expect(state).toContain('no member was started')
    for (const host of HOSTS)
      expect(each.join('\n')).toContain(`${lab.hosts[host - 1]?.address}:22): could not send etcd`)
    await Promise.all(HOSTS.map((host) => lab.on(host, 'rm /usr/local/sbin/tee')))
    await runsAgain()
    const left = await Promise.all(
      HOSTS.map((host) => lab.on(host, 'ls -A /opt/kube/bin/.etcd | grep upload || :')),
    )
    expect(left).toEqual(['', '', ''])
  })

  test('leaves the members running if cancelled while they wait for each other, and the next run resumes', async () => {
    const started = await start(inputs, { env: env() })
    await lab.on(3, HOLD_ETCD)
    await started.sees('starting etcd-')
    const at = Date.now()
    expect(cancelled(await cancel(started), at, 'Bootstrap').state).toContain('left as they are')
    await lab.on(3, LET_ETCD_GO)
    await runsAgain()
  })

  test('exits at once on a second signal, and still releases the locks', async () => {
    const started = await start(inputs, { env: env() })
    await lab.on(3, HOLD_ETCD)
    await started.sees('starting etcd-')
    const at = Date.now()
    started.signal('SIGINT')
    await started.sees('SIGINT: cancelling.')
    started.signal('SIGTERM')
    const result = await started.done
    expect(result.endedAt - at).toBeLessThan(CANCEL.sigtermAfterMs)
    expect(result.exitCode).toBe(130)
    expect(result.log).toContain('SIGTERM: stopping now.')
    expect(result.post.log).toMatch(/^::warning::.*killed.*"Bootstrap/m)
    await lab.on(3, LET_ETCD_GO)
    await runsAgain()
  })

  test('the post step cleans up after a kill, and reports the interrupted step', async () => {
    const own = await mkdtemp(join(tmpdir(), 'etcd-deploy-cache-'))
    try {
      const slow = { ...inputs, 'download-base-url': `${lab.mirror.url}/slow` }
      const started = await start(slow, { env: { RUNNER_TOOL_CACHE: own } })
      await vi.waitFor(async () => expect(await readdir(join(own, 'etcd-deploy'))).toHaveLength(1), 10_000)
      started.signal('SIGKILL')
      const { signal, post } = await started.done
      expect(signal).toBe('SIGKILL')
      expect(post.exitCode).toBe(0)
      expect(post.log).toMatch(/^::warning::.*killed.*"Fetch the release".* run again/m)
      expect(post.log).toContain('Removed .partial-')
      expect(await readdir(join(own, 'etcd-deploy'))).toEqual([])
    } finally {
      await rm(own, { recursive: true })
    }
  })
})
