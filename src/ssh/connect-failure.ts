import type { Duplex } from 'node:stream'
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'
import { proxyWords } from './dial.js'
import { hostKeyWords } from './host-key.js'
import { formatAddress } from './known-hosts.js'
import { loginWords } from './login.js'
import { TroubleError, type ConnectTrouble } from './trouble.js'

/** Where a connection was to go, for the sentence. */
export interface ConnectPlace {
  /** "cannot connect over SSH", "cannot connect to jump host 1 of 2". */
  readonly what: string
  /** "etcd-10.0.0.1 (root@10.0.0.1:22)". */
  readonly where: string
  readonly target: SshTarget
}

/** The sentence for anything that `connect` throws; `state` is left for the caller to add. */
export const connectFailure = (error: unknown, place: ConnectPlace): Failure => {
  if (error instanceof Failure) return error
  const words =
    error instanceof TroubleError
      ? wordsOf(error.trouble, place.target)
      : {
          why: error instanceof Error ? error.message : String(error),
          next: 'see the debug log of this step',
        }
  return new Failure({ what: place.what, where: place.where, ...words, cause: error })
}

/** Does a host look as if it were switched off, or gone: nothing of it answers, or nothing at its SSH port? */
export const isAway = (error: unknown): boolean => {
  const trouble =
    error instanceof Failure && error.facts.cause instanceof TroubleError
      ? error.facts.cause.trouble
      : undefined
  if (trouble?.kind === 'socket') return ['ECONNREFUSED', 'EHOSTUNREACH', 'ETIMEDOUT'].includes(trouble.code)
  if (trouble?.kind === 'timeout') return trouble.stage === 'tcp'
  return trouble?.kind === 'forward' && trouble.failure.kind !== 'prohibited'
}

const wordsOf = (trouble: ConnectTrouble, target: SshTarget): { why: string; next: string } => {
  const address = formatAddress(target.host, target.port)
  switch (trouble.kind) {
    case 'socket':
      return socketWords(trouble.code, trouble.message, target)
    case 'forward':
      return forwardWords(trouble, address)
    case 'proxy':
      return {
        why: proxyWords(trouble),
        next: `run it on the runner by itself, with its credentials: it must connect its stdin and stdout to the SSH server at ${address}`,
      }
    case 'timeout':
      return timeoutWords(trouble, address)
    case 'host-key':
      return hostKeyWords(trouble, target)
    case 'login':
      return loginWords(trouble.attempt, trouble.ending, trouble.said)
    case 'agent':
      return {
        why: `the ssh-agent did not answer (${trouble.message})`,
        next: 'check that SSH_AUTH_SOCK names the socket of a running ssh-agent, or set ssh-private-key',
      }
    case 'algorithms':
      return algorithmWords(trouble)
    case 'closed':
      return closedWords(trouble, address)
  }
}

const socketWords = (code: string, message: string, { host, port }: SshTarget) => {
  const address = formatAddress(host, port)
  switch (code) {
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EAI_NONAME':
      return {
        why: `the name ${host} cannot be resolved on the runner (${code})`,
        next: 'check the spelling, or use the IP address, or a name that the DNS servers of the runner know',
      }
    case 'ECONNREFUSED':
      return {
        why: `connection refused by ${address}`,
        next: `check that sshd runs there and listens on port ${port}, and that no firewall rejects the runner`,
      }
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
    case 'ENETDOWN':
      return {
        why: `there is no route to ${address} (${code})`,
        next: 'check that the host is up and that the runner is in a network that reaches it, or set ssh-jump',
      }
    case 'ETIMEDOUT':
      return noAnswer(address, '')
    default:
      return { why: `${message}`, next: `check that ${address} can be reached from the runner` }
  }
}

