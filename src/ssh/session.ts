/** Opens a `HostSession` to each host, through any jump hosts, and checks that the login can become root. */

import { isDeepStrictEqual } from 'node:util'
import { shell } from '../advised-command.js'
import type { SshTarget, Member } from '../cluster/member.js'
import { Failure, withoutPeriod, errorSentence } from '../failure.js'
import { visibleLine } from '../text.js'
import type { Credentials } from './agent.js'
import { connectFailure } from './connect-failure.js'
import { connect, type ConnectRequest, type Connection, ping } from './connect.js'
import { batchWrites, type Dial, dialDirect, dialByCommand, type Proxy } from './dial.js'
import { type CommandOutcome, type ExecContext, runRemoteCommand, tryRemoteCommand } from './exec.js'
import { openTcpOver } from './forward.js'
import { holdCommand } from './hold.js'
import { hostKeyPolicy, type HostKeyChecking, type OnAcceptedKey, pinFirstHostKey } from './host-key.js'
import type { Keyring } from './keyring.js'
import { formatTarget } from './known-hosts.js'
import { createConnectionPool } from './pool.js'
import { OpenFailure, type Command, type CommandResult, type HostSession } from './host-session.js'
import { checkPrivateKey } from './private-key.js'
import { explainSudo, sudoFailure } from './sudo-failure.js'
import { FIND_RECORDED, parseRecordedStreams, type RecordedStreams } from './sudo-log.js'
import type { SudoLogins } from './sudo-password.js'
import { ConnectError } from './failure-kinds.js'
import { readSshCertificate } from './wire.js'

/** The jump hosts of a run, connected once and shared by all hosts. */
export interface JumpChain {
  /** Reaches a host from the last jump host, or from the runner if there is none. */
  readonly dial: Dial
  /** The route for messages: "through ops@bastion:22". Empty without jump hosts. */
  readonly description: string
  close(): Promise<void>
}

/**
 * Connects to each jump host through the one before it. Only the first uses `request.dial`, and so a proxy
 * command. Throws Failure that names the one that failed.
 */
export const openJumpChain = async (
  jumps: readonly SshTarget[],
  request: Omit<ConnectRequest, 'target'>,
): Promise<JumpChain> => {
  const connections: Connection[] = []
  // The last one is closed first, because each runs inside the one before it.
  const close = async (): Promise<void> => {
    for (const connection of [...connections].reverse()) await connection.close()
  }
  let { dial } = request
  for (const [index, target] of jumps.entries()) {
    try {
      const connection = await connect({ ...request, target, dial })
      connections.push(connection)
      dial = dialThrough(connection, formatTarget(target))
    } catch (error) {
      await close()
      const what = `cannot connect to jump host ${index + 1} of ${jumps.length}`
      throw connectFailure(error, { what, where: formatTarget(target), target })
    }
  }
  const description = jumps.length > 0 ? `through ${jumps.map(formatTarget).join(', ')}` : ''
  return { dial, description, close }
}

const dialThrough =
  (connection: Connection, hop: string): Dial =>
  async ({ host, port }, timeoutMs) => {
    try {
      // ssh2 1.17.0 shares one ChaCha20 nonce among all connections. If the outer connection encrypted each
      // piece at once, it would overwrite that nonce in the middle of an inner packet.
      return batchWrites(await openTcpOver(connection, host, port, timeoutMs))
    } catch (error) {
      if (error instanceof OpenFailure) throw new ConnectError({ kind: 'forward', failure: error, hop })
      throw error
    }
  }

/** Cloud images wait ten seconds after refusing a login, so this limit is longer. */
const VERIFY_MS = 15_000

const LABEL = 'check whether the login runs commands'

/** A short command that only reads, has no input, and will be the first one of a session. */
export type FirstCommand = Omit<Command, 'stdin' | 'stdout' | 'maxBytes'>

/** The result of `checkLogin`. */
type LoginCheck =
  | { readonly whyNotRoot: Failure }
  | { readonly sudoRecords: RecordedStreams; readonly prefetched: CommandResult | undefined }

/**
 * Checks whether a login runs our commands as root, directly or through sudo. If not, returns a Failure that
 * quotes the host's output. Runs the command `first` in the same round trip, and returns its result if it
 * succeeded. Throws Failure if the connection fails or sudo rejects the password.
 */
