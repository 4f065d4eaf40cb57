import { bech32 } from '@scure/base'
import { generateHybridIdentity, identityToRecipient } from 'age-encryption'
import { createECDH } from 'node:crypto'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { encryptStream } from '../../src/runner/files.js'
import { deploy, problemsIn, readWith } from '../inputs/setting.js'

const encode = (prefix: string, ...parts: readonly Uint8Array[]): string =>
  bech32.encode(prefix, bech32.toWords(Buffer.concat(parts)), false)

const token = createECDH('prime256v1')
token.generateKeys()
const HYBRID = await identityToRecipient(await generateHybridIdentity())
/** A hybrid key begins with its 1184 bytes of ML-KEM. */
const mlKem = bech32.fromWords(bech32.decode(HYBRID as `${string}1${string}`, false).words).subarray(0, 1184)
const TAG = encode('age1tag', token.getPublicKey(null, 'compressed'))
const HYBRID_TAG = encode('age1tagpq', mlKem, token.getPublicKey())

const inputs = (recipients: string) => ({
  ...deploy,
  'snapshot-download': 'out',
  'snapshot-encrypt-to': recipients,
})

it.each([
  ['p256tagv2', TAG],
  ['mlkem768p256tagv2', HYBRID_TAG],
])('a snapshot can be encrypted to the age key of a hardware token: %s', async (stanza, recipient) => {
  const { encryptTo } = readWith(inputs(recipient)).desired.snapshot
  const file = await text(await encryptStream(encryptTo, new Blob(['the snapshot']).stream()))
  expect(file).toMatch(new RegExp(`^age-encryption.org/v1\\n-> ${stanza} `))
  expect(file).not.toContain('the snapshot')
})

it('a hybrid age1tag recipient counts as post-quantum, and a plain one as classic', () => {
  expect(problemsIn(inputs(`${HYBRID}\n${HYBRID_TAG}`))).toEqual([])
  expect(problemsIn(inputs(`${TAG}\n${HYBRID_TAG}`))).toEqual([expect.stringContaining('mixes post-quantum')])
})

it('an age1tag recipient of the wrong length is rejected', () => {
  const short = encode('age1tag', token.getPublicKey(null, 'compressed').subarray(1))
  expect(problemsIn(inputs(short))).toEqual([expect.stringContaining('is not an age recipient')])
})
