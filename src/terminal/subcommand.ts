/** Runs a subcommand that owns standard output, such as `etcdctl`. It writes no outputs and no report. */
import { constants } from 'node:os'
import { flushStreams, openCi } from '../ci/open.js'
import { isInCi } from '../ci/port.js'
import type { CommandLine } from '../command-line/arguments.js'
import { readInputs } from '../inputs/read.js'
import { secretTexts } from '../inputs/secrets.js'
import { collectInputTexts, readTextFile, userKnownHosts } from '../inputs/source.js'
import { GENERIC_WORDING, inputFailure } from '../inputs/table.js'
import { detectEnvironment } from '../run-environment.js'
import { layOutError } from '../report/error-layout.js'
import { makeSecretRegistry } from '../report/redact.js'
import { requireReviewedDestinations } from '../run/pull-request.js'
import { type Run, type RunOptions, newRun } from '../run/run.js'
import { waitAtMost } from '../time/abort.js'
import { type KeySearchOptions, readWithFoundKeys } from './found-inputs.js'

/** The time for closing connections and deleting temporary files after a signal. */
const CLEANUP_MS = 2000

/** Returns the exit status. `open` reads the inputs, and `redact` hides their secrets in a text. */
type Subcommand = (open: () => Promise<Run>, redact: (text: string) => string) => Promise<number>

/** Runs `work` until it ends, a signal arrives or the reader leaves, and then ends the process. */
export const runSubcommand = async (
  commandLine: CommandLine,
  statuses: Readonly<Record<'invalidInput' | 'failure', number>>,
  work: Subcommand,
): Promise<void> => {
  const { env, stdout, stderr } = process
  const secrets = makeSecretRegistry()
  const log = await openCi('command-line', {
    redact: secrets.redact,
    env,
    stdout: stderr,
    stderr,
    directory: undefined,
  })
  const controller = new AbortController()
  const interrupted = new Promise<number>((resolve) => {
    const stop = (name: 'SIGINT' | 'SIGTERM' | 'SIGHUP' | 'SIGPIPE'): void => {
      resolve(128 + constants.signals[name])
      controller.abort()
    }
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(name, () => stop(name))
    // As with `| head`.
    for (const stream of [stdout, stderr]) stream.on('error', () => stop('SIGPIPE'))
  })
  const { signal } = controller
  // Routine log lines would be mixed with the subcommand's output.
  const ci = { ...log, info: log.debug, infoToStderr: log.debug, progress: () => undefined }
  const context = { ci, signal, abort: () => controller.abort(), maskSecret: secrets.add }
  let run: Run | undefined
  const open = async (): Promise<Run> => (run = await openRun(commandLine, context))
  const running = work(open, secrets.redact).catch((error: unknown) => {
    if (!signal.aborted) ci.fail(layOutError(error, secrets.redact))
    return run ? statuses.failure : statuses.invalidInput
  })
  const code = await Promise.race([interrupted, running])
  // A slow reader, such as a pager, gets all the output.
  if (signal.aborted) await waitAtMost(running, CLEANUP_MS)
  else await Promise.race([interrupted, flushStreams([stdout, stderr], 2 ** 31 - 1)])
  process.exit(code)
}

/** Reads the inputs as `status` does. Throws Failure. */
const openRun = async (
  commandLine: CommandLine,
  context: Pick<RunOptions, 'ci' | 'signal' | 'abort' | 'maskSecret'>,
): Promise<Run> => {
  const { env } = process
  const { ci, maskSecret } = context
  const startedAt = new Date()
  const source = collectInputTexts({
    env,
    commandLine,
    plugin: false,
    readFile: readTextFile,
    where: isInCi(env) ? 'ci' : 'terminal',
    fallbacks: { 'ssh-known-hosts': () => userKnownHosts(env, readTextFile) },
  })
  secretTexts(source.read).forEach(maskSecret)
  const parse: KeySearchOptions['parse'] = (completed, keyring) => {
    for (const warning of completed.warnings) ci.warning(warning)
    if (completed.clustersFile && !completed.cluster) throw inputFailure(completed.problems)
    return readInputs(completed.read, env, startedAt, { ...completed, keyring, wording: GENERIC_WORDING })
  }
  const { inputs, log } = !isInCi(env)
    ? await readWithFoundKeys({ ...context, source, parse })
    : { inputs: parse(source, undefined), log: ci }
  for (const warning of inputs.warnings) ci.warning(warning)
  requireReviewedDestinations(inputs.request, source, env)
  return newRun({
    ...context,
    ci: log,
    inputs,
    environment: detectEnvironment('command-line', env),
    startedAt,
  })
}
