import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export type SshKeyKind = 'ed25519' | 'ecdsa' | 'rsa'

export interface SignedKey {
  readonly privateKey: string
  readonly publicKey: string
  /** Text of the `*-cert.pub` file. */
  readonly certificate: string
}

/** An SSH certificate authority that uses the real ssh-keygen. */
export interface SshAuthority {
  /** The line for the TrustedUserCAKeys file. */
  readonly publicKey: string
  /**
   * `more` holds arguments for `ssh-keygen -s`. The default is a user certificate for root that never
   * expires.
   */
  sign(kind: SshKeyKind, more?: readonly string[]): SignedKey
}

const keygen = (...args: readonly string[]): string =>
  execFileSync('ssh-keygen', ['-q', ...args], { encoding: 'utf8' })

export const sshAuthority = (): SshAuthority => {
  const inside = <T>(work: (at: (name: string) => string) => T): T => {
    const dir = mkdtempSync(join(tmpdir(), 'etcd-deploy-ssh-ca-'))
    try {
      return work((name) => join(dir, name))
    } finally {
      rmSync(dir, { recursive: true })
    }
  }
  const made = (at: string, kind: SshKeyKind): void =>
    void keygen('-t', kind, '-N', '', '-C', 'test', '-f', at)
  const ca = inside((at) => {
    made(at('ca'), 'ed25519')
    return { key: readFileSync(at('ca')), publicKey: readFileSync(at('ca.pub'), 'utf8').trim() }
  })
  return {
    publicKey: ca.publicKey,
    sign: (kind, more = ['-n', 'root']) =>
      inside((at) => {
        writeFileSync(at('ca'), ca.key, { mode: 0o600 })
        made(at('id'), kind)
        keygen('-s', at('ca'), '-I', 'a test', ...more, at('id.pub'))
        const read = (name: string): string => readFileSync(at(name), 'utf8')
        return {
          privateKey: read('id'),
          publicKey: read('id.pub').trim(),
          certificate: read('id-cert.pub').trim(),
        }
      }),
  }
}
