import type { SshTarget, Member } from '../cluster/member.js'
import { Failure, withoutStop, sentenceOf } from '../failure.js'
import { visibleLine } from '../text.js'
import type { Credentials } from './agent.js'
import { connectFailure } from './connect-failure.js'
import { connect, type ConnectRequest, type Connection } from './connect.js'
import { type Dial, dialDirect, dialByCommand, type Proxy } from './dial.js'
import { exchange, type Exchange, type ExecContext, holdCommand, runCommand } from './exec.js'
import { openTcpOver } from './forward.js'
import { hostKeyPolicy, type HostKeyChecking, type OnAcceptedKey } from './host-key.js'
import { formatTarget } from './known-hosts.js'
import { OpenFailure, type HostSession } from './port.js'
import { checkPrivateKey } from './private-key.js'
import { TroubleError } from './trouble.js'
import { readCertificate } from './wire.js'

/** The bastions of a run, connected once and shared by all hosts. */
export interface JumpChain {
  /** Reaches a host from the last bastion; from the runner where there is none. */
  readonly dial: Dial
  /** "through ops@bastion:22"; empty where there is none. */
  readonly words: string
  close(): Promise<void>
}

/** Connects the bastions one through the other, in order, the first one by `how.dial`; throws Failure naming the one that failed. */
export const openJumpChain = async (
  jumps: readonly SshTarget[],
  how: Omit<ConnectRequest, 'target'>,
): Promise<JumpChain> => {
  const open: Connection[] = []
  // The last one first: each lives inside the one before it.
  const close = async (): Promise<void> => {
    for (const connection of [...open].reverse()) await connection.close()
  }
  let { dial } = how
  for (const [index, target] of jumps.entries()) {
    try {
      const connection = await connect({ ...how, target, dial })
      open.push(connection)
      dial = dialThrough(connection, formatTarget(target))
    } catch (error) {
      await close()
      const what = `cannot connect to jump host ${index + 1} of ${jumps.length}`
      throw connectFailure(error, { what, where: formatTarget(target), target })
    }
  }
  const words = jumps.length > 0 ? `through ${jumps.map(formatTarget).join(', ')}` : ''
  return { dial, words, close }
}

const dialThrough =
  (connection: Connection, hop: string): Dial =>
  async ({ host, port }, timeoutMs) => {
    try {
      return await openTcpOver(connection, host, port, timeoutMs)
    } catch (error) {
      if (error instanceof OpenFailure) throw new TroubleError({ kind: 'forward', failure: error, hop })
      throw error
    }
  }

/** More is no message of sudo's. */
const MAX_SAID = 4096

/** Why sudo does not make us root, its own words sorted, and what to do; whatever it says, in whatever language, the sudoers line is the usual answer. */
export const sudoWords = (output: string, user: string): { why: string; next: string } => {
  const said = output.slice(0, MAX_SAID)
  const quoted = visibleLine(wordsOf(said)) || 'no message'
  const line = `put "${user} ALL=(root) NOPASSWD: ALL" in /etc/sudoers.d/${user.replace(/[^\w-]/g, '_')} there`
  if (/sudo:? (command )?not found|no such file/i.test(said) || isNotFound(said)) {
    return {
      why: `sudo is not installed there (${quoted})`,
      next: `install sudo and ${line}, or log in as root`,
    }
  }
  if (/must have a tty|askpass|terminal is required/i.test(said) && !/password/i.test(said)) {
    return {
      why: `sudo requires a terminal (${quoted})`,
      next: `add "Defaults:${user} !requiretty" to sudoers there`,
    }
  }
  if (/password/i.test(said)) return { why: `sudo asks for a password (${quoted})`, next: line }
  if (/not in the sudoers|not allowed|may not run/i.test(said)) {
    return { why: `sudo does not allow it (${quoted})`, next: line }
  }
  return { why: `sudo failed (${quoted})`, next: `${line}, or log in as root` }
}

/** "command not found: sudo", in the words of zsh. */
const isNotFound = (said: string): boolean =>
  said
    .toLowerCase()
    .split('\n')
    .some((line) => line.includes('not found') && line.lastIndexOf('sudo') > line.indexOf('not found'))

/** What sudo said, without what the login printed beside it, where the two can be told apart. */
const wordsOf = (said: string): string => {
  const lines = said.split('\n')
  const own = lines.filter((line) => /\bsudo(ers)?\b/.test(line))
  return (own.length > 0 ? own : lines).join('\n')
}

/** Longer than the ten seconds that cloud images let their refusal stand. */
const PROOF_MS = 15_000

const LABEL = 'check whether the login runs commands'

