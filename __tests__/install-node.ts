import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'

/** Installs the Node on which tests run the bundle, unless it is installed already. */
export const setup = (): void => {
  execFileSync(resolve(import.meta.dirname, '../script/lib/install-node'), { stdio: 'inherit' })
}
