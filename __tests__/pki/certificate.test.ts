import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readPem, writePem } from '../../src/pki/certificate.js'

const der = Buffer.from(Array.from({ length: 150 }, (_, index) => (index * 7) % 256))
const pem = writePem('CERTIFICATE', der)
const two = pem + writePem('RSA PRIVATE KEY', Buffer.from('second'))

describe('the PEM parser', () => {
  it.each([
    ['in standard form', two],
    ['with CRLF', two.replaceAll('\n', '\r\n')],
    ['with surrounding whitespace and indented lines', `\n\n  ${two.replaceAll('\n', '\n    ')}\t\n`],
    ['with text around the blocks', `subject=CN = x\n${two}trailing words\n`],
    ['joined into one line with spaces', two.replaceAll('\n', ' ')],
    ['joined into one line without spaces', two.replaceAll('\n', '')],
  ])('reads PEM %s', (_, text) => {
    expect(readPem(text)).toEqual([
      { label: 'CERTIFICATE', der, encrypted: false, damage: undefined },
      { label: 'RSA PRIVATE KEY', der: Buffer.from('second'), encrypted: false, damage: undefined },
    ])
  })

  it.each([
    ['empty input', ''],
    ['plain text', 'not a pem at all'],
    ['a base64-encoded PEM, which no host could read', Buffer.from(pem).toString('base64')],
  ])('finds no block in %s', (_, text) => {
    expect(readPem(text)).toEqual([])
  })

  it('detects a legacy encrypted key, even if it is joined into one line', () => {
    const text =
      '-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n-----END RSA PRIVATE KEY-----\n'
    for (const form of [text, text.replaceAll('\n', ' ')]) {
      expect(readPem(form)).toMatchObject([{ label: 'RSA PRIVATE KEY', encrypted: true, damage: undefined }])
    }
  })

  it.each([
    ['truncated', pem.slice(0, 120), /no END line/],
    ['truncated within the label', '-----BEGIN CERTIF', /no END line/],
    ['with an invalid character', pem.replace(/\n(....)/, '\n*$1'), /not valid base64/],
    ['with a missing character', pem.replace(/\n./, '\n'), /not valid base64/],
    ['empty', '-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----', /not valid base64/],
  ])('reports a damaged block: %s', (_, text, damage) => {
    const [block] = readPem(text)
    expect(block?.damage).toMatch(damage)
    expect(block?.der.length).toBe(0)
  })

  it('does not let a truncated block swallow the next one', () => {
    const blocks = readPem(pem.slice(0, 120) + '\n' + pem)
    expect(blocks.map(({ damage }) => damage === undefined)).toEqual([false, true])
    expect(blocks[1]?.der).toEqual(der)
  })

  it('round-trips arbitrary bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 300 }), (bytes) => {
        const text = writePem('PRIVATE KEY', bytes)
        expect(readPem(text)[0]?.der).toEqual(Buffer.from(bytes))
        expect(text.split('\n').every((line) => line.length <= 64)).toBe(true)
      }),
    )
  })

  it('never throws, whatever the text', async () => {
    const piece = fc.constantFrom(
      '-----BEGIN ',
      '-----END ',
      'CERTIFICATE',
      '-----',
      '\n',
      'AAAA',
      '\\n',
      '=',
    )
    const text = fc.oneof(
      fc.string(),
      fc.array(fc.oneof(piece, fc.string()), { maxLength: 20 }).map((all) => all.join('')),
    )
    await fc.assert(
      fc.property(text, (value) => readPem(value).every(({ label }) => typeof label === 'string')),
    )
  })
})
