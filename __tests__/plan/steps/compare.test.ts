import { expect, it } from 'vitest'
import type { RunStep } from '../../../src/plan/plan.js'
import { compareWithShown } from '../../../src/plan/steps/compare.js'

const PATH = '/etc/systemd/system/etcd.service'

const stepWriting = (before: string, after: string): RunStep => ({
  summary: 'restart etcd-1',
  version: '3.6.15',
  members: ['etcd-1=https://10.0.0.1:2380'],
  stages: [{ kind: 'roll', items: [{ member: 'etcd-1', parts: ['unit'], reason: 'its unit changes' }] }],
  files: [{ member: 'etcd-1', path: PATH, before, after, diff: [] }],
})

it.each([
  ['writes other content', stepWriting('old', 'other')],
  ['replaces a file that has changed since', stepWriting('edited', 'new')],
])('a later step differs from the plan that was shown if it %s', (_, step) => {
  const shown = [stepWriting('old', 'new')]
  expect(compareWithShown(stepWriting('old', 'new'), shown).kind).toBe('as-shown')
  expect(compareWithShown(step, shown)).toEqual({
    kind: 'different',
    differences: [`etcd-1: ${PATH} changes in a way that was not shown`],
  })
})
