/** Runs the user's commands on the runner: hooks, `ssh-proxy-command` and `ca-sign-command`. */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'

/** The time for which output of background processes is still read after their command has exited. */
const OUTPUT_GRACE_MS = 500
/** The time between SIGTERM and SIGKILL. */
const KILL_AFTER_MS = 1000

/** A user's command that runs on the runner, with all processes that it started. */
export interface ShellCommand {
  readonly stdin: Writable
  readonly stdout: Readable
  readonly stderr: Readable
  /** Resolves with why the command failed, or an empty string. Does not wait for background processes. */
  readonly ended: Promise<string>
  /** Ends the command's whole process group. Resolves once it has exited or was killed. */
  stop(): Promise<void>
}

/** The process groups to kill when this process exits. */
const running = new Set<number>()
process.on('exit', () => running.forEach((group) => signalGroup(group, 'SIGKILL')))

/**
 * Starts a command line in its own process group, so that it can be ended as a whole. It runs in bash and
 * stops at the first error, like a `run` step, or in `sh -e` if bash is missing. Rejects with an Error if no
 * shell starts.
 */
export const startLocalCommand = async (
  command: string,
  { env, cwd = env['GITHUB_WORKSPACE'] || process.cwd() }: { env: Record<string, string>; cwd?: string },
): Promise<ShellCommand> => {
  const shells = [
    ['bash', '--noprofile', '--norc', '-e', '-o', 'pipefail', '-c', command],
    ['sh', '-e', '-c', command],
  ] as const
  let why = ''
  for (const [program, ...args] of shells) {
    const child = spawn(program, args, { cwd, env, detached: true, stdio: ['pipe', 'pipe', 'pipe'] })
    // A command need not read its stdin.
    child.stdin.on('error', () => {})
    const error = await new Promise<Error | undefined>((resolve) => {
      child.once('spawn', () => resolve(undefined))
      child.once('error', resolve)
    })
    if (!error && child.pid !== undefined) return trackCommand(child, child.pid)
    why = error?.message ?? ''
  }
  throw new Error(`neither bash nor sh could be started in ${cwd}: ${why}`)
}

type Child = ChildProcessByStdio<Writable, Readable, Readable>

