/**
 * Derives from a member's unit the inputs that render it: the reverse of unit.ts and flags.ts. `listen=` and
 * `peer=` are options of a member's line in the input `hosts`: the addresses that etcd binds, and a separate
 * address for its peers.
 */
import { type Addressing, formatAddressOptions, urlHost, localAddress } from '../../cluster/addresses.js'
import type { EtcdFlag, InheritedSettings } from '../../cluster/desired.js'
import { bareHost, isIpAddress } from '../../cluster/member.js'
import { withoutTrailingSlashes } from '../../cluster/paths.js'
import {
  coversLoopback,
  METRICS_PORT,
  metricsUrlAt,
  ADDRESS_PLACEHOLDER,
  PORT_PLACEHOLDER,
  splitListenUrl,
  URL_FLAGS,
} from '../flags/flags.js'
import { resolveSettings, type Settings } from '../settings/settings.js'
import { directoryInputs } from './found-start.js'
import { parseExecStart, parseUnit } from './parse-unit.js'
import { systemdSettingsIn, withoutSystemdSettings } from './settings-block.js'
import { ADDRESSES_COMMENT, INHERITED_COMMENT } from './unit.js'

/**
 * Returns the scheme, host, bare address and port of the first URL in a setting that is not on loopback, or
 * else of its first URL. Undefined if it has no URL of the form `http(s)://HOST:PORT`.
 */
export const mainUrl = (flag: string, settings: Settings) => {
  const urls = settings.urls(flag).flatMap((url) => splitListenUrl(url) ?? [])
  const url = urls.find(({ host }) => !/^(?:127\.|localhost$|\[::1\]$)/.test(host)) ?? urls[0]
  return url && { ...url, address: bareHost(url.host) }
}

/** Returns the settings in a unit's command line. */
export const settingsFromUnit = (unitText: string): Settings =>
  resolveSettings({ argv: parseExecStart(unitText) ?? [] })

const serviceLines = (unitText: string) => parseUnit(unitText).filter(({ section }) => section === 'Service')

/**
 * Returns a unit's settings and the inputs that would render it. A directory, address or port is undefined if
 * it does not have the form that etcd-deploy writes.
 */
export const inputsFromUnit = (unitText: string, settings = settingsFromUnit(unitText)) => {
  const lines = serviceLines(unitText)
  const line = (name: string): string | undefined => lines.findLast(({ key }) => key === name)?.value
  const client = mainUrl('advertise-client-urls', settings)
  // A member that has moved keeps its first advertised peer URL, which etcd no longer reads.
  const peer = mainUrl('listen-peer-urls', settings) ?? mainUrl('initial-advertise-peer-urls', settings)
  const addressOptions = parseAddressOptions(unitText)
  return {
    ...directoryInputs(settings),
    ...metricsInputsFromSettings(
      settings,
      urlHost(localAddress({ ...addressOptions, address: client?.address ?? '' })),
    ),
    settings,
    /** Its `listen=` and `peer=`, if they are not the defaults. */
    addressOptions,
    name: settings.get('name').value,
    address: client?.address,
    walDirValue: withoutTrailingSlashes(settings.value('wal-dir')),
    serviceUser: line('User') || 'root',
    clientPort: client?.port,
    peerPort: peer?.port,
    localHttpListener: settings.urls('listen-client-urls').includes(`http://127.0.0.1:${client?.port}`),
    hardening: line('ProtectSystem') === 'strict',
    keepProxy: !line('UnsetEnvironment')?.includes('HTTPS_PROXY'),
    systemdSettings: systemdSettingsIn(unitText),
  }
}

/** Returns `listen=` and `peer=` from the comment that etcd-deploy writes into its units. */
const parseAddressOptions = (unitText: string): Omit<Addressing, 'address'> => {
  const words =
    unitText
      .split('\n')
      .find((line) => line.startsWith(ADDRESSES_COMMENT))
      ?.split(' ') ?? []
  const [listen, peers] = ['listen=', 'peer='].map((key) => {
    const addresses = words
      .find((word) => word.startsWith(key))
      ?.slice(key.length)
      .split('+', 16)
    return addresses?.every((one) => /^[\w.:-]{1,253}$/.test(one) && URL.canParse(`https://${urlHost(one)}`))
      ? addresses
      : undefined
  })
  return {
    ...(listen?.every(isIpAddress) && { listen }),
    ...(peers?.[0] !== undefined && { peer: peers[0] }),
  }
}

