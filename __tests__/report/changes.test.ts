import { expect, it } from 'vitest'
import type { Stage } from '../../src/plan/stage.js'
import { finalSentence, followUpLines } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { OUTCOMES, rolled } from './outcomes.js'
import { outcome } from './samples.js'

const stage = (kind: Stage['kind'], members: string, more = {}): Stage =>
  ({ kind, items: [...members].map((member) => ({ member, reason: '', ...more })) }) as Stage
const applying = (...applied: Stage[]): Outcome => outcome({ changed: true, applied })
const release = (members: string): Stage => stage('roll', members, { parts: ['release'] })
const newer = rolled(3).before?.map((status) => ({ ...status, version: '3.6.15' }))

it.each<[string, Outcome]>([
  ['Upgraded 3 members to 3.6.14', rolled(3)],
  ['Upgraded 2 members to 3.6.14', { ...rolled(3), applied: [release('ab'), release('ab')] }],
  ['Downgraded 3 members to 3.6.14', { ...rolled(3), before: newer }],
  ['Restarted 3 members', { ...rolled(3), operation: 'restart' }],
  ['Rebooted 3 hosts', { ...rolled(3), operation: 'reboot' }],
  ['Created cluster cdf818194e3a8c32 with 3 members on etcd 3.6.14', applying(stage('guard', 'abc'))],
  ['Restarted 1 member with new settings', applying(stage('roll', 'a', { parts: ['unit'] }))],
  [
    'Removed 1 member, added 2 members',
    applying(stage('take-out', 'a'), stage('join', 'ab'), stage('prune', 'c')),
  ],
  [
    'Renewed certificates on 2 members',
    applying(stage('certificates', 'a'), stage('late-certificates', 'b')),
  ],
  ['Defragmented 3 members', { ...applying(stage('defragment', 'abc')), operation: 'defrag' }],
  [
    'Configured 1 user, enabled authentication',
    applying(stage('users', 'a', { user: 'app' }), stage('authentication', 'a', { isOn: true })),
  ],
  ['Corrected files on 1 member', applying(stage('correct', 'a'))],
])('the last log line of a run that changed the cluster starts with "%s"', (change, ended) => {
  expect(finalSentence(ended).split(' (')[0]).toBe(`${change}; 3 of 3 endpoints healthy`)
})

it('the last log line of a rollout paused by stop-after has the new version and the remaining members', () => {
  const stages = [release('a')]
  const upgrade = { from: [], to: '3.7.3', minor: true }
  const rollout = { updated: [], remaining: ['b', 'c'] }
  const plan = { kind: 'ready', summary: '', stages, upgrade, rollout } as const
  expect(
    finalSentence({ ...rolled(3), plan, applied: [release('abc'), ...stages], remaining: rollout.remaining }),
  ).toContain(
    'Upgraded 1 member to 3.7.3; 3 of 3 endpoints healthy; stop-after leaves b, c for a later run (',
  )
})

it('only the first deploy explains how to get a client certificate', () => {
  const created = OUTCOMES['a bootstrap']!
  expect(followUpLines(created)).toEqual([expect.stringContaining('health with client-certificates: ')])
  expect(followUpLines(created, ({ set = {} }) => Object.values(set).join(' '))[1]).toBe(
    '  health app=~/etcd-app',
  )
  expect(followUpLines(rolled(3))).toEqual([])
  expect(followUpLines({ ...created, operation: 'plan', changed: false })).toEqual([])
})
