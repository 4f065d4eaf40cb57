import { EventEmitter, getEventListeners, getMaxListeners } from 'node:events'
import { describe, expect, it } from 'vitest'
import { RESUME, retryAfter, Failure } from '../../src/failure.js'
import { layOutError } from '../../src/report/error-layout.js'
import {
  Cancelled,
  abortedRunFailure,
  isCancelled,
  type SignalSource,
  watchSignals,
} from '../../src/run/ending/cancel.js'
import { withCancellation } from '../../src/ssh/wrappers.js'
import { pause, untilAborted } from '../../src/time/abort.js'

const watched = (windUpMs = 60_000) => {
  const source = new EventEmitter()
  const exits: number[] = []
  const said: string[] = []
  const stub = Object.assign(source, { exit: (code: number) => void exits.push(code) }) as SignalSource
  const cancellation = watchSignals(stub, {
    say: (line) => said.push(line),
    doing: () => 'the upload',
    shutdownMs: windUpMs,
  })
  const send = (name: NodeJS.Signals): void => void source.emit(name, name)
  return { source, exits, said, send, ...cancellation }
}

describe('signal handling', () => {
  it.each(['SIGINT', 'SIGTERM'] as const)(
    'the first %s aborts the run with a reason, and prints what happens next',
    (name) => {
      const { send, signal, said, exits, stop } = watched()
      expect(signal.aborted).toBe(false)
      send(name)
      expect(signal.aborted).toBe(true)
      expect((signal.reason as Failure).message).toMatch(
        new RegExp(`^the run was cancelled: by ${name}; run again`),
      )
      expect(said).toHaveLength(1)
      expect(said[0]).toContain('nothing new is started')
      expect(exits).toEqual([])
      stop()
    },
  )

  it('a second signal exits immediately, and prints what is left behind', () => {
    const { send, said, exits, stop } = watched()
    send('SIGINT')
    send('SIGTERM')
    expect(exits).toEqual([130])
    expect(said[1]).toMatch(/^SIGTERM: stopping now\. Host locks/)
    stop()
  })

  it('gives up on work that does not stop in time', async () => {
    const { send, overdue, stop } = watched(10)
    send('SIGINT')
    await expect(overdue).rejects.toThrow(
      'not everything could be stopped and released within 0.01 s: still in progress: the upload',
    )
    stop()
  })

  it('removes its listeners when it is stopped', () => {
    const { source, stop } = watched()
    stop()
    expect(source.listenerCount('SIGINT') + source.listenerCount('SIGTERM')).toBe(0)
  })
})

describe('the error of an aborted run', () => {
  const controller = new AbortController()
  const reason = new Cancelled('by SIGINT')
  controller.abort(reason)
  const { signal } = controller
  const part = { position: 'during "Bootstrap the cluster"', changed: true }
  const again = 'run again: the next run continues from here'
  const sendFailure = new Failure({ what: 'could not send etcd', where: 'etcd-1', state: 'unknown there' })

  it.each<[string, unknown, { position: string; changed: boolean } | undefined, string]>([
    [
      'before the inputs were read',
      reason,
      undefined,
      `the run was cancelled: by SIGINT, before it began; nothing was changed on any host; ${again}.`,
    ],
    [
      'before any change',
      reason,
      { position: 'after "Plan"', changed: false },
      `the run was cancelled: by SIGINT, after "Plan"; nothing was changed on any host; ${again}.`,
    ],
    [
      'during a step that reports its state',
      reason.withState('no member was started by this run'),
      part,
      `the run was cancelled: by SIGINT, during "Bootstrap the cluster"; no member was started by this run; ${again}.`,
    ],
    [
      'with an AbortError from a library',
      Object.assign(new Error('The operation was aborted'), { name: 'AbortError' }),
      part,
      `the run was cancelled: by SIGINT, during "Bootstrap the cluster"; ${again}.`,
    ],
    [
      'with a command of unknown outcome',
      sendFailure,
      part,
      `the run was cancelled: by SIGINT, during "Bootstrap the cluster"; ${again}:\n- etcd-1: could not send etcd; unknown there.`,
    ],
    [
      'with several failures, each on its own line',
      new Failure({ what: '2 hosts failed', state: 'no member was started', each: ['a.', 'b.'] }),
      part,
      `the run was cancelled: by SIGINT, during "Bootstrap the cluster"; no member was started; ${again}:\n- a.\n- b.`,
    ],
    [
      'with an unexpected error',
      'broken',
      part,
      `the run was cancelled: by SIGINT, during "Bootstrap the cluster"; ${again}:\n- broken`,
    ],
  ])('reports where the run stopped: %s', (_, error, progress, sentence) => {
    expect(abortedRunFailure(signal, error, progress).message).toBe(sentence)
  })

  it('keeps the failure kinds and the advice of an unfinished restore', () => {
    const facts = { kinds: ['restore-unfinished'], next: 'cancel or finish it' }
    expect(abortedRunFailure(signal, reason.withFacts(facts), part).facts).toMatchObject(facts)
  })
})

