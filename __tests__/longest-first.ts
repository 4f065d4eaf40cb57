import { relative } from 'node:path'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import recorded from './seconds.json'

/** The durations of the slow test files, by path. `script/test --record` writes them. */
const SECONDS: Readonly<Record<string, number>> = recorded

/** Starts the longest files first, so that idle workers do not wait for a long file at the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const took = ({ moduleId }: TestSpecification): number =>
      SECONDS[relative(this.ctx.config.root, moduleId)] ?? 0
    return (await super.sort(files)).sort((a, b) => took(b) - took(a))
  }
}
