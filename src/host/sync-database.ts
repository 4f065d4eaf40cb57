import type { HostSession } from '../ssh/host-session.js'
import { sh } from './scripts.js'

/**
 * Syncs the directory of a member's database, so that a defragmentation survives a power failure. Returns why
 * that failed, or undefined. Throws Failure if the session is lost.
 */
export const syncDatabase = async (session: HostSession, dataDir: string): Promise<string | undefined> => {
  const { code, stderr } = await session.run({
    label: 'sync the directory of the database',
    script: sh['sync-database'],
    args: [dataDir],
    timeoutMs: 120_000,
  })
  return code === 0 ? undefined : stderr.trim() || `exit status ${code}`
}
