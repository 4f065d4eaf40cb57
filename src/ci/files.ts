import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sentenceOf } from '../failure.js'
import { visible } from '../text.js'
import type { Ci, ErrorLog } from './port.js'

/** How a line of a dotenv file is read: by a shell, or with everything behind the `=` taken as it is. */
export interface DotenvForm {
  readonly quote: (value: string) => string
  /** What the whole file may have, in bytes. */
  readonly mostBytes: number
  readonly mostLines: number
}

/** For `. ./etcd-deploy.env` in a shell. */
export const SHELL: DotenvForm = {
  quote: (value) => (/^[\w.:/@%+,-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`),
  mostBytes: Infinity,
  mostLines: Infinity,
}

/**
 * For GitLab, which knows no quotes. A file that is larger or has more variables makes the job fail, whatever it came to
 * (https://docs.gitlab.com/ci/yaml/artifacts_reports/#artifactsreportsdotenv; 20 is the default of an instance of one's own).
 */
export const GITLAB: DotenvForm = { quote: (value) => value, mostBytes: 5 * 1024, mostLines: 20 }

/** Not the prefix of inputs: an output that a later job inherits must not become one of its inputs. */
const PREFIX = 'ETCD_DEPLOY_OUTPUT_'

/**
 * Outputs as lines `ETCD_DEPLOY_OUTPUT_NAME=value`, each on one line. Where they are too much for the form, the longest are
 * emptied until the others fit; their names are in `leftOut`. Where they are too many, empty ones have no line, and then the longest.
 */
export const dotenv = (
  outputs: ReadonlyMap<string, string>,
  { quote, mostBytes, mostLines }: DotenvForm,
): { readonly text: string; readonly leftOut: readonly string[] } => {
  const lines = new Map([...outputs].map(([name, value]) => [name, lineOf(name, quote(oneLine(value)))]))
  const leftOut: string[] = []
  const byLength = [...lines.keys()].sort((a, b) => bytes(lines.get(b)) - bytes(lines.get(a)))
  let total = [...lines.values()].reduce((sum, line) => sum + bytes(line), 0)
  for (const name of byLength) {
    if (total <= mostBytes) break
    total -= bytes(lines.get(name)) - bytes(lineOf(name, ''))
    lines.set(name, lineOf(name, ''))
    leftOut.push(name)
  }
  const isEmpty = (name: string): boolean => lines.get(name) === lineOf(name, '')
  const fewer = [...[...lines.keys()].filter(isEmpty).reverse(), ...byLength.filter((name) => !isEmpty(name))]
  for (const name of fewer.slice(0, Math.max(0, lines.size - mostLines))) {
    if (!isEmpty(name)) leftOut.push(name)
    lines.delete(name)
  }
  return { text: [...lines.values()].join(''), leftOut }
}

const lineOf = (name: string, value: string): string =>
  `${PREFIX}${name.toUpperCase().replaceAll('-', '_')}=${value}\n`

const bytes = (line = ''): number => Buffer.byteLength(line)

/** Line ends and other control characters have no place in such a file, in whatever quotes. */
const oneLine = (value: string): string => value.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim()

/** Names of the files in which results are handed over. */
export const FILES = {
  outputs: 'etcd-deploy.env',
  summary: 'etcd-deploy-summary.md',
  testReport: 'etcd-deploy-junit.xml',
} as const

export interface FileResults {
  /** Undefined: nobody asked for files. */
  readonly folder: string | undefined
  readonly form: DotenvForm
  /** Called once where the run has failed. */
  readonly setFailed: () => void
}

/**
 * A CI system that is told by files and by the exit status, and knows no masking: what is handed to it is without secrets. Files of an
 * earlier run are removed first, so that nobody takes them for this one's.
 */
export const fileCi = (log: ErrorLog, { folder, form, setFailed }: FileResults): Ci => {
  if (folder !== undefined) removeEarlier(folder)
  const outputs = new Map<string, string>()
  const told = new Set<string>()
  const tellOnce = (what: string, tell: () => void): void => {
    if (!told.has(what)) tell()
    told.add(what)
  }
  const write = (name: string, text: string): void => {
    if (folder === undefined) return
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, name), visible(text))
  }
  return {
    ...log,
    mask: () => {},
    state: () => {},
    output: (name, value) => {
      outputs.set(name, value)
      const { text, leftOut } = dotenv(outputs, form)
      for (const left of leftOut) {
        tellOnce(left, () =>
          log.notice(
            `${FILES.outputs} omits ${left}, because the file would be too large; the other result files have it`,
          ),
        )
      }
      try {
        write(FILES.outputs, text)
      } catch (error) {
        // How the run ended matters more.
        tellOnce('', () => log.warning(`the outputs could not be written: ${sentenceOf(error)}`))
      }
    },
    // Whoever asked for a promise is told by it of what went wrong.
    summary: async (markdown) => write(FILES.summary, markdown),
    testReport: async (junit) => write(FILES.testReport, junit),
    fail: (sentence) => {
      log.error(sentence)
      setFailed()
    },
  }
}

/** The JSON report bears the time of its run; `startedAt`: ISO 8601. */
export const reportName = (startedAt: string): string =>
  `etcd-deploy-report-${startedAt.replace(/[^0-9]/g, '')}.json`

/**
 * Does a folder have files that are written anew by each run? A script may read them there. A report bears the time of its run, and may have been
 * put there to be looked at.
 */
export const holdsResults = (folder: string): boolean =>
  Object.values(FILES).some((name) => existsSync(join(folder, name)))

/** Our names in a folder, of whatever run. */
const isResult = (name: string): boolean =>
  Object.values<string>(FILES).includes(name) || /^etcd-deploy-report-\d+\.json$/.test(name)

const removeEarlier = (folder: string): void => {
  try {
    for (const name of readdirSync(folder).filter(isResult)) rmSync(join(folder, name), { force: true })
  } catch {
    // There is none, or writing there will fail too, and say so.
  }
}
