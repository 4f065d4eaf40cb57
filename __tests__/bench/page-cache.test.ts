import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

it.each([
  ['0 1000', /need vmtouch, .*script\/lib\/tools install vmtouch.*BENCH_CLIENTS_MB=0/],
  ['0', /no-such-revision is neither a dist folder nor a commit/],
])('without vmtouch, a benchmark with databases of %s MB stops at its first obstacle', (sizes, error) => {
  const noTools = mkdtempSync(join(tmpdir(), 'page-cache-'))
  onTestFinished(() => rmSync(noTools, { recursive: true }))
  // The missing baseline ends the run before it boots any host.
  const env = { BENCH_CLIENTS_MB: sizes, BENCH_AGAINST: 'no-such-revision', ETCD_DEPLOY_TOOLS_DIR: noTools }
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', 'bench/bench.mts'], {
    env: { PATH: process.env['PATH'], ...env },
    encoding: 'utf8',
  })
  expect(stderr).toMatch(error)
  expect(status).toBe(1)
})
