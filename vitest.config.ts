import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration as Project } from 'vitest/config'
import { LABS } from './__tests__/e2e/support/global-setup.js'
import { SMOKE_SYSTEMS } from './__tests__/e2e/support/lab.js'
import { IS_LONG_RUN } from './__tests__/long.js'
import { LongestFirst } from './__tests__/longest-first.js'

const tags = [{ name: 'long', description: 'Only script/test --long tries it.', skip: !IS_LONG_RUN }]

/** The action declares `node20`, so tests run the bundle on that version (lab/node-binary.ts). */
process.env['E2E_NODE'] ||= '20'
const INSTALL_NODE = '__tests__/install-node.ts'

type Own = NonNullable<Project['test']>

/** Tests that need no hosts, and no network beyond loopback. */
const withoutHosts = (own: Own): Project => ({
  test: {
    ...own,
    tags,
    // No test mocks a module or leaves anything behind in its process, so files share what was imported: to import it costs more than most tests.
    isolate: false,
    globalSetup: ['__tests__/fresh-host-scripts.ts', own.globalSetup ?? []].flat(),
    setupFiles: ['__tests__/seed.ts', '__tests__/after-each-file.ts'],
    // Shells and servers are waited for much of the time; on two cores vitest itself would have one worker.
    maxWorkers: Math.max(3, availableParallelism()),
    // A bound for what hangs, not for what is slow: real shells take their time on a busy machine.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Programs speak the language of whoever runs the tests, and shells complain of one that is not installed.
    env: { LC_ALL: 'C', ...own.env },
  },
})

/** The built bundle against real hosts from lab/. Needs root. */
const onHosts = (own: Own): Project => ({
  test: {
    ...own,
    tags,
    globalSetup: [INSTALL_NODE, '__tests__/e2e/support/global-setup.ts'],
    // One lab a worker; with a lab of your own (E2E_LAB) one file after the other.
    maxWorkers: process.env['E2E_LAB'] === undefined ? LABS : 1,
    sequence: { groupOrder: 1 },
    // Bounds for what hangs, not for what is slow: the machine may be busy, and a wait that is over goes on at once.
    testTimeout: 900_000,
    hookTimeout: 900_000,
  },
})

const TESTS = join(import.meta.dirname, '__tests__')
const NOT_UNIT = ['__tests__/{e2e,slow}/**']

/** The test files that run the scripts for hosts in each of the `SHELLS` of host/local-session.ts. */
const withShells = readdirSync(TESTS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.test.ts') && /\bSHELLS\b/.test(readFileSync(join(TESTS, file), 'utf8')))
  .map((file) => `__tests__/${file}`)

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      withoutHosts({
        name: 'unit',
        include: ['__tests__/**/*.test.ts'],
        exclude: NOT_UNIT,
        env: { ONLY_SHELL: 'dash' },
      }),
      withoutHosts({ name: 'bash', include: withShells, exclude: NOT_UNIT, env: { ONLY_SHELL: 'bash' } }),
      withoutHosts({ name: 'slow', include: ['__tests__/slow/*.test.ts'], globalSetup: INSTALL_NODE }),
      onHosts({
        name: 'smoke',
        include: ['__tests__/e2e/smoke/*.test.ts'],
        env: { E2E_SYSTEMS: SMOKE_SYSTEMS },
      }),
      onHosts({
        name: 'e2e',
        include: ['__tests__/e2e/*/*.test.ts'],
        exclude: ['__tests__/e2e/{smoke,kill-points}/**'],
      }),
      // They emulate whole machines, which needs an idle core.
      ...(process.env['E2E_VIRTUAL'] === undefined
        ? []
        : [onHosts({ name: 'virtual', include: ['__tests__/e2e/kinds/virtual/*.test.ts'] })]),
      // Hours each, and so only where script/kill-points asks for them.
      ...(process.env['E2E_KILL_POINTS'] === undefined
        ? []
        : [onHosts({ name: 'kill-points', include: ['__tests__/e2e/kill-points/*.test.ts'] })]),
    ],
  },
})
