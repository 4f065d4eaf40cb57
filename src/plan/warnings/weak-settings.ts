/** Warnings about the settings of one member, which plans and health checks both give. */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import { weaknessOf } from '../../etcd/flags/catalogue.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { type Listener, servesClientsWithTls, socketsOf, usesAutoTls } from '../../etcd/settings/in-force.js'
import { servesWithAutoTls } from '../../etcd/settings/tls.js'
import type { Message } from '../../message.js'
import { MANUAL_SANDBOX_ADVICE } from '../adopted/remarks.js'
import { when } from '../findings.js'

/**
 * Returns warnings on settings that weaken a member: listeners without TLS, metrics that anyone can read, and
 * weak flags. The warnings do not name the member. They suggest an input only if it would be accepted, which
 * is never the case for a member in a container.
 */
export const settingWarnings = (settings: readonly EtcdFlag[], isInContainer = false): readonly Message[] => [
  ...plainListenerWarnings(settings, isInContainer),
  ...otherSettingWarnings(settings, isInContainer),
]

const plainSockets = (settings: readonly EtcdFlag[], flag: Listener) =>
  socketsOf(settings, flag).filter(({ isPlain }) => isPlain)

const plainOnNetwork = (settings: readonly EtcdFlag[], flag: Listener) =>
  plainSockets(settings, flag).filter(({ address }) => !isLoopbackAddress(address))

export const plainListenerWarnings = (
  settings: readonly EtcdFlag[],
  isInContainer = false,
): readonly string[] => {
  const hasPlainPeers = plainOnNetwork(settings, 'listen-peer-urls').length > 0
  const isOpen = hasPlainPeers || plainOnNetwork(settings, 'listen-client-urls').length > 0
  const [loopbackSocket] = plainSockets(settings, 'listen-client-urls')
  const canDisablePlainHttp = !isInContainer && servesClientsWithTls(settings)
  const hasAutoTls = servesWithAutoTls(settings)
  const advice =
    isInContainer || hasAutoTls
      ? `no input changes that ${isInContainer ? 'in a container' : 'beside auto-tls'}`
      : !canDisablePlainHttp
        ? 'tls: both adds TLS without locking a client out, and tls: only then disables plain HTTP'
        : hasPlainPeers
          ? 'other members still reach it by plain HTTP, and tls: both ends that'
          : 'once every client uses TLS, tls: only ends that'
  if (isOpen)
    return [
      `etcd accepts connections from the network without TLS, so passwords travel in the clear and, unless authentication is on, anyone who can reach it can read and write all data; ${advice}`,
    ]
  return when(
    loopbackSocket !== undefined,
    `unless authentication is on, every user of the host can read and write all data without a certificate, at port ${loopbackSocket?.port} of loopback${canDisablePlainHttp ? '; local-http-listener: false closes it' : ''}`,
  )
}

export const otherSettingWarnings = (
  settings: readonly EtcdFlag[],
  isInContainer = false,
): readonly Message[] => {
  const canUseTls = !isInContainer && settings.some(({ name, value }) => name === 'cert-file' && value !== '')
  const metricsPorts = [...new Set(plainOnNetwork(settings, 'listen-metrics-urls').map(({ port }) => port))]
  return [
    ...when(
      usesAutoTls(settings, 'auto-tls') || usesAutoTls(settings, 'peer-auto-tls'),
      'etcd makes its own certificates (auto-tls), which encrypt but authenticate nobody, so unless authentication is on, anyone who can reach it can read and write all data; no input changes that in a running cluster',
    ),
    ...metricsPorts.map(
      (port) =>
        `anyone who can reach port ${port} can read the metrics, which name members and show what they do; let only your monitoring in${canUseTls ? ', or write https in metrics-urls, which requires a client certificate' : ''}`,
    ),
    ...settings.flatMap(({ name, value }) => {
      const { clause, advisedFlags } = weaknessOf({ name, value }) ?? {}
      return clause === undefined
        ? []
        : { text: `--${name}=${redactValue(`--${name}`, value)} ${clause}`, advisedFlags }
    }),
  ]
}

/**
 * Returns the warning about a member without a sandbox. Another tool's member can get our unit only if its
 * `settings` have CAs for clients and peers.
 */
export const sandboxWarning = (hasOurUnit: boolean, settings: readonly EtcdFlag[] = []): string => {
  const hasCas = ['trusted-ca-file', 'peer-trusted-ca-file'].every((flag) =>
    settings.some(({ name, value }) => name === flag && value !== ''),
  )
  const advice = hasOurUnit
    ? 'hardening: true gives it one'
    : hasCas
      ? 'layout: own gives it one'
      : MANUAL_SANDBOX_ADVICE
  return `etcd runs without a sandbox; ${advice}`
}

export const unverifiedAuthenticationWarning = (timer: 'runs' | 'gone'): string =>
  `a deploy has enabled authentication, and has not verified the logins; ${timer === 'runs' ? 'unless that deploy is still running, a timer on this host disables it again' : 'its timer is gone, so the next deploy disables it'}; deploy with authentication set to true to finish that`
