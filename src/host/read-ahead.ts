import sh from './sh.json'
import type { Site } from './site.js'

const MAX_SECONDS = 60

/**
 * Reads a member's database into its host's page cache, and returns whether that worked. Never rejects.
 *
 * etcd turns the kernel's read-ahead off (go.etcd.io/bbolt bolt_unix.go, MADV_RANDOM). So it hashes a
 * database that is not cached with one disk read for each page, and applies no write during that time.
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