const checkLogin = async (context: ExecContext, user: string, first?: FirstCommand): Promise<LoginCheck> => {
  const outcome = await queryUserId(context, first)
  if (outcome.kind === 'answer') {
    const { code, stdout, stderr } = outcome.result
    const end = stdout.indexOf('\n') + 1
    const [id, ...streams] = stdout.slice(0, end).trimEnd().split(' ')
    if (id !== '0') return { whyNotRoot: notRootFailure(context, user, stdout) }
    const prefetched = first && code === 0 ? { code, stdout: stdout.slice(end), stderr } : undefined
    return { sudoRecords: parseRecordedStreams(streams), prefetched }
  }
  // A second attempt without sudo shows whether sudo or the login causes the failure.
  const withoutSudo = context.sudo ? await queryUserId({ ...context, sudo: false }) : outcome
  if (withoutSudo.kind === 'none') return { whyNotRoot: noCommandsFailure(context, user, withoutSudo) }
  return { whyNotRoot: notRootFailure(context, user, outcome.output) }
}

/**
 * Prints a line with the user ID on the host and the streams that sudo records. As root it then runs the
 * command `first`, which is ended after 2 s, so that it cannot make the check of the login time out.
 */
const queryUserId = (context: ExecContext, first?: FirstCommand): Promise<CommandOutcome> =>
  tryRemoteCommand(context, {
    label: LABEL,
    script:
      `${context.sudo ? FIND_RECORDED : ''}id=$(id -u); echo "$id$recorded"` +
      (first ? '; [ "$id" != 0 ] || exec timeout -k 1 2 sh -c "$@"' : ''),
    timeoutMs: VERIFY_MS,
    ...(first && { args: [first.script, 'sh', ...(first.args ?? [])] }),
  })

/** `output` is the user ID or sudo's message. */
const notRootFailure = (context: ExecContext, user: string, output: string): Failure =>
  context.sudo
    ? sudoFailure(user, context.where, explainSudo(output, user, context.sudoLogin !== undefined))
    : new Failure({
        what: `${user} is not root`,
        where: context.where,
        why: `its user id there is ${visibleLine(output)}`,
        next: 'log in as a user that has sudo, or as the real root',
      })

export class NoCommandsFailure extends Failure {}

const noCommandsFailure = (
  context: ExecContext,
  user: string,
  { why, output }: Extract<CommandOutcome, { kind: 'none' }>,
): Failure => {
  const quoted = withoutPeriod(visibleLine(output))
  return new NoCommandsFailure({
    what: 'the login works, but runs no commands',
    where: context.where,
    why: quoted === '' ? `${why}, and the host printed nothing` : `${why}; the host printed: ${quoted}`,
    next: noCommandsAdvice(output, user),
  })
}

/** `output` comes from cloud-init, nologin, PAM or sshd. */
const noCommandsAdvice = (output: string, user: string): string => {
  const suggestedUser = /please login as the user "?([\w.-]+)"? rather than/i.exec(output)?.[1]
  if (suggestedUser !== undefined) {
    return (
      `set ssh-user to ${suggestedUser}, which needs sudo there, or remove the command="..." in front of the key in ` +
      `~${user}/.ssh/authorized_keys`
    )
  }
  if (/password.{0,80}(expired|change)|(expired|change).{0,80}password/is.test(output)) {
    return `set a new password for ${user} there, or remove its expiry date: ${shell`chage -M -1 -d 1 ${user}`}`
  }
  if (/account.{0,40}expired/is.test(output)) {
    return `remove the expiry date of the account ${user} there: ${shell`chage -E -1 ${user}`}`
  }
  if (/account.{0,40}not available|nologin/is.test(output)) {
    return `set ssh-user to the login that you deploy with; if that is ${user}, give it a shell there: ${shell`usermod -s /bin/sh ${user}`}`
  }
  if (/sftp/i.test(output)) {
    return `let ${user} run commands there: its sshd_config allows this login file transfers only (ForceCommand internal-sftp)`
  }
  return (
    `check there what this login runs: ForceCommand and ChrootDirectory in the sshd_config, command="..." in ` +
    `~${user}/.ssh/authorized_keys, the shell of ${user} in /etc/passwd and its startup files; it must run "sh -c" and nothing else`
  )
}

/** The settings that all sessions of a run share. */
export type SessionRequest = Omit<ConnectRequest, 'target' | 'dial'> &
  Pick<OpenOptions, 'firstCommand' | 'mayLackRoot' | 'sudoLogins'> & { readonly jumps: JumpChain }

