/** Records in etcd-clusters.yml that a cluster exists, so that no later deploy bootstraps it again. */
import { accessSync, constants, mkdirSync, rmdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Ci } from '../ci/port.js'
import { errorClause } from '../failure.js'
import { realPath } from '../git.js'
import { setClusterInput } from '../init/add-cluster.js'
import { isPlainFile, writeNewFiles } from '../init/files.js'
import { readConfig } from '../init/repository.js'
import type { Source } from '../inputs/source.js'

const LOCK_ATTEMPTS = 100
const LOCK_RETRY_MS = 50

/** Leaves a value `auto` in the file, because the user chose it. Never rejects: the cluster runs by now. */
export const recordBootstrap = async (
  { clustersFile, cluster }: Pick<Source, 'clustersFile' | 'cluster'>,
  ci: Pick<Ci, 'info' | 'warning'>,
): Promise<void> => {
  if (clustersFile === undefined || cluster === undefined) return
  if (['existing', 'auto'].includes(cluster.values.get('cluster-state')?.text.trim() ?? '')) return
  const { path } = clustersFile
  const purpose = 'so that no deploy replaces lost data with an empty cluster'
  try {
    if (!isPlainFile(path)) throw new Error('it is not a regular file')
    // Replacing the file would succeed even if it is read-only.
    accessSync(path, constants.W_OK)
    await withLock(`${realPath(path)}.lock`, () => {
      const file = readConfig(path)
      writeNewFiles([], { ...file, text: setClusterInput(file, cluster.name, 'cluster-state', 'existing') })
    })
    ci.info(`Added cluster-state: existing to ${cluster.name} in ${path}, ${purpose}. Commit this change.`)
  } catch (error) {
    ci.warning(
      `add "cluster-state: existing" to ${cluster.name} in ${path}, ${purpose}; the file could not be updated: ${errorClause(error)}`,
    )
  }
}

/** `--all` bootstraps the clusters of a wave in parallel processes, which edit the same file. */
const withLock = async (lock: string, work: () => void): Promise<void> => {
  for (let attempt = 1; ; attempt++) {
    try {
      mkdirSync(lock)
      break
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST' || attempt === LOCK_ATTEMPTS) throw error
      await sleep(LOCK_RETRY_MS)
    }
  }
  try {
    work()
  } finally {
    rmdirSync(lock)
  }
}