const forwardWords = ({ failure, hop }: Extract<ConnectTrouble, { kind: 'forward' }>, address: string) => {
  switch (failure.kind) {
    case 'prohibited':
      return {
        why: `jump host ${hop} does not allow forwarding to ${address}`,
        next: 'set "AllowTcpForwarding yes" (and PermitOpen, if used) in the sshd_config of the jump host',
      }
    case 'refused':
      return {
        why: `connection refused by ${address}, asked from jump host ${hop}`,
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

const noAnswer = (address: string, after: string) => ({
  why: `${address} did not answer${after}`,
  next: 'check that the host is up, that the address is right, and that its SSH port is open for the runner (firewall, security group), or set ssh-jump',
})

const timeoutWords = ({ stage, afterMs }: Extract<ConnectTrouble, { kind: 'timeout' }>, address: string) => {
  const after = ` within ${formatDuration(afterMs)}`
  switch (stage) {
    case 'tcp':
      return noAnswer(address, after)
    case 'handshake':
      return {
        why: `${address} accepted the connection but sent no SSH handshake${after}`,
        next: 'check that this port is sshd, and that the host is not overloaded or out of entropy or memory',
      }
    case 'login':
      return {
        why: `${address} did not finish the login${after}`,
        next: 'check name resolution (UseDNS), PAM and directory services on that host: they delay logins',
      }
  }
}

/** What exchanges that are safe from quantum computers are made of; ssh2 knows none of them. */
const POST_QUANTUM = /mlkem|sntrup|kyber/

const algorithmWords = ({ message, exchanges }: Extract<ConnectTrouble, { kind: 'algorithms' }>) => {
  const found = exchanges.filter((name) => POST_QUANTUM.test(name))
  return /key exchange/.test(message) && found.length > 0
    ? {
        why: `its SSH server allows only key exchanges that this action does not know (${found.join(', ')})`,
        next: 'add curve25519-sha256, or ecdh-sha2-nistp256, to KexAlgorithms in the sshd_config of that host, and reload sshd',
      }
    : {
        why: `no algorithm in common (${message})`,
        next: 'update OpenSSH on that host, or allow a current key exchange, cipher and host key in its sshd_config',
      }
}

/** sshd says so from 9.8 on, whether it is for failed logins or for too many connections at once, and older ones for the latter (sshd.c, drop_connection). */
const NOT_NOW = /^(?:Not allowed at this time|Exceeded MaxStartups)/

const closedWords = (trouble: Extract<ConnectTrouble, { kind: 'closed' }>, address: string) =>
  NOT_NOW.test(trouble.said) ? refusedForNow(trouble.said, address) : cutWords(trouble, address)

const refusedForNow = (said: string, address: string) =>
  said.startsWith('Exceeded')
    ? {
        why: `sshd at ${address} accepts no more connections for now: too many logins are pending (it said: ${said})`,
        next: 'run again in a minute; if it happens again, raise MaxStartups in the sshd_config of that host',
      }
    : {
        why: `sshd at ${address} refuses connections from here for now (it said: ${said}), as it does after failed logins (PerSourcePenalties) and when too many logins are pending (MaxStartups)`,
        next:
          'if logins were refused before, correct the key or the user first; then run again in a few minutes, or add the address of the runner to ' +
          'PerSourcePenaltyExemptList in the sshd_config of that host, whose log has the reason',
      }

const cutWords = (
  { stage, message, said }: Extract<ConnectTrouble, { kind: 'closed' }>,
  address: string,
) => ({
  why:
    stage === 'login'
      ? `${address} closed the connection during the login (${message})`
      : `${address} accepted the connection but did not answer as an SSH server (${said === '' ? message : `it said: ${said}`})`,
  next:
    stage === 'login'
      ? 'check the log of sshd there (journalctl -u ssh -u sshd)'
      : 'check that this port is sshd, and that MaxStartups, PerSourcePenalties, fail2ban or a proxy did not cut the connection',
})

/** What a server says before anything is encrypted. */
export interface FirstWords {
  /** The first line, where it is not the version of an SSH server (RFC 4253, 4.2); empty: there is none. */
  readonly said: string
  /** Names of the key exchanges that it allows; empty where it has not come that far. */
  readonly exchanges: readonly string[]
}

/** Room for the lines before a version, and for the first list behind it, bytes. */
const MAX = 16 * 1024
const MAX_LINE_LENGTH = 200

/** Keeps what comes first of a connection that somebody else reads, until it is told to stop. */
export const hearFirstWords = (
  sock: Duplex,
): { readonly words: () => FirstWords; readonly stop: () => void } => {
  let heard = Buffer.alloc(0)
  const stop = (): void => void sock.off('data', hear)
  const hear = (piece: Buffer): void => {
    heard = Buffer.concat([heard, piece])
    if (heard.length > MAX) stop()
  }
  sock.on('data', hear)
  return { words: () => firstWordsIn(heard), stop }
}

export const firstWordsIn = (heard: Buffer): FirstWords => {
  const text = heard.toString('latin1')
  const version = /^SSH-[^\n]*\n/m.exec(text)
  const [line = ''] = text.slice(0, version?.index).trim().split('\n')
  return {
    said: visibleLine(line, MAX_LINE_LENGTH),
    exchanges: version ? exchangesIn(heard.subarray(version.index + version[0].length)) : [],
  }
}

/** A name of an algorithm (RFC 4251, 6). */
const NAME = /^[!-~]{1,64}$/

/** SSH_MSG_KEXINIT (RFC 4253, 7.1): behind the head of the packet, 6 bytes with the type in the last, and a cookie of 16 comes the list. */
const exchangesIn = (packet: Buffer): readonly string[] => {
  const [type, list] = [5, 22]
  if (packet.length < list + 4 || packet[type] !== 20) return []
  const length = packet.readUInt32BE(list)
  return packet
    .toString('latin1', list + 4, list + 4 + length)
    .split(',')
    .filter((name) => NAME.test(name))
}