/**
 * Proves, before anything else is done with it, that a login runs our commands, as root: by one command whose answer only a shell
 * can give. Throws Failure that quotes what the host said instead.
 */
export const proveLogin = async (context: ExecContext, user: string): Promise<void> => {
  const outcome = await ask(context)
  if (outcome.kind === 'answer') {
    if (outcome.result.stdout.trim() === '0') return
    throw notRoot(context, user, outcome.result.stdout)
  }
  if (!context.sudo) throw noCommands(context, user, outcome)
  // Is it the login or sudo that fails? Without sudo the login shows what it is worth.
  const plain = await ask({ ...context, sudo: false })
  if (plain.kind === 'none') throw noCommands(context, user, plain)
  throw new Failure({
    what: `${user} cannot become root with sudo`,
    where: context.where,
    ...sudoWords(outcome.said, user),
  })
}

const ask = (context: ExecContext): Promise<Exchange> =>
  exchange(context, { label: LABEL, script: 'id -u', timeoutMs: PROOF_MS })

const notRoot = (context: ExecContext, user: string, id: string): Failure =>
  context.sudo
    ? new Failure({
        what: `${user} cannot become root with sudo`,
        where: context.where,
        ...sudoWords(id, user),
      })
    : new Failure({
        what: `${user} is not root`,
        where: context.where,
        why: `its user id there is ${visibleLine(id)}`,
        next: 'log in as a user that has sudo, or as the real root',
      })

const noCommands = (
  context: ExecContext,
  user: string,
  { why, said }: Extract<Exchange, { kind: 'none' }>,
): Failure => {
  const quoted = withoutStop(visibleLine(said))
  return new Failure({
    what: 'the login works, but runs no commands',
    where: context.where,
    why: quoted === '' ? `${why}, and the host said nothing` : `${why}; the host said: ${quoted}`,
    next: nextOf(said, user),
  })
}

/** What to do, by the words of the programs that refuse: cloud-init, login's nologin, PAM, sshd, a shell. */
const nextOf = (said: string, user: string): string => {
  const other = /please login as the user "?([\w.-]+)"? rather than/i.exec(said)?.[1]
  if (other !== undefined) {
    return (
      `set ssh-user to ${other}, which needs sudo without a password there, or remove the command="..." in front of the key in ` +
      `~${user}/.ssh/authorized_keys`
    )
  }
  if (/password.{0,80}(expired|change)|(expired|change).{0,80}password/is.test(said)) {
    return `set a new password for ${user} there, or remove its expiry date: chage -M -1 -d 1 ${user}`
  }
  if (/account.{0,40}expired/is.test(said)) {
    return `remove the expiry date of the account ${user} there: chage -E -1 ${user}`
  }
  if (/account.{0,40}not available|nologin/is.test(said)) {
    return `give ${user} a shell there: usermod -s /bin/sh ${user}`
  }
  if (/sftp/i.test(said)) {
    return `let ${user} run commands there: its sshd_config allows this login file transfers only (ForceCommand internal-sftp)`
  }
  return (
    `check there what this login runs: ForceCommand and ChrootDirectory in the sshd_config, command="..." in ` +
    `~${user}/.ssh/authorized_keys, the shell of ${user} in /etc/passwd and its startup files; it must run "sh -c" and nothing else`
  )
}

/** How all sessions of a run are opened. */
export type SessionRequest = Omit<ConnectRequest, 'target' | 'dial'> & { readonly jumps: JumpChain }

/** Opens the session of one member; throws Failure. */
export const openSessionOver = async (
  member: string,
  target: SshTarget,
  request: SessionRequest,
): Promise<HostSession> => {
  const { jumps, ...how } = request
  const name = formatTarget(target)
  const where = `${member} (${name}${jumps.words === '' ? '' : ` ${jumps.words}`})`
  const connection = await connect({ ...how, target, dial: jumps.dial }).catch((error: unknown) => {
    throw connectFailure(error, { what: 'cannot connect over SSH', where, target })
  })
  const context: ExecContext = { connection, where: `${member} (${name})`, sudo: target.user !== 'root' }
  try {
    await proveLogin(context, target.user)
  } catch (error) {
    await connection.close()
    throw error
  }
  return {
    member,
    target: name,
    run: (command) => runCommand(context, command),
    hold: (command) => holdCommand(context, command),
    openTcp: (address, port, timeoutMs) => openTcpOver(connection, address, port, timeoutMs),
    close: () => connection.close(),
  }
}

const CONNECT_MS = 15_000
/** The tools of clouds take seconds to start, and one for each host starts at once. */
const CONNECT_BY_COMMAND_MS = 60_000

