import { expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

const ALWAYS = { 'reboot-when': 'always', 'reboot-timeout': '1h' }

it.each([
  [{}, { when: 'needed', timeoutMs: 900_000 }],
  [ALWAYS, { when: 'always', timeoutMs: 3_600_000 }],
])('plan-reboot reads the reboot inputs %o', (texts, reboot) =>
  expect(readWith({ ...deploy, operation: 'plan-reboot', ...texts }).desired.reboot).toEqual(reboot),
)

it('operations other than a reboot warn about reboot inputs, unless they have their default values', () => {
  const { desired, warnings } = readWith({ ...deploy, operation: 'restart', ...ALWAYS })
  expect(desired.reboot).toBeUndefined()
  for (const input of Object.keys(ALWAYS)) expect(warnings.join()).toContain(`${input} does nothing here`)
  expect(readWith(deploy).warnings.join()).not.toContain('reboot')
})

it('deploy also rejects an invalid reboot-when', () =>
  expect(problemsIn({ ...deploy, 'reboot-when': 'often' })).toEqual([expect.stringMatching(/^reboot-when /)]))
