import { expect, it } from 'vitest'
import { parseFailOn } from '../../src/inputs/fail-on.js'
import { enforceFailOn } from '../../src/run/health/failure.js'
import { verdict } from '../report/samples.js'
import { healthRun } from '../run/health-run.fixture.js'

const WARNINGS = (['certificates', 'disk-full', 'leader-changes'] as const).map(
  (kind) => ({ kind, severity: 'warning', members: [], cause: kind, next: '' }) as const,
)

it.each([
  ['error', undefined],
  ['boot', undefined],
  ['certificates', ['certificates']],
  ['error\nleader-changes, certificates', ['certificates', 'leader-changes']],
  ['risk', ['certificates', 'disk-full']],
  ['boot, warning', ['certificates', 'disk-full', 'leader-changes']],
])('fail-on: %j fails a check on the warnings %j', async (value, kinds) => {
  const run = healthRun({ 'fail-on': value })
  run.progress.verdict = verdict({ findings: WARNINGS })
  const checked = Promise.resolve(run).then(enforceFailOn)
  await (kinds ? expect(checked).rejects.toMatchObject({ facts: { kinds } }) : checked)
})

it('fail-on rejects every value that could never fail a check, and suggests a similar kind', () => {
  expect(parseFailOn('certificate, maintenance')).toMatchObject({
    errors: [
      { value: 'certificate', rule: expect.stringMatching(/mean.*certificates/) },
      { value: 'maintenance' },
    ],
  })
})
