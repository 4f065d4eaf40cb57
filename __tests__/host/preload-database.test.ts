import { execSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { totalmem } from 'node:os'
import { describe, expect, it, onTestFinished } from 'vitest'
import { preloadDatabase } from '../../src/host/preload-database.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const DB = 'data/member/snap/db'

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  "preloading a member's database into the page cache under $name",
  ({ argv }) => {
    it.each([
      ['reads the database', `echo pages >${DB}`, true],
      ['skips a database that does not fit into memory', `truncate -s ${totalmem()} ${DB}`, false],
      ['skips a pipe', `mkfifo ${DB}`, false],
      [
        'does not follow a symlink to a file that root owns',
        `echo x >own; chmod 600 own; ln -s "$PWD/own" ${DB}`,
        false,
      ],
    ])('%s', async (_, create, isRead) => {
      const cwd = privateDirectory('read-ahead-')
      onTestFinished(() => rmSync(cwd, { recursive: true }))
      execSync(`mkdir -p data/member/snap; ${create}; chown -hR daemon data`, { cwd })
      expect(await preloadDatabase(siteOf(localSession(argv), { dataDir: `${cwd}/data` }))).toBe(isRead)
    })
  },
)
