/** Handles the units that depend on a member's service. sh/lib/dependents.sh records and starts them. */
import { STATE_DIR } from '../cluster/paths.js'
import { nonEmptyLines } from './etcdctl.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** A unit with its `ActiveState`. */
export interface UnitState {
  readonly unit: string
  readonly state: string
}

const serviceArguments = ({ serviceName }: Site['layout']) => [`${STATE_DIR}/${serviceName}`, serviceName]

/**
 * Starts the units that were stopped with etcd, and deletes the host's list of them. Waits up to `timeoutMs`
 * for those among `units`, and returns their states. Also starts those among `units` that an earlier run
 * could not start. Does nothing if etcd is not active. Throws Failure.
 */
export const resumeDependents = async (
  site: Site,
  { units, timeoutMs }: { readonly units: readonly string[]; readonly timeoutMs: number },
): Promise<readonly UnitState[]> => {
  const { stdout } = await runScript(site, {
    label: 'start the units that depend on etcd',
    script: sh['resume-dependents'],
    args: [...serviceArguments(site.layout), String(Math.ceil(timeoutMs / 1000)), ...units],
    timeoutMs: timeoutMs + 30_000,
  })
  return nonEmptyLines(stdout).map((line) => {
    const [unit = '', state = ''] = line.split('\t')
    return { unit, state }
  })
}

/** Deletes the list of units that were stopped with etcd, so no later run starts them. Throws Failure. */
export const forgetDependents = async (site: Site): Promise<void> => {
  const label = 'forget the units that depended on etcd'
  const args = serviceArguments(site.layout)
  await runScript(site, { label, script: sh['forget-dependents'], args, timeoutMs: 30_000 })
}
