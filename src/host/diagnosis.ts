/** What `diagnose` reads on a host. Nothing here writes, and no value of a key leaves the host. */
import { Writable } from 'node:stream'
import { throughDetours } from '../cluster/addresses.js'
import { bareHost, type Member, portOf } from '../cluster/member.js'
import { timeForBytes } from '../cluster/sizes.js'
import { clientFiles, memberPrefix, toolkitOf } from './as-member.js'
import { commandFailure } from './refusal.js'
import sh from './sh.json'
import { dataDirAt, type Site } from './site.js'

/** The slowest reading allowed for, in bytes a second: a file of tiny keys, on a busy host. */
const SLOWEST_READING = 512 * 1024

/** No line of the script is longer. */
const MAX_LINE_LENGTH = 8192

/**
 * Passes each line of sh/key-sizes.sh to `take`, as it arrives. `dbSize` sets the time limit. Throws Failure
 * if the database cannot be read.
 */
export const streamKeySizes = async (
  site: Site,
  dbSize: number,
  take: (line: string) => void,
): Promise<void> => {
  let rest = ''
  const stdout = new Writable({
    write: (chunk: Buffer, _, done) => {
      const lines = (rest + chunk.toString('latin1')).split('\n')
      rest = lines.pop()!.slice(0, MAX_LINE_LENGTH)
      for (const line of lines) take(line)
      done()
    },
  })
  const result = await site.run({
    label: 'measure the keys in the database',
    script: sh['key-sizes'],
    args: [`${dataDirAt(site)}/member/snap/db`],
    stdout,
    timeoutMs: timeForBytes(dbSize, SLOWEST_READING),
  })
  if (result.code === 0) return
  throw commandFailure(site, 'could not read the database', result, {
    22: { why: 'the file is damaged' },
  })
}

/** The output of sh/vital-signs.sh, by its parts. */
export interface VitalSigns {
  /** The metrics before and after the window; only one, and that empty, if they cannot be read. */
  readonly metrics: readonly string[]
  /** What `ss` says of the connections on the peer port; empty without that program. */
  readonly sockets: string
  readonly freeBytes: number | undefined
  /** Seconds since 1970 by the host's clock. */
  readonly now: number
  /** The URL at which the metrics were asked. */
  readonly url: string
  /** The last line of errors, which may say why there are no metrics. */
  readonly complaint: string
}

/**
 * Watches a member for `windowMs`, at its metrics URL or else at its client URL. `pattern` chooses the lines
 * of the metrics. Throws Failure if the host cannot be reached.
 */
export const watchVitalSigns = async (
  site: Site,
  { clientUrl, peerUrl }: Member,
  { windowMs, pattern }: { readonly windowMs: number; readonly pattern: string },
): Promise<VitalSigns> => {
  const toolkit = toolkitOf(site)
  const { certificate, key } = clientFiles(site)
  const watch = async (url: string): Promise<VitalSigns> => {
    const tls = url.startsWith('https:') ? [certificate, key, ...(toolkit ? memberPrefix(toolkit) : [])] : []
    const address = throughDetours(site.detours, bareHost(new URL(url).hostname))
    const place = [portOf(peerUrl), dataDirAt(site), address, portOf(url)]
    const { stdout, stderr } = await site.run({
      label: 'watch the metrics',
      script: sh['vital-signs'],
      args: [windowMs / 1000, pattern, ...place, ...tls].map(String),
      timeoutMs: windowMs + 40_000,
    })
    const parts = `\n${stdout}`.split('\n== ')
    const named = (name: string): readonly string[] =>
      parts.flatMap((part) => (`${part}\n`.startsWith(`${name}\n`) ? part.slice(name.length).trim() : []))
    const [free = ''] = named('free')
    return {
      metrics: named('metrics'),
      sockets: named('sockets').join(''),
      freeBytes: free === '' ? undefined : Number(free),
      now: Number(named('now')[0]),
      url,
      complaint: stderr.trim().split('\n').at(-1) ?? '',
    }
  }
  const first = await watch(site.metricsUrl ?? clientUrl)
  return first.metrics[0] || first.url === clientUrl ? first : watch(clientUrl)
}
