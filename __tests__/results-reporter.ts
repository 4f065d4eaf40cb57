import { writeFile } from 'node:fs/promises'
import { relative } from 'node:path'
import type { Reporter, SerializedError, TestModule, TestState } from 'vitest/node'
import { IS_LONG_RUN } from './long.js'

/** Of one failure, so that many fit in what is kept of a log. */
const MAX_CHARACTERS = 700

/** What a run of vitest came to. */
export interface Results {
  readonly passed: number
  readonly failed: number
  /** Without the long cases that a short run leaves out. */
  readonly skipped: number
  /** A line for each failure: of tests, and of what is set up for several of them, which leaves those only skipped. */
  readonly failures: readonly string[]
  /** How long each file took, by its path. */
  readonly seconds: Readonly<Record<string, number>>
}

/** Writes the results into the file that RESULTS_FILE names, for the summary of script/test. */
export default class ResultsReporter implements Reporter {
  async onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): Promise<void> {
    const count = (state: TestState): number =>
      modules
        .flatMap((module) => [...module.children.allTests(state)])
        .filter(({ tags }) => IS_LONG_RUN || !tags.includes('long')).length
    const results: Results = {
      passed: count('passed'),
      failed: count('failed'),
      skipped: count('skipped'),
      failures: [
        ...modules.flatMap((module) => failuresIn(module)),
        ...unhandled.map((error) => lineOf('outside of all tests', error)),
      ],
      seconds: Object.fromEntries(
        modules.map((module) => [pathOf(module), Math.round(module.diagnostic().duration / 1000)]),
      ),
    }
    await writeFile(process.env['RESULTS_FILE']!, JSON.stringify(results))
  }
}

const pathOf = ({ moduleId }: TestModule): string => relative(process.cwd(), moduleId)

const failuresIn = (module: TestModule): readonly string[] => {
  const path = pathOf(module)
  return [
    ...module.errors().map((error) => lineOf(path, error)),
    ...[...module.children.allSuites()].flatMap((suite) =>
      suite.errors().map((error) => lineOf(`${path} > ${suite.fullName}`, error)),
    ),
    ...[...module.children.allTests('failed')].flatMap((test) =>
      (test.result().errors ?? []).map((error) => lineOf(`${path} > ${test.fullName}`, error)),
    ),
  ]
}

/** The first lines of a message may be a log's first lines, and its last ones what came of it: both are shown. */
const lineOf = (where: string, { message }: SerializedError): string => {
  const said = message.trim().replaceAll(/\s*\n\s*/g, ' | ')
  const half = MAX_CHARACTERS / 2
  return `${where}: ${said.length <= MAX_CHARACTERS ? said : `${said.slice(0, half)} ... ${said.slice(-half)}`}`
}
