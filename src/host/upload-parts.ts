/** Sends an archive through several SSH sessions at once. sh/install/upload-release.sh joins the parts. */
import { Readable } from 'node:stream'
import type { HostSession } from '../ssh/host-session.js'
import { sh } from './scripts.js'

/**
 * OpenSSH accepts 2 MiB for each session and round trip (channels.h, CHAN_SES_WINDOW_DEFAULT), so an archive
 * is split only if it is more than twice that size.
 */
const MAX_BYTES_IN_ONE_PART = 4 << 20

/** More parts would use the sessions that the rest of a host's preparation needs (see ssh/pool.ts). */
const PARTS = 4

export const partOffsets = (size: number): readonly number[] =>
  size > MAX_BYTES_IN_ONE_PART
    ? Array.from({ length: PARTS }, (_, index) => index * Math.ceil(size / PARTS))
    : [0]

/**
 * Waits for a part's upload, and returns whether the part has arrived. If the upload has not started yet, it
 * is canceled and the function returns false at once.
 */
export type HasArrived = () => Promise<boolean>

/**
 * Yields the first part, and then resends the later parts up to the last one that did not arrive. The host
 * appends only the parts that follow the end of this stream, so the stream must have no gaps.
 */
export async function* mainStream(
  readPart: (index: number) => Readable,
  laterParts: readonly HasArrived[],
): AsyncGenerator<Buffer> {
  yield* readPart(0)
  const arrived = [true, ...(await Promise.all(laterParts.map((hasArrived) => hasArrived())))]
  for (let index = 1; index <= arrived.lastIndexOf(false); index++) yield* readPart(index)
}

interface Part {
  /** The directory that upload-release.sh works in. */
  readonly uploadDir: string
  /** The offset of the part in the archive. */
  readonly start: number
  readonly read: () => Readable
}

/** Starts to send a part in a session of its own. */
export const sendPart = (
  session: HostSession,
  { version, timeoutMs }: { readonly version: string; readonly timeoutMs: number },
  { uploadDir, start, read }: Part,
): HasArrived => {
  let state: 'begun' | 'cancelled' | undefined
  async function* bytes(): AsyncGenerator<Buffer> {
    if ((state ??= 'begun') === 'begun') yield* read()
  }
  const arriving = session
    .run({
      label: `send a part of etcd ${version}`,
      script: sh['upload-part'],
      args: [uploadDir, String(start)],
      stdin: Readable.from(bytes(), { objectMode: false }),
      timeoutMs,
    })
    .then(({ code }) => code === 0)
    .catch(() => false)
  return async () => (state ??= 'cancelled') === 'begun' && arriving
}
