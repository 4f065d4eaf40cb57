import { inert } from '../text.js'
import type { ErrorLog } from './port.js'

const EVERY_MS = 10_000

/** Passes on the first line, and then one every ten seconds: what a log that cannot take lines back can bear of progress. */
export const sparsely = (
  write: (line: string) => void,
  now: () => number = Date.now,
): ((line: string) => void) => {
  let last = -Infinity
  return (line) => {
    if (now() - last < EVERY_MS) return
    last = now()
    write(line)
  }
}

/** What a log of plain lines needs. */
export interface PlainLog {
  /** Takes one text, without its last line end. */
  readonly print: (text: string) => void
  /** The same, for what is wrong; absent: `print`. */
  readonly printError?: (text: string) => void
  /** Absent: without colour. */
  readonly style?: Style
  readonly redact: (text: string) => string
  readonly debugging: boolean
}

/** How texts of each kind are made to stand out. */
export interface Style {
  readonly title: (text: string) => string
  /** Of any line of the log. */
  readonly line: (text: string) => string
  readonly warning: (text: string) => string
  readonly error: (text: string) => string
}

const asItIs = (text: string): string => text
const PLAIN: Style = { title: asItIs, line: asItIs, warning: asItIs, error: asItIs }

/** A log of plain lines, for systems without commands in theirs; nothing secret passes it, and nothing that steers who shows it. */
export const plainLog = ({
  print,
  printError = print,
  style = PLAIN,
  redact,
  debugging,
}: PlainLog): ErrorLog => {
  const harmless = (line: string): string => inert(redact(line))
  const info = (line: string): void => print(style.line(harmless(line)))
  return {
    group: (title, work) => {
      print(style.title(harmless(`== ${title}`)))
      return work()
    },
    info,
    progress: sparsely(info),
    debugging,
    debug: (line) => {
      if (debugging) info(`debug: ${line}`)
    },
    notice: (message) => info(`note: ${message}`),
    warning: (message) => printError(style.warning(harmless(`warning: ${message}`))),
    error: (sentence) => printError(style.error(harmless(`error: ${sentence}`))),
  }
}

/** Select Graphic Rendition of ECMA-48: what switches a look on, and what switches it off again. */
const styled =
  (on: number, off: number) =>
  (text: string): string =>
    `\x1b[${on}m${text}\x1b[${off}m`

const [bold, red, green, yellow] = [styled(1, 22), styled(31, 39), styled(32, 39), styled(33, 39)]

/** What comes, goes or changes, as plans and differences mark it behind blanks. */
const MARKS: Readonly<Record<string, (text: string) => string>> = { '+': green, '-': red, '~': yellow }

export const COLOURS: Style = {
  title: bold,
  line: (text) => (MARKS[/^ +([-+~])/.exec(text)?.[1] ?? ''] ?? String)(text),
  warning: yellow,
  error: (text) => bold(red(text)),
}

/**
 * Does who reads this stream take colours? By what terminals and people agree on: https://no-color.org and https://force-color.org, where
 * an empty variable counts as none.
 */
export const takesColour = (stream: { readonly isTTY?: boolean }, env: NodeJS.ProcessEnv): boolean => {
  if (env['NO_COLOR']) return false
  if (env['FORCE_COLOR']) return env['FORCE_COLOR'] !== '0'
  return stream.isTTY === true && env['TERM'] !== 'dumb'
}

/** Erases to the end of the line, so that GitLab's markers are not shown where they are not understood. */
const ERASE = '\x1b[0K'

/**
 * A GitLab job log: groups are sections that can be folded
 * (https://docs.gitlab.com/ci/jobs/job_logs/#custom-collapsible-sections). GitLab has no command for masking or annotations.
 */
export const gitlabLog = (plain: PlainLog, now: () => number = Date.now): ErrorLog => {
  let sections = 0
  const mark = (what: 'start' | 'end', name: string, title: string): void =>
    plain.print(`${ERASE}section_${what}:${Math.floor(now() / 1000)}:${name}\r${ERASE}${title}`)
  return {
    ...plainLog(plain),
    group: async (title, work) => {
      sections += 1
      const name = `etcd_deploy_${sections}`
      mark('start', name, inert(plain.redact(title)))
      try {
        return await work()
      } finally {
        mark('end', name, '')
      }
    },
  }
}

export interface TerminalLog extends PlainLog {
  /** Takes text as it is, without a line end. */
  readonly write: (text: string) => void
  /** Columns of the terminal, which may change. */
  readonly width: () => number
}

/** Back to the start of the line, and the line erased. */
const ERASE_LINE = '\r\x1b[2K'

/** Of a terminal that does not tell its own. */
const COLUMNS = 80

/** A log on a person's terminal: progress is one line that is written over and over, and gone when something else is said. */
export const terminalLog = ({ write, width, ...plain }: TerminalLog): ErrorLog => {
  let shown = false
  const over =
    (print: (text: string) => void) =>
    (text: string): void => {
      if (shown) write(ERASE_LINE)
      shown = false
      print(text)
    }
  const { print, printError = print } = plain
  return {
    ...plainLog({ ...plain, print: over(print), printError: over(printError) }),
    progress: (line) => {
      // A line that wraps could not be taken back as a whole.
      const [first = ''] = inert(plain.redact(line)).split('\n')
      write(`${ERASE_LINE}${[...first].slice(0, (width() || COLUMNS) - 1).join('')}`)
      shown = true
    },
  }
}
