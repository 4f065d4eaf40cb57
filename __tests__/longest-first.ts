import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** How long the slow test files took, by path. `script/test --record` writes it. */
export const SECONDS_FILE = new URL('seconds.json', import.meta.url)

export const recordedSeconds = (): Readonly<Record<string, number>> =>
  JSON.parse(readFileSync(SECONDS_FILE, 'utf8')) as Record<string, number>

/** Begins the files that took longest first: a long one that is begun last is waited for by idle workers. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = recordedSeconds()
    const took = ({ moduleId }: TestSpecification): number =>
      seconds[relative(this.ctx.config.root, moduleId)] ?? 0
    return (await super.sort(files)).sort((a, b) => took(b) - took(a))
  }
}
