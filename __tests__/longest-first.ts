import { relative } from 'node:path'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import recorded from './seconds.json'

/** How long the slow test files took, by path. `script/test --record` writes it. */
const SECONDS: Readonly<Record<string, number>> = recorded

/** Begins the files that took longest first: a long one that is begun last is waited for by idle workers. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const took = ({ moduleId }: TestSpecification): number =>
      SECONDS[relative(this.ctx.config.root, moduleId)] ?? 0
    return (await super.sort(files)).sort((a, b) => took(b) - took(a))
  }
}
