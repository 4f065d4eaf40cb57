import { renderMessage } from '../message.js'
import { escapeForLog, type StyledText } from '../text.js'
import type { Wrapper } from '../wrap.js'
import type { ErrorLog } from './port.js'

const EVERY_MS = 10_000

/**
 * Returns a function that writes at most one line every ten seconds, and none about work that has lasted for
 * less than that (`ms`). This shows progress in a log that cannot overwrite lines.
 */
export const throttleLines = (
  write: (line: string) => void,
  now: () => number = Date.now,
): ((line: string, ms?: number) => void) => {
  let last = -Infinity
  return (line, ms = Infinity) => {
    if (Math.min(ms, now() - last) < EVERY_MS) return
    last = now()
    write(line)
  }
}

export interface PlainLogOptions {
  /** Prints a text and adds a line end. */
  readonly print: (text: string) => void
  /** Prints warnings, errors and progress; default `print`. */
  readonly printError?: (text: string) => void
  /** Wrap the text of `print` and of `printError`; default none. */
  readonly wrap?: Wrapper
  readonly wrapError?: Wrapper
  /** The colours; default none. */
  readonly style?: Style
  readonly redact: (text: string) => string
  readonly debugging: boolean
}

export interface Style {
  readonly title: (text: string) => string
  readonly line: (text: string) => string
  readonly warning: (text: string) => string
  readonly error: (text: string) => string
  /** If absent, `StyledText` is printed without styles. */
  readonly tones?: Readonly<Record<NonNullable<StyledText['tone']>, (text: string) => string>>
}

const unstyled = (text: string): string => text
const PLAIN: Style = { title: unstyled, line: unstyled, warning: unstyled, error: unstyled }

/**
 * Returns a log of plain lines, for systems without log commands. It redacts secrets and neutralizes control
 * sequences.
 */
export const plainLog = ({
  print,
  printError = print,
  wrap = unstyled,
  wrapError = unstyled,
  style = PLAIN,
  redact,
  debugging,
}: PlainLogOptions): ErrorLog => {
  const sanitize = (line: string): string => escapeForLog(redact(line))
  const info = (line: string): void => print(style.line(wrap(sanitize(line))))
  const infoToStderr = (line: string): void => printError(wrapError(sanitize(line)))
  return {
    group: (title, work) => {
      print(style.title(wrap(sanitize(`== ${title}`))))
      return work()
    },
    info,
    styled: (pieces) =>
      print(
        pieces.map(({ text, tone }) => ((tone && style.tones?.[tone]) ?? unstyled)(sanitize(text))).join(''),
      ),
    infoToStderr,
    progress: throttleLines(infoToStderr),
    debugging,
    debug: (line) => {
      if (debugging) info(`debug: ${line}`)
    },
    notice: (message) => info(`note: ${message}`),
    warning: (message) =>
      printError(style.warning(wrapError(sanitize(`Warning: ${renderMessage(message)}`)))),
    error: (text) => {
      const [title = '', ...details] = sanitize(`Error: ${text}`).split('\n').map(wrapError)
      printError([style.error(title), ...details].join('\n'))
    },
  }
}

/** Returns a function that wraps text in two ECMA-48 Select Graphic Rendition codes. */
const ansiStyle =
  (on: number, off: number) =>
  (text: string): string =>
    `\x1b[${on}m${text}\x1b[${off}m`

const [bold, red, green, yellow] = [ansiStyle(1, 22), ansiStyle(31, 39), ansiStyle(32, 39), ansiStyle(33, 39)]

/** The colours of indented lines that plans and diffs mark as added, removed or changed. */
const MARKS: Readonly<Record<string, (text: string) => string>> = { '+': green, '-': red, '~': yellow }

export const COLOURS: Style = {
  title: bold,
  line: (text) => (MARKS[/^ +([-+~])/.exec(text)?.[1] ?? ''] ?? String)(text),
  warning: yellow,
  error: (text) => bold(red(text)),
  tones: { strong: bold, faint: ansiStyle(2, 22), good: green, warning: yellow, bad: red },
}

/**
 * Checks whether to colour a stream, following https://no-color.org and https://force-color.org. An empty
 * variable counts as unset.
 */
export const supportsColour = (stream: { readonly isTTY?: boolean }, env: NodeJS.ProcessEnv): boolean => {
  if (env['NO_COLOR']) return false
  if (env['FORCE_COLOR']) return env['FORCE_COLOR'] !== '0'
  return stream.isTTY === true && env['TERM'] !== 'dumb'
}

/** Erases to the end of the line, so that GitLab's markers are not shown where they are not understood. */
const ERASE = '\x1b[0K'

/**
 * Returns a GitLab job log, whose groups are collapsible sections
 * (https://docs.gitlab.com/ci/jobs/job_logs/#custom-collapsible-sections). GitLab has no command for masking
 * or annotations.
 */
export const gitlabLog = (plain: PlainLogOptions, now: () => number = Date.now): ErrorLog => {
  let sections = 0
  const mark = (what: 'start' | 'end', name: string, title: string): void =>
    plain.print(`${ERASE}section_${what}:${Math.floor(now() / 1000)}:${name}\r${ERASE}${title}`)
  return {
    ...plainLog(plain),
    group: async (title, work) => {
      sections += 1
      const name = `etcd_deploy_${sections}`
      mark('start', name, escapeForLog(plain.redact(title)))
      try {
        return await work()
      } finally {
        mark('end', name, '')
      }
    },
  }
}

export interface TerminalLogOptions extends PlainLogOptions {
  /** Writes text without adding a line end. */
  readonly write: (text: string) => void
  /** Returns the current number of columns. */
  readonly width: () => number
}

/** Moves to the start of the line and erases it. */
const ERASE_LINE = '\r\x1b[2K'

/** The width of a terminal that does not report one. */
const DEFAULT_COLUMNS = 80

/**
 * Returns a log for a terminal. Progress is one line that is updated in place and erased before other output.
 */
export const terminalLog = ({ write, width, ...plain }: TerminalLogOptions): ErrorLog => {
  let isProgressShown = false
  const erasingProgress =
    (print: (text: string) => void) =>
    (text: string): void => {
      if (isProgressShown) write(ERASE_LINE)
      isProgressShown = false
      print(text)
    }
  const { print, printError = print } = plain
  return {
    ...plainLog({ ...plain, print: erasingProgress(print), printError: erasingProgress(printError) }),
    progress: (line) => {
      // A line that wraps could not be erased completely.
      const [first = ''] = escapeForLog(plain.redact(line)).split('\n')
      write(`${ERASE_LINE}${[...first].slice(0, (width() || DEFAULT_COLUMNS) - 1).join('')}`)
      isProgressShown = true
    },
  }
}
