/** Reads and creates files and directories at paths that another tool chose, which etcd's user may own. */
import type { PathFact, PathQuery } from '../cluster/facts/paths.js'
import { RETRY } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { fromBase64 } from './etcdctl.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

/**
 * Returns mode, owner, group and any requested content for those of the paths that exist on a host. Changes
 * nothing. Throws Failure.
 */
export const describePaths = async (
  session: HostSession,
  queries: readonly PathQuery[],
): Promise<readonly PathFact[]> => {
  const { stdout } = await runScript(session, {
    label: 'inspect the files of a member',
    script: sh['describe-paths'],
    args: queries.flatMap(({ kind, path }) => [kind, path]),
    timeoutMs: 60_000,
    maxBytes: 4 * 1024 * 1024,
  })
  const lines = stdout.split('\n')
  return queries.flatMap(({ path }, index) => {
    const [mode = '', owner = '', group = '', content] = lines[index]?.split('\t') ?? []
    // The script prints no mode for a path that leads through a symlink which a non-root user controls.
    const isUnsafe = !/^[0-7]{1,4}$/.test(mode)
    return mode === 'missing' ? [] : { path, mode, owner, group, isUnsafe, content: fromBase64(content) }
  })
}

/** A file or directory to create. sh/install/put-entry.sh explains the kinds. */
export type EntryToPut = Pick<PathFact, 'path' | 'mode' | 'owner' | 'group'> &
  (
    | { readonly kind: 'folder' | 'data' }
    | { readonly kind: 'program'; readonly source: string }
    | { readonly kind: 'file'; readonly content: string }
  )

/**
 * Creates the entries in order, each atomically. An existing file is replaced, and kept as PATH.replaced.
 * Existing binaries and directories are kept, but a `data` directory gets the owner and mode. Throws Failure.
 */
export const putEntries = async (session: HostSession, entries: readonly EntryToPut[]): Promise<void> => {
  for (const entry of entries) {
    const { kind, path, mode, owner, group } = entry
    const stdin = Buffer.from(kind === 'file' ? entry.content : '')
    await runScript(session, {
      label: `create ${path}`,
      script: sh['put-entry'],
      args: [kind, path, mode, owner, group, kind === 'program' ? entry.source : String(stdin.length)],
      ...(kind === 'file' && { stdin }),
      timeoutMs: 60_000,
      failures: { 24: { why: 'the transfer was cut off', ...RETRY } },
    })
  }
}

/**
 * Removes the drop-in and the settings file with which a member joined the cluster, if any, and reloads
 * systemd. The member keeps running. Throws Failure.
 */
export const removeJoinDropIn = async (
  session: HostSession,
  { dropIn, settings }: { readonly dropIn: string; readonly settings: string },
): Promise<void> => {
  await runScript(session, {
    label: `remove ${dropIn}`,
    script: sh['end-first-start'],
    args: [dropIn, settings],
    timeoutMs: 60_000,
  })
}

/** Makes systemd read new units and drop-ins. Restarts nothing. Throws Failure. */
export const reloadUnits = async (session: HostSession): Promise<void> => {
  await runScript(session, {
    label: 'reload systemd',
    script: sh['reload-units'],
    args: [],
    timeoutMs: 60_000,
    what: 'systemctl daemon-reload failed',
  })
}