export interface SshAuth {
  /** Text of the key file; empty or absent: the agent is asked. */
  readonly privateKey?: string | undefined
  readonly passphrase?: string | undefined
  /** Text of a user certificate for that key, or for one in the agent; empty or absent: none but those in the agent. */
  readonly certificate?: string | undefined
  /** Usually the value of SSH_AUTH_SOCK. */
  readonly agentSocket?: string | undefined
}

export interface OpenOptions {
  readonly auth: SshAuth
  /** known_hosts text. */
  readonly knownHosts: string
  readonly hostKeyChecking: HostKeyChecking
  /** Bastions in the order they are passed. */
  readonly jumps: readonly SshTarget[]
  /** The command that the first connection from the runner goes by: to the first bastion, else to each host; absent: none. */
  readonly proxy?: Proxy | undefined
  readonly onAcceptedKey?: OnAcceptedKey | undefined
  /** For each connection: TCP, handshake and login together; 15 s where not given, a minute by a command. */
  readonly connectTimeoutMs?: number | undefined
  /** ssh2's protocol log; holds no secrets and a lot of noise. */
  readonly debug?: ((line: string) => void) | undefined
}

/** Sessions to the hosts that could be reached, in the order of the members, and why others could not be. */
export interface Opened {
  readonly sessions: HostSession[]
  /** One a host that could not be reached; a Failure each, unless something unexpected went wrong. */
  readonly failures: readonly unknown[]
}

/**
 * A session for each member that can be reached, all opened at once. Bastions are left when the last session is closed.
 * Throws Failure where a bastion or the own key is the problem.
 */
export const openReachable = async (
  members: readonly Pick<Member, 'name' | 'ssh'>[],
  options: OpenOptions,
): Promise<Opened> => {
  const how = {
    credentials: credentialsOf(options.auth),
    hostKeys: hostKeyPolicy(options.knownHosts, options.hostKeyChecking, options.onAcceptedKey),
    timeoutMs: options.connectTimeoutMs ?? (options.proxy ? CONNECT_BY_COMMAND_MS : CONNECT_MS),
    debug: options.debug,
  }
  const dial = options.proxy ? dialByCommand(options.proxy) : dialDirect
  const jumps = await openJumpChain(options.jumps, { ...how, dial })
  const outcomes = await Promise.allSettled(
    members.map(({ name, ssh }) => openSessionOver(name, ssh, { ...how, jumps })),
  )
  const sessions = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
  const failures = outcomes.flatMap((outcome) =>
    outcome.status === 'rejected' ? [outcome.reason as unknown] : [],
  )
  if (sessions.length === 0) await jumps.close()
  return { sessions: closingTogether(sessions, () => jumps.close()), failures }
}

/**
 * One session for each member, in their order. Where any fails, the others are closed again and one Failure names every host
 * that could not be reached.
 */
export const openAll = async (
  members: readonly Pick<Member, 'name' | 'ssh'>[],
  options: OpenOptions,
): Promise<HostSession[]> => {
  const { sessions, failures } = await openReachable(members, options)
  if (failures.length === 0) return sessions
  await Promise.all(sessions.map((session) => session.close()))
  throw oneFailure(failures, members.length)
}

/** The session of one member; throws Failure. */
export const openSession = async (
  options: OpenOptions & { readonly member: string; readonly target: SshTarget },
): Promise<HostSession> => {
  const [session] = await openAll([{ name: options.member, ssh: options.target }], options)
  if (!session) throw new Error('unreachable: one member gives one session')
  return session
}

const credentialsOf = ({
  privateKey = '',
  passphrase,
  certificate: text = '',
  agentSocket = '',
}: SshAuth): Credentials => {
  const certificate = text === '' ? undefined : readCertificate(text)
  if (privateKey === '') return { certificate, agentSocket: agentSocket === '' ? undefined : agentSocket }
  const check = checkPrivateKey(privateKey, passphrase)
  if (check.ok) return { key: check.key, certificate }
  throw new Failure({ what: 'cannot use ssh-private-key', why: check.problem, next: check.next })
}

/** The failures of several hosts as one. */
export const oneFailure = (failures: readonly unknown[], hosts: number): unknown => {
  if (failures.length === 1) return failures[0]
  return new Failure({
    what: `${failures.length} of ${hosts} hosts are unusable`,
    each: failures.map(sentenceOf),
    cause: new AggregateError(failures),
  })
}

const closingTogether = (sessions: readonly HostSession[], last: () => Promise<void>): HostSession[] => {
  const open = new Set<HostSession>(sessions)
  return sessions.map((session) => ({
    ...session,
    close: async () => {
      await session.close()
      if (open.delete(session) && open.size === 0) await last()
    },
  }))
}
