/** Runs a script on a host, and turns its exit code and stderr into a Failure with advice. */

import { shell } from '../advised-command.js'
import { stepOnAuthenticationError } from '../cluster/status/answers.js'
import {
  Failure,
  type FailureFacts,
  type NextStep,
  retryAfter,
  advisedRun,
  replaceFacts,
} from '../failure.js'
import type { CommandResult, HostSession, Command } from '../ssh/host-session.js'

export const describeHost = (session: HostSession): string => `${session.member} (${session.target})`

export type FailuresByExitCode = Readonly<Record<number, Partial<FailureFacts>>>

/** Exit code of a script if a user other than root could change one of its paths (sh/lib/path-checks.sh). */
const EXIT_UNSAFE_PATH = 29

/** The state after EXIT_UNSAFE_PATH, because a script checks all its paths before it changes anything. */
const NOTHING_DONE = 'nothing was changed by this step'
const UNSAFE_PATH_STEP: NextStep = {
  next: 'find out who changed the owner or mode of that directory; the plan operation shows how to fix it',
  nextRun: advisedRun('plan'),
}

const KNOWN_ERRORS: readonly (readonly [RegExp, string, NextStep])[] = [
  [
    /no space left on device/i,
    'no space left on the disk',
    retryAfter(`free some space there (${shell`df -h`} and ${shell`df -i`})`),
  ],
  [/disk quota exceeded/i, 'the disk quota is used up', retryAfter('free some space there')],
  [
    /read-only file system/i,
    'the file system is read-only',
    { next: 'mount it writable, or choose another directory' },
  ],
  [
    /permission denied|operation not permitted/i,
    'permission denied, even for root',
    { next: 'look for an immutable flag (lsattr) or a security policy there' },
  ],
  [
    /but not mounted/,
    'its disk is missing',
    { next: 'mount it, then run again; if that disk is gone, correct /etc/fstab', nextRun: {} },
  ],
  [/input\/output error/i, 'the disk reports an input/output error', { next: 'check `dmesg` there' }],
  [/not found$/im, 'a required command is missing', { next: 'install it there' }],
]

const stderrTail = (stderr: string): string => stderr.trim().split('\n').slice(-3).join(' / ').slice(0, 500)

/**
 * Builds the Failure for a non-zero exit code from stderr. An entry for that code in `failures` overrides it,
 * except for EXIT_UNSAFE_PATH, which has fixed advice.
 */
export const commandFailure = (
  session: HostSession,
  what: string,
  { code, stderr }: CommandResult,
  failures: FailuresByExitCode = {},
  state?: string,
): Failure => {
  const where = describeHost(session)
  const lastLines = stderrTail(stderr)
  if (code === EXIT_UNSAFE_PATH) {
    return new Failure({ what, where, why: lastLines, state: state ?? NOTHING_DONE, ...UNSAFE_PATH_STEP })
  }
  const reason = explainStderr(stderr)
  const why = reason ? `${reason.why} (${lastLines})` : lastLines || `exit status ${code}`
  return new Failure(replaceFacts({ what, where, why, state, ...reason?.step }, failures[code]))
}

/**
 * Returns cause and advice for a known error on stderr, or undefined. Checks etcd's authentication first,
 * because its "permission denied" is not the kernel's.
 */
export const explainStderr = (
  stderr: string,
): { readonly why: string; readonly step: NextStep } | undefined => {
  const loginStep = stepOnAuthenticationError(stderr)
  if (loginStep !== undefined) return { why: "etcd's authentication refuses it", step: loginStep }
  const [, why, step] = KNOWN_ERRORS.find(([pattern]) => pattern.test(stderr)) ?? []
  return why === undefined || step === undefined ? undefined : { why, step }
}

/** A command that must succeed, with the message to report if it fails. */
export interface Script extends Command {
  /** What has failed. Defaults to "cannot" followed by the label. */
  readonly what?: string
  /** The state that a failure leaves, unless `failures` has another. */
  readonly state?: string
  readonly failures?: FailuresByExitCode | ((result: CommandResult) => FailuresByExitCode) | undefined
  /**
   * The line prefixes that a complete output has, each with a description for the error message. A shell
   * continues after most failures, so the exit code does not show that a part is missing.
   */
  readonly requiredRows?: Readonly<Record<string, string>>
}

/** Runs a script on a host, and returns its output. Throws Failure if it fails or lacks a required row. */
export const runScript = async (session: HostSession, script: Script): Promise<CommandResult> => {
  const { what = `cannot ${script.label}`, state, failures, requiredRows = {}, ...command } = script
  const result = await session.run(command)
  if (result.code !== 0) {
    const byExitCode = typeof failures === 'function' ? failures(result) : failures
    throw commandFailure(session, what, result, byExitCode, state)
  }
  const missing = Object.entries(requiredRows).flatMap(([start, subject]) =>
    `\n${result.stdout}`.includes(`\n${start}`) ? [] : subject,
  )
  if (missing.length === 0) return result
  const errors = stderrTail(result.stderr)
  throw new Failure({
    what,
    where: describeHost(session),
    why: `its output is incomplete, and lacks ${missing.join(' and ')}${errors && ` (${errors})`}`,
    state,
    ...retryAfter(
      `check its free memory and disk space, and that systemd responds (${shell`systemctl status`})`,
    ),
  })
}
