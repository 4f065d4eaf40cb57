import type { Source } from '../inputs/source.js'
import { cleanSshCertificate } from '../inputs/ssh.js'
import { expandTilde } from '../inputs/tilde.js'
import type { FoundKeys } from './find-keys.js'
import { identityFinder, type KeyFinder } from './identities.js'
import { DEFAULT_KEY_FILES } from './ssh-config.js'

/** Finds OpenSSH's default key files for a run that has no cluster file, no key input and no agent. */
export const findDefaultKeys = async (
  source: Source,
  around: Omit<KeyFinder, 'passphrase'>,
): Promise<FoundKeys> => {
  const { read, given } = source
  const { env } = around
  const nothing = { source, keyring: undefined, line: '', caKeyLack: undefined }
  // An empty --ssh-private-key is usually an unset variable, and must not select another key.
  const hasKeyInput = given.includes('ssh-private-key') || source.empty.includes('ssh-private-key')
  if (read('hosts') === '' || hasKeyInput || env['SSH_AUTH_SOCK']) return nothing
  const { places, current } = await identityFinder({ ...around, passphrase: read('ssh-passphrase') })({
    named: [],
    usual: DEFAULT_KEY_FILES.map((path) => expandTilde(path, env)),
    agentSocket: undefined,
    filesOnly: false,
    certificates: [cleanSshCertificate(read('ssh-certificate'))],
  })
  if (places.length === 0) return nothing
  return { ...nothing, keyring: current, line: `Using SSH keys from ${places.join(', ')}.` }
}
