/** Records which files a running member has loaded, to detect later changes to them (sh/lib/loaded.sh). */
import { bootstrapMarkerPath, STATE_DIR, UNIT_DIR } from '../cluster/paths.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

const recordArguments = ({ layout: { serviceName } }: Site, paths: readonly string[]): readonly string[] => [
  `${STATE_DIR}/${serviceName}`,
  serviceName,
  UNIT_DIR,
  ...paths,
]

/**
 * Records the checksums of a running member's unit and of `paths`. Skips any file that may have changed since
 * it was loaded. Throws Failure.
 */
export const recordLoadedFiles = async (site: Site, paths: readonly string[]): Promise<void> => {
  await runScript(site, {
    label: 'record the checksums of the loaded files',
    script: sh['record-loaded'],
    args: recordArguments(site, paths),
    timeoutMs: 15_000,
  })
}

/**
 * Removes the bootstrap marker and does the work of `recordLoadedFiles`, in one round trip. Call it once the
 * cluster has been observed to be healthy. Throws Failure, but not for a record that cannot be written.
 */
export const finishBootstrap = async (site: Site, paths: readonly string[]): Promise<void> => {
  const marker = bootstrapMarkerPath(site.layout.serviceName)
  await runScript(site, {
    label: `remove ${marker} and record the loaded files`,
    script: sh['finish-bootstrap'],
    args: [marker, ...recordArguments(site, paths)],
    timeoutMs: 30_000,
    what: `cannot remove ${marker}`,
  })
}
