/** Samples the keys in a database file, for cluster/keys/ranges.ts. No value leaves the file. */
import type { Bytes } from '../cluster/keys/keys.js'
import { BYTES_PER_SAMPLE } from '../cluster/keys/ranges.js'
import { timeForBytes } from '../cluster/sizes.js'
import { databasePath } from './data.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import { siteDataDir, type Site } from './site.js'

const MIN_BYTES_PER_SECOND = 2 * 1024 * 1024

/** Returns the script that samples the database at `path`, with its arguments and time limit. */
export const keySampleCommand = (path: string, dbSize: number) => ({
  script: sh['key-sizes'],
  args: [path, String(BYTES_PER_SAMPLE)],
  timeoutMs: timeForBytes(dbSize, MIN_BYTES_PER_SECOND),
})

/** Returns the key of each `row` line that sh/inspect/key-sizes.sh has printed in its last scan. */
export const parseKeySample = (stdout: string): readonly Bytes[] => {
  const lines = stdout.split('\n')
  return lines.slice(lines.lastIndexOf('start') + 1).flatMap((line) => {
    const [kind, , , , keyBytes, skip, encoded = ''] = line.split(' ')
    const key = Buffer.from(encoded, 'base64')
      .toString('latin1')
      .slice(Number(skip))
      .slice(0, Number(keyBytes))
    return kind === 'row' && key !== '' ? [key] : []
  })
}

/** Samples a database on a host, by default the member's. Throws Failure. */
export const sampleKeys = async (
  site: Site,
  dbSize: number,
  path = databasePath({ dataDir: siteDataDir(site) }),
): Promise<readonly Bytes[]> => {
  const { stdout } = await runScript(site, {
    label: 'read a sample of the keys',
    ...keySampleCommand(path, dbSize),
    maxBytes: dbSize,
  })
  return parseKeySample(stdout)
}
