import { expect, it } from 'vitest'
import { type ZstdFrame, zstdFrameScanner } from '../../src/runner/zstd-frames.js'

const STREAM = Buffer.from(
  [
    '502a4d18 04000000 28b52ffd', // A skippable frame that contains the magic number.
    '28b52ffd 04 79 100000 6162 530000 63 00000000', // Mantissa 1, a raw block, an RLE block, a checksum.
    '28b52ffd 61 07 0100 0b0800 63', // A single segment with a dictionary.
    'ffffffff 28b52ffd 00 00', // Not a frame.
  ]
    .join('')
    .replaceAll(' ', ''),
  'hex',
)

it('the zstd scanner finds every frame header, however the stream is split into chunks', () => {
  for (let size = 1; size <= STREAM.length; size++) {
    const frames: ZstdFrame[] = []
    const scan = zstdFrameScanner((frame) => frames.push(frame))
    for (let at = 0; at < STREAM.length; at += size) scan(STREAM.subarray(at, at + size))
    expect(frames).toEqual([
      { windowBytes: 36 << 20, needsDictionary: false },
      { windowBytes: 257, needsDictionary: true },
    ])
  }
})
