/** Writes keys and other secrets on the runner, without exposing them to other users. */
import { randomUUID } from 'node:crypto'
import { constants } from 'node:fs'
import { type FileHandle, lstat, mkdir, open, rename, rm, unlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { ReadableStream } from 'node:stream/web'
import { syncDirectories } from '../durable.js'
import { errorClause, Failure } from '../failure.js'
import { ignoreInGit } from '../git.js'

/**
 * Writes files that only their owner can ever read, and renames them into place once all are complete. The
 * directory is created if necessary, and must belong to this user. Files are reached through its open
 * descriptor (`/proc/self/fd`), so no planted link is followed. git ignores the `.key` files. Linux only.
 * Throws Failure.
 */
export const writePrivately = async (
  directory: string,
  files: Readonly<Record<string, string>>,
  warn?: (message: string) => void,
): Promise<void> => {
  const temporaryPaths: string[] = []
  let handle: FileHandle | undefined
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 })
    handle = await open(directory, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW)
    await requirePrivateDirectory(directory, handle)
    const keys = Object.keys(files).filter((name) => name.endsWith('.key'))
    await ignoreInGit(
      directory,
      keys.flatMap((name) => [name, `.${name}.*`]),
      warn,
    )
    const fdPath = `/proc/self/fd/${handle.fd}`
    const renames: (readonly [from: string, to: string])[] = []
    for (const [name, text] of Object.entries(files)) {
      const partial = `${fdPath}/.${name}.${randomUUID()}`
      temporaryPaths.push(partial)
      await writeNewPrivateFile(partial, text)
      renames.push([partial, `${fdPath}/${name}`])
    }
    // A rename replaces an existing file or link, and does not follow the link.
    for (const [from, to] of renames) await rename(from, to)
    syncDirectories(directory)
  } catch (cause) {
    for (const path of temporaryPaths) await rm(path, { force: true }).catch(() => undefined)
    throw new Failure({
      what: `cannot write to ${directory} on this machine`,
      why: errorClause(cause),
      next: 'choose a directory that belongs to the user who runs this, or one that does not exist yet',
      cause,
    })
  } finally {
    await handle?.close()
  }
}

/** Throws unless the directory belongs to this user, and no other user can write to it or replace it. */
const requirePrivateDirectory = async (path: string, handle: FileHandle): Promise<void> => {
  const stats = await handle.stat()
  if (stats.uid !== process.getuid?.()) throw new Error('it belongs to another user')
  if (isWritableByOthers(stats)) throw new Error('others may write there')
  for (let child = path; child !== dirname(child); child = dirname(child)) {
    const parent = await lstat(`${dirname(child)}/.`)
    const { uid } = await lstat(child)
    // In a sticky directory like /tmp, users cannot replace each other's entries.
    const isProtected = (parent.mode & STICKY) !== 0 && (uid === process.getuid() || uid === 0)
    if (isWritableByOthers(parent) && !isProtected) throw new Error(`others may replace ${child}`)
  }
}

const STICKY = 0o1000

/** Write access for root's group or this user's primary group is allowed. */
const isWritableByOthers = ({ mode, gid }: { readonly mode: number; readonly gid: number }): boolean =>
  (mode & 0o002) !== 0 || ((mode & 0o020) !== 0 && gid !== process.getgid?.() && gid !== 0)

const writeNewPrivateFile = async (path: string, text: string): Promise<void> => {
  const file = await open(path, 'wx', 0o600)
  try {
    await file.writeFile(text)
    await file.sync()
  } finally {
    await file.close()
  }
}

/**
 * Encrypts a stream to age recipients, holding only 64 KiB at a time. The library is loaded on the first
 * call, because few runs need it.
 */
export const encryptStream = async (
  recipients: readonly string[],
  plain: ReadableStream<Uint8Array>,
): Promise<ReadableStream<Uint8Array>> => {
  const { Encrypter } = await import('age-encryption')
  const encrypter = new Encrypter()
  for (const recipient of recipients) encrypter.addRecipient(recipient)
  return encrypter.encrypt(plain)
}

/**
 * Runs `work` with a path from which child processes can read a secret, as etcdctl's --key requires. The
 * secret is never in a named file: an empty one (0600) is created, unlinked, and only then filled. The path
 * is `/proc/PID/fd/N`, which only this user can read, any number of times. The file is in /dev/shm, or else
 * in `fallbackDir`. Linux only.
 */
export const withSecretFile = async <T>(
  text: string,
  fallbackDir: string,
  work: (path: string) => Promise<T>,
): Promise<T> => {
  if (process.platform !== 'linux') {
    throw new Failure({
      what: 'cannot pass a private key to etcdctl',
      why: `on ${process.platform} there is no way to do so without leaving the key in a file; this runs only on Linux`,
      next: 'run this on Linux',
    })
  }
  const handle = await openUnlinkedFile(['/dev/shm', fallbackDir])
  try {
    await handle.writeFile(text)
    return await work(`/proc/${process.pid}/fd/${handle.fd}`)
  } finally {
    // Gives the memory back at once, even if a child still holds the file open.
    await handle.truncate(0).catch(() => undefined)
    await handle.close()
  }
}

/**
 * Uses the first directory in which a private file can be created and unlinked. Throws Failure if there is
 * none.
 */
const openUnlinkedFile = async (directories: readonly string[]): Promise<FileHandle> => {
  const reasons: string[] = []
  for (const directory of directories) {
    const path = join(directory, `.etcd-deploy-${randomUUID()}`)
    try {
      const handle = await open(path, 'wx+', 0o600)
      try {
        await unlink(path)
        return handle
      } catch (error) {
        // The file keeps its name, but nothing is ever written to it.
        await handle.close()
        throw error
      }
    } catch (error) {
      reasons.push(`${directory} (${(error as NodeJS.ErrnoException).code ?? String(error)})`)
    }
  }
  throw new Failure({
    what: 'cannot pass a private key to etcdctl',
    why: `no temporary file could be created in ${reasons.join(' or ')}`,
    next: 'make /dev/shm or RUNNER_TEMP writable on this machine',
  })
}
