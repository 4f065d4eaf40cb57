/** Classifies failed SSH connections, and builds their messages and advice. */

import type { Duplex } from 'node:stream'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'
import { describeProxyFailure } from './dial.js'
import { explainHostKey } from './host-key.js'
import { formatAddress } from './known-hosts.js'
import { explainLogin } from './login.js'
import { ConnectError, type ConnectProblem, connectProblems } from './failure-kinds.js'

/** The destination of a connection, as it appears in an error message. */
export interface ConnectDestination {
  /** "cannot connect over SSH", "cannot connect to jump host 1 of 2". */
  readonly what: string
  /** "etcd-10.0.0.1 (root@10.0.0.1:22)". */
  readonly where: string
  readonly target: SshTarget
}

/** Turns any error of `connect` into a Failure. The caller adds `state`. */
export const connectFailure = (error: unknown, destination: ConnectDestination): Failure => {
  if (error instanceof Failure) return error
  const explanation =
    error instanceof ConnectError
      ? explainFailedConnection(error.problem, destination.target)
      : {
          why: error instanceof Error ? error.message : String(error),
          next: 'see the debug log of this step',
        }
  return new Failure({ what: destination.what, where: destination.where, ...explanation, cause: error })
}

/**
 * Checks whether the TCP connection to the host's SSH port failed: it was refused, timed out, or found no
 * route. Through a jump host, every failure counts except forbidden forwarding.
 */
export const isUnreachable = (error: unknown): boolean => {
  const [problem] = connectProblems(error)
  if (problem?.kind === 'socket') return ['ECONNREFUSED', 'EHOSTUNREACH', 'ETIMEDOUT'].includes(problem.code)
  if (problem?.kind === 'timeout') return problem.stage === 'tcp'
  return problem?.kind === 'forward' && problem.failure.kind !== 'prohibited'
}

/** Checks whether sshd dropped the connection because too many logins are pending or have failed. */
export const isThrottled = (error: unknown): boolean => {
  const [problem] = connectProblems(error)
  return problem?.kind === 'closed' && THROTTLED.test(problem.preamble)
}

/**
 * Checks whether a later connection may succeed, as after a reboot or a restart of sshd. An unknown name, a
 * rejected key and a wrong host key are permanent. pam_nologin rejects logins only during a boot.
 */
export const isTransient = (error: unknown): boolean => {
  const [problem] = connectProblems(error)
  if (problem?.kind === 'socket') return problem.code !== 'ENOTFOUND'
  if (problem?.kind === 'login') return problem.banner.includes('System is booting up')
  if (problem?.kind === 'closed') return problem.preamble === '' || isThrottled(error)
  return problem?.kind === 'timeout' || isUnreachable(error)
}

/**
 * Checks whether a newly created host could fail in this way. Its name may not be published yet, and its
 * tunnel agent may not be running.
 */
export const mayBeBooting = (error: unknown): boolean => {
  const [problem] = connectProblems(error)
  if (problem?.kind === 'socket' || problem?.kind === 'proxy') return true
  return (problem?.kind === 'login' && problem.banner.includes('System is going down')) || isTransient(error)
}

/** Checks whether an SSH server answered, and either side rejected the other's key. */
export const isKeyRejected = (error: unknown): boolean =>
  connectProblems(error).some(({ kind }) => kind === 'login' || kind === 'host-key')

export const isHostKeyFailure = (error: unknown): boolean =>
  connectProblems(error).some(({ kind }) => kind === 'host-key')

const explainFailedConnection = (
  problem: ConnectProblem,
  target: SshTarget,
): { why: string; next: string } => {
  const address = formatAddress(target.host, target.port)
  switch (problem.kind) {
    case 'socket':
      return explainSocketError(problem.code, problem.message, target)
    case 'forward':
      return explainForwardFailure(problem, address)
    case 'proxy':
      return {
        why: describeProxyFailure(problem),
        next: `run it on this machine by itself, with its credentials: it must connect its stdin and stdout to the SSH server at ${address}`,
      }
    case 'timeout':
      return explainTimeout(problem, address)
    case 'host-key':
      return explainHostKey(problem, target)
    case 'login':
      return explainLogin(problem.attempt, problem.ending, problem.banner)
    case 'agent':
      return {
        why: `the ssh-agent did not answer (${problem.message})`,
        next: 'check that SSH_AUTH_SOCK is the socket of a running ssh-agent, or set ssh-private-key',
      }
    case 'algorithms':
      return explainAlgorithms(problem)
    case 'closed':
      return explainClosed(problem, address)
  }
}

