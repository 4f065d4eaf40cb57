import { generateKeyPairSync } from 'node:crypto'
import { fromPkcs8 } from './private-key.js'
import { encodeSshString } from './wire.js'

const TYPE = 'ssh-ed25519'

/** Creates an Ed25519 key without a passphrase, as the texts of the two files that ssh-keygen writes. */
export const createSshKey = (
  comment: string,
): { readonly privateKey: string; readonly publicKey: string } => {
  const pair = generateKeyPairSync('ed25519', {
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'der' },
  })
  const privateKey = fromPkcs8(pair.privateKey, '')
  if (privateKey === undefined) throw new Error('unreachable: every Ed25519 key has an OpenSSH form')
  // The raw key is the last 32 octets of its SubjectPublicKeyInfo (RFC 8410).
  const blob = Buffer.concat([encodeSshString(TYPE), encodeSshString(pair.publicKey.subarray(-32))])
  return {
    privateKey: `${privateKey.trimEnd()}\n`,
    publicKey: `${TYPE} ${blob.toString('base64')} ${comment}\n`,
  }
}
