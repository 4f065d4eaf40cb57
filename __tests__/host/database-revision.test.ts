import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { GROWN, RESTORED } from '../etcd/database.fixture.js'

const SCRIPT = shellScript('. lib/database-revision.sh\ndatabase_revision "$1"\n')

// The numbers are those of `etcdutl snapshot status`. e2e/data/disk-budget.test.ts reads a deep tree.
it.each([
  ['a database', GROWN, '0\n'],
  ['a restored database', RESTORED, '0\n'],
  ['a truncated database', GROWN.subarray(0, 8192), ''],
  ['an empty file', Buffer.alloc(0), ''],
  ['another file', Buffer.alloc(20_000, 'text'), ''],
])('reads the revision of %s, or nothing if it is unreadable', (_, content, expected) => {
  const dir = mkdtempSync(join(tmpdir(), 'database-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  writeFileSync(join(dir, 'db'), content)
  expect(spawnSync('sh', ['-c', SCRIPT, 'sh', join(dir, 'db')]).stdout.toString()).toBe(expected)
})
