/** Deletes what a loss of power or a dead run has left of temporary files and folders. */
import type { Layout } from '../cluster/desired.js'
import type { HostSession } from '../ssh/port.js'
import { mustSucceed } from './refusal.js'
import { rollStateDir, ROOTS } from './roll.js'
import sh from './sh.json'

/** Deletes those of sh/lib/temporary.sh that are not in use. Needs the service's lock. Throws Failure. */
export const removeTemporary = async (
  session: HostSession,
  { layout, snapshotDir }: { readonly layout: Layout; readonly snapshotDir: string },
  { roots = ROOTS, locks = '/run/etcd-deploy' } = {},
): Promise<void> => {
  const label = 'delete the temporary files of an earlier run'
  const args = [rollStateDir(layout, roots), layout.binDir, layout.caDir, snapshotDir, locks]
  const result = await session.run({ label, script: sh['remove-temporary'], args, timeoutMs: 90_000 })
  mustSucceed(session, `cannot ${label}`, result)
}
