/** Sends a stream to a command no faster than the connection carries it. */
import type { Readable, Writable } from 'node:stream'

/** The most bytes that one stream queues ahead of other messages on its connection. */
const PIECE_BYTES = 128 * 1024

const drained = (socket: Writable): Promise<unknown> =>
  socket.writableNeedDrain ? new Promise((resolve) => socket.once('drain', resolve)) : Promise.resolve()

/**
 * Writes `input` to a session's `channel`. ssh2 would queue a whole SSH window for each session in `socket`,
 * and on a slow link the other commands would time out behind that. Never settles if the channel closes.
 */
export const streamInput = async (input: Readable, channel: Writable, socket: Writable): Promise<void> => {
  for await (const chunk of input as AsyncIterable<Buffer | string>) {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk
    for (let start = 0; start < bytes.length; start += PIECE_BYTES) {
      await drained(socket)
      await new Promise((resolve) => channel.write(bytes.subarray(start, start + PIECE_BYTES), resolve))
    }
  }
}
