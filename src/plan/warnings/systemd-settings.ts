/** Warns if members keep settings that `systemd-settings` does not list, or would not get those it lists. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { nextStartVariables } from '../../etcd/settings/environment.js'
import { DROP_IN } from '../../etcd/unit/foreign-start.js'
import { type ServiceSetting, variablesIn } from '../../etcd/unit/service-settings.js'
import { describeSystemdSettings } from '../../etcd/unit/settings-block.js'
import { ofMember } from '../../message.js'
import { tlsPolicyWarnings } from '../checks/environment.js'
import { when } from '../findings.js'
import type { ReadyPlan } from '../plan.js'
import { managerOf } from '../state/current-member.js'

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Environment files override Environment=, and so do drop-ins that come after the file that we write. */
const overriddenVariableWarnings = (host: HostObserved, requested: readonly ServiceSetting[]) => {
  const ourFile = managerOf(host) === 'other-tool' ? DROP_IN : ''
  const given = (host.environment?.given ?? []).filter(
    ({ kind, file = '' }) => kind === 'file' || (file.endsWith('.conf') && fileName(file) > ourFile),
  )
  return nextStartVariables({ given }).flatMap(({ name, value, source }) =>
    when(
      requested.some((variable) => variable.name === name && variable.value !== value),
      ofMember(
        host.member,
        `${name} in systemd-settings has no effect, because ${source} sets it; remove it there`,
      ),
    ),
  )
}

export const withSystemdSettingsWarnings = (
  plan: ReadyPlan,
  desired: Desired,
  { hosts }: Observed,
): ReadyPlan => {
  const { systemdSettings = [], areSystemdSettingsRetained } = desired.etcd
  if (desired.operation !== 'deploy') return plan
  const variables = variablesIn(systemdSettings)
  const warnings = [
    ...when(
      areSystemdSettingsRetained,
      `systemd-settings is not set, so the members keep ${describeSystemdSettings(systemdSettings)}; list the settings that you want there, or set it to none to remove them`,
    ),
    ...tlsPolicyWarnings(
      desired,
      variables.map((variable) => ({ ...variable, source: 'systemd-settings' })),
    ),
    // A new layout deletes some of the files that override it now.
    ...(desired.migrateLayout ? [] : hosts).flatMap((host) => overriddenVariableWarnings(host, variables)),
  ]
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
