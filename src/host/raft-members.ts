import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** Evidence of the membership that a running etcd's raft currently uses. */
export type RaftConfigEvidence =
  /** The journal line in which raft last logged its configuration. */
  | { readonly line: string }
  /** The newest raft snapshot still applies: the process started from it, or wrote it while it served. */
  | 'snapshot'
  /** No evidence was found. */
  | 'unknown'

/**
 * Searches a running etcd's journal for the membership that its raft uses, which may take seconds. Changes
 * nothing. Throws Failure if the host cannot be reached.
 */
export const readRaftConfig = async (site: Site): Promise<RaftConfigEvidence> => {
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

/** Extracts up to 256 KiB of the raft snapshot from a script's output. Undefined if there is no member. */
export const extractRaftSnapshot = (text: string): Buffer | undefined => {
  const encoded = /^raft\t(.*)$/m.exec(text)?.[1]
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64')
}
