/** Lists and deletes the old data directories that earlier runs moved aside on a host. */
import { STATE_DIR } from '../cluster/paths.js'
import { retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { fromBase64, nonEmptyLines } from './etcdctl.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

/** A directory whose WAL and database are still undecoded. */
export interface OldDirectory {
  readonly path: string
  readonly size: number
  /** True if another service on the host has moved its data from or to the original path. */
  readonly isShared: boolean
  /** The first bytes of the WAL, which have the member ID and the cluster ID. */
  readonly walHead: Buffer
  /** Pages of the bbolt database, each a line with a number, a tab and base64. */
  readonly databasePages: readonly string[]
  /** The first bytes of the last key in each bucket that has pages of its own. */
  readonly lastKeys: readonly Buffer[]
}

/**
 * Parses the output of sh/data/list-old-data.sh. Each directory begins with `folder BASE64-PATH KIB
 * [shared]`, followed by a row `log` with the start of its WAL, database pages, and rows `last` with keys.
 */
export const parseOldDirectories = (stdout: string): readonly OldDirectory[] =>
  `\n${stdout}`
    .split('\nfolder\t')
    .slice(1)
    .map((part) => {
      const [first = '', ...lines] = nonEmptyLines(part)
      const [path, kibibytes, flag] = first.split('\t')
      const rows = (name: string) =>
        lines.flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []))
      return {
        path: fromBase64(path),
        size: (Number(kibibytes) || 0) * 1024,
        isShared: flag === 'shared',
        walHead: Buffer.from(rows('log')[0] ?? '', 'base64'),
        databasePages: lines.filter((line) => /^\d/.test(line)),
        lastKeys: rows('last').map((hex) => Buffer.from(hex, 'hex')),
      }
    })

/**
 * Lists the old data directories next to the given directories, and next to those of the service's earlier
 * data moves. Throws Failure.
 */
export const listOldDirectories = async (
  session: HostSession,
  { serviceName, directories }: { readonly serviceName: string; readonly directories: readonly string[] },
  stateDir = STATE_DIR,
): Promise<readonly OldDirectory[]> => {
  const { stdout } = await runScript(session, {
    label: 'list the old data directories',
    script: sh['list-old-data'],
    args: [`${stateDir}/${serviceName}`, ...directories],
    timeoutMs: 300_000,
    maxBytes: 64 * 1024 * 1024,
  })
  return parseOldDirectories(stdout)
}

export const removeOldDirectory = async (
  session: HostSession,
  { serviceName, path }: Readonly<Record<'serviceName' | 'path', string>>,
  stateDir = STATE_DIR,
): Promise<void> => {
  await runScript(session, {
    label: 'delete old data',
    script: sh['remove-old-data'],
    args: [`${stateDir}/${serviceName}`, path],
    timeoutMs: 600_000,
    what: `cannot delete ${path}`,
    failures: {
      21: { why: 'a restore or a change of its member is unfinished', ...retryAfter('finish that') },
      22: { why: 'it is a link or a mount point', next: 'inspect it, and remove it manually' },
    },
  })
}
