/** Runs the etcdctl calls that manage users, and the timer that disables authentication again. */
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Credential } from '../cluster/auth/users.js'
import { STATE_DIR } from '../cluster/paths.js'
import type { CommandResult } from '../ssh/host-session.js'
import { clientFiles, commandOnHost, passwordLine, toolCommand, withClientFiles } from './as-member.js'
import { batchResults, batchRows } from './etcdctl.js'
import { commandFailure, runScript } from './run-script.js'
import { lockFailures } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** One etcdctl call. By default it uses the site's login and certificate. */
export interface EtcdctlCall {
  readonly args: readonly string[]
  /** Its stdin, which may hold a password. */
  readonly input?: string
  readonly login?: EtcdLogin
  /** A certificate and key that identify the user without a login. */
  readonly pair?: Credential['pair']
  /** Later calls still run after an error that contains this text. An empty string matches any error. */
  readonly toleratedError?: string
}

/** The limit for one call. A login takes a bcrypt comparison and a raft entry, and so may the call itself. */
const CALL_SECONDS = 20

const etcdctlPrefix = (endpoint: string): readonly string[] => [
  'etcdctl',
  `--endpoints=${endpoint}`,
  '--dial-timeout=8000ms',
  '--command-timeout=8000ms',
  '--write-out=json',
]

/**
 * A certificate and key follow the call's input on stdin. This works because etcdctl ignores other text in a
 * PEM file, and stops reading its own input where that input ends.
 */
const STDIN = '/proc/self/fd/0'

/** Encodes a call as a line for sh/etcdctl/etcdctl-calls.sh. */
const encodeCall = (site: Site, endpoint: string, call: EtcdctlCall): string => {
  // By default no error is tolerated, because no error text contains the control character U+0001.
  const { args, input = '', pair, toleratedError = '\u0001' } = call
  const login = pair ? undefined : (call.login ?? site.login)
  const files = { ...clientFiles(site), ...(pair && { certificate: STDIN, key: STDIN }) }
  const stdin = [
    passwordLine({ ...(login && { login }) }),
    input,
    pair ? `${pair.certificatePem}${pair.privateKeyPem()}` : '',
  ]
  // Drop the program and its endpoint, which `runEtcdctlCalls` passes once for all calls.
  const flags = withClientFiles(etcdctlPrefix(endpoint), files).slice(2)
  // To read a pair, etcdctl opens stdin again, so stdin must be a file instead of a pipe.
  const stdinKind = pair ? 'file' : ''
  const fields = [login?.user ?? '', stdinKind, toleratedError, stdin.join(''), ...flags, ...args]
  return fields.map((field) => `=${Buffer.from(field).toString('base64')}`).join(' ')
}

/**
 * Runs etcdctl calls at one endpoint in order, in one round trip. Returns a result for each call, up to the
 * first whose error is not tolerated. Throws Failure if the host cannot run them.
 */
export const runEtcdctlCalls = async (
  site: Site,
  { label, endpoint }: { readonly label: string; readonly endpoint: string },
  calls: readonly EtcdctlCall[],
): Promise<readonly CommandResult[]> => {
  if (calls.length === 0) return []
  const timeoutMs = CALL_SECONDS * 1000
  const { stdout } = await runScript(site, {
    label,
    script: sh['etcdctl-calls'],
    args: [
      String(CALL_SECONDS),
      sh['logged-in'],
      sh['stdin-as-file'],
      ...toolCommand(site, etcdctlPrefix(endpoint).slice(0, 2)),
    ],
    stdin: ['', ...calls.map((call) => encodeCall(site, endpoint, call)), ''].join('\n'),
    timeoutMs: 2 * timeoutMs + calls.length * 2000,
    maxBytes: 16 * 1024 * 1024,
  })
  return batchResults(
    site,
    calls.map(({ args: argv }) => ({ argv, timeoutMs })),
    batchRows(stdout),
  )
}

const serviceStateDir = ({ layout }: Site): string => `${STATE_DIR}/${layout.serviceName}`

/** Covers the wait for the lock of the state directory, which a timer holds while it works. */
const AUTH_TIMEOUT_MS = 120_000

export interface EnableAuthOptions {
  readonly endpoint: string
  readonly clusterId: string
  /** The time after which the host disables authentication again, unless `endAuthTimer` confirms it. */
  readonly seconds: number
}

/** Enables authentication, after starting a timer on the host that disables it again. Throws Failure. */
export const enableAuthWithTimer = async (
  site: Site,
  { endpoint, clusterId, seconds }: EnableAuthOptions,
): Promise<void> => {
  const stateDir = serviceStateDir(site)
  await runScript(site, {
    label: 'set the timer and enable authentication',
    what: 'cannot enable authentication',
    script: sh['enable-auth'],
    args: [
      stateDir,
      clusterId,
      String(seconds),
      sh['auth-timer'],
      ...commandOnHost(site, etcdctlPrefix(endpoint)),
    ],
    stdin: passwordLine(site) || '\n',
    timeoutMs: AUTH_TIMEOUT_MS,
    failures: {
      ...lockFailures(stateDir),
      22: { what: 'cannot start the timer that would disable authentication again' },
      23: { why: 'the host has no systemd-run, which starts the timer that would disable it again' },
    },
  })
}

const ACTION_LABELS = {
  confirm: 'confirm the change of authentication',
  undo: 'have the timer disable authentication',
  forget: 'remove the authentication rollback timer',
}

/** The exit code of sh/etcdctl/end-auth-timer.sh if it was too late to confirm, or the timer did not undo. */
const NOT_DONE = 21

/**
 * Ends the timer of `enableAuthWithTimer`. `confirm` returns false if the timer has fired. `undo` makes it
 * fire, and returns false if authentication may still be enabled. `forget` only removes it. Throws Failure.
 */
export const endAuthTimer = async (site: Site, action: keyof typeof ACTION_LABELS): Promise<boolean> => {
  const [label, stateDir] = [ACTION_LABELS[action], serviceStateDir(site)]
  const result = await site.run({
    label,
    script: sh['end-auth-timer'],
    args: [stateDir, action],
    timeoutMs: AUTH_TIMEOUT_MS,
  })
  if (result.code === 0 || result.code === NOT_DONE) return result.code === 0
  throw commandFailure(site, `cannot ${label}`, result, lockFailures(stateDir))
}
