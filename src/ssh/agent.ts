/** Logs in with keys and certificates from an ssh-agent or from memory. */

import { connect } from 'node:net'
import type { ParsedKey, BaseAgent, Client } from 'ssh2'
import type { LoginKeys, Identity, Keyring } from './keyring.js'
import { keyParser, protocolUtils, ssh2 } from './library.js'
import type { UsableKey } from './private-key.js'
import {
  fieldReader,
  keyTypeOf,
  type SshCertificate,
  parseSshCertificate,
  whySshCertificateUnusable,
  encodeSshString,
} from './wire.js'

/** The time limit for listing keys. An agent may prompt its user before it signs, but not for this. */
const LIST_TIMEOUT_MS = 5000

/** draft-ietf-sshm-ssh-agent: SSH_AGENTC_REQUEST_IDENTITIES and its answer. */
const REQUEST_IDENTITIES = Buffer.from([0, 0, 0, 1, 11])
const IDENTITIES_ANSWER = 12

/**
 * Lists the public keys and certificates of an ssh-agent in SSH's wire format, because ssh2's own client
 * skips certificates. Rejects with an Error if the agent is unreachable, refuses, or is silent for 5 s.
 */
export const agentIdentities = (socketPath: string): Promise<readonly Buffer[]> =>
  new Promise((resolve, reject) => {
    let answer = Buffer.alloc(0)
    const socket = connect(socketPath, () => socket.write(REQUEST_IDENTITIES))
    socket.setTimeout(LIST_TIMEOUT_MS, () => socket.destroy(new Error('no answer')))
    socket.on('error', reject)
    socket.on('close', () => reject(new Error('it closed the connection')))
    socket.on('data', (piece) => {
      answer = Buffer.concat([answer, piece])
      if (answer.length < 4 || answer.length < 4 + answer.readUInt32BE()) return
      socket.destroy()
      const [kind, keyList] = [answer[4], answer.subarray(9, 4 + answer.readUInt32BE())]
      if (kind !== IDENTITIES_ANSWER) return reject(new Error('it refuses to list its keys'))
      try {
        // Each key is followed by its comment.
        resolve(
          fieldReader(keyList)
            .rest()
            .filter((_, index) => index % 2 === 0),
        )
      } catch {
        reject(new Error('its list of keys is malformed'))
      }
    })
  })

/**
 * Parses a public key for ssh2, but makes it report the given `type` and `blob` (its bytes in SSH's wire
 * format), so that it can stand for a certificate. Throws if ssh2 cannot parse the key.
 */
export const keyWithOverrides = (key: Buffer, { type = keyTypeOf(key), blob = key }): ParsedKey => {
  const parsed = keyParser().parseKey(`${keyTypeOf(key)} ${key.toString('base64')}`)
  if (parsed instanceof Error) throw parsed
  return Object.create(parsed, { type: { value: type }, getPublicSSH: { value: () => blob } }) as ParsedKey
}

/** Asks the agent to sign with `key`. `blob` identifies it there: the key itself, or a certificate for it. */
export const signByAgent = (socketPath: string, key: Buffer, blob: Buffer, data: Buffer): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const done = (error?: Error | null, signature?: Buffer | string): void =>
      signature === undefined
        ? reject(error ?? new Error('it did not sign'))
        : resolve(Buffer.from(signature))
    ssh2().createAgent(socketPath).sign(keyWithOverrides(key, { blob }), data, { hash: 'sha512' }, done)
  })

/**
 * The means to log in: the key if there is one, otherwise the agent, otherwise nothing. Certificates are
 * offered first, as OpenSSH does.
 */
export interface Credentials {
  readonly key?: UsableKey | undefined
  /** A certificate for that key, or for one in the agent. */
  readonly certificate?: SshCertificate | undefined
  /** Path of an ssh-agent's socket. */
  readonly agentSocket?: string | undefined
  /** Takes precedence over the fields above, for the hosts that it has identities for. */
  readonly keyring?: Keyring | undefined
  /** The keyring's identities for the host of this connection. */
  readonly loginKeys?: LoginKeys
}

/** A certificate, and the function that signs with its key. */
export interface CertifiedKey extends Identity {
  readonly certificate: SshCertificate
}

/**
 * Returns the certificates to log in with, each with a function that signs with its key. A given certificate
 * is returned if a private key is given or the agent has its key. With neither certificate nor private key,
 * returns all valid ones in the agent. Rejects with an Error if the agent does not answer.
 */
