/** Deletes the temporary files, directories and units that a power loss or a dead run has left. */
import { runScript } from './run-script.js'
import { memberStateDir, HOST_DIRS } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** Holds a symlink to each directory with large temporary files, so that later runs can find leftovers. */
export const MARKER_DIR = '/var/lib'

/**
 * Spares the files and directories that are in use (sh/lib/temporary.sh lists them). The caller must hold the
 * service's lock. Throws Failure.
 */
export const removeTemporaryFiles = async (
  site: Site,
  snapshotDir: string,
  { roots = HOST_DIRS, locks = '/run/etcd-deploy' } = {},
): Promise<void> => {
  const label = 'delete the temporary files of an earlier run'
  const { binDir, caDir, dataDir, walDir } = site.layout
  const stateDir = memberStateDir(site.layout, roots)
  const args = [stateDir, binDir, caDir, snapshotDir, locks, roots.unitDir, dataDir, walDir]
  await runScript(site, { label, script: sh['remove-temporary'], args, timeoutMs: 90_000 })
}
