/** The command `etcdctl`. Standard output belongs to etcdctl alone, and no results are written. */
import { constants } from 'node:os'
import { flushStreams, openCi } from '../ci/open.js'
import { isInCi } from '../ci/port.js'
import type { CommandLine } from '../command-line/arguments.js'
import { readEtcdctlCall } from '../etcd/api/etcdctl-call.js'
import { readInputs } from '../inputs/read.js'
import { secretTexts } from '../inputs/secrets.js'
import { collectInputTexts, readTextFile, userKnownHosts } from '../inputs/source.js'
import { BY_VARIABLE, inputFailure } from '../inputs/table.js'
import { detectPlace } from '../place.js'
import { layOutError } from '../report/error-layout.js'
import { makeSecretRegistry } from '../report/redact.js'
import { runUsersEtcdctl } from '../run/etcdctl.js'
import { type RunOptions, newRun } from '../run/run.js'
import { waitAtMost } from '../time/abort.js'
import { type KeyReading, readWithFoundKeys } from './found-inputs.js'

/** The exit status if this program fails, as with ssh. etcdctl's own go from 1 to 6, and 128. */
const OWN_FAILURE = 255

/** The time for closing connections and deleting temporary files after a signal. */
const WIND_UP_MS = 2000

/** Runs etcdctl against the cluster, and ends the process with its exit status. */
export const etcdctlCommand = async (commandLine: CommandLine): Promise<void> => {
  const { env, stdout, stderr } = process
  const keeper = makeSecretRegistry()
  const log = await openCi('command-line', {
    redact: keeper.redact,
    env,
    stdout: stderr,
    stderr,
    folder: undefined,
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
  // Routine lines would stay between etcdctl's own.
  const ci = { ...log, info: log.debug, aside: log.debug, progress: () => undefined }
  const work = connectAndRun(commandLine, {
    ci,
    signal,
    abort: () => controller.abort(),
    keepSecret: keeper.keep,
  }).catch((error: unknown) => {
    if (!signal.aborted) ci.fail(layOutError(error, keeper.redact))
    return OWN_FAILURE
  })
  const code = await Promise.race([interrupted, work])
  // A slow reader, such as a pager, gets all the output.
  if (signal.aborted) await waitAtMost(work, WIND_UP_MS)
  else await Promise.race([interrupted, flushStreams([stdout, stderr], 2 ** 31 - 1)])
  process.exit(code)
}

/** Reads the inputs as `status` does, and returns etcdctl's exit status. Throws Failure. */
const connectAndRun = async (
  commandLine: CommandLine,
  around: Pick<RunOptions, 'ci' | 'signal' | 'abort' | 'keepSecret'>,
): Promise<number> => {
  const { env } = process
  const { ci, keepSecret } = around
  const startedAt = new Date()
  const call = readEtcdctlCall(commandLine.passedOn ?? [], commandLine.beforeDashes)
  const source = collectInputTexts({
    env,
    commandLine,
    plugin: false,
    readFile: readTextFile,
    where: isInCi(env) ? 'ci' : 'terminal',
    fallbacks: { 'ssh-known-hosts': () => userKnownHosts(env, readTextFile) },
  })
  secretTexts(source.read).forEach(keepSecret)
  const parse: KeyReading['parse'] = (known, keyring) => {
    for (const warning of known.warnings) ci.warning(warning)
    if (known.file && !known.cluster) throw inputFailure(known.problems)
    return readInputs(known.read, env, startedAt, { ...known, keyring, secrets: BY_VARIABLE })
  }
  const { inputs, log } = !isInCi(env)
    ? await readWithFoundKeys({ ...around, source, parse })
    : { inputs: parse(source, undefined), log: ci }
  for (const warning of inputs.warnings) ci.warning(warning)
  const run = newRun({ ...around, ci: log, inputs, environment: detectPlace('command-line', env), startedAt })
  return runUsersEtcdctl(run, call, process)
}
