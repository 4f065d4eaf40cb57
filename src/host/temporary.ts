/** Deletes what a loss of power or a dead run has left of temporary files and folders. */
import { runScript } from './refusal.js'
import { rollStateDir, ROOTS } from './roll.js'
import sh from './sh.json'
import type { Site } from './site.js'

/** Deletes those of sh/lib/temporary.sh that are not in use. Needs the service's lock. Throws Failure. */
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
