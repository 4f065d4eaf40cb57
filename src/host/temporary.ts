/** Deletes what a loss of power or a dead run has left of temporary files and folders. */
import { runScript } from './refusal.js'
import { rollStateDir, ROOTS } from './roll.js'
import sh from './sh.json'
import type { Site } from './site.js'

/**
 * Deletes the temporary files and folders that a dead run or a power loss has left on a host, except those in
 * use (sh/lib/temporary.sh lists them). Needs the service's lock. Throws Failure.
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
