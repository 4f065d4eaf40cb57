import { execFileSync } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import type { TestProject } from 'vitest/node'
import { labNames, RELEASES, SMOKE_RELEASES, SMOKE_SYSTEMS } from './lab.js'

const LAB = resolve(import.meta.dirname, '../../../lab/lab')

/** How many files run in parallel, each in its own lab. A lab keeps a core busy. */
export const LABS = Math.min(3, availableParallelism())

/** Fetches all that the labs need before the first test, so that no test's time is spent on it. */
export const setup = ({ name }: TestProject): void => {
  const wanted =
    name === 'smoke'
      ? [SMOKE_RELEASES.join(' '), '--no-compile', '--systems', SMOKE_SYSTEMS]
      : [RELEASES.join(' ')]
  execFileSync(LAB, ['setup', '--versions', ...wanted], { stdio: 'inherit' })
}

/** Takes all labs down, unless E2E_LAB selects a developer's own lab. */
export const teardown = (): void => {
  if (process.env['E2E_LAB'] !== undefined) return
  for (const name of labNames(LABS)) execFileSync(LAB, ['--lab', name, 'down'], { stdio: 'inherit' })
}
