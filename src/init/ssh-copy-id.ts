import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'

interface KeyCopy {
  readonly target: SshTarget
  readonly publicKey: string
  readonly knownHosts: string | undefined
  /** The user's own keys, with which the command logs in. */
  readonly identityFiles: readonly string[]
  readonly jumps: readonly string[]
  readonly proxyCommand: string | undefined
}

/** ssh expands `%` in the value of an option, and splits it at blanks outside quotes. */
const sshOptionPath = (path: string): string => {
  const escaped = path.replaceAll('%', '%%').replace(/["\\]/g, '\\$&')
  return /[\s']/.test(path) ? `"${escaped}"` : escaped
}

/** Returns the command that authorizes a public key on a host. */
export const sshCopyId = (copy: KeyCopy): string => {
  const { target, publicKey, knownHosts, identityFiles, jumps, proxyCommand } = copy
  const options = [
    knownHosts && `UserKnownHostsFile=${sshOptionPath(knownHosts)}`,
    ...identityFiles.map((path) => `IdentityFile=${sshOptionPath(path)}`),
    target.port !== 22 && `Port=${target.port}`,
    jumps.length > 0 ? `ProxyJump=${jumps.join(',')}` : proxyCommand && `ProxyCommand=${proxyCommand}`,
  ].flatMap((option) => (option ? ['-o', option] : []))
  // Without -f, ssh-copy-id mistakes a login with the user's own key for the new key, and skips the host.
  return shell`ssh-copy-id ${['-f', '-i', publicKey, ...options, `${target.user}@${target.host}`]}`
}
