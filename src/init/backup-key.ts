/**
 * The age key for the backups that leave the hosts. Whoever can read a repository can download its artifacts,
 * so GitHub gets only the public key. The private key is needed only for a restore, and stays in `keys-dir`.
 */
import { join } from 'node:path'
import { Failure, errorSentence } from '../failure.js'
import { ageIdentitiesIn } from '../inputs/restore.js'
import { readTextFile } from '../inputs/source.js'
import { askQuestion, type Dialog } from './dialog.js'
import { isTaken } from './files.js'
import { KEY_FILE_NAMES } from './key-records.js'
import type { InitRequest } from './types.js'

const PROPOSAL = `The backup workflow can keep an encrypted copy of each snapshot as an artifact.
Anyone who can read the repository can download it, but only you get the key.`

/**
 * Asks whether backups are uploaded, unless `snapshot-encrypt-to` is set or the server has no artifacts.
 * Returns the request with the public key in that input, and with the private key if it is new.
 */
export const withBackupKey = async (
  request: InitRequest,
  { dialog, maskSecret }: { readonly dialog: Dialog; readonly maskSecret: (secret: string) => void },
): Promise<InitRequest> => {
  const { ci, server, givenInputs, inherited, keysDir } = request
  const isDecided = 'snapshot-encrypt-to' in { ...inherited, ...givenInputs }
  if (ci === 'none' || server !== 'github.com' || isDecided || !(await wantsUpload(dialog))) return request
  const path = join(keysDir, KEY_FILE_NAMES['snapshot-identity'])
  const { generateX25519Identity, identityToRecipient } = await import('age-encryption')
  const encryptingTo = (recipient: string) => ({ ...givenInputs, 'snapshot-encrypt-to': recipient })
  // Earlier backups may depend on a key that is already there.
  if (isTaken(path))
    return { ...request, givenInputs: encryptingTo(await recipientOfFile(path, identityToRecipient)) }
  // Every release of the age CLI can decrypt with this kind of key.
  const identity = await generateX25519Identity()
  maskSecret(identity)
  const recipient = await identityToRecipient(identity)
  return {
    ...request,
    givenInputs: encryptingTo(recipient),
    backupKey: `# public key: ${recipient}\n${identity}`,
  }
}

const wantsUpload = async (dialog: Dialog): Promise<boolean> => {
  if (dialog.prompt) dialog.print(PROPOSAL)
  const answer = await askQuestion(dialog, {
    text: 'Upload encrypted backups',
    suggested: 'yes',
    check: (text) => {
      if (!/^(?:y|yes|n|no)$/i.test(text)) throw new Failure({ what: 'answer yes or no' })
    },
  })
  return /^y/i.test(answer)
}

const recipientOfFile = async (path: string, derive: (identity: string) => Promise<string>) => {
  const fail = (why: string): Failure =>
    new Failure({ what: `cannot use ${path}`, why, next: 'choose another directory (--keys-dir)' })
  let text: string
  try {
    text = readTextFile(path)
  } catch (error) {
    throw fail(errorSentence(error))
  }
  // The library's error may quote the key.
  const recipient = await derive(ageIdentitiesIn(text)[0] ?? '').catch(() => undefined)
  if (recipient === undefined) throw fail('it has no valid age identity')
  return recipient
}