/**
 * Connects to a member's host, through any jump hosts, and checks that the login runs commands as root.
 * Throws Failure. Also runs `firstCommand`, whose result answers the first `run` if that is the same command.
 */
export const openSessionOver = async (
  member: string,
  target: SshTarget,
  request: SessionRequest,
): Promise<HostSession> => {
  const { jumps, firstCommand, mayLackRoot, sudoLogins, ...connectOptions } = request
  const name = formatTarget(target)
  const where = `${member} (${name}${jumps.description === '' ? '' : ` ${jumps.description}`})`
  const hostKeys = pinFirstHostKey(connectOptions.hostKeys)
  const logIn = (): Promise<Connection> =>
    connect({ ...connectOptions, hostKeys, target, dial: jumps.dial }).catch((error: unknown) => {
      throw connectFailure(error, { what: 'cannot connect over SSH', where, target })
    })
  let connection = await logIn()
  let isClosed = false
  const context = {
    pool: createConnectionPool(connection, logIn),
    where: `${member} (${name})`,
    sudo: target.user !== 'root',
    sudoLogin: sudoLogins?.(target),
  }
  const close = (): Promise<void> => {
    isClosed = true
    return context.pool.close()
  }
  const closeAndThrow = async (error: unknown): Promise<never> => {
    await close()
    throw error
  }
  const login = await checkLogin(context, target.user, firstCommand).catch(closeAndThrow)
  const forwarding: Omit<HostSession, 'run' | 'hold'> = {
    member,
    target: name,
    openTcp: (address, port, timeoutMs) => openTcpOver(connection, address, port, timeoutMs),
    ping: () => ping(connection),
    reconnect: async () => {
      await context.pool.close()
      connection = await logIn()
      context.pool = createConnectionPool(connection, logIn)
      if (isClosed) await close()
    },
    close,
  }
  if ('whyNotRoot' in login) {
    const refuse = (): Promise<never> => Promise.reject(login.whyNotRoot)
    return mayLackRoot
      ? { ...forwarding, ...login, run: refuse, hold: refuse }
      : closeAndThrow(login.whyNotRoot)
  }
  let { prefetched } = login
  return {
    ...forwarding,
    ...(login.sudoRecords.length > 0 && { sudoRecords: login.sudoRecords }),
    run: async (command) => {
      const result = prefetched
      // After the first call, that result could be stale.
      prefetched = undefined
      return result && isDeepStrictEqual(command, firstCommand) ? result : runRemoteCommand(context, command)
    },
    hold: (command) => holdCommand(context, command),
  }
}

const CONNECT_MS = 15_000
/** Cloud tools take seconds to start, and one starts for each host at the same time. */
const CONNECT_BY_COMMAND_MS = 60_000

export interface SshAuth {
  /** The text of the key file. Without it, the agent is used. */
  readonly privateKey?: string | undefined
  readonly passphrase?: string | undefined
  /** A user certificate for that key or for one in the agent. Without it, only the agent's are used. */
  readonly certificate?: string | undefined
  /** Usually the value of SSH_AUTH_SOCK. */
  readonly agentSocket?: string | undefined
  /** Takes precedence over the fields above, for the hosts that it has identities for. */
  readonly keyring?: Keyring | undefined
}

export interface OpenOptions {
  readonly auth: SshAuth
  /** The password for sudo. Without it, sudo must not ask for one. */
  readonly sudoLogins?: SudoLogins | undefined
  /** known_hosts text. */
  readonly knownHosts: string
  readonly hostKeyChecking: HostKeyChecking
  /** The jump hosts, in order from the runner. */
  readonly jumps: readonly SshTarget[]
  /** The proxy command that reaches the first jump host, or each host if there is no jump host. */
  readonly proxy?: Proxy | undefined
  readonly onAcceptedKey?: OnAcceptedKey | undefined
  /** The limit for TCP, handshake and login together. The default is 15 s, or 60 s with a proxy command. */
  readonly connectTimeoutMs?: number | undefined
  /** Runs together with the test of each login, so that the session answers it without a round trip. */
  readonly firstCommand?: FirstCommand | undefined
  /** If true, a login that cannot become root gives a session with `whyNotRoot` instead of a failure. */
  readonly mayLackRoot?: boolean
  readonly onGreeting?: ConnectRequest['onGreeting']
  /** Receives ssh2's protocol log, which is verbose but contains no secrets. */
  readonly debug?: ((line: string) => void) | undefined
}

