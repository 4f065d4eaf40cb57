// The post step bundles this file, so it imports nothing of the other inputs.
import { homedir } from 'node:os'

/**
 * Replaces a leading `~` with the user's home directory. YAML never expands it, and a shell does not after
 * `=` or `@`.
 */
export const expandTilde = (
  path: string,
  env: { readonly HOME?: string | undefined } = process.env,
): string => path.replace(/^~(?=\/|$)/, () => env.HOME || homedir())
