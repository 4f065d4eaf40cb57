import { errorChain } from '../failure.js'
import type { HostKeyVerdict } from './known-hosts.js'
import type { OpenFailure } from './port.js'
import type { SshCertificate, KeyName } from './wire.js'

/** Every way in which a connection can fail, as data. connect-failure.ts has the messages. */
export type ConnectTrouble =
  /** The operating system's answer to a connection attempt, e.g. `ECONNREFUSED`, `ENOTFOUND`. */
  | { readonly kind: 'socket'; readonly code: string; readonly message: string }
  /** The last jump host could not reach the host. */
  | { readonly kind: 'forward'; readonly failure: OpenFailure; readonly hop: string }
  /** The proxy command failed. `how` describes its end, and `said` is its stderr. */
  | { readonly kind: 'proxy'; readonly how: string; readonly said: string }
  | { readonly kind: 'timeout'; readonly stage: Stage; readonly afterMs: number; readonly banner?: string }
  | {
      readonly kind: 'host-key'
      readonly verdict: HostKeyVerdict
      readonly key: KeyName
      readonly line: string
    }
  /** The login was rejected. `said` is the server's banner, which may be empty. */
  | {
      readonly kind: 'login'
      readonly attempt: LoginAttempt
      readonly ending: LoginEnding
      readonly said: string
    }
  | { readonly kind: 'agent'; readonly message: string }
  | {
      readonly kind: 'algorithms'
      readonly message: string
      /** The names of the key exchanges that the server allows. */
      readonly exchanges: readonly string[]
      /** True if the runner could not offer ChaCha20 (see `loadCiphers`). */
      readonly lacksChaCha?: boolean
    }
  /** The other side hung up or does not speak SSH. `said` is any text it sent instead of its version. */
  | { readonly kind: 'closed'; readonly stage: Stage; readonly message: string; readonly said: string }

/** The step that a connection had reached. */
export type Stage = 'tcp' | 'handshake' | 'login'

/** The end of a rejected login: no method was left, the server hung up, or too many keys were wrong. */
export type LoginEnding = 'refused' | 'closed' | 'too-many'

/** A record of the credentials that a login tried. */
export interface LoginAttempt {
  readonly user: string
  /** The methods that the server accepts: `publickey`, `password`, ... */
  readonly offered: readonly string[]
  /** `nothing`: neither a key nor an agent was there. */
  readonly source: 'key' | 'agent' | 'keyring' | 'nothing'
  /** The keyring's own words on its keys for this host. */
  readonly account?: string
  readonly keys: readonly KeyName[]
  /** Certificates that were shown before these keys. */
  readonly certificates: readonly SshCertificate[]
  /** The given certificate, if the agent does not have its key. */
  readonly keyless?: SshCertificate | undefined
  /** True if the key was accepted, but the server also requires a method in `offered`. */
  readonly partial: boolean
  /** True if the server has no Ed25519 host key, which suggests that it forbids that type. */
  readonly lacksEd25519?: boolean
}

/** An error that carries a ConnectTrouble to the code that writes its message. */
export class TroubleError extends Error {
  constructor(
    readonly trouble: ConnectTrouble,
    message: string = trouble.kind,
  ) {
    super(message)
    this.name = 'TroubleError'
  }
}

/** Returns the connection problems among the causes of a failure. */
export const troublesIn = (error: unknown): readonly ConnectTrouble[] =>
  errorChain(error).flatMap((cause) => (cause instanceof TroubleError ? [cause.trouble] : []))

/** Checks whether a server asked for a key, and the run had neither a key nor an agent. */
export const isLoginKeyMissing = (error: unknown): boolean =>
  troublesIn(error).some(
    (trouble) =>
      trouble.kind === 'login' &&
      trouble.attempt.source !== 'agent' &&
      trouble.attempt.keys.length === 0 &&
      trouble.attempt.offered.includes('publickey'),
  )
