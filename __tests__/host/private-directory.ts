import { mkdtempSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

/**
 * Creates a directory that no other user can replace, because host scripts refuse to work below a
 * world-writable one such as /tmp. Its parents belong to root or to the user who runs the tests.
 */
export const privateDirectory = (prefix: string): string =>
  mkdtempSync(join(process.getuid?.() === 0 ? '/var/lib' : homedir(), `.etcd-deploy-test-${prefix}`))
