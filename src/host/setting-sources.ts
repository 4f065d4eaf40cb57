/** Finds the lines on a host that could override the input `systemd-settings`. */
import type { EnvironmentRow } from '../cluster/facts/service.js'
import { UNIT_DIR } from '../cluster/paths.js'
import { parseEnvironment } from './parse-facts.js'
import { rowsByKey } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** Returns the rows that set, unset or reset these names. Changes nothing. Throws Failure. */
export const readSettingSources = async (
  site: Site,
  { variables, settings }: Record<'variables' | 'settings', readonly string[]>,
  unitDir = UNIT_DIR,
): Promise<readonly EnvironmentRow[]> => {
  const { stdout } = await runScript(site, {
    label: 'look for files that override systemd-settings',
    script: sh['setting-sources'],
    args: [site.layout.serviceName, unitDir, variables.join('|'), settings.join('|')],
    timeoutMs: 30_000,
  })
  return parseEnvironment(rowsByKey(stdout)('env')).given.filter(
    ({ kind, text }) =>
      kind === 'setting' || kind === 'reset' || variables.includes(/\w+/.exec(text)?.[0] ?? ''),
  )
}