describe('a run that aborts itself', () => {
  const lost = new Failure({
    what: 'the lock of etcd was lost',
    where: 'etcd-2 (10.0.0.2:22)',
    why: 'its connection ended',
    next: 'see that no other run works there',
  })

  it('keeps its first reason, and prints it once', () => {
    const { abort, signal, said, exits, send, stop } = watched()
    abort(lost)
    abort(new Failure({ what: 'another reason' }))
    expect(signal.reason).toBe(lost)
    expect(said).toHaveLength(1)
    expect(said[0]).toContain(lost.message)
    expect(isCancelled(signal)).toBe(false)
    // The user's first signal still does not exit immediately.
    send('SIGINT')
    expect(exits).toEqual([])
    send('SIGTERM')
    expect(exits).toEqual([130])
    stop()
  })

  it('fails with its reason, the interrupted step and the state of the work', () => {
    const signal = AbortSignal.abort(lost)
    const part = { position: 'during "Roll 3 members"', changed: true }
    const error = new Failure({ what: 'stopped before etcd-3', state: 'updated and confirmed: etcd-1' })
    expect(abortedRunFailure(signal, error, part).message).toBe(
      'etcd-2 (10.0.0.2:22): the lock of etcd was lost: its connection ended, during "Roll 3 members"; ' +
        'see that no other run works there:\n- stopped before etcd-3; updated and confirmed: etcd-1.',
    )
    expect(isCancelled(AbortSignal.abort(new Cancelled()))).toBe(true)
    expect(isCancelled(AbortSignal.abort())).toBe(true)
    expect(isCancelled(new AbortController().signal)).toBe(false)
  })

  it.each([
    ['only asks for a run', RESUME, ''],
    ['needs a fix first', retryAfter('free the port'), 'free the port; '],
  ])('prints a single Next line if the error of the interrupted step %s', (_, step, fix) => {
    const work = { where: 'etcd-2', what: 'etcd-2 could not be restarted', state: 'not touched: etcd-3' }
    const part = { position: 'during "Roll 3 members"', changed: true }
    const error = abortedRunFailure(AbortSignal.abort(lost), new Failure({ ...work, ...step }), part)
    expect(layOutError(error, String).split('\n')).toEqual([
      'etcd-2 (10.0.0.2:22): the lock of etcd was lost.',
      '  Cause: its connection ended, during "Roll 3 members".',
      '         etcd-2 could not be restarted.',
      '  State: not touched: etcd-3.',
      `  Next:  ${fix}see that no other run works there.`,
    ])
  })
})

describe('listeners on the abort signal', () => {
  it('are limited in number, and are removed when their commands end', async () => {
    const { signal, stop } = watched()
    expect(getMaxListeners(signal)).toBe(100)
    const command = { label: 'x', script: 'true', timeoutMs: 1000 }
    const answer = { code: 0, stdout: '', stderr: '' }
    const session = withCancellation(
      {
        member: 'a',
        target: 'root@a:22',
        close: () => Promise.resolve(),
        run: ({ label }) => (label === 'x' ? Promise.resolve(answer) : Promise.reject(new Error('no'))),
        hold: () => Promise.resolve({ ended: Promise.resolve(), release: () => Promise.resolve() }),
        ping: () => Promise.resolve(),
        openTcp: () => Promise.reject(new Error('no')),
      },
      signal,
    )
    for (let turn = 0; turn < 300; turn++) {
      await session.run(command)
      await session.run({ ...command, label: 'y' }).catch(() => {})
      await session.hold(command)
      await session.openTcp('a', 1, 1).catch(() => {})
      await untilAborted(Promise.resolve(), signal)
      await untilAborted(Promise.reject(new Error('no')), signal).catch(() => {})
      await pause(0, signal)
    }
    expect(getEventListeners(signal, 'abort')).toEqual([])
    stop()
  })
})
