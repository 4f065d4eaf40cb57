import { randomBytes } from 'node:crypto'

/**
 * The delimiter of a frame. Frames separate the output of our scripts from anything that a login prints:
 *
 *     MARK LENGTH MARK TEXT MARK      (blanks around LENGTH, none elsewhere)
 *
 * MARK is random for each command. The command line contains it only in two halves, so a shell that echoes
 * its commands prints no mark. LENGTH is in bytes, so foreign output inside a frame is detected.
 */
export interface Mark {
  readonly text: string
  /** The two arguments on the command line from which the host builds the mark. */
  readonly halves: readonly [string, string]
}

export const newMark = (): Mark => {
  const text = randomBytes(16).toString('hex')
  return { text, halves: [text.slice(0, 16), text.slice(16)] }
}

/** A reader's progress. `mangled` means foreign output inside a frame, and `too-much` an exceeded limit. */
export type FrameState = 'before' | 'within' | 'whole' | 'mangled' | 'too-much'

export interface FrameReader {
  /** Consumes the next bytes of the stream, and calls back for each complete frame, in order. */
  take(chunk: Buffer): void
  state(): FrameState
  /** Returns the beginning of the output outside the frames. */
  noise(): string
}

/** Noise is output outside the frames. These limit how much is kept, and how much may precede a frame. */
export const STORED_NOISE_BYTES = 4096
export const MAX_NOISE_BYTES = 16 * 1024 * 1024

/** ` 123 ` between the first mark and the second. */
const HEAD = /^ (\d{1,12}) $/
const MAX_HEAD_LENGTH = 14

/**
 * Creates a reader that finds a command's output in a stream, as frames `MARK LENGTH MARK TEXT MARK`, and
 * calls `onFrame` with each text of at most `maxBytes`. Its state is `whole` after a frame and `within` when
 * the next begins; after `mangled` or `too-much` it ignores all input.
 */
export const frameReader = (mark: Mark, maxBytes: number, onFrame: (text: Buffer) => void): FrameReader => {
  const markBytes = Buffer.from(mark.text)
  let state: FrameState = 'before'
  let chunks: Buffer[] = []
  let bytes = 0
  /** The number of buffered bytes at which another scan is worthwhile. */
  let nextScanAt = 0
  let noise = Buffer.alloc(0)
  let noiseBytes = 0

  const keepAsNoise = (foreign: Buffer): void => {
    noiseBytes += foreign.length
    if (noise.length < STORED_NOISE_BYTES)
      noise = Buffer.concat([noise, foreign.subarray(0, STORED_NOISE_BYTES - noise.length)])
    if (noiseBytes > MAX_NOISE_BYTES && state === 'before') state = 'too-much'
  }
  const keepOnly = (rest: Buffer): void => {
    chunks = rest.length > 0 ? [rest] : []
    bytes = rest.length
    nextScanAt = bytes + 1
  }
  /** Consumes noise or one frame from the buffer. Returns true if the rest may contain more. */
  const scan = (): boolean => {
    const buffer = chunks.length === 1 && chunks[0] ? chunks[0] : Buffer.concat(chunks)
    chunks = [buffer]
    const start = buffer.indexOf(markBytes)
    if (start < 0) {
      // The buffer may end with the beginning of a mark.
      const noiseEnd = Math.max(0, buffer.length - markBytes.length + 1)
      keepAsNoise(buffer.subarray(0, noiseEnd))
      keepOnly(buffer.subarray(noiseEnd))
      return false
    }
    if (start > 0) {
      keepAsNoise(buffer.subarray(0, start))
      keepOnly(buffer.subarray(start))
      return state !== 'too-much'
    }
    state = 'within'
    const head = buffer.toString('latin1', markBytes.length, 2 * markBytes.length + MAX_HEAD_LENGTH)
    const secondMarkAt = head.indexOf(mark.text)
    const length = HEAD.exec(head.slice(0, Math.max(secondMarkAt, 0)))?.[1]
    if (length === undefined) {
      nextScanAt = bytes + 1
      if (secondMarkAt >= 0 || buffer.length >= 2 * markBytes.length + MAX_HEAD_LENGTH) state = 'mangled'
      return false
    }
    const from = markBytes.length + secondMarkAt + markBytes.length
    const end = from + Number(length)
    if (end - from > maxBytes) state = 'too-much'
    else if (buffer.length < end + markBytes.length) nextScanAt = end + markBytes.length
    else if (!buffer.subarray(end, end + markBytes.length).equals(markBytes)) state = 'mangled'
    else {
      state = 'whole'
      onFrame(buffer.subarray(from, end))
      keepOnly(buffer.subarray(end + markBytes.length))
      return bytes > 0
    }
    return false
  }
  return {
    take: (chunk) => {
      if (state === 'mangled' || state === 'too-much') return
      chunks.push(chunk)
      bytes += chunk.length
      if (bytes >= nextScanAt) while (scan());
    },
    state: () => state,
    noise: () =>
      Buffer.concat([noise, state === 'before' ? Buffer.concat(chunks) : Buffer.alloc(0)])
        .subarray(0, STORED_NOISE_BYTES)
        .toString('utf8'),
  }
}

