/** Calls of etcdctl that concern users, and the timer that disables authentication again. */
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Credential } from '../cluster/auth/users.js'
import { STATE_DIR } from '../cluster/paths.js'
import type { CommandResult } from '../ssh/port.js'
import { clientFiles, commandAt, passwordLine, toolCommand, withClientFiles } from './as-member.js'
import { batchResults, batchRows } from './etcdctl.js'
import { commandFailure, runScript } from './refusal.js'
import { lockFailures } from './roll.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** One call of etcdctl. By default it has the site's login and certificate. */
export interface Call {
  readonly words: readonly string[]
  /** Its stdin, which may hold a password. */
  readonly input?: string
  readonly login?: EtcdLogin
  /** The certificate that alone names its user. */
  readonly pair?: Credential['pair']
  /** A part of an error after which the later calls still run; empty: any error. Absent: none. */
  readonly harmless?: string
}

/** The limit for one call. A login takes a bcrypt comparison and a raft entry, and so may the call itself. */
const CALL_SECONDS = 20

const etcdctlAt = (endpoint: string): readonly string[] => [
  'etcdctl',
  `--endpoints=${endpoint}`,
  '--dial-timeout=8000ms',
  '--command-timeout=8000ms',
  '--write-out=json',
]

/** etcdctl skips the other text in a file of PEM, and reads its own input only to that input's end. */
const STDIN = '/proc/self/fd/0'

/** Encodes a call as a line for sh/etcdctl/etcdctl-calls.sh. */
const lineOfCall = (site: Site, endpoint: string, call: Call): string => {
  const { words, input = '', pair, harmless = '\u0001' } = call
  const login = pair ? undefined : (call.login ?? site.login)
  const files = { ...clientFiles(site), ...(pair && { certificate: STDIN, key: STDIN }) }
  const stdin = [
    passwordLine({ ...(login && { login }) }),
    input,
    pair ? `${pair.certificatePem}${pair.privateKeyPem()}` : '',
  ]
  // The program and its endpoint are the script's arguments.
  const flags = withClientFiles(etcdctlAt(endpoint), files).slice(2)
  const fields = [login?.user ?? '', pair ? 'file' : '', harmless, stdin.join(''), ...flags, ...words]
  return fields.map((field) => `=${Buffer.from(field).toString('base64')}`).join(' ')
}

/**
 * Runs calls of etcdctl at one endpoint in turn, in one round trip. Returns a result for each call up to the
 * first that fails with an error that is not harmless. Throws Failure if the host cannot run them.
 */
export const runEtcdctlCalls = async (
  site: Site,
  { label, endpoint }: { readonly label: string; readonly endpoint: string },
  calls: readonly Call[],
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
      ...toolCommand(site, etcdctlAt(endpoint).slice(0, 2)),
    ],
    stdin: ['', ...calls.map((call) => lineOfCall(site, endpoint, call)), ''].join('\n'),
    timeoutMs: 2 * timeoutMs + calls.length * 2000,
    mostBytes: 16 * 1024 * 1024,
  })
  return batchResults(
    site,
    calls.map(({ words: argv }) => ({ argv, timeoutMs })),
    batchRows(stdout),
  )
}

const stateOfService = ({ layout }: Site): string => `${STATE_DIR}/${layout.serviceName}`

/** Covers the wait for the lock of the state directory, which a timer holds while it works. */
const SWITCH_MS = 120_000

export interface Switch {
  readonly endpoint: string
  readonly clusterId: string
  /** The time after which the host disables authentication again, unless `endSwitch` confirms the change. */
  readonly seconds: number
}

/**
 * Starts a timer on the host that will disable authentication, and then enables authentication. Throws
 * Failure.
 */
export const switchOnWithTimer = async (
  site: Site,
  { endpoint, clusterId, seconds }: Switch,
): Promise<void> => {
  const state = stateOfService(site)
  await runScript(site, {
    label: 'set the timer and enable authentication',
    what: 'cannot enable authentication',
    script: sh['enable-auth'],
    args: [state, clusterId, String(seconds), sh['auth-timer'], ...commandAt(site, etcdctlAt(endpoint))],
    stdin: passwordLine(site) || '\n',
    timeoutMs: SWITCH_MS,
    failures: {
      ...lockFailures(state),
      22: { what: 'cannot start the timer that would disable authentication again' },
      23: { why: 'the host has no systemd-run, which starts the timer that would disable it again' },
    },
  })
}

const LABELS_OF_ENDS = {
  confirm: 'confirm the change of authentication',
  undo: 'have the timer disable authentication',
  forget: 'remove the authentication rollback timer',
}

/** The exit code of sh/etcdctl/end-auth-timer.sh if it was too late to confirm, or the timer did not undo. */
const NOT_DONE = 21

/**
 * Ends what `switchOnWithTimer` began. `confirm` returns false if the timer has fired. `undo` makes it fire,
 * and returns false if authentication may still be on. `forget` only removes it. Throws Failure.
 */
export const endSwitch = async (site: Site, how: keyof typeof LABELS_OF_ENDS): Promise<boolean> => {
  const [label, state] = [LABELS_OF_ENDS[how], stateOfService(site)]
  const result = await site.run({
    label,
    script: sh['end-auth-timer'],
    args: [state, how],
    timeoutMs: SWITCH_MS,
  })
  if (result.code === 0 || result.code === NOT_DONE) return result.code === 0
  throw commandFailure(site, `cannot ${label}`, result, lockFailures(state))
}
