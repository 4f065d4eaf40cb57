/** The record of the files that a running member has loaded (sh/lib/loaded.sh). */
import { STATE_DIR, UNIT_DIR } from '../cluster/places.js'
import { runScript } from './refusal.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/**
 * Records the checksums of a running member's unit and of these files. Skips each that may have changed since
 * it was loaded. Throws Failure.
 */
export const recordLoadedFiles = async (site: Site, paths: readonly string[]): Promise<void> => {
  const { serviceName } = site.layout
  await runScript(site, {
    label: 'record the checksums of the loaded files',
    script: sh['record-loaded'],
    args: [`${STATE_DIR}/${serviceName}`, serviceName, UNIT_DIR, ...paths],
    timeoutMs: 15_000,
  })
}