/** The maximum length of the colon and exit status that follow a script's output. */
export const STATUS_BYTES = 4

/** Returns the offset from which bytes may be the start of `:NUMBER MARK`; their length if there is none. */
const findPossibleTrailer = (bytes: Buffer, mark: Mark): number => {
  const from = Math.max(0, bytes.length - mark.text.length - MAX_HEAD_LENGTH)
  const tail = bytes.toString('latin1', from)
  const colon = tail.lastIndexOf(':')
  // A status or a length is decimal, and a mark hexadecimal.
  return colon >= 0 && /^[\da-f]*$/.test(tail.slice(colon + 1)) ? from + colon : bytes.length
}

/**
 * Creates a reader for a stdout that is too large to collect: `MARK * MARK TEXT:STATUS MARK`. `onText` gets
 * the text as it arrives, and `onStatus` the colon and status. `:MARK` without a status is a keepalive, and
 * is dropped. Foreign output inside the text is not detected.
 */
export const streamReader = (
  mark: Mark,
  onText: (bytes: Buffer) => void,
  onStatus: (status: Buffer) => void,
): FrameReader => {
  const end = Buffer.from(mark.text)
  const head = Buffer.from(`${mark.text} * ${mark.text}`)
  let state: FrameState = 'before'
  /** Bytes that may turn out to be part of the frame's head or end. */
  let pending: Buffer = Buffer.alloc(0)
  let noise = ''
  let noiseBytes = 0

  const findHead = (): void => {
    const start = pending.indexOf(head)
    const foreign = pending.subarray(0, start < 0 ? Math.max(0, pending.length - head.length + 1) : start)
    noise = (noise + foreign.toString('utf8', 0, STORED_NOISE_BYTES)).slice(0, STORED_NOISE_BYTES)
    noiseBytes += foreign.length
    pending = pending.subarray(foreign.length + (start < 0 ? 0 : head.length))
    if (start >= 0) state = 'within'
    else if (noiseBytes > MAX_NOISE_BYTES) state = 'too-much'
  }
  const passText = (): void => {
    while (state === 'within') {
      const endAt = pending.indexOf(end)
      const textEnd =
        endAt < 0 ? findPossibleTrailer(pending, mark) : Math.max(0, pending.lastIndexOf(':', endAt))
      if (textEnd > 0) onText(pending.subarray(0, textEnd))
      const status = pending.subarray(textEnd, endAt)
      pending = pending.subarray(endAt < 0 ? textEnd : endAt + end.length)
      if (endAt < 0) return
      if (status.toString('latin1') === ':') continue
      state = 'whole'
      onStatus(status)
    }
  }
  return {
    take: (chunk) => {
      if (state === 'whole' || state === 'too-much') return
      pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk])
      if (state === 'before') findHead()
      if (state === 'within') passText()
    },
    state: () => state,
    noise: () =>
      state === 'before' ? (noise + pending.toString('utf8')).slice(0, STORED_NOISE_BYTES) : noise,
  }
}

/**
 * Creates a reader like `frameReader` for one frame whose length follows its text, so that the host need not
 * collect it: `MARK * MARK TEXT:LENGTH MARK`.
 */
export const countedReader = (mark: Mark, maxBytes: number, onFrame: (text: Buffer) => void): FrameReader => {
  const chunks: Buffer[] = []
  let bytes = 0
  let failure: FrameState | undefined
  const collect = (text: Buffer): void => {
    bytes += text.length
    if (bytes > maxBytes) failure = 'too-much'
    else chunks.push(text)
  }
  const stream = streamReader(mark, collect, (length) => {
    if (length.toString('latin1') !== `:${bytes}`) failure ??= 'mangled'
    if (failure === undefined) onFrame(Buffer.concat(chunks))
  })
  return { ...stream, state: () => failure ?? stream.state() }
}
