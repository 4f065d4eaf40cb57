import { expect, it } from 'vitest'
import { whyNodeTooOld } from '../src/old-node.js'

it('the startup check rejects Node.js versions before 20, and accepts newer ones', () => {
  expect(whyNodeTooOld('16.20.2', false)).toMatch(/needs Node\.js 20 or newer, and this is 16\.20\.2/)
  expect(whyNodeTooOld('18.20.8', false)).toMatch(/this is 18\.20\.8/)
  expect(whyNodeTooOld('20.1.0', true)).toBeUndefined()
  expect(whyNodeTooOld('24.0.0', true)).toBeUndefined()
})
