import type { Writable } from 'node:stream'
import { waitAtMost } from '../time/abort.js'
import { wrapperFor } from '../wrap.js'
import { GITLAB, SHELL, fileCi, type FileResults } from './files.js'
import { withLazyHeadings } from './headings.js'
import { gitlabLog, plainLog, type PlainLogOptions, COLOURS, supportsColour, terminalLog } from './log.js'
import type { System, Ci } from './port.js'

export interface CiSettings {
  readonly redact: (text: string) => string
  readonly env: NodeJS.ProcessEnv
  readonly stdout: NodeJS.WriteStream
  readonly stderr: NodeJS.WriteStream
  /** The directory for result files, on systems that use them. If undefined, none are written. */
  readonly directory: string | undefined
}

/**
 * Returns the `Ci` for the given CI system. GitHub's toolkit is loaded only on GitHub. On other systems, the
 * result files of an earlier run are deleted.
 */
export const openCi = async (system: System, settings: CiSettings): Promise<Ci> =>
  withLazyHeadings(await OPENERS[system](settings))

const OPENERS: Readonly<Record<System, (settings: CiSettings) => Ci | Promise<Ci>>> = {
  github: async ({ redact }) => (await import('./github.js')).githubCi(redact),
  gitlab: (settings) =>
    fileCi(gitlabLog(logSettings(settings)), { ...resultSettings(settings), dialect: GITLAB }),
  woodpecker: (settings) => fileCi(plainLog(logSettings(settings)), resultSettings(settings)),
  'command-line': async (settings) => {
    const { stdout, stderr, env } = settings
    const lines = {
      ...logSettings(settings),
      printError: (text: string) => void stderr.write(`${text}\n`),
      wrap: await wrapperFor(stdout, env),
      wrapError: await wrapperFor(stderr, env),
      ...(supportsColour(stdout, env) ? { style: COLOURS } : {}),
    }
    const log =
      stdout.isTTY && env['TERM'] !== 'dumb'
        ? terminalLog({ ...lines, write: (text) => stdout.write(text), width: () => stdout.columns })
        : plainLog(lines)
    return fileCi(log, resultSettings(settings))
  },
}

const logSettings = ({ redact, env, stdout }: CiSettings): PlainLogOptions => ({
  print: (text) => stdout.write(`${text}\n`),
  redact,
  debugging: env['ETCD_DEPLOY_DEBUG'] === 'true' || env['CI_DEBUG_TRACE'] === 'true',
})

const resultSettings = ({ directory }: CiSettings): FileResults => ({
  directory,
  dialect: SHELL,
  setFailed: () => {
    process.exitCode = 1
  },
})

/**
 * Waits at most `ms` until everything written to the streams has left the process. Node buffers what a slow
 * pipe does not accept, and `process.exit` would drop it. Never rejects.
 */
export const flushStreams = (streams: readonly Writable[], ms: number): Promise<unknown> =>
  waitAtMost(
    Promise.all(streams.map((stream) => new Promise<void>((resolve) => stream.write('', () => resolve())))),
    ms,
  )
