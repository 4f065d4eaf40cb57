import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { lastRelease } from '../../bench/last-release.js'

it.each([
  ['the newest tag', ['v1.0.0', 'v1.1.0', ''], 'v1.1.0'],
  ['not the tag of the current commit', ['v1.0.0', 'v1.1.0'], 'v1.0.0'],
  ['neither a major version tag nor a release candidate', ['v1.0.0', 'v1', 'v1.1.0-rc.1', ''], 'v1.0.0'],
  ['the built-in fallback if there is no earlier tag', ['', 'v0.1.0'], '1.3.0'],
])('the release that the benchmark compares with is %s', (_, tagOfEachCommit, expected) => {
  const dir = mkdtempSync(join(tmpdir(), 'last-release-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', dir, '-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args])
  git('init', '-q', '-b', 'main')
  for (const tag of tagOfEachCommit) {
    git('commit', '-q', '--allow-empty', '-m', 'change')
    if (tag !== '') git('tag', tag)
  }
  expect(lastRelease(dir)).toBe(expected)
})
