import { describe, expect, it } from 'vitest'
import { checkCaBundle, kubernetesCaWarnings } from '../../src/pki/ca-bundle.js'
import { farAhead, leaf, now, root } from './cas.js'
import { makeCa, makeKey } from './openssl.js'

describe('the validation of a CA bundle', () => {
  it('accepts a CA certificate without its key', () => {
    expect(checkCaBundle(`text\n${root.certPem.replaceAll('\n', '\r\n')}`, now)).toEqual({
      caPem: root.certPem,
      problems: [],
      warnings: [],
    })
  })

  it('only warns about an unusable certificate if another one is usable', () => {
    const { caPem, problems, warnings } = checkCaBundle(leaf.certPem + root.certPem, now)
    expect({ caPem, problems }).toEqual({ caPem: leaf.certPem + root.certPem, problems: [] })
    expect(warnings).toEqual([expect.stringMatching(/CN=leaf is not the certificate of a CA/)])
  })

  it.each([
    ['empty input', '', now, /is empty/],
    ['a private key', makeKey('P-256'), now, /contains a private key/],
    ['a bundle with only expired CAs', root.certPem, farAhead, /expired at/],
  ])('refuses %s', (_, text, at, rule) => {
    expect(checkCaBundle(text, at)).toEqual({
      caPem: '',
      problems: [{ input: 'ca-cert', rule: expect.stringMatching(rule) as string }],
      warnings: [],
    })
  })
})

const caNamed = (name: string): string => makeCa({ key: 'P-256', subject: `/O=k8s/CN=${name}` }).certPem

describe('the warning about reusing the Kubernetes CA', () => {
  const cases: readonly [name: string, warned: boolean][] = [
    ['kubernetes', true],
    ['kubernetes-ca', true],
    ['etcd-ca', false],
    ['my kubernetes', false],
  ]
  it.each(cases)('appears only for the names of the Kubernetes CA: %s', (name, warned) => {
    const warning = expect.stringContaining(`CN=${name}, which is also the name of the CA of Kubernetes`)
    expect(kubernetesCaWarnings(caNamed(name))).toEqual(warned ? [warning] : [])
  })

  it('appears for that CA in a bundle, and not for empty input', () => {
    expect(kubernetesCaWarnings(caNamed('etcd-ca') + caNamed('kubernetes'))).toHaveLength(1)
    expect(kubernetesCaWarnings('')).toEqual([])
  })
})
