/**
 * Warns of what weakens a member. The warnings follow from the settings that it runs with, or will run with
 * after the run. So they stay when an input is left out and its value is kept, and go when the weakness does.
 */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { type Desired, desiredFor, type EtcdFlag } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { weaknessOf } from '../../etcd/flags/catalogue.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { redactValue } from '../../etcd/settings/hidden.js'
import { type Listener, servesClientsWithTls, socketsOf, usesAutoTls } from '../../etcd/settings/in-force.js'
import { resolveSettings, runningSettings } from '../../etcd/settings/settings.js'
import { servesWithAutoTls } from '../../etcd/settings/tls.js'
import { sandboxLines } from '../../etcd/unit/unit.js'
import { settingsAfterRun } from '../adopted/differences.js'
import { UNIT_SANDBOX } from '../adopted/remarks.js'
import { certificateNameWarnings } from '../checks/authentication.js'
import { nextStartOf } from '../checks/environment.js'
import { when } from '../findings.js'
import type { ReadyPlan } from '../plan.js'
import { isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { servedVersion } from '../state/versions.js'
import { openPeerPortWarnings } from './open-peer-port.js'

/**
 * Returns warnings on settings that weaken a member: listeners without TLS, metrics that anyone can read, and
 * weak flags. They do not name the member, and name an input only if it would be accepted: none is for a
 * member in a container.
 */
export const settingWarnings = (settings: readonly EtcdFlag[], isInContainer = false): readonly string[] => {
  const plain = (flag: Listener) => socketsOf(settings, flag).filter(({ isPlain }) => isPlain)
  const onNetwork = (flag: Listener) => plain(flag).filter(({ address }) => !isLoopbackAddress(address))
  const isOpen = onNetwork('listen-client-urls').length + onNetwork('listen-peer-urls').length > 0
  const [local] = plain('listen-client-urls')
  const canClose = !isInContainer && servesClientsWithTls(settings)
  const canUseTls = !isInContainer && settings.some(({ name, value }) => name === 'cert-file' && value !== '')
  const hasAutoTls = servesWithAutoTls(settings)
  const wayOut =
    isInContainer || hasAutoTls
      ? `no input changes that ${isInContainer ? 'in a container' : 'beside auto-tls'}`
      : !canClose
        ? 'tls: both adds TLS without locking a client out, and tls: only then disables plain HTTP'
        : onNetwork('listen-peer-urls').length > 0
          ? 'other members still reach it by plain HTTP, and tls: both ends that'
          : 'once every client uses TLS, tls: only ends that'
  const metricsPorts = [...new Set(onNetwork('listen-metrics-urls').map(({ port }) => port))]
  return [
    ...(isOpen
      ? [
          `etcd accepts connections from the network without TLS, so passwords travel in the clear and, unless authentication is on, anyone who can reach it can read and write all data; ${wayOut}`,
        ]
      : local
        ? [
            `unless authentication is on, every user of the host can read and write all data without a certificate, at port ${local.port} of loopback${canClose ? '; local-http-listener: false closes it' : ''}`,
          ]
        : []),
    ...when(
      usesAutoTls(settings, 'auto-tls') || usesAutoTls(settings, 'peer-auto-tls'),
      'etcd makes its own certificates (auto-tls), which encrypt but authenticate nobody, so unless authentication is on, anyone who can reach it can read and write all data; no input changes that in a running cluster',
    ),
    ...metricsPorts.map(
      (port) =>
        `anyone who can reach port ${port} can read the metrics, which name members and show what they do; let only your monitoring in${canUseTls ? ', or write https in metrics-urls, which requires a client certificate' : ''}`,
    ),
    ...settings.flatMap(({ name, value }) => {
      const clause = weaknessOf({ name, value })
      return clause === undefined ? [] : `--${name}=${redactValue(`--${name}`, value)} ${clause}`
    }),
  ]
}

/**
 * Returns the warning about a member without a sandbox. `isOurs` is true if this action writes its unit.
 * Another tool's member can get that unit only if its `settings` have CAs for clients and peers.
 */
export const sandboxWarning = (isOurs: boolean, settings: readonly EtcdFlag[] = []): string => {
  const hasCas = ['trusted-ca-file', 'peer-trusted-ca-file'].every((flag) =>
    settings.some(({ name, value }) => name === flag && value !== ''),
  )
  const advice = isOurs ? 'hardening: true gives it one' : hasCas ? 'layout: own gives it one' : UNIT_SANDBOX
  return `etcd runs without a sandbox; ${advice}`
}

/**
 * Returns the warning about a host on which authentication was enabled, but the logins have not been verified
 * yet.
 */
export const unprovenSwitchWarning = (timer: 'runs' | 'gone'): string =>
  `a deploy has enabled authentication, and has not verified the logins; ${timer === 'runs' ? 'unless that deploy is still running, a timer on this host disables it again' : 'its timer is gone, so the next deploy disables it'}; deploy with authentication set to true to finish that`

const ownLayoutWarnings = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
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
const weaknessesOfMember = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
  const host = hostOf(observed, member)
  if (isAdopted(host) && !desired.ownLayout)
    return settingWarnings(settingsAfterRun(desired, member, host, servedVersion(host, observed.cluster)))
  const running = runningSettings(host)
  if (observed.hosts.some(({ runBy }) => runBy !== undefined))
    return running ? settingWarnings(running.known, true) : []
  // A new member in another tool's layout becomes like the others, which are warned of.
  return desired.layout.adopted ? [] : ownLayoutWarnings(desired, observed, member)
}

export const withWeaknesses = (plan: ReadyPlan, desired: Desired, observed: Observed): ReadyPlan => {
  if (desired.operation !== 'deploy') return plan
  const ofMembers = desired.members.flatMap((member) =>
    weaknessesOfMember(desiredFor(desired, member), observed, member).map(
      (text) => `${member.name}: ${text}`,
    ),
  )
  const warnings = [
    ...ofMembers,
    ...openPeerPortWarnings(desired, observed),
    ...certificateNameWarnings(desired, observed),
  ]
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
