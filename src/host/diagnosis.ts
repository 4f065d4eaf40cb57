/** Reads metrics and key sizes on a host. Nothing here writes, and no value of a key leaves the host. */
import { Writable } from 'node:stream'
import { type Member, portOf } from '../cluster/member.js'
import { timeForDatabase } from '../cluster/sizes.js'
import { clientFiles, asMemberPrefix, clientToolsOf } from './as-member.js'
import { commandFailure } from './run-script.js'
import { sh } from './scripts.js'
import { siteDataDir, type Site, socketOnHost } from './site.js'

/** Somebody is waiting for the diagnosis. An idle host scans 8 GB in less than this. */
const MAX_SCAN_MS = 5 * 60_000

export const scanLimitMs = (dbSize: number): number => Math.min(MAX_SCAN_MS, timeForDatabase(dbSize))

/** No line of key-sizes.sh is longer than this. */
const MAX_LINE_LENGTH = 8192

/**
 * Passes each line of sh/inspect/key-sizes.sh to `onLine` as it arrives. `dbSize` sets the time limit. Throws
 * Failure if the database cannot be read.
 */
export const streamKeySizes = async (
  site: Site,
  dbSize: number,
  onLine: (line: string) => void,
): Promise<void> => {
  let rest = ''
  const stdout = new Writable({
    write: (chunk: Buffer, _, done) => {
      const lines = (rest + chunk.toString('latin1')).split('\n')
      rest = lines.pop()!.slice(0, MAX_LINE_LENGTH)
      for (const line of lines) onLine(line)
      done()
    },
  })
  const result = await site.run({
    label: 'measure the keys in the database',
    script: sh['key-sizes'],
    args: [`${siteDataDir(site)}/member/snap/db`],
    stdout,
    timeoutMs: scanLimitMs(dbSize),
  })
  if (result.code === 0) return
  throw commandFailure(site, 'could not read the database', result, {
    22: { why: 'the file is damaged' },
    23: { why: 'the file changed faster than its busy host could read it' },
  })
}

const READ_MS = 15_000

/** Returns the output of `ss` for the peer port; empty without `ss`. Throws Failure if the host is lost. */
export const readPeerSockets = async (site: Site, { peerUrl }: Member): Promise<string> => {
  const { stdout } = await site.run({
    label: 'read the peer connections',
    script: sh['peer-sockets'],
    args: [String(portOf(peerUrl))],
    timeoutMs: READ_MS,
  })
  return stdout
}

/**
 * Downloads the metrics at `url` on a member's host, and returns the lines that match `pattern`. `lastError`
 * is the last line of stderr. Throws Failure if the host cannot be reached.
 */
export const downloadMetrics = async (
  site: Site,
  url: string,
  pattern: string,
): Promise<{ readonly text: string; readonly lastError: string }> => {
  const tools = clientToolsOf(site)
  const { certificate, key } = clientFiles(site)
  const tls = url.startsWith('https:') ? [certificate, key, ...(tools ? asMemberPrefix(tools) : [])] : []
  const { stdout, stderr } = await site.run({
    label: 'read the metrics',
    script: sh['metrics'],
    args: [pattern, ...socketOnHost(site, url), ...tls],
    timeoutMs: READ_MS,
  })
  return { text: stdout, lastError: stderr.trim().split('\n').at(-1) ?? '' }
}
