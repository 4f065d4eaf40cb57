import { writeFile } from 'node:fs/promises'
import { relative } from 'node:path'
import type { Reporter, SerializedError, TestModule, TestState } from 'vitest/node'
import { IS_LONG_RUN } from './long.js'

/** The limit for one failure, so that many fit into a truncated log. */
const MAX_CHARACTERS = 700

/** The results of one vitest run. */
export interface Results {
  readonly passed: number
  readonly failed: number
  /** Excludes the long tests that a short run omits. */
  readonly skipped: number
  /** One line for each failure, including failed suite setups, whose tests only count as skipped. */
  readonly failures: readonly string[]
  /** The duration of each file, by path. */
  readonly seconds: Readonly<Record<string, number>>
}

/** Writes the results to the file in RESULTS_FILE, for the summary of script/test. */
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

/** Shortens a long message in the middle: it may start with a log and end with the result. */
const lineOf = (where: string, { message }: SerializedError): string => {
  const said = message.trim().replaceAll(/\s*\n\s*/g, ' | ')
  const half = MAX_CHARACTERS / 2
  return `${where}: ${said.length <= MAX_CHARACTERS ? said : `${said.slice(0, half)} ... ${said.slice(-half)}`}`
}
