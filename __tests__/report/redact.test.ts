import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { makeSecretRegistry, makeRedactor, maskableLines, redactAll } from '../../src/report/redact.js'

const KEY = '-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkq\nhkiG9w0BAQ==\nshort\n-----END PRIVATE KEY-----\n'

describe('secret redaction', () => {
  const cases: readonly [name: string, secrets: string[], text: string, expected: string][] = [
    ['hides every occurrence of a secret', ['hunter22'], 'a hunter22 b hunter22', 'a *** b ***'],
    ['hides short secrets as a whole', ['abc'], 'pass=abc', 'pass=***'],
    ['hides a key as one piece', [KEY], `key ${KEY}.`, 'key ***\n.'],
    ['hides a single line of a key', [KEY], 'error near hkiG9w0BAQ==', 'error near ***'],
    [
      'keeps the BEGIN and END lines of a key',
      [KEY],
      'no -----BEGIN PRIVATE KEY----- in it',
      'no -----BEGIN PRIVATE KEY----- in it',
    ],
    ['keeps short lines of a key', [KEY], 'short of memory', 'short of memory'],
    [
      'hides the lines of a key with Windows line endings',
      [KEY.replaceAll('\n', '\r\n')],
      'x MIIEvQIBADANBgkq',
      'x ***',
    ],
    [
      'hides the longer of two secrets if it contains the other',
      ['passphrase', 'phrase'],
      'my passphrase',
      'my ***',
    ],
    ['hides overlapping secrets completely', ['abcd', 'cdef'], '-abcdef-', '-***-'],
    ['hides a secret that overlaps itself completely', ['aba'], '-ababa-', '-***-'],
    [
      'hides the lines of a key with escaped line breaks',
      [KEY.replaceAll('\n', '\\n')],
      'x hkiG9w0BAQ==',
      'x ***',
    ],
    ['hides a line that contains an escape sequence', ['one line\nabc\\ndefg'], 'abc\\ndefg', '***'],
    ['ignores empty and blank secrets', ['', '  \n'], 'as it was', 'as it was'],
    ['treats regular expression characters literally', ['a.*b('], 'axxb( a.*b(', 'axxb( ***'],
  ]
  it.each(cases)('%s', (_, secrets, text, expected) => {
    expect(makeRedactor(secrets)(text)).toBe(expected)
  })

  // Asterisks are excluded, because a secret made of them would look like the mask.
  const secret = fc
    .string({ minLength: 1, maxLength: 40 })
    .filter((text) => text.trim() !== '' && !text.includes('*'))
  const multiLine = fc.array(secret, { minLength: 1, maxLength: 4 }).map((lines) => lines.join('\n'))

  it('never leaves a secret or a long line of one, however they are concatenated', async () => {
    await fc.assert(
      fc.property(
        fc.array(multiLine, { minLength: 1, maxLength: 5 }),
        fc.array(fc.string()),
        (secrets, between) => {
          const hidden = secrets.flatMap((text) => [
            text.trim(),
            ...text
              .split('\n')
              .map((line) => line.trim())
              .filter((line) => line.length >= 8),
          ])
          const text = [...hidden, ...between, ...hidden].join(between[0] ?? '')
          const shown = makeRedactor(secrets)(text)
          for (const value of hidden) expect(shown).not.toContain(value)
        },
      ),
    )
  })

  it('leaves text without secrets unchanged', async () => {
    await fc.assert(
      fc.property(fc.array(multiLine), fc.string(), (secrets, text) => {
        fc.pre(!secrets.some((value) => value.split('\n').some((line) => text.includes(line.trim()))))
        expect(makeRedactor(secrets)(text)).toBe(text)
      }),
    )
  })
})

describe("splitting a secret for the runner's masking", () => {
  it('returns each line of a key, because runners mask one line at a time', () => {
    expect(maskableLines(KEY)).toEqual(['MIIEvQIBADANBgkq', 'hkiG9w0BAQ=='])
    expect(maskableLines(KEY.replaceAll('\n', '\r\n'))).toEqual(['MIIEvQIBADANBgkq', 'hkiG9w0BAQ=='])
  })

  it('returns a single-line secret of any length', () => {
    expect(maskableLines('abc')).toEqual(['abc'])
    expect(maskableLines(' ')).toEqual([])
  })
})

describe('secret redaction in structured data', () => {
  const redact = makeRedactor(['pa"ss\\<word>'])
  const redaction = { redact, redactName: redact }

  it('redacts strings in data before JSON or XML escaping can disguise a secret', () => {
    const data = { a: ['x pa"ss\\<word>', 1, null, true], b: { c: 'pa"ss\\<word>', d: undefined } }
    const shown = redactAll(data, redaction)
    expect(shown).toEqual({ a: ['x ***', 1, null, true], b: { c: '***', d: undefined } })
    expect(JSON.stringify(shown)).not.toContain('word')
  })

  it('leaves class instances unchanged', () => {
    const at = new Date()
    expect(redactAll({ at }, redaction).at).toBe(at)
  })

  it('leaves data without secrets unchanged', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (data) => {
        expect(redactAll(data, { redact: (text) => text, redactName: (text) => text })).toEqual(data)
      }),
    )
  })
})

describe('the secret registry', () => {
  it('redacts a secret once it is registered', () => {
    const keeper = makeSecretRegistry()
    expect(keeper.redact('hunter22')).toBe('hunter22')
    keeper.add('hunter22')
    keeper.add(KEY)
    expect(keeper.redact('hunter22 MIIEvQIBADANBgkq')).toBe('*** ***')
  })
})
