import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, test } from 'vitest'
import { hostFor, type Host, withWal, WORKS } from '../host/operations.js'

/**
 * Lists the names, types, contents and times in a directory, but not modes and owners, which may be
 * corrected.
 */
const contents = (path: string): string => {
  const sh = 'cd "$1" && find . -type f -exec sha256sum {} + && find . -mindepth 1 -printf "%p %y %s %T@\\n"'
  return execFileSync('sh', ['-c', sh, '_', path], { encoding: 'utf8' }).split('\n').sort().join('\n')
}

/** Lists everything on the host, so that any write, rename or change of permissions shows. */
const inodesOf = ({ folder: dir }: Host): string =>
  execFileSync('find', [dir, '-printf', '%p %i %m %u %s %C@\n'], { encoding: 'utf8' })

let host: Host | undefined
afterEach(() => host?.remove())

describe.skipIf(process.getuid?.() !== 0)(
  "data preservation: host operations leave a member's data unchanged",
  () => {
    test.each(Object.entries(WORKS))('%s', async (name, { go, result }) => {
      host = await hostFor(['sh'], name)
      const { dataDir, walDir } = withWal(host)
      mkdirSync(join(dataDir, 'member', 'snap'), { recursive: true })
      mkdirSync(join(dataDir, 'member', 'wal'))
      const files = ['member/snap/db', 'member/wal/0000000000000000-0000000000000000.wal'].map((file) =>
        join(dataDir, file),
      )
      for (const file of [...files, join(walDir, '0.wal')]) writeFileSync(file, file)
      const before = [dataDir, walDir].map(contents)
      const hostBefore = inodesOf(host)
      const returned = await go(host)
      if (result === undefined) expect(inodesOf(host)).not.toBe(hostBefore)
      else expect(returned).toBe(result)
      expect([dataDir, walDir].map(contents)).toEqual(before)
      expect(before.join('')).toContain('0000000000000000-0000000000000000.wal f ')
    })
  },
)
