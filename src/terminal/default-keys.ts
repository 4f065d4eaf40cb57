import { DEFAULT_KEY_FILES } from '../init/key-records.js'
import type { Source } from '../inputs/source.js'
import { cleanSshCertificate } from '../inputs/ssh.js'
import { expandTilde } from '../inputs/tilde.js'
import type { FoundKeys } from './find-keys.js'
import { makeIdentityFinder, type KeyFinderOptions } from './identities.js'

/** Finds OpenSSH's default key files for a run that has no cluster file, no key input and no agent. */
export const findDefaultKeys = async (
  source: Source,
  context: Omit<KeyFinderOptions, 'passphrase'>,
): Promise<FoundKeys> => {
  const { read, setByInvocation } = source
  const { env } = context
  const noKeys = { source, keyring: undefined, logLine: '', missingCaKeyHint: undefined }
  // An empty --ssh-private-key is usually an unset variable, and must not select another key.
  const hasKeyInput = setByInvocation.includes('ssh-private-key') || source.empty.includes('ssh-private-key')
  if (read('hosts') === '' || hasKeyInput || env['SSH_AUTH_SOCK']) return noKeys
  const findIdentities = makeIdentityFinder({ ...context, passphrase: read('ssh-passphrase') })
  const { locations, keysToOffer } = await findIdentities({
    configuredFiles: [],
    defaultFiles: DEFAULT_KEY_FILES.map((path) => expandTilde(path, env)),
    agentSocket: undefined,
    identitiesOnly: false,
    certificate: cleanSshCertificate(read('ssh-certificate')),
    certificateFiles: [],
  })
  if (locations.length === 0) return noKeys
  return { ...noKeys, keyring: keysToOffer, logLine: `Using SSH keys from ${locations.join(', ')}.` }
}
