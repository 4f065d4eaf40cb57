/**
 * Warns of settings that weaken a member's security. The warnings are based on the settings that it has after
 * the run, not on the inputs. So they remain if an omitted input keeps its value, and end with the weakness.
 */
import { type Desired, desiredFor } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { resolveSettings, runningSettings } from '../../etcd/settings/settings.js'
import { sandboxLines } from '../../etcd/unit/unit.js'
import { type Message, ofMember } from '../../message.js'
import { settingsAfterRun } from '../adopted/differences.js'
import { certificateNameWarnings } from '../checks/authentication.js'
import { nextStartOf } from '../checks/environment.js'
import type { ReadyPlan } from '../plan.js'
import { isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { servedVersion } from '../state/versions.js'
import { openPeerPortWarnings } from './open-peer-port.js'
import { settingWarnings, sandboxWarning } from './weak-settings.js'

const ownLayoutWarnings = (desired: Desired, observed: Observed, member: Member): readonly Message[] => {
  const argv = ['etcd', ...memberFlags(desired, member).map(({ name, value }) => `--${name}=${value}`)]
  const { variables = [] } = nextStartOf(desired, hostOf(observed, member)) ?? {}
  const sandbox = !desired.etcd.hardening
    ? [sandboxWarning(true)]
    : sandboxLines(desired).includes('ProtectHome=yes')
      ? []
      : ['its sandbox does not protect home directories, because one of its directories is among them']
  return [...settingWarnings(resolveSettings({ argv, variables }).known), ...sandbox]
}

/**
 * Returns warnings on the weaknesses that a member will have after a deploy, without its name. Only this
 * action's unit is checked for a sandbox. A new member in another tool's layout gets no warning.
 */
const weaknessesOfMember = (desired: Desired, observed: Observed, member: Member): readonly Message[] => {
  const host = hostOf(observed, member)
  if (isAdopted(host) && !desired.ownLayout)
    return settingWarnings(settingsAfterRun(desired, member, host, servedVersion(host, observed.cluster)))
  const running = runningSettings(host)
  if (observed.hosts.some(({ runBy }) => runBy !== undefined))
    return running ? settingWarnings(running.known, true) : []
  // A new member in another tool's layout copies the other members, which already get the warnings.
  return desired.layout.adopted ? [] : ownLayoutWarnings(desired, observed, member)
}

export const withWeaknessWarnings = (plan: ReadyPlan, desired: Desired, observed: Observed): ReadyPlan => {
  if (desired.operation !== 'deploy') return plan
  const ofMembers = desired.members.flatMap((member) =>
    weaknessesOfMember(desiredFor(desired, member), observed, member).map((text) =>
      ofMember(member.name, text),
    ),
  )
  const warnings = [
    ...ofMembers,
    ...openPeerPortWarnings(desired, observed),
    ...certificateNameWarnings(desired, observed),
  ]
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
