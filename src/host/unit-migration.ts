/** Migrates a member to our unit during a restart (sh/lib/unit-migration.sh), and rates a unit's sandbox. */
import type { Layout } from '../cluster/desired.js'
import { tlsFilePaths, unitPath } from '../cluster/paths.js'
import { putFiles, rootOnlyFile } from './files.js'
import { memberStateDir, HOST_DIRS, stageNext } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

export interface UnitMigration {
  readonly from: Pick<Layout, 'serviceName' | 'serviceUser'>
  /** Text of the new unit. */
  readonly unit: string
  /** Paths of the units and drop-ins that must no longer start or change the member. */
  readonly obsolete: readonly string[]
}

/**
 * Stages the files that migrate a member at its next restart, from the service and user in `from` to our unit
 * and the paths of `site`. Does not touch the running member. Throws Failure.
 */
export const stageUnitMigration = async (
  site: Site,
  { from, unit, obsolete }: UnitMigration,
  roots = HOST_DIRS,
): Promise<void> => {
  const to = site.layout
  const file = (name: string, lines: readonly string[]) =>
    rootOnlyFile(`${memberStateDir(to, roots)}/${name}`, `${lines.join('\n')}\n`)
  const paths = [roots.unitDir, to.dataDir, to.walDir, tlsFilePaths(to).serverKey]
  // Discard what an earlier run has staged.
  await stageNext(site, {}, roots)
  await putFiles(site, [
    file('next/new-unit', [unit.trimEnd()]),
    file('next/hand-over', [
      from.serviceName,
      from.serviceUser,
      to.serviceName,
      to.serviceUser,
      ...paths,
      ...obsolete,
    ]),
    // `renamed` lets scripts find the member under its old service name until the new unit exists.
    ...(from.serviceName === to.serviceName
      ? []
      : [file('renamed', [from.serviceName, unitPath(to, roots.unitDir)])]),
  ])
}

/**
 * Returns the exposure that `systemd-analyze security` gives the member's service, such as "9.6 UNSAFE", or
 * "unknown". Never throws.
 */
export const rateSandbox = async (site: Site): Promise<string> => {
  const command = {
    label: `rate the sandbox of ${site.layout.serviceName}`,
    script: sh['sandbox-rating'],
    args: [site.layout.serviceName],
    timeoutMs: 15_000,
  }
  const result = await site.run(command).catch(() => undefined)
  return /: (\d{1,2}\.\d [A-Z]{2,12})\b/.exec(result?.stdout ?? '')?.[1] ?? 'unknown'
}
