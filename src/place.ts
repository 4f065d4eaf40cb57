import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { holdsResults } from './ci/files.js'
import { isInCi, isStartedAtTerminal, type System } from './ci/port.js'
import { githubRunUrl } from './ci/run-url.js'
import { expandTilde } from './inputs/tilde.js'
import type { RunEnvironment } from './run/run.js'

/** The environment of a run, and the location of its results. */
export interface Place extends RunEnvironment {
  /**
   * The folder for the report and any result files. Undefined at a terminal, unless one was requested or the
   * working directory has earlier results, which would otherwise go stale.
   */
  readonly resultsDir: string | undefined
}

/**
 * Derives the run's URL, user, SSH agent socket and folders (cache, temporary, results) from the environment.
 * On GitHub, results go to the temporary folder, and the last two arguments are ignored.
 */
export const detectPlace = (
  system: System,
  env: NodeJS.ProcessEnv,
  resultsDir = '',
  startedIn = process.cwd(),
): Place => {
  const agentSocket = env['SSH_AUTH_SOCK']
  if (system === 'github') {
    // The runner's own folder for the job, which it empties.
    const tempDir = env['RUNNER_TEMP'] || join(tmpdir(), 'etcd-deploy')
    const cacheDir = join(env['RUNNER_TOOL_CACHE'] || tempDir, 'etcd-deploy')
    const actor = env['GITHUB_ACTOR'] ?? ''
    return { runUrl: githubRunUrl(env), actor, agentSocket, cacheDir, tempDir, resultsDir: tempDir }
  }
  // The cache is in the user's home, because another user could create a predictable folder in /tmp first.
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
      (system !== 'command-line' || isInCi(env) || holdsResults(startedIn) ? startedIn : undefined),
  }
}

const firstVariableSet = (env: NodeJS.ProcessEnv, names: readonly string[]): string =>
  names.map((name) => env[name] ?? '').find((value) => value !== '') ?? ''
