/** Gathers the facts of a member's host: its service, process, files, directories and other etcds. */
import type { ChecksumChanges } from '../cluster/facts/file-changes.js'
import { policyOf } from '../cluster/layout-policy.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { bootstrapMarkerPath, UNIT_DIR } from '../cluster/paths.js'
import type { CommandResult } from '../ssh/host-session.js'
import { passwordLine } from './as-member.js'
import { batchRows, type TimedCommand, batchResults, batchArguments } from './etcdctl.js'
import { incompleteSearchFailure } from './find-etcds.js'
import { extractChecksumChanges, extractWalHead, parseFacts } from './parse-facts.js'
import { extractRaftSnapshot } from './raft-members.js'
import { rowsByKey, type RowsOf } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

const TEMP_DIR = '/tmp'
const TIMEOUT_MS = 30_000

/** The output consists of short lines and a few files of at most 256 KiB in base64. */
const MAX_BYTES = 4 * 1024 * 1024

/** Without these rows, a running member would seem to be absent, or its disks to be full. */
const REQUIRED_ROWS = {
  'show\tLoadState=': 'the state of the service',
  'storage\t': 'the free disk space',
  'end\t': 'its last line',
}

export interface FactsRequest {
  /** TCP ports whose listeners matter. */
  readonly ports: readonly number[]
  /** The directory for snapshots; absent if none is ever taken. */
  readonly snapshotDir?: string | undefined
  /** etcdctl commands to run in the same round trip, if the service is active. */
  readonly commands?: readonly TimedCommand[]
  /** The runner's clock, milliseconds since the epoch; for tests. */
  readonly now?: () => number
}

export interface FactsReply {
  readonly host: HostObserved
  /** Results of `commands`, in order; empty if the service is not active. */
  readonly results: readonly CommandResult[]
  /** The time since the start of the member's process; absent if none runs. */
  readonly processAgeMs?: number | undefined
  readonly checksumChanges: ChecksumChanges
  /** The first bytes of the member's WAL; empty if there is none. */
  readonly walHead: Buffer
  /** The member's newest raft snapshot; empty if it has none yet, undefined if there is no member. */
  readonly raftSnapshot: Buffer | undefined
}

/**
 * Reads all facts of a host and runs the etcdctl `commands`, in one round trip with about 50 ms of work on
 * the host. Changes nothing. Throws Failure, also if the member has no data and the search for other etcds
 * timed out.
 */
export const readFacts = async (
  site: Site,
  { ports, snapshotDir, commands = [], now = Date.now }: FactsRequest,
): Promise<FactsReply> => {
  // Root must not read an adopted cluster's TLS files, which are often in a directory that etcd's user owns.
  const layout = policyOf(site.layout).setsDirectories
    ? site.layout
    : { ...site.layout, caDir: site.layout.binDir }
  const sentMs = now()
  // Never log this output: it contains whole units, in which users may keep secrets.
  const { stdout } = await runScript(site, {
    label: 'read host facts',
    script: sh.facts,
    args: [
      layout.serviceName,
      layout.binDir,
      layout.caDir,
      layout.dataDir,
      layout.walDir,
      layout.serviceUser,
      ports.join(' '),
      bootstrapMarkerPath(layout.serviceName),
      UNIT_DIR,
      TEMP_DIR,
      snapshotDir ?? '',
      ...batchArguments(site, commands),
    ],
    stdin: passwordLine(site),
    timeoutMs: commands.reduce((sum, { timeoutMs }) => sum + timeoutMs, TIMEOUT_MS),
    maxBytes: MAX_BYTES,
    what: 'cannot gather facts from the host',
    failures: ({ code }) => ({
      [code]: { next: 'the host needs a POSIX sh and coreutils; log in and try them by hand' },
    }),
    requiredRows: REQUIRED_ROWS,
  })
  const trip = { sentMs, receivedMs: now() }
  const host = parseFacts({ member: site.member, layout, tempDir: TEMP_DIR, snapshotDir, trip, text: stdout })
  // Without a complete search, a host without data would look blank and might get a second etcd.
  if (host.unsearched && !host.hasMemberData) throw incompleteSearchFailure(site, host.unsearched)
  const rowsOf = rowsByKey(stdout)
  const [startSeconds] = rowsOf('born').map(([seconds]) => Number(seconds))
  return {
    host: { ...host, ...parseForeignEntries(rowsOf) },
    results: batchResults(site, commands, batchRows(stdout)),
    processAgeMs: startSeconds && trip.receivedMs + host.clockSkewMs - startSeconds * 1000,
    checksumChanges: extractChecksumChanges(stdout),
    walHead: extractWalHead(stdout),
    raftSnapshot: extractRaftSnapshot(stdout),
  }
}

/** Parses the rows of sh/facts/foreign-entries.sh. */
const parseForeignEntries = (rowsOf: RowsOf): Pick<HostObserved, 'foreignEntries' | 'hasOlderCaFile'> => {
  const foreignEntries = rowsOf('foreign-entry').map(([path = '', version = '']) => ({ path, version }))
  return {
    ...(foreignEntries.length > 0 && { foreignEntries }),
    ...(rowsOf('older-ca').length > 0 && { hasOlderCaFile: true }),
  }
}
