import { runScript } from './refusal.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** Evidence of which members the raft of a running etcd works with. */
export type RaftNow =
  /** The journal line in which raft last logged its configuration. */
  | { readonly line: string }
  /** The newest raft snapshot still applies: the process started from it, or wrote it while it served. */
  | 'snapshot'
  /** No evidence was found. */
  | 'unknown'

/**
 * Searches the journal of the running etcd for the members that its raft works with, which may take seconds.
 * Returns the journal line, `snapshot` if the newest raft snapshot still applies, or `unknown`. Changes
 * nothing. Throws Failure if the host cannot be reached.
 */
export const readRaftNow = async (site: Site): Promise<RaftNow> => {
  const { serviceName, dataDir } = site.layout
  const { stdout } = await site.run({
    label: 'read its raft membership',
    script: sh['current-raft-members'],
    args: [serviceName, dataDir],
    timeoutMs: 30_000,
  })
  const line = stdout.trim()
  if (line === '') return 'unknown'
  return line === 'snapshot' ? line : { line }
}

/**
 * Reads up to 256 KiB of a member's newest raft snapshot. Empty if it has none yet, undefined if there is no
 * member. Throws Failure if the host cannot be reached.
 */
export const readRaftSnapshot = async (site: Site): Promise<Buffer | undefined> => {
  const { dataDir } = site.layout
  const { stdout } = await runScript(site, {
    label: 'read its newest raft snapshot',
    script: sh['raft-snapshot'],
    args: [dataDir],
    timeoutMs: 10_000,
  })
  return extractRaftSnapshot(stdout)
}

/**
 * Extracts the raft snapshot, at most its first 256 KiB, from a script's output; undefined without a member.
 */
export const extractRaftSnapshot = (text: string): Buffer | undefined => {
  const coded = /^raft\t(.*)$/m.exec(text)?.[1]
  return coded === undefined ? undefined : Buffer.from(coded, 'base64')
}
