import { errorChain } from '../failure.js'
import type { HostKeyVerdict } from './known-hosts.js'
import type { OpenFailure } from './host-session.js'
import type { SshCertificate, KeyId } from './wire.js'

/** Every way in which a connection can fail, as data. connect-failure.ts has the messages. */
export type ConnectProblem =
  /** The operating system's answer to a connection attempt, e.g. `ECONNREFUSED`, `ENOTFOUND`. */
  | { readonly kind: 'socket'; readonly code: string; readonly message: string }
  /** The last jump host could not reach the host. */
  | { readonly kind: 'forward'; readonly failure: OpenFailure; readonly hop: string }
  /** The proxy command failed. `reason` describes how it ended. */
  | { readonly kind: 'proxy'; readonly reason: string; readonly stderr: string }
  | {
      readonly kind: 'timeout'
      readonly stage: ConnectStage
      readonly afterMs: number
      readonly banner?: string
    }
  | {
      readonly kind: 'host-key'
      readonly verdict: HostKeyVerdict
      readonly key: KeyId
      readonly line: string
    }
  /** The login was rejected. The server's banner may be empty. */
  | {
      readonly kind: 'login'
      readonly attempt: LoginAttempt
      readonly ending: LoginEnding
      readonly banner: string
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
  /** The other side hung up or does not speak SSH. `preamble` is any text it sent instead of its version. */
  | {
      readonly kind: 'closed'
      readonly stage: ConnectStage
      readonly message: string
      readonly preamble: string
    }

/** The step that a connection had reached. */
export type ConnectStage = 'tcp' | 'handshake' | 'login'

/** The end of a rejected login: no method was left, the server hung up, or too many keys were wrong. */
export type LoginEnding = 'refused' | 'closed' | 'too-many'

/** A record of the credentials that a login tried. */
export interface LoginAttempt {
  readonly user: string
  /** The methods that the server accepts: `publickey`, `password`, ... */
  readonly serverAuthMethods: readonly string[]
  /** `nothing` means that there was neither a key nor an agent. */
  readonly source: 'key' | 'agent' | 'keyring' | 'nothing'
  /** The keyring's description of its keys for this host. */
  readonly keySummary?: string
  readonly keys: readonly KeyId[]
  /** The certificates that were offered before these keys. */
  readonly certificates: readonly SshCertificate[]
  /** The given certificate, if the agent does not have its key. */
  readonly certificateWithoutKey?: SshCertificate | undefined
  /** True if the key was accepted, but the server also requires one of `serverAuthMethods`. */
  readonly partial: boolean
  /** True if the server has no Ed25519 host key, which suggests that it forbids that type. */
  readonly lacksEd25519?: boolean
}

/** An error that carries a ConnectProblem to the code that writes its message. */
export class ConnectError extends Error {
  constructor(
    readonly problem: ConnectProblem,
    message: string = problem.kind,
  ) {
    super(message)
    this.name = 'ConnectError'
  }
}

/** Returns the connection problems among the causes of a failure. */
export const connectProblems = (error: unknown): readonly ConnectProblem[] =>
  errorChain(error).flatMap((cause) => (cause instanceof ConnectError ? [cause.problem] : []))

/** Checks whether a server asked for a key, and the run had neither a key nor an agent. */
export const isLoginKeyMissing = (error: unknown): boolean =>
  connectProblems(error).some(
    (problem) =>
      problem.kind === 'login' &&
      problem.attempt.source !== 'agent' &&
      problem.attempt.keys.length === 0 &&
      problem.attempt.serverAuthMethods.includes('publickey'),
  )
