import { readFileSync, writeFileSync } from 'node:fs'
import type { TestProject } from 'vitest/node'
import { shellJson } from '../script/generators/shell-json.js'

const STORED = new URL('../src/host/sh.json', import.meta.url)

const regenerate = (): void => {
  const fresh = shellJson()
  if (fresh !== readFileSync(STORED, 'utf8')) writeFileSync(STORED, fresh)
}

/**
 * Regenerates sh.json before each run, so that tests use the host scripts as they are in src/host/sh/.
 * The file is written, not substituted on import, because some tests load the source in a child process.
 */
export const setup = (project: TestProject): void => {
  regenerate()
  project.onTestsRerun(regenerate)
}
