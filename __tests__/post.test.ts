import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { CERTIFICATE_DIR_PREFIX } from '../src/run/ending/clean-up.js'
import { deny, TOKEN } from './forge/github-server.js'
import { startJob } from './forge/job.fixture.js'

/** Matches static and dynamic imports, except type-only ones. */
const IMPORTED = /^(?:import|export) (?!type )[^'=]*'([^']+)'$|\bimport\([^']*'([^']+)'/gm

/** Returns the packages that the bundle of an entry file contains. */
const packagesOf = (entry: string): readonly string[] => {
  const [files, packages] = [new Set([entry]), new Set<string>()]
  for (const file of files) {
    for (const [, atOnce, later] of readFileSync(file, 'utf8').matchAll(IMPORTED)) {
      const name = atOnce ?? later!
      if (name.startsWith('.')) files.add(join(dirname(file), name.replace(/\.js$/, '.ts')))
      else if (!name.startsWith('node:')) packages.add(name)
    }
  }
  return [...packages].sort()
}

it('the post step imports only @actions/core and @actions/http-client', () => {
  expect(packagesOf('src/post.ts')).toEqual(['@actions/core', '@actions/http-client'])
  expect(packagesOf('src/index.ts')).toEqual(expect.arrayContaining(['node-ssh', 'yaml']))
})

it('the post step cleans up after a killed run, tries its notification, and hides the token', async () => {
  const { github, env, folder } = await startJob()
  deny(github, /^POST .*issues/, { status: 403, body: { message: `${TOKEN} may not` } })
  const leftover = join(folder, `${CERTIFICATE_DIR_PREFIX}x`)
  mkdirSync(leftover)
  const problem = { fingerprint: 'unfinished', markdown: 'It was killed.' }
  const notification = JSON.stringify({ kind: 'issue', cluster: 'a', subjects: ['a deploy'], problem })
  const step = { RUNNER_TEMP: folder, RUNNER_TOOL_CACHE: folder, STATE_notification: notification }
  for (const [name, value] of Object.entries({ ...env, ...step, 'INPUT_GITHUB-TOKEN': TOKEN }))
    vi.stubEnv(name, value)
  let log = ''
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => ((log += String(text)), true))
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks())

  await import('../src/post.js')
  await vi.waitFor(() => expect(log).toContain('*** may not'), 20_000)
  expect(log).toContain('::warning::The run was killed')
  expect(existsSync(leftover)).toBe(false)
})