/** Wraps a started shell as a ShellCommand. Its group is killed if this process exits before the shell. */
const trackCommand = (child: Child, group: number): ShellCommand => {
  running.add(group)
  child.once('exit', () => running.delete(group))
  const { stdin, stdout, stderr } = child
  const stop = async (): Promise<void> => {
    signalGroup(group, 'SIGTERM')
    // The shell may have exited while its children ignore the signal.
    for (let waited = 0; waited < KILL_AFTER_MS && signalGroup(group, 0); waited += 50) {
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
    signalGroup(group, 'SIGKILL')
  }
  return { stdin, stdout, stderr, ended: waitForExit(child), stop }
}

/** Waits for a child's exit, and briefly for its last output. Returns a clause if it failed, else ''. */
const waitForExit = (child: Child): Promise<string> =>
  new Promise((resolve) => {
    child.once('exit', (code, killedBy) => {
      const failure =
        code === 0 ? '' : code === null ? `it was ended by ${killedBy}` : `it ended with exit status ${code}`
      const timer = setTimeout(() => {
        child.stdout.destroy()
        child.stderr.destroy()
        resolve(failure)
      }, OUTPUT_GRACE_MS)
      child.once('close', () => {
        clearTimeout(timer)
        resolve(failure)
      })
    })
  })

/** Sends a signal to a process group. Returns false if none of its processes is left. */
const signalGroup = (group: number, name: NodeJS.Signals | 0): boolean => {
  try {
    return process.kill(-group, name)
  } catch {
    return false
  }
}

/**
 * Waits for a command, and stops its process group on a timeout or a cancel. Returns a clause if it failed or
 * timed out, otherwise an empty string. Rejects with the signal's reason after a cancel.
 */
export const waitForCommand = async (
  { ended, stop }: ShellCommand,
  { timeoutMs, signal: cancel }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
): Promise<string> => {
  let stopped: Promise<void> | undefined
  const end = (): void => void (stopped ??= stop())
  const timer = setTimeout(end, timeoutMs)
  cancel?.addEventListener('abort', end, { once: true })
  const failure = await ended
  clearTimeout(timer)
  cancel?.removeEventListener('abort', end)
  if (!stopped) return failure
  await stopped
  cancel?.throwIfAborted()
  return `it did not end within ${formatDuration(timeoutMs)}`
}

/**
 * The variables that every user command inherits. They describe the runner and the run. This is an allowlist,
 * because most CI systems put the job's secrets, and our inputs, into variables too. RUNNER_TRACKING_ID lets
 * the runner end processes that a command left behind.
 */
const SAFE_VARIABLES: ReadonlySet<string> = new Set([
  'PATH',
  'HOME',
  'USER',
  'LOGNAME',
  'TMPDIR',
  'LANG',
  'LC_ALL',
  'TZ',
  'CI',
  'GITHUB_ACTIONS',
  'GITHUB_ACTOR',
  'GITHUB_API_URL',
  'GITHUB_BASE_REF',
  'GITHUB_EVENT_NAME',
  'GITHUB_HEAD_REF',
  'GITHUB_JOB',
  'GITHUB_REF',
  'GITHUB_REF_NAME',
  'GITHUB_REF_TYPE',
  'GITHUB_REPOSITORY',
  'GITHUB_REPOSITORY_OWNER',
  'GITHUB_RUN_ATTEMPT',
  'GITHUB_RUN_ID',
  'GITHUB_RUN_NUMBER',
  'GITHUB_SERVER_URL',
  'GITHUB_SHA',
  'GITHUB_TRIGGERING_ACTOR',
  'GITHUB_WORKFLOW',
  'GITHUB_WORKSPACE',
  'CI_COMMIT_BRANCH',
  'CI_COMMIT_REF_NAME',
  'CI_COMMIT_SHA',
  'CI_COMMIT_TAG',
  'CI_JOB_ID',
  'CI_JOB_NAME',
  'CI_JOB_URL',
  'CI_PIPELINE_ID',
  'CI_PIPELINE_NUMBER',
  'CI_PIPELINE_URL',
  'CI_PROJECT_DIR',
  'CI_PROJECT_PATH',
  'CI_REPO',
  'CI_SERVER_URL',
  'CI_WORKSPACE',
  'GITLAB_CI',
  'GITLAB_USER_LOGIN',
  'BUILD_NUMBER',
  'BUILD_URL',
  'JOB_NAME',
  'JENKINS_URL',
  'WORKSPACE',
  'RUNNER_ARCH',
  'RUNNER_NAME',
  'RUNNER_OS',
  'RUNNER_TEMP',
  'RUNNER_TOOL_CACHE',
  'RUNNER_TRACKING_ID',
])

/** Variables for proxies, trusted CAs, the SSH agent and the configuration directories of tools. */
const NETWORK = /^(?:(?:https?|all|no)_proxy|ssl_cert_(?:file|dir)|ssh_auth_sock|xdg_\w+)$/i

/**
 * The families of variables in which the tools of clouds, certificate authorities and gateways look for their
 * own credentials: AWS, Google Cloud, Azure, Cloudflare, Vault and OpenBao, step, Teleport, Boundary.
 */
const CREDENTIALS =
  /^(?:AWS|GOOGLE|CLOUDSDK|GCLOUD|GCP|AZURE|ARM|TUNNEL|CLOUDFLARED?|VAULT|BAO|STEP|TELEPORT|TSH|BOUNDARY)_|^STEPPATH$/

const filterEnvironment = (
  env: NodeJS.ProcessEnv,
  passes: (name: string) => boolean,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(env).flatMap(([name, value]) =>
      value !== undefined && passes(name) ? [[name, value]] : [],
    ),
  )

/** Returns the environment for a user's command that needs no credentials. */
export const safeEnvironment = (env: NodeJS.ProcessEnv): Record<string, string> =>
  filterEnvironment(env, (name) => SAFE_VARIABLES.has(name))

/**
 * Returns the environment for a user's command that logs in to an external service. It has the network
 * settings and the credentials of known tools, but no other secret of the job.
 */
export const environmentWithCredentials = (env: NodeJS.ProcessEnv): Record<string, string> =>
  filterEnvironment(env, (name) => SAFE_VARIABLES.has(name) || NETWORK.test(name) || CREDENTIALS.test(name))

const MAX_REASON_LENGTH = 300

export interface Hook {
  /** The input it comes from. */
  readonly name: 'before-member' | 'after-member'
  readonly member: string
  /** Client URL of that member. */
  readonly endpoint: string
  /** The step that the member goes through, such as `roll`. */
  readonly step: string
  /** The etcd version that the member is to run after the step; empty if it leaves the cluster. */
  readonly version: string
  /** Milliseconds. */
  readonly timeoutMs: number
  /** Receives each line of the hook's stdout and stderr, prefixed with the hook's name. */
  readonly log: (line: string) => void
  readonly signal?: AbortSignal | undefined
  /** The runner's environment. The default is that of this process. */
  readonly env?: NodeJS.ProcessEnv
}

/**
 * Runs a hook in the runner's workspace, and logs its output. Throws Failure if it fails or times out, and
 * the signal's reason after a cancel. A timeout or a cancel ends the hook's whole process group.
 */
export const runHook = async (command: string, hook: Hook): Promise<void> => {
  hook.signal?.throwIfAborted()
  const shell = await startLocalCommand(command, {
    env: hookEnvironment(hook.env ?? process.env, hook),
  }).catch((error: Error) => {
    throw hookFailure(hook, error.message)
  })
  shell.stdin.end()
  const lastLine = logLines(shell, hook)
  const failure = await waitForCommand(shell, hook)
  if (failure !== '') throw hookFailure(hook, `${failure}${reasonSuffix(lastLine())}`)
}

export const hookEnvironment = (
  env: NodeJS.ProcessEnv,
  { member, endpoint, step, version }: Pick<Hook, 'member' | 'endpoint' | 'step' | 'version'>,
): Record<string, string> => ({
  ...safeEnvironment(env),
  ETCD_DEPLOY_MEMBER: member,
  ETCD_DEPLOY_ENDPOINT: endpoint,
  ETCD_DEPLOY_STEP: step,
  ETCD_DEPLOY_VERSION: version,
})

/** Logs each line of a hook's output. Returns a getter for the last line that was not blank. */
const logLines = (
  { stdout, stderr }: Pick<ShellCommand, 'stdout' | 'stderr'>,
  { name, member, log }: Hook,
): (() => string) => {
  let last = ''
  for (const input of [stdout, stderr]) {
    createInterface({ input, crlfDelay: Infinity }).on('line', (line) => {
      if (line.trim() !== '') last = line.trim()
      // The prefix keeps the runner from reading a line that begins with :: as a command.
      log(`${name} ${member} | ${line}`)
    })
  }
  return () => last
}

const hookFailure = ({ name, member }: Hook, why: string): Failure =>
  new Failure({
    what: `the hook ${name} failed`,
    where: member,
    why,
    next: `see its lines in the log, fix what it found, or change ${name}`,
  })

const reasonSuffix = (line: string): string => (line === '' ? '' : `: ${line.slice(0, MAX_REASON_LENGTH)}`)

export interface SignerOptions {
  /** The signing request in PEM, for the command's stdin. */
  readonly request: string
  /** The member or client that the certificate is for. */
  readonly holder: { readonly member: string } | { readonly client: string }
  /** The requested validity, which a signing request cannot express. */
  readonly days: number
  /** Milliseconds. */
  readonly timeoutMs: number
  readonly signal: AbortSignal
  /** The runner's environment. The default is that of this process. */
  readonly env?: NodeJS.ProcessEnv
}

/** The limit for the signer's stdout. A certificate chain has a few thousand characters. */
const MAX_PRINTED = 1024 * 1024
/** The number of characters kept from the end of the signer's stderr. */
const MAX_STDERR = 600

/**
 * Runs `ca-sign-command` on a request, and returns its unchecked stdout. Throws Failure if it fails, prints
 * too much or times out, and the signal's reason if the run is cancelled.
 */
export const runSigner = async (command: string, signing: SignerOptions): Promise<string> => {
  const { request, holder: subject, days, env = process.env } = signing
  const [name, variable] =
    'member' in subject ? [subject.member, 'ETCD_DEPLOY_MEMBER'] : [subject.client, 'ETCD_DEPLOY_CLIENT']
  signing.signal.throwIfAborted()
  const variables = { [variable]: name, ETCD_DEPLOY_CERTIFICATE_DAYS: String(days) }
  const shell = await startLocalCommand(command, {
    env: { ...environmentWithCredentials(env), ...variables },
  }).catch((error: Error) => {
    throw signerFailure(name, error.message)
  })
  let [printed, stderr] = ['', '']
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    printed += text
    if (printed.length > MAX_PRINTED) void shell.stop()
  })
  shell.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-MAX_STDERR)))
  shell.stdin.end(request)
  const failure = await waitForCommand(shell, signing)
  if (printed.length > MAX_PRINTED) throw signerFailure(name, 'it printed more than 1 MiB')
  if (failure === '') return printed
  const errorOutput = visibleLine(stderr.trim())
  throw signerFailure(name, errorOutput === '' ? failure : `${failure}; it printed: ${errorOutput}`)
}

export const signerFailure = (name: string, why: string, next?: string): Failure =>
  new Failure({
    what: 'ca-sign-command returned no usable certificate',
    where: name,
    why,
    next: next ?? 'run it on this machine by itself, with a request on its stdin and its credentials',
  })
