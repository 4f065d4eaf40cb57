import { describe, expect, it } from 'vitest'
import type { Failure } from '../../src/failure.js'
import type { Run } from '../../src/run/run.js'
import { withLocks } from '../../src/run/sessions.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { describeAbort } from '../../src/time/abort.js'
import { makeActivityReporter } from '../../src/time/live.js'

/** A host whose held commands end when `lose` is called, or they are released. */
const hostOf = (member: string) => {
  let lose = (): void => {}
  const session: HostSession = {
    member,
    target: `root@${member}:22`,
    close: () => Promise.resolve(),
    run: () => Promise.reject(new Error('no command is expected')),
    ping: () => Promise.resolve(),
    openTcp: () => Promise.reject(new Error('no connection is expected')),
    hold: () => {
      const ended = new Promise<void>((resolve) => (lose = resolve))
      return Promise.resolve({ ended, release: () => Promise.resolve(lose()) })
    },
  }
  return { session, lose: () => lose() }
}

const runOf = () => {
  const controller = new AbortController()
  const reasons: Failure[] = []
  const run = {
    environment: { runUrl: '', actor: '' },
    inputs: { request: { operation: 'reboot' } },
    startedAt: new Date(),
    locks: new Set(),
    activity: makeActivityReporter(() => {}),
    signal: controller.signal,
    abort: (reason: Failure) => {
      reasons.push(reason)
      controller.abort(reason)
    },
  } as unknown as Run
  return { run, reasons }
}

const settle = () => new Promise((resolve) => setImmediate(resolve))

describe('the host locks of a run', () => {
  it('may be lost during a reboot, and are watched again once they are reacquired', async () => {
    const host = hostOf('etcd-1')
    const { run, reasons } = runOf()
    await withLocks(run, [{ session: host.session, serviceName: 'etcd' }], async () => {
      const [lock] = run.locks
      lock!.expectLoss()
      host.lose()
      await lock!.take()
      await settle()
      expect(reasons).toEqual([])
      host.lose()
      await settle()
    })
    expect([reasons.length, run.locks.size]).toEqual([1, 0])
  })

  it('abort the run if one is lost, and report its host', async () => {
    const hosts = ['etcd-1', 'etcd-2', 'etcd-3'].map(hostOf)
    const { run, reasons } = runOf()
    const locks = hosts.map(({ session }) => ({ session, serviceName: 'etcd' }))
    await withLocks(run, locks, async () => {
      hosts[1]!.lose()
      await settle()
      expect(run.signal.aborted).toBe(true)
      expect(describeAbort(run.signal)).toBe('the run stopped')
    })
    expect(reasons.map(({ message }) => message)).toEqual([
      expect.stringMatching(
        /^etcd-2 \(root@etcd-2:22\): the lock of etcd was lost: .*; make sure that no other run is active/,
      ),
    ])
  })

  it('do not abort the run when they are released', async () => {
    const hosts = ['etcd-1', 'etcd-2'].map(hostOf)
    const { run, reasons } = runOf()
    const locks = hosts.map(({ session }) => ({ session, serviceName: 'etcd' }))
    expect(await withLocks(run, locks, () => Promise.resolve('done'))).toBe('done')
    await expect(withLocks(run, locks, () => Promise.reject(new Error('x')))).rejects.toThrow('x')
    await settle()
    expect(reasons).toEqual([])
  })
})
