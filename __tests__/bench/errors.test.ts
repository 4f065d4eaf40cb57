import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { formatError } from '../../bench/errors.js'

test('a failed benchmark prints the message and the stack without transpiled source', () => {
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', 'bench/bench.mts', '--write'], {
    encoding: 'utf8',
  })
  expect(status).toBe(1)
  expect(stderr).toMatch(/^Error: --write needs --long.*\n +at readWish \(.*\/bench\/wish\.ts/m)
  expect(stderr).not.toContain('data:text')
}, 60_000)

test('the cause of an error is included', () => {
  expect(formatError(new Error('no lab', { cause: new Error('disk full') }))).toMatch(/no lab.*disk full/s)
})
