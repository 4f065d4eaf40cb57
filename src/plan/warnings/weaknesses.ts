/**
 * Warns of settings that weaken a member's security. The warnings are based on its settings after the run,
 * not on the inputs. A warning therefore repeats as long as the setting is in effect, even if the input is no
 * longer given.
 */
import { type Desired, desiredFor } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { resolveSettings, runningSettings } from '../../etcd/settings/settings.js'
import { logDirectoriesOf, sandboxLines } from '../../etcd/unit/unit.js'
import { type Message, ofMember } from '../../message.js'
import { settingsUnderDropIn } from '../adopted/differences.js'
import { certificateNameWarnings } from '../checks/authentication.js'
import { nextStartOf } from '../checks/environment.js'
import type { ReadyPlan } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { openPeerPortWarnings } from './open-peer-port.js'
import { settingWarnings, sandboxWarning } from './weak-settings.js'

const ourUnitWarnings = (desired: Desired, observed: Observed, member: Member): readonly Message[] => {
  const argv = ['etcd', ...memberFlags(desired, member).map(({ name, value }) => `--${name}=${value}`)]
  const { variables = [] } = nextStartOf(desired, hostOf(observed, member)) ?? {}
  const sandboxWarnings = !desired.etcd.hardening
    ? [sandboxWarning(/* hasOurUnit */ true)]
    : sandboxLines(desired, logDirectoriesOf(desired, member)).includes('ProtectHome=yes')
      ? []
      : ['its sandbox does not protect home directories, because one of its directories is among them']
  return [...settingWarnings(resolveSettings({ argv, variables }).knownFlags), ...sandboxWarnings]
}

/** Returns warnings on the weaknesses that a member has after a deploy. The texts do not name the member. */
const weaknessesOfMember = (desired: Desired, observed: Observed, member: Member): readonly Message[] => {
  const host = hostOf(observed, member)
  const underDropIn = settingsUnderDropIn(desired, observed, member)
  if (underDropIn) return settingWarnings(underDropIn)
  const running = runningSettings(host)
  // Members in containers are never changed, so they get no advice on inputs.
  if (observed.hosts.some(({ container }) => container !== undefined))
    return running ? settingWarnings(running.knownFlags, /* isInContainer */ true) : []
  // A new member in another tool's layout copies the other members, which already get the warnings.
  return policyOf(desired.layout).setsAllFlags ? ourUnitWarnings(desired, observed, member) : []
}

export const withWeaknessWarnings = (plan: ReadyPlan, desired: Desired, observed: Observed): ReadyPlan => {
  if (desired.operation !== 'deploy') return plan
  const memberWarnings = desired.members.flatMap((member) =>
    weaknessesOfMember(desiredFor(desired, member), observed, member).map((text) =>
      ofMember(member.name, text),
    ),
  )
  const warnings = [
    ...memberWarnings,
    ...openPeerPortWarnings(desired, observed),
    ...certificateNameWarnings(desired, observed),
  ]
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
