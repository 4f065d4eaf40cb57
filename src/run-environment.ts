import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { containsResults } from './ci/files.js'
import { isInCi, isStartedAtTerminal, type System } from './ci/port.js'
import { githubRunUrl } from './ci/run-url.js'
import { expandTilde } from './inputs/tilde.js'
import type { RunEnvironment } from './run/run.js'

/** The environment of a run, and the directory for its results. */
export interface JobEnvironment extends RunEnvironment {
  /**
   * The directory for the report and the result files. Undefined at a terminal, unless one was requested or
   * the working directory has earlier results, which would otherwise go stale.
   */
  readonly resultsDir: string | undefined
}

/**
 * Derives the run's URL, user, SSH agent socket and directories from the environment variables. On GitHub,
 * results go to the temporary directory, and the last two arguments are ignored.
 */
export const detectEnvironment = (
  system: System,
  env: NodeJS.ProcessEnv,
  resultsDir = '',
  cwd = process.cwd(),
): JobEnvironment => {
  const agentSocket = env['SSH_AUTH_SOCK']
  if (system === 'github') {
    // The runner empties this directory after the job.
    const tempDir = env['RUNNER_TEMP'] || join(tmpdir(), 'etcd-deploy')
    const cacheDir = join(env['RUNNER_TOOL_CACHE'] || tempDir, 'etcd-deploy')
    const actor = env['GITHUB_ACTOR'] ?? ''
    return { runUrl: githubRunUrl(env), actor, agentSocket, cacheDir, tempDir, resultsDir: tempDir }
  }
  // The cache is in the user's home, because another user could create a predictable path in /tmp first.
  const cacheDir = join(env['XDG_CACHE_HOME'] || expandTilde('~/.cache', env), 'etcd-deploy')
  return {
    runUrl: firstVariableSet(env, ['CI_JOB_URL', 'CI_PIPELINE_URL', 'DRONE_BUILD_LINK', 'BUILD_URL']),
    actor: firstVariableSet(env, [
      'GITLAB_USER_LOGIN',
      'CI_PIPELINE_AUTHOR',
      'DRONE_COMMIT_AUTHOR',
      'BUILD_USER_ID',
      'USER',
    ]),
    agentSocket,
    cacheDir,
    tempDir: join(cacheDir, 'temp'),
    ...(isStartedAtTerminal(env) && { isAtTerminal: true }),
    resultsDir:
      expandTilde(resultsDir || env['ETCD_DEPLOY_RESULTS_DIR'] || '', env) ||
      (system !== 'command-line' || isInCi(env) || containsResults(cwd) ? cwd : undefined),
  }
}

const firstVariableSet = (env: NodeJS.ProcessEnv, names: readonly string[]): string =>
  names.map((name) => env[name] ?? '').find((value) => value !== '') ?? ''
