/** Finds the frame headers in a zstd stream without decompressing it (RFC 8878, section 3.1). */

export interface ZstdFrame {
  /** The number of bytes that a decoder must keep in memory. */
  readonly windowBytes: number
  readonly needsDictionary: boolean
}

const MAGIC = 0xfd2fb528
const SKIPPABLE_MAGIC = 0x184d2a50
const [SINGLE_SEGMENT, HAS_CHECKSUM] = [0x20, 0x04]
const RLE_BLOCK = 1

/** A parser yields how many bytes to skip and then to read, and is resumed with the bytes that were read. */
type Parser<T> = Generator<{ readonly skip?: number; readonly read: number }, T, Buffer>

function* readNumber(size: number): Parser<number> {
  return (yield { read: size }).reduceRight((sum, byte) => sum * 256 + byte, 0)
}

function* readFrameHeader(flags: number): Parser<ZstdFrame> {
  const isSingleSegment = (flags & SINGLE_SEGMENT) !== 0
  const window = yield* readNumber(isSingleSegment ? 0 : 1)
  const dictionary = yield* readNumber([0, 1, 2, 4][flags & 3]!)
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][flags >> 6]!
  const contentSize = (yield* readNumber(sizeBytes)) + (sizeBytes === 2 ? 256 : 0)
  const [exponent, mantissa] = [window >> 3, window & 7]
  return {
    windowBytes: isSingleSegment ? contentSize : 2 ** (10 + exponent) * (1 + mantissa / 8),
    needsDictionary: dictionary !== 0,
  }
}

function* skipBlocks(): Parser<void> {
  for (let isLast = false; !isLast;) {
    const header = yield* readNumber(3)
    isLast = (header & 1) !== 0
    yield { skip: ((header >> 1) & 3) === RLE_BLOCK ? 1 : header >> 3, read: 0 }
  }
}

function* readFrames(onFrame: (frame: ZstdFrame) => void): Parser<void> {
  for (;;) {
    const magic = yield* readNumber(4)
    if (magic === MAGIC) {
      const flags = yield* readNumber(1)
      onFrame(yield* readFrameHeader(flags))
      yield* skipBlocks()
      if (flags & HAS_CHECKSUM) yield { read: 4 }
    } else if ((magic & ~0xf) === SKIPPABLE_MAGIC) yield { skip: yield* readNumber(4), read: 0 }
    else return
  }
}

/**
 * Returns a function that takes the chunks of a stream in order, and calls `onFrame` as soon as a header is
 * complete. It stops at data that is not a frame, which the decoder reports.
 */
export const zstdFrameScanner = (onFrame: (frame: ZstdFrame) => void): ((chunk: Uint8Array) => void) => {
  const parser = readFrames(onFrame)
  let request = parser.next()
  let pending = Buffer.alloc(0)
  let offset = 0
  return (chunk) => {
    if (request.done) return
    const bytes = Buffer.concat([pending, chunk])
    while (!request.done && offset + request.value.read <= bytes.length) {
      const end = offset + request.value.read
      request = parser.next(bytes.subarray(offset, end))
      offset = end + (request.value?.skip ?? 0)
    }
    pending = bytes.subarray(offset)
    offset = Math.max(0, offset - bytes.length)
  }
}