/** Checks whether a unit has a member's address, with the same `listen=` and `peer=`. */
export const hasAddressesOf = (unitText: string, member: Addressing): boolean => {
  const { address, addressOptions } = inputsFromUnit(unitText)
  return (
    address === member.address &&
    formatAddressOptions({ address, ...addressOptions }) === formatAddressOptions(member)
  )
}

export type UnitInputs = ReturnType<typeof inputsFromUnit>

/**
 * Derives two inputs from `--listen-metrics-urls`. `metricsPort` is the port that answers on loopback, if any
 * (the default port wins). `metricsUrls` has `{address}` in place of `host`, its address.
 */
const metricsInputsFromSettings = (settings: Settings, host: string) => {
  const urls = settings.urls('listen-metrics-urls')
  const ports = urls.flatMap((url) => splitListenUrl(url)?.port ?? [])
  const metricsPort = [METRICS_PORT, ...ports].find((port) => urls.some((url) => coversLoopback(url, port)))
  const metricsUrls = urls
    // etcd-deploy adds its own URL at the front, so that URL is not part of the input.
    .filter((url, index) => index > 0 || url !== metricsUrlAt(metricsPort))
    .map((url) => url.replace(`//${host}:`, `//${ADDRESS_PLACEHOLDER}:`))
  return { metricsPort, metricsUrls }
}

/** Settings of systemd that give a process its share of the host. Our unit has no default for them. */
export const RESOURCE_SETTING =
  /^(?:Nice|Slice|TasksMax|LimitMEMLOCK|LimitNPROC|(?:CPU|IO|NUMA)\w+|Memory(?:Min|Low|High|Max|SwapMax))$/

/**
 * Returns what a member keeps when etcd-deploy's unit replaces another: the flags in `names`, resource
 * settings such as `Nice=`, and its listen and client URLs as templates, except the local HTTP listener.
 */
export const inheritFrom = (
  unitText: string,
  names: readonly string[],
  settings = settingsFromUnit(unitText),
): InheritedSettings => {
  const { clientPort, peerPort, addressOptions } = inputsFromUnit(unitText, settings)
  const host = mainUrl('advertise-client-urls', settings)?.host
  const flags = names.flatMap((name): readonly EtcdFlag[] => {
    const { value } = settings.get(name)
    return value === undefined ? [] : [{ name, value }]
  })
  // URLs that come from `listen=` and `peer=` are not inherited from the other tool.
  const isReplaced = (flag: string): boolean =>
    flag === 'listen-peer-urls'
      ? Object.keys(addressOptions).length > 0
      : flag === 'listen-client-urls' && 'listen' in addressOptions
  const urls = URL_FLAGS.filter((name) => !isReplaced(name)).map((name) => {
    const port = name === 'listen-peer-urls' ? peerPort : clientPort
    const templates = settings
      .urls(name)
      .filter((url) => name !== 'listen-client-urls' || url !== `http://127.0.0.1:${port}`)
      .map((url) =>
        url
          .replace(`//${host}:`, `//${ADDRESS_PLACEHOLDER}:`)
          .replace(new RegExp(`:${port}$`), `:${PORT_PLACEHOLDER}`),
      )
    return { name, value: templates.join(',') }
  })
  const lines = serviceLines(withoutSystemdSettings(unitText)).filter(({ key }) => RESOURCE_SETTING.test(key))
  return {
    flags,
    urls: urls.filter(({ value }) => value !== ''),
    lines: lines.map(({ key, value }) => `${key}=${value}`),
  }
}

/**
 * Returns the flags, URLs and resource settings that etcd-deploy's unit has inherited from another tool's
 * unit. A comment line in `unitText` names those flags. Undefined without that line.
 */
export const inheritedFromUnit = (unitText: string): InheritedSettings | undefined => {
  const names = unitText
    .split('\n')
    .find((line) => line.startsWith(INHERITED_COMMENT))
    ?.slice(INHERITED_COMMENT.length)
  return names === undefined ? undefined : inheritFrom(unitText, names.trim().split(' '))
}
