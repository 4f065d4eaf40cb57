import { describe, expect, it } from 'vitest'
import type { WriteProbe } from '../../src/apply/write-probe.js'
import type { PhaseSpan } from '../../src/cluster/roll/phase.js'
import { withSkippedChecks } from '../../src/health/evaluate.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import { type Message, renderMessage } from '../../src/message.js'
import { rolloutListener } from '../../src/run/context/context.js'
import type { Run } from '../../src/run/run.js'
import { memberOf, viewOf } from '../engine/views.fixture.js'

const setUp = (gaps: readonly number[] = []) => {
  const live: string[] = []
  const lines: string[] = []
  const notices: string[] = []
  const progress = { phases: [] as PhaseSpan[], lastSeen: undefined }
  const run = {
    progress,
    ci: { info: (line: string) => void lines.push(line), notice: (text: string) => void notices.push(text) },
    activity: { set: (text: string) => void live.push(text), clear: () => void live.push('') },
  } as unknown as Run
  let turn = 0
  const probe = { takeTurnGap: () => gaps[turn++] ?? 0 } as WriteProbe
  return { ...rolloutListener(run, probe, { members: [] }), live, lines, notices, progress }
}

describe('progress reporting during a rolling change', () => {
  it("shows the member's current phase and what it waits for, and clears that afterwards", () => {
    const { listener, live } = setUp()
    listener.began?.('etcd-2', 'join')
    listener.waiting?.('it sees no leader')
    listener.waiting?.('')
    listener.ended?.({ member: 'etcd-2', phase: 'join', from: 1, to: 2, ok: true })
    listener.began?.('', 'compare data')
    expect(live).toEqual([
      '',
      'etcd-2: waiting for it to become healthy',
      'etcd-2: waiting for it to become healthy: it sees no leader',
      'etcd-2: waiting for it to become healthy',
      '',
      '',
      "comparing the members' data",
    ])
  })

  it('verified success: warns about a skipped check, and lists it in the result', () => {
    const warnings: string[] = []
    const run = {
      progress: {},
      ci: { warning: (message: Message) => void warnings.push(renderMessage(message)) },
    } as unknown as Run
    rolloutListener(run, undefined, { members: [] }).listener.checkSkipped?.('no comparison')
    const verdict = withSkippedChecks({ healthy: true } as HealthVerdict, run.progress.skippedChecks)
    expect(warnings).toEqual(['no comparison'])
    expect(verdict).toEqual({ healthy: true, unchecked: [{ kind: 'during-run', text: 'no comparison' }] })
  })

  it('records phases in whole milliseconds, and the last observed state of the members', () => {
    const { listener, progress } = setUp()
    listener.ended?.({ member: 'etcd-2', phase: 'soak', from: 1.4, to: 5000.6, ok: true })
    expect(progress.phases).toEqual([{ member: 'etcd-2', phase: 'soak', from: 1, to: 5001, ok: true }])
    const silent = memberOf('b', { activeState: '', subState: '', status: undefined, ready: false })
    listener.observed?.(viewOf([silent]))
    expect((progress.lastSeen ?? []).slice(0, 2)).toMatchObject([
      { member: 'a', isLeader: true, ready: true, state: 'active/running' },
      { member: 'b', version: '', isLeader: false, ready: false, state: '' },
    ])
  })

  it("measures the write gap of each member's change, excluding the time between members", () => {
    const { listener, finish } = setUp([1, 20, 3, 40])
    listener.began?.('etcd-2', 'gate')
    listener.began?.('etcd-2', 'restart')
    listener.began?.('', 'choose')
    listener.began?.('etcd-3', 'gate')
    expect(finish()).toEqual([
      { name: 'etcd-2', ms: 20 },
      { name: 'etcd-3', ms: 40 },
    ])
  })

  it("logs each member's change once, when it ends, with its write gap", () => {
    const { listener, finish, lines } = setUp([1, 20, 3, 40])
    for (const member of ['etcd-2', 'etcd-3']) {
      for (const phase of ['restart', 'join', 'soak'] as const) {
        listener.began?.(member, phase)
        listener.ended?.({ member, phase, from: 0, to: 1, ok: true })
      }
      if (member === 'etcd-2') listener.began?.('', 'choose')
      expect(lines).toHaveLength(1)
    }
    finish()
    expect(lines).toEqual([
      expect.stringMatching(/^etcd-2: stopped at .* 20 ms$/),
      expect.stringMatching(/^etcd-3: stopped at .* 40 ms$/),
    ])
  })

  it('logs a decision, such as a leadership transfer, with its time and without an annotation', () => {
    const { listener, lines, notices } = setUp()
    listener.decided?.('leadership transferred from a to b')
    expect(notices).toEqual([])
    expect(lines).toEqual([expect.stringMatching(/^leadership transferred from a to b at [\d:]{8} UTC$/)])
  })
})
