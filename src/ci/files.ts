/** Reports results through files, for CI systems without GitHub's commands and for terminals. */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { errorSentence } from '../failure.js'
import { escapeInvisible } from '../text.js'
import type { Ci, ErrorLog } from './port.js'

/** A dotenv dialect: its quoting and its limits. */
export interface DotenvDialect {
  readonly quote: (value: string) => string
  /** The size limit of the whole file. */
  readonly maxBytes: number
  readonly maxLines: number
}

/** The dialect for `. ./etcd-deploy.env` in a shell. */
export const SHELL: DotenvDialect = {
  quote: (value) => (/^[\w.:/@%+,-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`),
  maxBytes: Infinity,
  maxLines: Infinity,
}

/**
 * GitLab's dialect, which has no quotes. Later jobs expand variables in a value, unless the `$` is doubled. A
 * larger file, or one with more variables, fails the job. 20 is the default of a self-managed instance:
 * https://docs.gitlab.com/ci/yaml/artifacts_reports/#artifactsreportsdotenv
 */
export const GITLAB: DotenvDialect = {
  quote: (value) => value.split('$').join('$$'),
  maxBytes: 5 * 1024,
  maxLines: 20,
}

/**
 * The prefix differs from that of inputs, so that a later job does not take an inherited output for an input.
 */
const PREFIX = 'ETCD_DEPLOY_OUTPUT_'

/** Outputs that are `[]` or `null`, and not an empty string, if a run has nothing to list. */
const LISTS = ['snapshots', 'findings', 'remaining']

/**
 * Formats outputs as lines `ETCD_DEPLOY_OUTPUT_NAME=value`. If the file is too large, the longest values are
 * emptied. If there are too many lines, empty ones are dropped first, then the longest. `leftOut` names the
 * lost values.
 */
export const formatDotenv = (
  outputs: ReadonlyMap<string, string>,
  { quote, maxBytes, maxLines }: DotenvDialect,
): { readonly text: string; readonly leftOut: readonly string[] } => {
  const lines = new Map([...outputs].map(([name, value]) => [name, dotenvLine(name, quote(oneLine(value)))]))
  // Drop blank lines first, so that they do not use up the limits.
  const blank = [...outputs].filter(
    ([name, value]) => value === '' || (LISTS.includes(name) && ['[]', 'null'].includes(value)),
  )
  for (const [name] of blank.reverse().slice(0, Math.max(0, lines.size - maxLines))) lines.delete(name)
  const leftOut: string[] = []
  // `findings` is dropped first, so that it never displaces an output that older pipelines read.
  const weight = (name: string): number => (name === 'findings' ? Infinity : byteLength(lines.get(name)))
  const byLength = [...lines.keys()].sort((a, b) => weight(b) - weight(a))
  let total = [...lines.values()].reduce((sum, line) => sum + byteLength(line), 0)
  for (const name of byLength) {
    if (total <= maxBytes) break
    total -= byteLength(lines.get(name)) - byteLength(dotenvLine(name, ''))
    lines.set(name, dotenvLine(name, ''))
    leftOut.push(name)
  }
  const isEmpty = (name: string): boolean => lines.get(name) === dotenvLine(name, '')
  const dropOrder = [
    ...[...lines.keys()].filter(isEmpty).reverse(),
    ...byLength.filter((name) => !isEmpty(name)),
  ]
  for (const name of dropOrder.slice(0, Math.max(0, lines.size - maxLines))) {
    if (!isEmpty(name)) leftOut.push(name)
    lines.delete(name)
  }
  return { text: [...lines.values()].join(''), leftOut }
}

/** The value must be quoted already. */
const dotenvLine = (name: string, value: string): string =>
  `${PREFIX}${name.toUpperCase().replaceAll('-', '_')}=${value}\n`

const byteLength = (line = ''): number => Buffer.byteLength(line)

/** Replaces line ends and control characters with spaces: no quoting makes them safe in a dotenv file. */
const oneLine = (value: string): string => value.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim()

export const FILES = {
  outputs: 'etcd-deploy.env',
  summary: 'etcd-deploy-summary.md',
  testReport: 'etcd-deploy-junit.xml',
  metrics: 'etcd-deploy.prom',
} as const

export interface FileResults {
  /** The directory for the files. If undefined, none are written. */
  readonly directory: string | undefined
  readonly dialect: DotenvDialect
  /** Called once if the run failed. */
  readonly setFailed: () => void
}

/**
 * Returns a `Ci` that reports through files and the exit status. It cannot mask secrets, so callers must
 * redact their texts. It first removes the result files of an earlier run, which could be mistaken for this
 * run's.
 */
export const fileCi = (log: ErrorLog, { directory, dialect, setFailed }: FileResults): Ci => {
  if (directory !== undefined) removeEarlierResults(directory)
  const outputs = new Map<string, string>()
  const logged = new Set<string>()
  const logOnce = (what: string, print: () => void): void => {
    if (!logged.has(what)) print()
    logged.add(what)
  }
  const write = (name: string, text: string): void => {
    if (directory === undefined) return
    mkdirSync(directory, { recursive: true })
    writeFileSync(join(directory, name), escapeInvisible(text))
  }
  return {
    ...log,
    mask: () => {},
    saveState: () => {},
    output: (name, value) => {
      // The metrics need their line ends, so they get a file of their own.
      outputs.set(name, name === 'metrics' ? '' : value)
      const { text, leftOut } = formatDotenv(outputs, dialect)
      for (const left of leftOut) {
        logOnce(left, () =>
          log.notice(
            `${FILES.outputs} omits ${left}, because the file would be too large; the other result files have it`,
          ),
        )
      }
      try {
        write(FILES.outputs, text)
        if (name === 'metrics' && value !== '') write(FILES.metrics, value)
      } catch (error) {
        // This error must not hide the result of the run.
        logOnce('', () => log.warning(`the outputs could not be written: ${errorSentence(error)}`))
      }
    },
    // `async` turns a write error into a rejection, as callers expect.
    summary: async (markdown) => write(FILES.summary, markdown),
    testReport: async (junit) => write(FILES.testReport, junit),
    fail: (sentence) => {
      log.error(sentence)
      setFailed()
    },
  }
}

/** `startedAt` is the run's start time in ISO 8601 format. */
export const reportName = (startedAt: string): string =>
  `etcd-deploy-report-${startedAt.replace(/[^0-9]/g, '')}.json`

/**
 * Checks whether a directory has an earlier run's result files, which this run should then replace. JSON
 * reports are ignored, because one may have been copied there for inspection.
 */
export const containsResults = (directory: string): boolean =>
  Object.values(FILES).some((name) => existsSync(join(directory, name)))

const isResultFileName = (name: string): boolean =>
  Object.values<string>(FILES).includes(name) || /^etcd-deploy-report-\d+\.json$/.test(name)

const removeEarlierResults = (directory: string): void => {
  try {
    for (const name of readdirSync(directory).filter(isResultFileName))
      rmSync(join(directory, name), { force: true })
  } catch {
    // Either the directory does not exist, or writing to it will fail too and report the error.
  }
}
