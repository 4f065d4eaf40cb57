import type { ServerHostKeyAlgorithm } from 'ssh2'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import {
  certAuthorityLineNumber,
  checkHostKey,
  knownHostsLine,
  knownKeyTypes,
  knownHostsName,
  parseKnownHosts,
  type HostKeyVerdict,
} from './known-hosts.js'
import type { ConnectProblem } from './failure-kinds.js'
import { fingerprintOf, hostKeyAlgorithms, keyTypeOf, keyIdOf, type KeyId } from './wire.js'

export type HostKeyChecking = 'strict' | 'accept-new'

/** Receives each key that `accept-new` accepted: its known_hosts line, its fingerprint, and the host. */
export type OnAcceptedKey = (line: string, fingerprint: string, host: string) => void

/** The host key checks of a whole run. Once a new key is accepted, no other is accepted for that host. */
export interface HostKeyPolicy {
  algorithms(host: string, port: number): ServerHostKeyAlgorithm[]
  /** Checks a host's key. For a newly accepted key, call `accepted` once the handshake has succeeded. */
  check(host: string, port: number, blob: Buffer): { verdict: HostKeyVerdict; accepted?: () => void }
}

/**
 * Creates the host key checks of a run from the text of known_hosts. With `accept-new`, the first key of an
 * unlisted host is accepted, required for the rest of the run, and reported to `onAccepted`.
 */
export const hostKeyPolicy = (
  knownHosts: string,
  checking: HostKeyChecking,
  onAccepted: OnAcceptedKey = () => {},
): HostKeyPolicy => {
  const { entries, authorities } = parseKnownHosts(knownHosts)
  return {
    algorithms: (host, port) => hostKeyAlgorithms(knownKeyTypes(entries, host, port)),
    check: (host, port, blob) => {
      const verdict = checkHostKey(entries, host, port, blob)
      if (verdict.kind !== 'unknown') return { verdict }
      if (checking !== 'accept-new') {
        const authority = certAuthorityLineNumber(authorities, host, port)
        return { verdict: authority === undefined ? verdict : { ...verdict, authority } }
      }
      // The host is kept as an exact name and not as a pattern, because it could contain a `*`.
      const hostName = knownHostsName(host, port)
      const key = Buffer.from(blob)
      entries.push({ revoked: false, matches: (name) => name === hostName, type: keyTypeOf(key), blob: key })
      return {
        verdict: { kind: 'known' },
        accepted: () => onAccepted(knownHostsLine(host, port, blob), fingerprintOf(blob), host),
      }
    },
  }
}

/**
 * Wraps a policy so that all connections to one host must present the same key as the first. A name may lead
 * to several machines, and known_hosts may list the keys of all of them.
 */
export const pinFirstHostKey = (policy: HostKeyPolicy): HostKeyPolicy => {
  let first: Buffer | undefined
  return {
    algorithms: policy.algorithms,
    check: (host, port, blob) => {
      if (first && !first.equals(blob)) return { verdict: { kind: 'not-the-first', first: keyIdOf(first) } }
      const checked = policy.check(host, port, blob)
      if (checked.verdict.kind === 'known') first = Buffer.from(blob)
      return checked
    },
  }
}

type HostKeyProblem = Extract<ConnectProblem, { kind: 'host-key' }>

export const explainHostKey = (problem: HostKeyProblem, target: SshTarget): { why: string; next: string } => {
  const { verdict, key, line } = problem
  switch (verdict.kind) {
    case 'mismatch':
      return explainMismatch(verdict.expected, key, target)
    case 'not-the-first':
      return {
        why: `it presented the ${formatKey(key)}, and the ${formatKey(verdict.first)} earlier in this run`,
        next: 'find out on its own console why its key has changed, and whether this address leads to several machines',
      }
    case 'revoked':
      return {
        why: `it presented the ${formatKey(key)}, which ssh-known-hosts marks as @revoked`,
        next: 'do not connect to it before you know who runs this host; give it a new host key',
      }
    case 'known':
    case 'unknown':
      return {
        why:
          verdict.kind === 'unknown' && verdict.authority !== undefined
            ? `ssh-known-hosts has only a certificate authority for it (line ${verdict.authority}), and host certificates are not ` +
              `supported; it presented the ${formatKey(key)}`
            : `the host is not in ssh-known-hosts; it presented the ${formatKey(key)}`,
        next:
          `compare that fingerprint with "${fingerprintCommand(key)}" on the ` +
          `host's own console and, if it is the same, add this line to ssh-known-hosts: ${line}`,
      }
  }
}

const explainMismatch = (expected: readonly KeyId[], key: KeyId, target: SshTarget) => {
  const listed = expected.map(formatKey).join(' and the ')
  const name = knownHostsName(target.host, target.port)
  if (!expected.some(({ type }) => type === key.type)) {
    return {
      why: `it presented the ${formatKey(key)}, while ssh-known-hosts lists only the ${listed} for it`,
      next: `find out why the host no longer presents the listed key before you trust the other one, then update the lines of ${name}`,
    }
  }
  return {
    why:
      `DANGER: its host key has changed: it presented the ${formatKey(key)}, while ssh-known-hosts lists the ${listed}; ` +
      `the host was reinstalled, or someone is intercepting the connection`,
    next:
      `run "${fingerprintCommand(key)}" on the host's own console; only if that prints the new fingerprint, ` +
      `replace the lines of ${name} in ssh-known-hosts`,
  }
}

const fingerprintCommand = ({ type }: KeyId): string =>
  shell`ssh-keygen -lf /etc/ssh/ssh_host_${keyFileType(type)}_key.pub`

const formatKey = ({ type, fingerprint }: KeyId): string => `${type} key ${fingerprint}`

/** Returns the key type as it appears in the file name /etc/ssh/ssh_host_TYPE_key.pub. */
const keyFileType = (type: string): string =>
  type === 'ssh-rsa' ? 'rsa' : type.startsWith('ecdsa-') ? 'ecdsa' : 'ed25519'
