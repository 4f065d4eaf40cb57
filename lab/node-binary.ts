import { join } from 'node:path'

/** Returns the path of a Node binary that `script/lib/install-node` installs on Linux x64. */
export const nodeBinary = (major: number): string =>
  join(import.meta.dirname, `node-versions/node_modules/node${major}/bin/node`)

const chosenNode = (choice: string): string => {
  if (choice.includes('/')) return choice
  return choice !== '' && process.arch === 'x64' ? nodeBinary(Number(choice)) : process.execPath
}

/**
 * The Node binary that runs the bundle. `E2E_NODE` is a major version or a path, and vitest.config.ts defaults
 * it to 20. Without it, as in the demo and the benchmark, the bundle runs on this process's Node.
 */
export const NODE = chosenNode(process.env['E2E_NODE'] ?? '')