/** Sessions to the hosts that could be reached, in the order of the members, and why others could not be. */
export interface OpenedSessions {
  readonly sessions: HostSession[]
  /** One error for each unreachable host: a Failure, unless something unexpected went wrong. */
  readonly failures: readonly unknown[]
}

/**
 * Opens sessions to all members at once, and returns them with the failures. The jump hosts are disconnected
 * when the last session is closed. Throws Failure if a jump host or the private key is unusable.
 */
export const openReachableSessions = async (
  members: readonly Pick<Member, 'name' | 'ssh'>[],
  options: OpenOptions,
): Promise<OpenedSessions> => {
  const connectOptions = {
    credentials: { ...parseCredentials(options.auth), keyring: options.auth.keyring },
    hostKeys: hostKeyPolicy(options.knownHosts, options.hostKeyChecking, options.onAcceptedKey),
    timeoutMs: options.connectTimeoutMs ?? (options.proxy ? CONNECT_BY_COMMAND_MS : CONNECT_MS),
    onGreeting: options.onGreeting,
    debug: options.debug,
  }
  const dial = options.proxy ? dialByCommand(options.proxy) : dialDirect
  const jumps = await openJumpChain(options.jumps, { ...connectOptions, dial })
  const { firstCommand, mayLackRoot = false, sudoLogins } = options
  const outcomes = await Promise.allSettled(
    members.map(({ name, ssh }) =>
      openSessionOver(name, ssh, { ...connectOptions, jumps, firstCommand, mayLackRoot, sudoLogins }),
    ),
  )
  const sessions = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
  const failures = outcomes.flatMap((outcome, index) =>
    outcome.status === 'rejected' ? [withHost(outcome.reason, members[index]!)] : [],
  )
  if (sessions.length === 0) await jumps.close()
  return { sessions: withSharedCleanup(sessions, () => jumps.close()), failures }
}

const withHost = (error: unknown, { name, ssh }: Pick<Member, 'name' | 'ssh'>): unknown =>
  error instanceof Failure && error.facts.where !== undefined
    ? error.withFacts({ hosts: [{ where: error.facts.where, name, address: ssh.host }] })
    : error

/**
 * Opens a session for each member, in their order. If any fails, closes the others and throws one Failure
 * that names every host that failed.
 */
export const openAllSessions = async (
  members: readonly Pick<Member, 'name' | 'ssh'>[],
  options: OpenOptions,
): Promise<HostSession[]> => {
  const { sessions, failures } = await openReachableSessions(members, options)
  if (failures.length === 0) return sessions
  await Promise.all(sessions.map((session) => session.close()))
  throw combineHostFailures(failures, members.length)
}

/** Opens the session of a single member, with its own jump hosts. Throws Failure. */
export const openSession = async (
  options: OpenOptions & { readonly member: string; readonly target: SshTarget },
): Promise<HostSession> => {
  const [session] = await openAllSessions([{ name: options.member, ssh: options.target }], options)
  if (!session) throw new Error('unreachable: one member gives one session')
  return session
}

/** Parses the key and certificate. Keeps the agent only without a key. Throws Failure for a bad key. */
const parseCredentials = ({
  privateKey = '',
  passphrase,
  certificate: text = '',
  agentSocket = '',
}: SshAuth): Credentials => {
  const certificate = text === '' ? undefined : readSshCertificate(text)
  if (privateKey === '') return { certificate, agentSocket: agentSocket === '' ? undefined : agentSocket }
  const check = checkPrivateKey(privateKey, passphrase)
  if (check.ok) return { key: check.key, certificate }
  throw new Failure({ what: 'cannot use ssh-private-key', why: check.problem, next: check.next })
}

/** Combines the failures of several hosts into one Failure. A single failure is returned unchanged. */
export const combineHostFailures = (failures: readonly unknown[], hostCount: number): unknown => {
  if (failures.length === 1) return failures[0]
  return new Failure({
    what: `${failures.length} of ${hostCount} hosts are unusable`,
    each: failures.map(errorSentence),
    cause: new AggregateError(failures),
  })
}

/** Wraps sessions so that `cleanUp` runs once all of them are closed. */
const withSharedCleanup = (sessions: readonly HostSession[], cleanUp: () => Promise<void>): HostSession[] => {
  const open = new Set<HostSession>(sessions)
  return sessions.map((session) => ({
    ...session,
    close: async () => {
      await session.close()
      if (open.delete(session) && open.size === 0) await cleanUp()
    },
  }))
}
