/** Refuses `systemd-settings` that would not take effect, and warns of settings that the members retain. */
import type { Desired } from '../../cluster/desired.js'
import type { EnvironmentRow } from '../../cluster/facts/service.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitPath } from '../../cluster/paths.js'
import { describeSource, nextStartVariables } from '../../etcd/settings/environment.js'
import { DROP_IN } from '../../etcd/unit/foreign-start.js'
import {
  isListSetting,
  type ServiceSetting,
  splitSetting,
  variablesIn,
} from '../../etcd/unit/service-settings.js'
import { describeSystemdSettings } from '../../etcd/unit/settings-block.js'
import { ofMember } from '../../message.js'
import { blocked } from '../blocked.js'
import { tlsPolicyWarnings } from '../checks/environment.js'
import { when } from '../findings.js'
import { aboutMembers, allStages, bringsMembersBack, type Plan, type ReadyPlan } from '../plan.js'
import { membersInNewLayout } from '../stage.js'
import { managerOf } from '../state/current-member.js'

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/**
 * Returns a clause for each setting in `lines` that another file on a host overrides. Environment files
 * override Environment=, and drop-ins override all that precedes them, except that lists add up.
 */
const overriddenSettings = (desired: Desired, host: HostObserved, lines: readonly string[]) => {
  const isInOurUnit = managerOf(host) !== 'other-tool'
  const isLater = ({ file = '' }: EnvironmentRow): boolean =>
    file.endsWith('.conf') && (isInOurUnit || fileName(file) > DROP_IN)
  // A deploy discards the edits of our unit.
  const rows = (host.settingSources ?? host.environment?.given ?? []).filter(
    ({ file, by }) => !isInOurUnit || ![file, by].includes(unitPath(desired.layout)),
  )
  const given = rows.filter((row) => row.kind === 'file' || row.kind === 'reset' || isLater(row))
  const otherVariables = nextStartVariables({ given })
  const sourceOfVariable = ({ name, value }: ServiceSetting): string | undefined => {
    const other = otherVariables.find((variable) => variable.name === name)
    if (other) return other.value === value ? undefined : other.source
    const removal = rows.find((row) =>
      row.kind === 'unset'
        ? row.text === name
        : row.kind === 'reset' && row.text === 'Environment' && isLater(row),
    )
    return removal && describeSource(removal)
  }
  const sourceOfSetting = ({ name, value }: ServiceSetting): string | undefined => {
    const others = rows.filter(
      (row) => row.kind === 'setting' && isLater(row) && splitSetting(row.text).name === name,
    )
    const valueOf = ({ text }: EnvironmentRow): string => splitSetting(text).value
    const last = others.findLast((row) => !isListSetting(name) || valueOf(row) === '')
    return last && valueOf(last) !== value ? describeSource(last) : undefined
  }
  const sources = new Map([
    ...variablesIn(lines).map((variable) => [variable.name, sourceOfVariable(variable)] as const),
    ...lines.map(splitSetting).map((setting) => [setting.name, sourceOfSetting(setting)] as const),
  ])
  return [...sources].flatMap(([name, source]) =>
    when(source !== undefined, `${name} in systemd-settings has no effect, because ${source} overrides it`),
  )
}

/** A retained setting is only a warning, and so is any while stopped members are started. */
export const checkSystemdSettings = (plan: ReadyPlan, desired: Desired, { hosts }: Observed): Plan => {
  const { systemdSettings = [], areSystemdSettingsRetained } = desired.etcd
  if (desired.operation !== 'deploy') return plan
  // A new layout deletes some of the files that override it now. The next plan checks the rest.
  const overridden = (membersInNewLayout(allStages(plan)).length > 0 ? [] : hosts)
    .filter(({ member }) => desired.members.some(({ name }) => name === member))
    .flatMap((host) =>
      overriddenSettings(desired, host, systemdSettings).map((problem) => ({ member: host.member, problem })),
    )
  if (overridden.length > 0 && !areSystemdSettingsRetained && !bringsMembersBack(plan))
    return blocked('systemd-settings would not take effect', {
      findings: overridden.map(({ member, problem }) => ({
        about: aboutMembers(member),
        kind: 'setting-overridden',
        problem,
        next: 'remove that line, or remove the setting from systemd-settings',
      })),
    })
  const warnings = [
    ...when(
      areSystemdSettingsRetained,
      `systemd-settings is not set, so the members keep ${describeSystemdSettings(systemdSettings)}; list the settings that you want there, or set it to none to remove them`,
    ),
    ...tlsPolicyWarnings(
      desired,
      variablesIn(systemdSettings).map((variable) => ({ ...variable, source: 'systemd-settings' })),
    ),
    ...overridden.map(({ member, problem }) => ofMember(member, `${problem}; remove it there`)),
  ]
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
