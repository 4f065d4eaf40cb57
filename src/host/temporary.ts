/** Deletes the temporary files and directories that a power loss or a dead run has left. */
import { runScript } from './refusal.js'
import { rollStateDir, ROOTS } from './roll.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/**
 * Keeps the files and directories that are in use (sh/lib/temporary.sh lists them). The caller must hold the
 * service's lock. Throws Failure.
 */
export const removeTemporary = async (
  site: Site,
  snapshotDir: string,
  { roots = ROOTS, locks = '/run/etcd-deploy' } = {},
): Promise<void> => {
  const { layout } = site
  const label = 'delete the temporary files of an earlier run'
  const args = [rollStateDir(layout, roots), layout.binDir, layout.caDir, snapshotDir, locks]
  await runScript(site, { label, script: sh['remove-temporary'], args, timeoutMs: 90_000 })
}
