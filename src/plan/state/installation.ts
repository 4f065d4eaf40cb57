/**
 * One description of how a host's member is installed, whether by etcd-deploy or by another tool. It is
 * derived from the host's facts, so it also describes a host that a plan predicts.
 */
import type { EtcdFlag, Layout } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { peerCaPath, tlsFilePaths, toolPath } from '../../cluster/paths.js'
import { isOnValue } from '../../etcd/flags/catalogue.js'
import { dropInCommand, nextStartVariables } from '../../etcd/settings/environment.js'
import {
  memoizeByObject,
  resolveSettings,
  serviceSettings,
  type Settings,
  unitSettings,
} from '../../etcd/settings/settings.js'
import { listensOnlyPlain } from '../../etcd/settings/tls.js'
import { type AdoptedMember, isAdopted, nextStartOfAdopted } from './adopted.js'

export interface Installation {
  /** The layout that a search has read from its unit; absent if its facts were read at the requested one. */
  readonly foundLayout?: Layout
  /** The path of the unit that the search found. */
  readonly foundUnitPath?: string | undefined
  /** The unit without its drop-ins; empty if the host has none. */
  readonly unitText: string
  /** The text of etcd-deploy's drop-in. */
  readonly dropInText?: string | undefined
  /** True if it has only the settings that another tool gave it. */
  readonly isUntouched: boolean
  /** The config file that the next start reads. */
  readonly configPath?: string | undefined
  /** The etcd that a package or another tool maintains. `isStarted` is false if our drop-in replaces it. */
  readonly foreignBinary?: { readonly path: string; readonly version: string; readonly isStarted: boolean }
  /** The key pair with which its host queries it. */
  readonly clientPair: 'server' | 'peer'
  /** False if no key pair is configured for peers, as with plain HTTP and auto-TLS. */
  readonly usesPeerPair: boolean
  /** The CA file with which it verifies its peers, whose `pem` is empty if the file is missing. */
  readonly peerCa?: { readonly path: string; readonly pem: string }
  /** The ports that serve only plain HTTP, so that their certificates are unused. */
  readonly plainPorts: readonly ('client' | 'peer')[]
  /** False if it is known to run without `--client-cert-auth`, so that no certificate is a user. */
  readonly acceptsCertificateLogin: boolean
  /** The settings of its next start; undefined if its unit starts nothing. */
  readonly nextStart: Settings | undefined
}

const ourInstallation = (host: HostObserved): Installation => ({
  unitText: host.service.unit?.text ?? '',
  isUntouched: false,
  clientPair: 'server',
  usesPeerPair: true,
  peerCa: { path: host.files.ca?.path ?? '', pem: host.files.ca?.text ?? '' },
  plainPorts: [],
  acceptsCertificateLogin: true,
  get nextStart() {
    const { environment } = host
    // A drop-in may start another command than the unit.
    const command = environment && dropInCommand(environment)
    return command
      ? resolveSettings({ argv: command.argv, variables: nextStartVariables(environment) })
      : unitSettings(host)
  },
})

const adoptedInstallation = (host: AdoptedMember): Installation => {
  const { layout, units, program, config, override, peerCaPem } = host.adopted
  return {
    foundLayout: layout,
    foundUnitPath: units[0]?.path,
    unitText: units[0]?.unitText ?? host.service.unit?.text ?? '',
    dropInText: override.unitText,
    isUntouched: !override.unitText,
    configPath: (override.config ?? config)?.path,
    foreignBinary: { ...program, isStarted: toolPath(layout, 'etcd') === program.path },
    clientPair: layout.adopted?.clientPair ?? 'server',
    usesPeerPair: tlsFilePaths(layout).peerCertificate !== '',
    ...(peerCaPem !== '' && { peerCa: { path: peerCaPath(layout), pem: peerCaPem } }),
    // These parse the unit and the config file, which most readers do not need.
    get plainPorts() {
      const { knownFlags } = nextStartOfAdopted(host)
      return (['client', 'peer'] as const).filter((port) => listensOnlyPlain(knownFlags, port))
    },
    get acceptsCertificateLogin() {
      const settings = serviceSettings(host)
      if (settings === undefined || settings.configFile?.isRead === false) return true
      return isOnValue(settings.value('client-cert-auth') || 'false')
    },
    get nextStart() {
      return nextStartOfAdopted(host)
    },
  }
}

export const installationOn = memoizeByObject((host: HostObserved): Installation =>
  isAdopted(host) ? adoptedInstallation(host) : ourInstallation(host),
)

/** Returns the layout that a member has now: the one that a search found, or else the one observed at. */
export const layoutOn = (host: HostObserved | undefined, observedAt: Layout): Layout =>
  (host && installationOn(host).foundLayout) ?? observedAt

/** Returns the CAs with which a member verifies its peers, as PEM; empty if there are none. */
export const peerCaOn = (host: HostObserved): string => installationOn(host).peerCa?.pem ?? ''

/** Returns the settings of a member's next start whose values are known. */
export const nextStartFlags = (host: HostObserved): readonly EtcdFlag[] =>
  installationOn(host).nextStart?.knownFlags ?? []

/** Returns the paths of the service's drop-ins that etcd-deploy did not write. */
export const foreignDropIns = ({ service: { dropIns = [] } }: HostObserved): readonly string[] =>
  dropIns.filter((path) => !/etcd-deploy[^/]*$/.test(path))
