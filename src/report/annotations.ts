import { shell } from '../advised-command.js'
import { type Message, renderMessage } from '../message.js'
import { escapeForLog } from '../text.js'

/** The number of annotations that GitHub shows per level and step (its docs: "workflow commands"). */
const MAX_SHOWN = 10

/** Collects annotations of one level, and stays within GitHub's limit. */
export interface Annotations {
  /** Shows a message now, or holds it back near the limit. Ignores duplicates. */
  add(message: Message): void
  /** Shows the messages that were held back as one annotation. */
  end(): void
  readonly all: readonly Message[]
}

/**
 * Returns a collector that drops repeated messages, and shows the first `limit - 1` at once. Each call of
 * `end` combines those that are not shown yet into one more annotation.
 */
export const limitedAnnotations = (
  show: (message: string) => void,
  limit: number = MAX_SHOWN,
): Annotations => {
  const all: Message[] = []
  const texts: string[] = []
  let shownCount = 0
  return {
    all,
    add: (message) => {
      const text = renderMessage(message)
      if (texts.includes(text)) return
      all.push(message)
      texts.push(text)
      if (all.length < limit) show(text)
    },
    end: () => {
      const rest = texts.slice(Math.max(limit - 1, shownCount))
      shownCount = all.length
      if (rest.length === 1) show(rest[0]!)
      if (rest.length > 1) show(`${rest.length} more:\n- ${rest.join('\n- ')}`)
    },
  }
}

/** The status and journal of a failed service. */
export interface ServiceDetails {
  readonly member: string
  /** systemd unit without `.service`. */
  readonly serviceName: string
  /** Output of `systemctl status`. */
  readonly status: string
  /** Output of `journalctl -u`, oldest line first. */
  readonly journal: string
  /** True if `journal` is that of a process that has crashed, and `status` that of its successor. */
  readonly isOfCrash?: boolean
}

const STATUS_LINES = 20
const JOURNAL_LINES = 50
const MAX_LINE_LENGTH = 2000

/** Returns log lines with the start of a member's service status and the end of its journal. */
export const failureDetails = ({
  member,
  serviceName,
  status,
  journal,
  isOfCrash,
}: ServiceDetails): readonly string[] => [
  `${shell`systemctl status ${serviceName}`} on ${member}:`,
  ...quoteOutput(status, (lines) => lines.slice(0, STATUS_LINES)),
  `${shell`journalctl -u ${serviceName}`} on ${member}, last lines${isOfCrash ? ' of the process that crashed' : ''}:`,
  ...quoteOutput(journal, (lines) => lines.slice(-JOURNAL_LINES)),
]

const quoteOutput = (
  text: string,
  cut: (lines: readonly string[]) => readonly string[],
): readonly string[] => {
  const lines = text
    .split('\n')
    .map((line) => escapeForLog(stripColours(line)).trimEnd())
    .filter((line) => line !== '')
  return lines.length === 0
    ? ['  | (no output)']
    : cut(lines).map((line) => `  | ${line.slice(0, MAX_LINE_LENGTH)}`)
}

/** Removes colour codes, which some programs always print. */
const stripColours = (line: string): string =>
  // eslint-disable-next-line no-control-regex -- the escape sequence is what is to be removed
  line.replace(/\u001b\[[0-9;]*m/g, '')