export const certifiedKeys = async ({
  key,
  certificate,
  agentSocket,
}: Credentials): Promise<readonly CertifiedKey[]> => {
  if (key)
    return certificate
      ? [{ publicKey: certificate.key, certificate, sign: (data) => signWithKey(key.key, data) }]
      : []
  if (agentSocket === undefined) return []
  const identities = await agentIdentities(agentSocket)
  const now = new Date()
  const agentCertificates = identities.flatMap((blob) => parseSshCertificate(blob) ?? [])
  const candidates = certificate
    ? [certificate]
    : agentCertificates.filter((one) => whySshCertificateUnusable(one, now) === undefined)
  return candidates.flatMap((candidate) => {
    const blob = [candidate.blob, candidate.key].find((bytes) =>
      identities.some((identity) => identity.equals(bytes)),
    )
    return blob
      ? [
          {
            publicKey: candidate.key,
            certificate: candidate,
            sign: (data) => signByAgent(agentSocket, candidate.key, blob, data),
          },
        ]
      : []
  })
}

/** Signs with a key in memory, with SHA-512 if it is an RSA key. */
export const signWithKey = (key: ParsedKey, data: Buffer): Promise<Buffer> => {
  const signature = key.sign(data, key.type === 'ssh-rsa' ? 'sha512' : undefined) as Buffer | Error
  return signature instanceof Error ? Promise.reject(signature) : Promise.resolve(signature)
}

/** Returns the name of the algorithm that a key signs with (RFC 8332). */
const signatureAlgorithm = (key: Buffer): string =>
  keyTypeOf(key) === 'ssh-rsa' ? 'rsa-sha2-512' : keyTypeOf(key)

/** Returns an identity as ssh2 offers it. A certificate has its own algorithm name (PROTOCOL.certkeys). */
const offeredKey = ({ publicKey, certificate }: Identity): ParsedKey =>
  keyWithOverrides(publicKey, {
    type: `${signatureAlgorithm(publicKey)}${certificate ? '-cert-v01@openssh.com' : ''}`,
    blob: certificate?.blob ?? publicKey,
  })

/**
 * Creates an agent through which ssh2 logs in with identities, also with certificates, which its public API
 * cannot do. ssh2 offers a certificate like any key of an agent, but would label the signature with the
 * certificate's algorithm, which no server accepts. So this agent sends the signed request itself.
 */
export const identityAgent = (
  find: () => Promise<readonly Identity[]>,
  client: () => Client | null,
): BaseAgent => {
  let identities: readonly Identity[] = []
  const getIdentities = (done: (error?: Error | null, keys?: ParsedKey[]) => void): void => {
    find().then(
      (found) => {
        identities = found
        done(null, found.map(offeredKey))
      },
      (error: Error) => done(error),
    )
  }
  const sign = (offered: ParsedKey, data: Buffer, _: unknown, done: (error: Error) => void): void => {
    const identity = identities.find(({ publicKey, certificate }) =>
      (certificate?.blob ?? publicKey).equals(offered.getPublicSSH()),
    )
    const sshClient = client()
    if (!identity || !sshClient) return done(new Error('there is no such key'))
    identity
      .sign(data)
      .then((signature) => sendSignedLoginRequest(sshClient, identity.publicKey, data, signature), done)
  }
  return Object.assign(new (ssh2().BaseAgent as unknown as new () => BaseAgent)(), { getIdentities, sign })
}

/** The private fields through which ssh2's `authPK` sends a signature (lib/protocol/Protocol.js). */
interface Ssh2Internals {
  readonly _protocol: {
    readonly _packetRW: {
      readonly write: {
        readonly allocStart: number
        alloc(length: number): Buffer
        finalize(packet: Buffer): Buffer
      }
    }
    readonly _authsQueue: string[]
  }
}

/** Sends the login request: the signed data without the session ID, then the signature (RFC 4252, 7). */
const sendSignedLoginRequest = (client: Client, key: Buffer, data: Buffer, signature: Buffer): void => {
  const { _protocol: protocol } = client as unknown as Ssh2Internals
  const { write } = protocol._packetRW
  const converted = protocolUtils().convertSignature(signature, keyTypeOf(key)) || signature
  const request = Buffer.concat([
    data.subarray(4 + fieldReader(data).string().length),
    encodeSshString(Buffer.concat([encodeSshString(signatureAlgorithm(key)), encodeSshString(converted)])),
  ])
  const packet = write.alloc(request.length)
  packet.set(request, write.allocStart)
  protocol._authsQueue.push('publickey')
  protocolUtils().sendPacket(protocol, write.finalize(packet))
}
