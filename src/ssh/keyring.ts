/** The keys on a user's own machine, which may differ from host to host. */
import type { SshTarget } from '../cluster/member.js'
import type { UsableKey } from './private-key.js'
import type { SshCertificate } from './wire.js'

/** A key or a certificate to offer to a host, and the function that signs with it. */
export interface Identity {
  /** The public key in SSH's wire format. */
  readonly publicKey: Buffer
  /** The certificate that is offered in place of the key. */
  readonly certificate?: SshCertificate | undefined
  /** Rejects with KeyLocked if the key needs its passphrase first. */
  readonly sign: (data: Buffer) => Promise<Buffer>
}

/** The identities that are available for logging in to one host. */
export interface LoginKeys {
  /** In the order in which they are offered. */
  readonly identities: readonly Identity[]
  /** A key that is so likely to be right that it is tried alone first, which saves two round trips. */
  readonly preferredKey?: UsableKey | undefined
  /** A clause for a refused login: which keys were offered, and which others could not be used. */
  readonly keySummary: string
}

/** Returns the identities for a login, or undefined if the key from the inputs applies to it. */
export type Keyring = (target: SshTarget) => LoginKeys | undefined

/**
 * Signals that a host would accept a key that is still encrypted. The connection is abandoned, because typing
 * the passphrase may take longer than the host waits. After `unlock`, the keyring has the decrypted key or no
 * longer offers it.
 */
export class KeyLocked extends Error {
  constructor(readonly unlock: () => Promise<void>) {
    super('the key is encrypted')
  }
}
