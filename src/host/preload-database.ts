import { sh } from './scripts.js'
import type { Site } from './site.js'

const MAX_SECONDS = 60

/**
 * Reads a member's database into the page cache, if it fits into half of the available memory. Returns
 * whether that worked within a minute. Never rejects. etcd turns read-ahead off (go.etcd.io/bbolt
 * bolt_unix.go, MADV_RANDOM), so hashing an uncached database takes a disk read per page, and blocks writes.
 */
export const preloadDatabase = (site: Site): Promise<boolean> =>
  site
    .run({
      label: 'read the database into memory',
      script: sh['read-ahead'],
      args: [site.layout.dataDir, String(MAX_SECONDS)],
      timeoutMs: (MAX_SECONDS + 5) * 1000,
    })
    .then(
      ({ code }) => code === 0,
      () => false,
    )
