/**
 * Stores a member's health before its restart in a marker file, so that a later run can compare with it. The
 * row `excused` has the errors that existed already, and the row `open` the endpoints that were reachable.
 */
import { STATE_DIR } from '../cluster/paths.js'
import type { HealthBaseline } from '../cluster/roll/restarts.js'
import { rowsByKey } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

export const baselinePath = ({ layout }: Site): string => `${STATE_DIR}/${layout.serviceName}/health-before`

const runBaselineScript = (site: Site, action: 'read' | 'write' | 'delete', stdin?: string) =>
  runScript(site, {
    label: `${action} the health baseline`,
    script: sh['health-baseline'],
    args: [action, baselinePath(site)],
    ...(stdin !== undefined && { stdin }),
    timeoutMs: 15_000,
  })

/** Returns undefined if the host has no marker file. Throws Failure. */
export const loadBaseline = async (site: Site): Promise<HealthBaseline | undefined> => {
  const { stdout } = await runBaselineScript(site, 'read')
  const values = (key: string): readonly string[] => rowsByKey(stdout)(key)[0] ?? []
  return stdout === '' ? undefined : { knownErrors: values('excused'), openEndpoints: values('open') }
}

export const saveBaseline = async (
  site: Site,
  { knownErrors, openEndpoints }: HealthBaseline,
): Promise<void> => {
  const text = `${['excused', ...knownErrors].join('\t')}\n${['open', ...openEndpoints].join('\t')}\n`
  await runBaselineScript(site, 'write', text)
}

export const deleteBaseline = async (site: Site): Promise<void> => {
  await runBaselineScript(site, 'delete')
}
