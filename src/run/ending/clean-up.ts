// The post step bundles this file. It must not import the reports, which would bring the planner along.
import { readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Ci } from '../../ci/port.js'
import { RUN_AGAIN } from '../../failure.js'
import { removeAbandonedDownloads } from '../../partial-downloads.js'
import { PARTIAL_PREFIX, removeUnfinishedCacheFiles } from '../../runner/archive.js'
import type { RunEnvironment } from '../run.js'

/** The name prefix of temporary directories for certificates. They hold no secrets. */
export const CERTIFICATE_DIR_PREFIX = 'etcd-deploy-public-'

/** The state that the main step saved for the post step. */
export interface MainStep {
  /** The last position, such as `during "Plan"`; empty if the run did not begin. */
  readonly position: string
  /** The name prefix of its unfinished files in the cache. */
  readonly partialFilePrefix: string
  /** The directory that it downloaded snapshots to, if any. */
  readonly downloadDir?: string
  /** True if it reported its outcome. */
  readonly finished: boolean
}

/**
 * Removes what the main step left on the runner and, if that step was killed, warns where it stopped. Hosts
 * need no cleanup: locks end with the connections, and hosts roll back unconfirmed changes.
 */
export const cleanUpAfterMainStep = async (
  ci: Pick<Ci, 'info' | 'warning'>,
  { cacheDir, tempDir }: Pick<RunEnvironment, 'cacheDir' | 'tempDir'>,
  { position, partialFilePrefix, downloadDir, finished }: MainStep,
): Promise<void> => {
  if (!finished) {
    ci.warning(
      `The run was killed ${position || 'before it began'}, before it could report its progress. Its host locks are released with its ` +
        'connections, at most a minute after the network is lost, and a member whose change was not confirmed is rolled back by its ' +
        `own host, which also finishes or undoes a move of data. To complete the change, ${RUN_AGAIN}.`,
    )
  }
  const removed = [
    ...(await removeUnfinishedCacheFiles(cacheDir, partialFilePrefix)),
    ...(await removeCertificateDirs(tempDir)),
    ...(downloadDir ? await removeAbandonedDownloads(downloadDir) : []),
  ]
  ci.info(
    removed.length === 0 ? 'No temporary files were left on this machine.' : `Removed ${removed.join(', ')}.`,
  )
}

/** Returns the names of the removed directories. */
const removeCertificateDirs = async (tempDir: string): Promise<readonly string[]> => {
  const names = (await readdir(tempDir).catch(() => [])).filter((name) =>
    name.startsWith(CERTIFICATE_DIR_PREFIX),
  )
  for (const name of names) await rm(join(tempDir, name), { recursive: true, force: true })
  return names
}

/** No run takes this long, so older files belong to no active run. */
const STALE_MS = 24 * 3_600_000

/**
 * Removes the temporary files that killed runs left on the runner more than a day ago, for systems without a
 * post step. Ignores all errors.
 */
export const removeStaleRunnerFiles = async (
  { cacheDir, tempDir }: Pick<RunEnvironment, 'cacheDir' | 'tempDir'>,
  now: Date,
): Promise<void> => {
  const kinds = [
    { dir: cacheDir, prefix: PARTIAL_PREFIX },
    { dir: tempDir, prefix: CERTIFICATE_DIR_PREFIX },
  ]
  for (const { dir, prefix } of kinds) {
    const names = (await readdir(dir).catch(() => [])).filter((name) => name.startsWith(prefix))
    for (const path of names.map((name) => join(dir, name))) {
      const facts = await stat(path).catch(() => undefined)
      if (facts === undefined || now.getTime() - facts.mtimeMs < STALE_MS) continue
      await rm(path, { recursive: true, force: true }).catch(() => {})
    }
  }
}
