import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { SHELLS } from './local-session.js'

/**
 * Starts the watcher, then lets the process close its files. `cat` exits with the watcher, which inherits
 * file descriptor 7.
 */
const WATCH = shellScript('. lib/hang-up.sh\n{ hang_up_once_closed "$1" 7>&1; echo >"$2/go"; } | cat\n')

const BOTH = '3>member/snap/db 4>0.wal'

describe.each(SHELLS)(
  'an etcd process that is watched during its shutdown, under $name',
  ({ argv: [shell = '', ...options] }) => {
    it.each([
      ['gets SIGHUP once it has closed its WAL and its database', BOTH, '3>&- 4>&-', 'SIGHUP'],
      ['keeps running while its database is open', BOTH, '4>&-', 'SIGTERM'],
      ['keeps running while its WAL is open', BOTH, '3>&-', 'SIGTERM'],
      ['keeps running if it has not opened its WAL yet', '3>member/snap/db', '3>&-', 'SIGTERM'],
      ['keeps running if it is only a wrapper', '', '', 'SIGTERM'],
    ])('%s', async (_, opens, closes, signal) => {
      const cwd = mkdtempSync(join(tmpdir(), 'hang-up-'))
      onTestFinished(() => rmSync(cwd, { recursive: true }))
      mkdirSync(join(cwd, 'member/snap'), { recursive: true })
      const steps = `mkfifo go; exec ${opens}; echo; read -r _ <go; exec ${closes}; read -r _`
      const watched = spawn('sh', ['-c', steps], { cwd })
      await once(watched.stdout, 'data')
      execFileSync(shell, [...options, '-c', WATCH, 'sh', String(watched.pid), cwd])
      watched.kill()
      expect(await once(watched, 'exit')).toEqual([null, signal])
    })
  },
)
