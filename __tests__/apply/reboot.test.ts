import { describe, expect, it } from 'vitest'
import { rebootAndWait } from '../../src/apply/reboot.js'
import { Failure } from '../../src/failure.js'
import { sh } from '../../src/host/scripts.js'
import type { Site } from '../../src/host/site.js'
import { connectFailure } from '../../src/ssh/connect-failure.js'
import { rejectedPasswordFailure } from '../../src/ssh/sudo-failure.js'
import { type ConnectProblem, ConnectError } from '../../src/ssh/failure-kinds.js'
import { desiredOf } from '../etcd/desired.fixture.js'

/** The result of one poll: the host's answer, or a lost connection and the result of the next login. */
type Moment = string | Failure | { readonly login: ConnectProblem | 'works' }

const [OLD, BOOTING, UP] = ['old\nstopping\nactive', 'new\nstarting\ninactive', 'new\nstarting\nactive']
const AWAY = { login: { kind: 'socket', code: 'ECONNREFUSED', message: '' } } as const
const BACK = { login: 'works' } as const

/** Reboots a fake host that goes through these states and stays in the last one. */
const rebooting = (
  moments: Moment[],
  { code = 0, timeoutMs = 60_000, cancelsAt = Infinity, locks = true } = {},
) => {
  const events: string[] = []
  const controller = new AbortController()
  const next = (): Moment => (moments.length > 1 ? moments.shift()! : moments[0]!)
  const site = {
    member: 'etcd-1',
    target: 'root@10.0.0.1:22',
    layout: desiredOf().layout,
    run: ({ script }) => {
      if (script === sh.reboot) return Promise.resolve({ code, stdout: '', stderr: 'Operation inhibited' })
      if (events.push('look') >= cancelsAt) controller.abort()
      if (moments[0] instanceof Failure) return Promise.reject(next() as Failure)
      if (typeof moments[0] !== 'string') return Promise.reject(new Error('the connection is lost'))
      return Promise.resolve({ code: 0, stdout: next() as string, stderr: '' })
    },
    reconnect: () => {
      const { login } = next() as Exclude<Moment, string | Failure>
      events.push('login')
      if (login === 'works') return Promise.resolve()
      const place = {
        what: 'cannot connect',
        where: '',
        target: { user: 'root', host: '10.0.0.1', port: 22 },
      }
      return Promise.reject(connectFailure(new ConnectError(login), place))
    },
  } as Site
  const take = () =>
    locks ? Promise.resolve(void events.push('lock')) : Promise.reject(new Error('no lock'))
  const done = rebootAndWait(site, {
    bootId: 'old',
    entry: { what: '', run: '', actor: '' },
    locks: [{ target: site.target, serviceName: 'etcd', expectLoss: () => {}, take }],
    timeoutMs,
    signal: controller.signal,
    onWaiting: () => {},
    everyMs: 1,
  })
  return {
    events,
    done,
    failure: () =>
      done.then(
        () => undefined,
        (error: unknown) => (error as Failure).facts,
      ),
  }
}

describe('rebooting a host', () => {
  it('uses the old connection while it answers, and takes the lock again before the boot has finished', async () => {
    const { done, events } = rebooting([OLD, AWAY, BACK, BOOTING, UP])
    await done
    expect(events.join(' ')).toBe('look look login look login look lock look lock')
  })

  it('does not count the host as back until it holds the lock again', async () =>
    expect(await rebooting([UP], { timeoutMs: 50, locks: false }).failure()).toMatchObject({
      why: expect.stringContaining('no lock'),
    }))

  it('fails if the host comes back with the same boot ID', async () =>
    expect(await rebooting([AWAY, BACK, 'old\nrunning\nactive'], { timeoutMs: 200 }).failure()).toMatchObject(
      {
        kinds: ['host-not-back'],
      },
    ))

  it('fails immediately, without taking the lock, if the host key has changed', async () => {
    const key = { type: 'ssh-ed25519', fingerprint: 'SHA256:a' }
    const login = { kind: 'host-key', verdict: { kind: 'not-the-first', first: key }, key, line: '' } as const
    const { failure, events } = rebooting([{ login }, BACK, UP])
    expect([(await failure())?.why, events]).toEqual([
      expect.stringContaining('earlier in this run'),
      ['look', 'login'],
    ])
  })

  it('fails immediately if sudo rejects the password afterwards', async () => {
    const rejected = rejectedPasswordFailure('ops', 'etcd-1')
    expect(await rebooting([BACK, rejected, UP]).failure()).toBe(rejected.facts)
  })

  it('does not wait if the host refuses the reboot', async () => {
    const { failure, events } = rebooting([OLD], { code: 24 })
    expect([(await failure())?.why, events]).toEqual(['Operation inhibited', []])
  })

  it('does not wait after a cancel', async () =>
    expect(await rebooting([AWAY], { cancelsAt: 3 }).failure()).toMatchObject({ what: 'it is rebooting' }))
})
