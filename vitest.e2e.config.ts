import { defineConfig } from 'vitest/config'
import { WORKERS } from './__tests__/e2e/global-setup.js'
import { longestFirst } from './__tests__/longest-first.js'

/** Files that take minutes, the longest first: one of them begun last would be waited for by an idle worker. */
const LONGEST = [
  'moved-small-clusters',
  'stopped-cluster',
  'roll-kill',
  'renewal',
  'older-action',
  'grown-before-3.5.20',
  'membership-after-upgrade',
  'stopped-quorum',
  'roll-cannot-start',
  'environment',
  'roll-cut',
  'health-diverged',
  'upgrade-way',
  'roll-kill-signals',
  'roll-five',
  'members',
  'ca-rotation',
  'version-left-out',
  'roll-disturbed',
  'lost-disks-bootstrap',
  'cluster-token',
  'checks-hosts',
  'defrag',
]

/** Files of long runs alone: what they show is shown in part by others. */
const LONG_ONLY = [
  'backup-big',
  'ca-step',
  'defrag-big',
  'examples-act',
  'kubernetes',
  'kubernetes-restore',
  'lost-quorum-five',
  'members-faults',
  'members-seven',
  'members-slow',
  'restore-cases',
  'restore-kill-points',
  'restore-big',
  'roll-cannot-start',
  'roll-five',
  'roll-lines',
  'roll-without-gateway',
  'upgrade-killed',
]

/** End-to-end: the built bundle against real hosts from lab/. Needs root (script/test asks for sudo). */
export default defineConfig({
  test: {
    include: ['__tests__/e2e/**/*.test.ts'],
    exclude:
      process.env['E2E_LONG'] === undefined ? LONG_ONLY.map((name) => `__tests__/e2e/${name}.test.ts`) : [],
    globalSetup: ['__tests__/e2e/global-setup.ts'],
    // One lab a worker; with a lab of your own (E2E_LAB) one file after the other.
    maxWorkers: process.env['E2E_LAB'] === undefined ? WORKERS : 1,
    sequence: { sequencer: longestFirst(LONGEST) },
    // Bounds for what hangs, not for what is slow: the machine may be busy, and a wait that is over goes on at once.
    testTimeout: 900_000,
    hookTimeout: 900_000,
  },
})
