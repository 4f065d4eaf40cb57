import { expect, it } from 'vitest'
import { isTrustedBy } from '../../src/pki/trust.js'
import { makeCa } from './openssl.js'

it.each([
  ['TRUE', true],
  ['FALSE', false],
])('a leaf is trusted through an intermediate with CA:%s: %s', (isCa, trusted) => {
  const root = makeCa({ key: 'P-256', subject: '/CN=root' })
  const extensions = [`basicConstraints=CA:${isCa}`]
  const middle = makeCa({ key: 'P-256', subject: '/CN=middle', issuer: root, extensions })
  const leaf = makeCa({ key: 'P-256', subject: '/CN=leaf', issuer: middle })
  expect(isTrustedBy(leaf.certPem + middle.certPem, root.certPem)).toBe(trusted)
})
