import { isatty } from 'node:tty'
import type { Message } from '../message.js'
import type { StyledText } from '../text.js'

/**
 * The values that the main step saves for the post step. The runner stores them in a file, so none may be a
 * secret.
 */
export const POST_STEP_STATE = {
  /** What the run is doing, as a phrase such as `during "Plan"`. */
  position: 'at',
  /** The name prefix of this run's unfinished files in the cache. */
  partialFilePrefix: 'partial',
  /** The absolute path of `snapshot-download`. */
  downloadDir: 'download',
  /** The comment or issue that is still to be sent, as JSON. */
  notification: 'notification',
  /** Set once the outcome is reported. */
  finished: 'finished',
} as const

export type StateName = (typeof POST_STEP_STATE)[keyof typeof POST_STEP_STATE]

/** The log of a CI system, line by line. */
export interface Log {
  /** Runs `work` in a titled section, collapsible if the system supports that. */
  group<T>(title: string, work: () => Promise<T>): Promise<T>
  /** Prints the title of the current section now. Absent in a log that prints titles immediately. */
  readonly showHeading?: () => void
  /** Set if sections are collapsed until the reader opens them. */
  readonly collapsesGroups?: true
  info(line: string): void
  /** Prints a line that is not part of the result to standard error. Absent in GitHub's log. */
  readonly infoToStderr?: (line: string) => void
  /** Prints one line from styled pieces. Absent in a log without colours. */
  readonly styled?: (pieces: readonly StyledText[]) => void
  /**
   * Shows the progress of work that has lasted for `ms`. A terminal updates it in place. Other logs print it
   * now and then, and only if the work takes long.
   */
  progress(line: string, ms?: number): void
  readonly debugging: boolean
  debug(line: string): void
  /** Highlights a decision that is worth knowing and is not a problem. */
  notice(message: string): void
  /** Shows a warning. The job continues. */
  readonly warning: (message: Message) => void
}

/** Prints a line of a section that needs no action: where sections are collapsed, or else in debug output. */
export const logDetail = (log: Log, line: string): void =>
  log.collapsesGroups ? log.info(line) : log.debug(line)

/** A log that can also print the final error of a run. */
export interface ErrorLog extends Log {
  error(sentence: string): void
}

/** The interface to the CI system, with one implementation for each. */
export interface Ci extends Log {
  /** Hides a value in later output, if the system can. The action's own redaction does not depend on it. */
  mask(secret: string): void
  /** Sets an output. Outputs, summary and test report must be rendered from redacted data. */
  output(name: string, value: string): void
  /** Saves a value, never a secret, for the job's post step if it has one. */
  saveState(name: StateName, value: string): void
  summary(markdown: string): Promise<void>
  /** Publishes the run's checks as a JUnit document, if the system shows those. */
  testReport(junit: string): Promise<void>
  /** Prints the failure and fails the job. */
  fail(sentence: string): void
}

/**
 * The kind of CI system. `github` includes Gitea and Forgejo. `command-line` is Jenkins, other systems, and
 * terminals.
 */
export type System = 'github' | 'gitlab' | 'woodpecker' | 'command-line'

/**
 * Detects the CI system by its documented variables. Drone counts as Woodpecker, whose plugins work alike.
 */
export const detectSystem = (env: NodeJS.ProcessEnv): System => {
  if (env['GITHUB_ACTIONS'] === 'true') return 'github'
  if (env['GITLAB_CI'] === 'true') return 'gitlab'
  if (env['CI'] === 'woodpecker' || env['DRONE'] === 'true') return 'woodpecker'
  return 'command-line'
}

/** Checks whether any CI system runs the CLI, including an unknown one. Jenkins does not set `CI`. */
export const isInCi = (env: NodeJS.ProcessEnv): boolean =>
  detectSystem(env) !== 'command-line' || Boolean(env['CI'] || env['JENKINS_URL'] || env['BUILD_URL'])

/** `--all` sets this internal variable for the runs that it starts, which have no terminal of their own. */
export const AT_TERMINAL = '_ETCD_DEPLOY_AT_TERMINAL'

/** Checks whether a person started the CLI from a terminal, even if some of its streams are redirected. */
export const isStartedAtTerminal = (env: NodeJS.ProcessEnv): boolean =>
  !isInCi(env) && (env[AT_TERMINAL] === 'true' || [0, 1, 2].some(isatty))