const explainSocketError = (code: string, message: string, { host, port }: SshTarget) => {
  const address = formatAddress(host, port)
  switch (code) {
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EAI_NONAME':
      return {
        why: `the name ${host} cannot be resolved on this machine (${code})`,
        next: 'check the spelling, or use the IP address, or a name that the DNS servers of this machine know',
      }
    case 'ECONNREFUSED':
      return {
        why: `connection refused by ${address}`,
        next: `check that sshd runs there and listens on port ${port}, and that no firewall rejects this machine`,
      }
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
    case 'ENETDOWN':
      return {
        why: `there is no route to ${address} (${code})`,
        next: 'check that the host is up and that this machine is in a network that reaches it, or set ssh-jump',
      }
    case 'ETIMEDOUT':
      return explainNoAnswer(address, '')
    default:
      return { why: `${message}`, next: `check that ${address} can be reached from this machine` }
  }
}

const explainForwardFailure = (
  { failure, hop }: Extract<ConnectProblem, { kind: 'forward' }>,
  address: string,
) => {
  switch (failure.kind) {
    case 'prohibited':
      return {
        why: `jump host ${hop} does not allow forwarding to ${address}`,
        next: 'set "AllowTcpForwarding yes" (and PermitOpen, if used) in the sshd_config of the jump host',
      }
    case 'refused':
      return {
        why: `connection refused by ${address}, when connecting from jump host ${hop}`,
        next: 'check that sshd runs there, and that the port is right as seen from the jump host',
      }
    case 'timeout':
      return {
        why: `jump host ${hop} could not reach ${address} in time`,
        next: 'check that the host is up and that its SSH port is open for the jump host',
      }
    case 'failed':
      return {
        why: `jump host ${hop} cannot reach ${address} (${failure.message})`,
        next: 'check that the jump host can resolve and reach that address',
      }
  }
}

/** `after` ends the reason, such as " within 15.0 s", and may be empty. */
const explainNoAnswer = (address: string, after: string) => ({
  why: `${address} did not answer${after}`,
  next: 'check that the host is up, that the address is right, and that its SSH port is open for this machine (firewall, security group), or set ssh-jump',
})

const explainTimeout = (
  { stage, afterMs, banner }: Extract<ConnectProblem, { kind: 'timeout' }>,
  address: string,
) => {
  const after = ` within ${formatDuration(afterMs)}`
  switch (stage) {
    case 'tcp':
      return explainNoAnswer(address, after)
    case 'handshake':
      return {
        why: `${address} accepted the connection but sent no SSH handshake${after}`,
        next: 'check that this port is sshd, and that the host is not overloaded or out of entropy or memory',
      }
    case 'login':
      return {
        why: `${address} did not finish the login${after}${banner ? `; the host printed: ${banner}` : ''}`,
        next:
          'check name resolution (UseDNS), PAM and directory services on that host: they delay logins' +
          (banner ? '; also check that the login needs no interactive approval' : ''),
      }
  }
}

/** Parts of the names of post-quantum key exchanges. ssh2 supports none of them. */
const POST_QUANTUM = /mlkem|sntrup|kyber/

const explainAlgorithms = ({
  message,
  exchanges,
  lacksChaCha,
}: Extract<ConnectProblem, { kind: 'algorithms' }>) => {
  if (lacksChaCha && message.includes('cipher')) {
    return {
      why: `no cipher in common (${message}), and this machine has too little address space for ChaCha20, which needs WebAssembly`,
      next: 'raise ulimit -v on this machine to 12 GB or more, or add aes256-gcm@openssh.com to Ciphers in the sshd_config of that host',
    }
  }
  const postQuantum = exchanges.filter((name) => POST_QUANTUM.test(name))
  return /key exchange/.test(message) && postQuantum.length > 0
    ? {
        why: `its SSH server allows only key exchanges that etcd-deploy does not support (${postQuantum.join(', ')})`,
        next: 'add curve25519-sha256, or ecdh-sha2-nistp256, to KexAlgorithms in the sshd_config of that host, and reload sshd',
      }
    : {
        why: `no algorithm in common (${message})`,
        next: 'update OpenSSH on that host, or allow a current key exchange, cipher and host key in its sshd_config',
      }
}

/**
 * The lines with which sshd drops a connection (sshd.c, drop_connection). Since 9.8 it sends the first, after
 * failed logins or for too many connections. Older releases send the second, for too many connections.
 */
const THROTTLED = /^(?:Not allowed at this time|Exceeded MaxStartups)/

