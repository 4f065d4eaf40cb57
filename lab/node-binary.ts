import { join } from 'node:path'

/** Returns the path of a Node binary that `script/setup full` installs on Linux x64. */
export const nodeBinary = (major: 20 | 24 | 26): string =>
  join(import.meta.dirname, `node-versions/node_modules/node${major}/bin/node`)
