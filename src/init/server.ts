/** Detects the server that runs the workflows (GitHub, Gitea or Forgejo), and its workflow directory. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { InitRequest } from './types.js'
import type { Remotes } from './repository.js'

const GITHUB_DIRECTORY = '.github/workflows'

/** Git does not store an empty directory, so the server would not see it. */
const hasFiles = (directory: string): boolean => {
  try {
    return readdirSync(directory).length > 0
  } catch {
    return false
  }
}

/** Forgejo and Gitea read only the first of these that exists, and .github/workflows if none does. */
const giteaDirectory = (root: string): string | undefined =>
  ['.forgejo/workflows', '.gitea/workflows'].find((directory) => hasFiles(join(root, directory)))

/** `host` is where the Git remotes are. One that is not github.com is assumed to be GitHub Enterprise. */
export const detectServer = (root: string, actionRef: string, { host }: Remotes): InitRequest['server'] => {
  // GitHub does not accept a URL in a step's `uses:`.
  if (actionRef.includes('://') || (host !== 'github.com' && giteaDirectory(root))) return 'gitea'
  return host === 'other' ? 'enterprise' : 'github.com'
}

/** Returns the directory whose workflows the server runs, relative to the repository's root. */
export const workflowDirectory = ({ root, server }: Pick<InitRequest, 'root' | 'server'>): string =>
  (server === 'gitea' ? giteaDirectory(root) : undefined) ?? GITHUB_DIRECTORY