const explainClosed = (problem: Extract<ConnectProblem, { kind: 'closed' }>, address: string) =>
  THROTTLED.test(problem.preamble)
    ? explainThrottling(problem.preamble, address)
    : explainHangUp(problem, address)

/** Returns the reason and the advice for sshd's MaxStartups and PerSourcePenalties. */
const explainThrottling = (message: string, address: string) =>
  message.startsWith('Exceeded')
    ? {
        why: `sshd at ${address} accepts no more connections for now: too many logins are pending (it printed: ${message})`,
        next: 'run again in a minute; if it happens again, raise MaxStartups in the sshd_config of that host',
        nextRun: {},
      }
    : {
        why: `sshd at ${address} refuses connections from here for now (it printed: ${message}), as it does after failed logins (PerSourcePenalties) and when too many logins are pending (MaxStartups)`,
        next:
          'if logins were refused before, correct the key or the user first; then run again in a few minutes, or add the address of this machine to ' +
          'PerSourcePenaltyExemptList in the sshd_config of that host, whose log has the reason',
        nextRun: {},
      }

const explainHangUp = (
  { stage, message, preamble }: Extract<ConnectProblem, { kind: 'closed' }>,
  address: string,
) => ({
  why:
    stage === 'login'
      ? `${address} closed the connection during the login (${message})`
      : `${address} accepted the connection but did not answer as an SSH server (${preamble === '' ? message : `it printed: ${preamble}`})`,
  next:
    stage === 'login'
      ? `check the log of sshd there (${shell`journalctl -u ssh -u sshd`})`
      : 'check that this port is sshd, and that MaxStartups, PerSourcePenalties, fail2ban or a proxy did not cut the connection',
})

/** The data that a server sends before encryption begins. */
export interface Greeting {
  /** The first line if it is not an SSH version (RFC 4253, 4.2), otherwise empty. */
  readonly preamble: string
  /** The key exchanges that the server allows; empty if it has not sent them. */
  readonly exchanges: readonly string[]
  /** The algorithms of its host keys; empty if it has not sent them. */
  readonly hostKeys: readonly string[]
}

/** Checks whether a server has listed its host keys, and none is Ed25519, as under a FIPS policy. */
export const lacksEd25519 = ({ hostKeys }: Greeting): boolean =>
  hostKeys.length > 0 && !hostKeys.some((name) => name.includes('ed25519'))

/** Enough bytes for the lines before the version and for the first list after it. */
const MAX_GREETING_BYTES = 16 * 1024
const MAX_LINE_LENGTH = 200

/**
 * Records the first bytes that a server sends, alongside ssh2, until `stop` is called or 16 KiB have arrived.
 * `parse` decodes them, to explain a failed handshake.
 */
export const recordGreeting = (
  sock: Duplex,
): { readonly parse: () => Greeting; readonly stop: () => void } => {
  let received = Buffer.alloc(0)
  const stop = (): void => void sock.off('data', record)
  const record = (piece: Buffer): void => {
    received = Buffer.concat([received, piece])
    if (received.length > MAX_GREETING_BYTES) stop()
  }
  sock.on('data', record)
  return { parse: () => parseServerGreeting(received), stop }
}

export const parseServerGreeting = (received: Buffer): Greeting => {
  const text = received.toString('latin1')
  const version = /^SSH-[^\n]*\n/m.exec(text)
  const [line = ''] = text.slice(0, version?.index).trim().split('\n')
  const [exchanges = [], hostKeys = []] = version
    ? parseAlgorithmLists(received.subarray(version.index + version[0].length))
    : []
  return { preamble: visibleLine(line, MAX_LINE_LENGTH), exchanges, hostKeys }
}

/** A name of an algorithm (RFC 4251, 6). */
const NAME = /^[!-~]{1,64}$/

/**
 * Returns the first two lists in SSH_MSG_KEXINIT (RFC 4253, 7.1): key exchanges and host keys. They follow a
 * header of 6 bytes, which ends with the type, and a cookie of 16.
 */
const parseAlgorithmLists = (packet: Buffer): readonly (readonly string[])[] => {
  const lists: string[][] = []
  let offset = 22
  while (packet[5] === 20 && lists.length < 2 && offset + 4 <= packet.length) {
    const end = offset + 4 + packet.readUInt32BE(offset)
    const names = packet.toString('latin1', offset + 4, end).split(',')
    lists.push(names.filter((name) => NAME.test(name)))
    offset = end
  }
  return lists
}
