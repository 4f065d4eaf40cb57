import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { frameReader, type FrameState, type Mark, newMark, streamReader } from '../../src/ssh/frame.js'
import { IS_LONG_RUN } from '../long.js'

/**
 * Returns a delimiter whose suffix is never also its prefix. Otherwise the generated noise, which contains
 * parts of the delimiter, could combine with the next one into a false match.
 */
const unlikeItself = (): Mark => {
  const made = newMark()
  const repeats = [...made.text].some((_, at) => at > 0 && made.text.startsWith(made.text.slice(at)))
  return repeats ? unlikeItself() : made
}
const mark = unlikeItself()
const framed = (text: string): string =>
  `${mark.text} ${Buffer.byteLength(text)} ${mark.text}${text}${mark.text}`
const open = (text: string): string => `${mark.text} * ${mark.text}${text}:0${mark.text}`

interface Read {
  readonly state: FrameState
  readonly texts: readonly string[]
  readonly noise: string
}

/** Reads the bytes in chunks, cycling through these lengths. */
const read = (bytes: Buffer, lengths: readonly number[] = [bytes.length], most = 1 << 20): Read => {
  const texts: string[] = []
  const reader = frameReader(mark, most, (text) => void texts.push(text.toString('utf8')))
  for (let at = 0, turn = 0; at < bytes.length; turn += 1) {
    const length = lengths[turn % lengths.length] ?? 1
    reader.take(bytes.subarray(at, at + length))
    at += length
  }
  return { state: reader.state(), texts, noise: reader.noise() }
}

const lengths = fc.array(fc.integer({ min: 1, max: 80 }), { minLength: 1, maxLength: 6 })
/** Generates login noise, including text that resembles parts of a frame. */
const noise = fc
  .array(
    fc.oneof(
      fc.string({ unit: 'binary', maxLength: 60 }),
      fc.constantFrom(
        'Welcome!\n',
        mark.halves[0],
        mark.halves[1],
        `${mark.halves[0]} ${mark.halves[1]}`,
        ' 3 ',
        '*',
        'ready\n',
        ':0',
      ),
      fc.constant(mark.text.slice(0, 31)),
    ),
    { maxLength: 4 },
  )
  .map((parts) => parts.join(''))
  .filter((text) => !text.includes(mark.text) && !mark.text.startsWith(text.slice(-16) || '-'))
const answer = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 200 }),
  fc.constantFrom('', '\n', 'reverted\n:0', 'confirmed\n:0'),
)

