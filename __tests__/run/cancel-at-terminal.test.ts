import { EventEmitter } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { AT_TERMINAL, isStartedAtTerminal } from '../../src/ci/port.js'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { memberStateLines } from '../../src/report/member-states.js'
import { rolloutPolicy } from '../../src/run/context/context.js'
import { isCancelled, watchSignals } from '../../src/run/ending/cancel.js'
import type { Run } from '../../src/run/run.js'
import { failureOf, setUp } from '../engine/rolling.fixture.js'

const watch = (isAtTerminal: boolean) => {
  const events: string[] = []
  const source = Object.assign(new EventEmitter(), { exit: (code: number) => events.push(`exit ${code}`) })
  const { signal, overdue, stop } = watchSignals(source, {
    isAtTerminal,
    say: (line) => events.push(line),
    doing: () => 'the upload',
    beforeExit: () => events.push('states'),
  })
  overdue.catch(() => events.push('overdue'))
  onTestFinished(stop)
  return { events, signal, send: (name: string) => source.emit(name, name) }
}

it.each([
  ['SIGINT', true, false],
  ['SIGTERM', true, true],
  ['SIGINT', false, true],
])(
  'after %s (at a terminal: %s), the run has a deadline to stop: %s',
  async (name, isAtTerminal, hasDeadline) => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const { events, signal, send } = watch(isAtTerminal)
    send(name)
    await vi.advanceTimersByTimeAsync(600_000)
    expect([isCancelled(signal), events.includes('overdue')]).toEqual([true, hasDeadline])
    expect(events.includes('Still stopping (the upload). Press Ctrl-C again to exit now.')).toBe(!hasDeadline)
    send('SIGINT')
    expect(events.slice(-2)).toEqual(['states', 'exit 130'])
  },
)

it.each([
  ['finishes the current member at a terminal', true, 'good', 10_000, { rolled: ['etcd-2'] }],
  ['rolls back a member that does not start', true, 'no-start', 10_000, { reverted: 'etcd-2' }],
  ['does not wait for a long soak', true, 'good', 600_000, { reverted: 'etcd-2' }],
  ['rolls the current member back in CI', false, 'good', 10_000, { reverted: 'etcd-2' }],
] as const)('on SIGINT, a rolling restart %s', async (_, isAtTerminal, behaviour, soakMs, result) => {
  const { signal, send } = watch(isAtTerminal)
  const { task, run } = setUp(['good', behaviour, 'good'])
  const desired = { health: { timeoutMs: 20_000 }, roll: { soakMs, afterMember: '' } }
  const policy = rolloutPolicy({ desired, signal } as Run, { hosts: [] } as never)
  const restart = (member: string) => run.driver.restart(member).finally(() => send('SIGINT'))
  const failure = await failureOf(
    rollingRestartEngine(task, policy, { ...run.driver, restart }, signal, DEFAULT_RULES, {}),
  )
  expect(failure.result).toMatchObject({ ...result, untouched: ['etcd-1', 'etcd-3'] })
})

it('the runs started by --all inherit terminal mode, but never in CI', () => {
  expect(isStartedAtTerminal({ [AT_TERMINAL]: 'true' })).toBe(true)
  expect(isStartedAtTerminal({ [AT_TERMINAL]: 'true', CI: 'true' })).toBe(false)
})

it('a cancelled run lists the state of each member, if anything was changed', () => {
  const names = ['a', 'b', 'c', 'd', 'e']
  const before = names.map((member) => ({ member, version: '3.5.16' }) as never)
  const up = { ready: true, state: 'active/running', isLeader: false }
  const down = { ready: false, version: '', isLeader: false }
  const lastSeen = [
    { ...up, member: 'a', version: '3.5.30' },
    { ...up, member: 'b', version: '3.5.16', isLeader: true },
    { ...down, member: 'c', state: 'failed/failed' },
    { ...down, member: 'd', state: '' },
  ]
  expect(memberStateLines(names, { changed: true, before, lastSeen })).toEqual([
    'Last known state of each member:',
    '  a: healthy, etcd 3.5.30 (was 3.5.16)',
    '  b: healthy, etcd 3.5.16, leader',
    '  c: unhealthy (service failed/failed)',
    '  d: host does not respond',
    '  e: not checked since the change began (was 3.5.16)',
  ])
  expect(memberStateLines(names, { changed: false, before, lastSeen })).toEqual([])
})
