import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { sh } from '../../src/host/scripts.js'
import { enableAuthWithTimer, endAuthTimer } from '../../src/host/users.js'
import { SHELLS } from './local-session.js'
import { type Sandbox, sandbox, STATE } from './sandbox.js'

const AUTH = `${STATE}/authentication`

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('the authentication timer under $name', ({ argv }) => {
  /** A host of the cluster 0xc1 whose etcdctl logs its commands, and fails once if `fail-once` exists. */
  const withEtcdctl = (): Sandbox => {
    const host = sandbox(argv)
    host.stub(
      'etcdctl',
      `case $* in *'member list') echo 193 ;; *) echo "$*" | sed 's/.* auth/auth/' >>"$root/calls"; ! rm "$root/fail-once" 2>/dev/null ;; esac`,
    )
    return { ...host, site: { ...host.site, layout: { ...host.site.layout, binDir: host.path('stub') } } }
  }

  it.each([
    ['cannot be started', 'exit 1'],
    ['has exited at once', `cat "$root/${AUTH}/pipe" >/dev/null 2>&1 &`],
  ])('must be running before authentication is enabled (it %s)', async (_, systemdRun) => {
    const host = withEtcdctl()
    host.stub('systemd-run', systemdRun)
    host.stub('sleep', '')
    const enabling = enableAuthWithTimer(host.site, {
      endpoint: 'https://a:2379',
      clusterId: 'c1',
      seconds: 9,
    })
    await expect(enabling).rejects.toThrow('cannot start the timer')
    expect([host.calls(), existsSync(host.path(AUTH))]).toEqual([[], false])
  })

  it.each<[string, string, string[], string?]>([
    ['disables authentication when it expires', 'c1', ['auth disable']],
    ['leaves another cluster on that host alone', 'c2', []],
    ['tries again if etcd does not disable it', 'c1', ['auth disable', 'auth disable'], 'fail-once'],
  ])('%s', async (_, clusterId, calls, fault) => {
    const host = withEtcdctl()
    if (fault) host.put(fault)
    host.stub('sleep', '')
    host.put(`${AUTH}/cluster`, `${clusterId}\n`)
    host.put(`${AUTH}/timer`, sh['auth-timer'])
    host.put(`${AUTH}/pipe`, `0\n\n${btoa(host.path('stub/etcdctl'))}\n`)
    await host.site.run({
      label: 'timer',
      script: 'sh "$1"',
      args: [host.path(`${AUTH}/timer`)],
      timeoutMs: 30_000,
    })
    expect([host.calls(), existsSync(host.path(AUTH))]).toEqual([calls, false])
  })

  it.each([
    ['confirm', 'is still waiting', ['cluster'], true],
    ['confirm', 'has begun to roll back', ['cluster', 'undone'], false],
    ['confirm', 'has rolled back', [], false],
    ['undo', 'has died', ['cluster'], false],
    ['undo', 'has rolled back', [], true],
  ] as const)('reports whether it could %s the change if it %s', async (action, _, files, isDone) => {
    const host = sandbox(argv)
    for (const name of files) host.put(`${AUTH}/${name}`)
    expect(await endAuthTimer(host.site, action)).toBe(isDone)
    expect(existsSync(host.path(`${AUTH}/cluster`))).toBe(files.length > 0 && !isDone)
  })
})
