import { expect, it } from 'vitest'
import { phaseOfGap } from '../../src/run/context/rollout-probe.js'

const SPANS = [
  { member: '', phase: 'preparation', from: 0, to: 100 },
  { member: 'etcd-1', phase: 'hand over', from: 100, to: 130 },
  { member: 'etcd-1', phase: 'restart', from: 130, to: 900 },
] as const

it.each([
  ['lies within it', 10, 90, { member: '', phase: 'preparation' }],
  ['only began in the phase before', 125, 400, { member: 'etcd-1', phase: 'restart' }],
  ['only ended in the next phase', 101, 135, { member: 'etcd-1', phase: 'hand over' }],
])('a write gap belongs to a phase if it %s', (_, from, to, phase) => {
  expect(phaseOfGap({ from, to }, SPANS)).toEqual(phase)
})

it('a write gap outside all phases belongs to none', () => {
  expect(phaseOfGap({ from: 900, to: 950 }, SPANS)).toBeUndefined()
})