describe("extracting a command's delimited output (a frame) from login noise", () => {
  it('reads a frame despite surrounding noise and arbitrary chunking', async () => {
    await fc.assert(
      fc.property(noise, answer, noise, lengths, (before, text, behind, pieces) => {
        const bytes = Buffer.from(`${before}${framed(text)}${behind}`)
        const { state, texts } = read(bytes, pieces)
        expect([state, texts]).toEqual(['whole', [Buffer.from(text).toString('utf8')]])
      }),
      { numRuns: IS_LONG_RUN ? 500 : 150 },
    )
  })

  it('never returns altered text if noise is inserted into a frame', async () => {
    await fc.assert(
      fc.property(answer, noise, fc.nat(), lengths, (text, strange, seed, pieces) => {
        const bytes = Buffer.from(framed(text))
        const at = seed % (bytes.length + 1)
        const mixed = Buffer.concat([bytes.subarray(0, at), Buffer.from(strange), bytes.subarray(at)])
        const { state, texts } = read(mixed, pieces)
        const own = [Buffer.from(text).toString('utf8')]
        if (state === 'whole') expect(texts).toEqual(own)
        // Noise that contains parts of the delimiter may end the frame correctly and start another.
        else expect([[], own]).toContainEqual(texts)
      }),
      { numRuns: IS_LONG_RUN ? 2000 : 500 },
    )
  })

  it('returns no text from a truncated frame', () => {
    const bytes = Buffer.from(framed('reverted\n:0'))
    for (let length = 0; length < bytes.length; length += 1) {
      expect(read(bytes.subarray(0, length), [7])).toMatchObject({ texts: [] })
    }
  })

  it.each<[string, string, Partial<Read>]>([
    [
      'several consecutive frames',
      `x${framed('one')}y${framed('two')}`,
      { state: 'whole', texts: ['one', 'two'], noise: 'xy' },
    ],
    [
      'output without a frame',
      'Please login as another user\n',
      { state: 'before', texts: [], noise: 'Please login as another user\n' },
    ],
    [
      'an extra line in the body',
      framed('reverted\n').replace('reverted', 'x\nreverted'),
      { state: 'mangled', texts: [] },
    ],
    ['an extra line in the header', framed('a').replace(' 1 ', ' x\n1 '), { state: 'mangled', texts: [] }],
    ['half a delimiter', `${mark.halves[0]} 1 a`, { state: 'before', texts: [] }],
    ['an absurdly large length', `${mark.text} 99999999999999 ${mark.text}`, { state: 'mangled', texts: [] }],
    ['a frame over the size limit', framed('x'.repeat(101)), { state: 'too-much', texts: [] }],
    [
      'a frame exactly at the size limit',
      framed('x'.repeat(100)),
      { state: 'whole', texts: ['x'.repeat(100)] },
    ],
  ])('returns the right text, or the reason for none, given %s', (_name, text, expected) => {
    for (const pieces of [[1], [5, 60], [10_000]]) {
      expect(read(Buffer.from(text), pieces, 100)).toMatchObject(expected)
    }
  })

  it('keeps the start of the noise before a frame, and limits the amount of noise', () => {
    const { noise: kept } = read(Buffer.from(`first${'x'.repeat(100_000)}${framed('a')}`), [999])
    expect(kept).toHaveLength(4096)
    expect(kept).toMatch(/^firstx/)
    const reader = frameReader(mark, 10, () => {})
    const line = Buffer.alloc(1 << 20, 'y\n')
    for (let count = 0; count < 20; count += 1) reader.take(line)
    expect(reader.state()).toBe('too-much')
  })
})

describe("extracting a command's streamed output from login noise", () => {
  /** Reads the bytes in chunks of these lengths, and returns the frame's text and status. */
  const stream = (bytes: Buffer, lengths: readonly number[]) => {
    const texts: Buffer[] = []
    let status = ''
    const reader = streamReader(
      mark,
      (text) => void texts.push(text),
      (last) => (status += last.toString()),
    )
    for (let at = 0, turn = 0; at < bytes.length; turn += 1) {
      const length = lengths[turn % lengths.length] ?? 1
      reader.take(bytes.subarray(at, at + length))
      at += length
    }
    return { state: reader.state(), text: Buffer.concat(texts), status, noise: reader.noise(), texts }
  }

  it('returns the text and status despite surrounding noise and arbitrary chunking', async () => {
    await fc.assert(
      fc.property(noise, answer, noise, lengths, (before, text, behind, pieces) => {
        const { state, text: seen, status } = stream(Buffer.from(`${before}${open(text)}${behind}`), pieces)
        expect([state, seen.toString(), status]).toEqual(['whole', Buffer.from(text).toString(), ':0'])
      }),
      { numRuns: IS_LONG_RUN ? 500 : 150 },
    )
  })

  it('buffers only a possible trailer, and does not report a truncated frame as complete', () => {
    const { state, text, status } = stream(Buffer.from(open('x'.repeat(5000)).slice(0, 4000)), [999])
    expect([state, status]).toEqual(['within', ''])
    expect(text.length).toBeGreaterThan(4000 - 150)
  })

  it('limits the amount of noise before a frame, and keeps its start', () => {
    const line = Buffer.alloc(1 << 20, 'y\n')
    const { state, noise: kept } = stream(Buffer.concat(Array.from({ length: 20 }, () => line)), [1 << 20])
    expect(state).toBe('too-much')
    expect(kept).toHaveLength(4096)
  })
})
