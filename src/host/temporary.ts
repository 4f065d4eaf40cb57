/** Deletes the temporary files, directories and units that a power loss or a dead run has left. */
import { runScript } from './run-script.js'
import { memberStateDir, HOST_DIRS } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** The parent of the state directories, which has the markers of sh/lib/marked-directory.sh. */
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
  const { layout } = site
  const label = 'delete the temporary files of an earlier run'
  const { binDir, caDir, dataDir, walDir } = layout
  const args = [
    memberStateDir(layout, roots),
    binDir,
    caDir,
    snapshotDir,
    locks,
    roots.unitDir,
    dataDir,
    walDir,
  ]
  await runScript(site, { label, script: sh['remove-temporary'], args, timeoutMs: 90_000 })
}
