/** The way back from a member's unit to the inputs that lead to it: the reverse of unit.ts and flags.ts. */
import { type Addressing, addressWords, inUrl, localAddress } from '../../cluster/addresses.js'
import type { EtcdFlag, Inherited } from '../../cluster/desired.js'
import { bareHost, isIpAddress } from '../../cluster/member.js'
import { withoutEndingSlashes } from '../../cluster/places.js'
import {
  coversLoopback,
  METRICS_PORT,
  metricsUrlAt,
  OWN_ADDRESS,
  OWN_PORT,
  readMetricsUrl,
  URL_FLAGS,
} from '../flags/flags.js'
import { resolveSettings, type Settings } from '../settings/settings.js'
import { directoriesIn } from './found-start.js'
import { parseExecStart, parseUnit } from './parse-unit.js'
import { ADDRESSES, INHERITED } from './unit.js'

/**
 * Returns the scheme, host, bare address and port of the first URL in a setting that is not on loopback, or
 * else of its first URL. Undefined if it has no URL of the form `http(s)://HOST:PORT`.
 */
export const mainUrl = (flag: string, settings: Settings) => {
  const urls = settings.urls(flag).flatMap((url) => readMetricsUrl(url) ?? [])
  const url = urls.find(({ host }) => !/^(?:127\.|localhost$|\[::1\]$)/.test(host)) ?? urls[0]
  return url && { ...url, address: bareHost(url.host) }
}

/** Returns the settings in a unit's command line. */
export const settingsIn = (unitText: string): Settings =>
  resolveSettings({ argv: parseExecStart(unitText) ?? [] })

const serviceLines = (unitText: string) => parseUnit(unitText).filter(({ section }) => section === 'Service')

/**
 * Returns a unit's settings and the inputs that would render it: directories, name, address, ports, user,
 * listeners, hardening, proxy. A directory, address or port not in this action's form is undefined.
 */
export const inputsFromUnit = (unitText: string, settings = settingsIn(unitText)) => {
  const lines = serviceLines(unitText)
  const line = (name: string): string | undefined => lines.findLast(({ key }) => key === name)?.value
  const client = mainUrl('advertise-client-urls', settings)
  // A member that has moved keeps its first advertised peer URL, which etcd no longer reads.
  const peer = mainUrl('listen-peer-urls', settings) ?? mainUrl('initial-advertise-peer-urls', settings)
  const words = addressWordsIn(unitText)
  return {
    ...directoriesIn(settings),
    ...metricsInputsFromSettings(settings, inUrl(localAddress({ ...words, address: client?.address ?? '' }))),
    settings,
    /** Its `listen=` and `peer=`, if they are not the defaults. */
    words,
    name: settings.get('name').value,
    address: client?.address,
    /** The value of `--wal-dir`. */
    log: withoutEndingSlashes(settings.value('wal-dir')),
    serviceUser: line('User') || 'root',
    clientPort: client?.port,
    peerPort: peer?.port,
    localHttpListener: settings.urls('listen-client-urls').includes(`http://127.0.0.1:${client?.port}`),
    hardening: line('ProtectSystem') === 'strict',
    keepProxy: !line('UnsetEnvironment')?.includes('HTTPS_PROXY'),
  }
}

/** Returns the `listen=` and `peer=` that a comment in a unit of this action has. */
const addressWordsIn = (unitText: string): Omit<Addressing, 'address'> => {
  const words =
    unitText
      .split('\n')
      .find((line) => line.startsWith(ADDRESSES))
      ?.split(' ') ?? []
  const [listen, peers] = ['listen=', 'peer='].map((key) => {
    const addresses = words
      .find((word) => word.startsWith(key))
      ?.slice(key.length)
      .split('+', 16)
    return addresses?.every((one) => /^[\w.:-]{1,253}$/.test(one) && URL.canParse(`https://${inUrl(one)}`))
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
  const { address, words } = inputsFromUnit(unitText)
  return address === member.address && addressWords({ address, ...words }) === addressWords(member)
}

export type UnitInputs = ReturnType<typeof inputsFromUnit>

/**
 * Derives from `--listen-metrics-urls` the loopback port for metrics, if any, and the input `metrics-urls`:
 * without this action's own leading URL, and with `{address}` for `host`, the member's address.
 */
const metricsInputsFromSettings = (settings: Settings, host: string) => {
  const urls = settings.urls('listen-metrics-urls')
  const ports = urls.flatMap((url) => readMetricsUrl(url)?.port ?? [])
  const metricsPort = [METRICS_PORT, ...ports].find((port) => urls.some((url) => coversLoopback(url, port)))
  const metricsUrls = urls
    // The action puts its own URL first by itself.
    .filter((url, index) => index > 0 || url !== metricsUrlAt(metricsPort))
    .map((url) => url.replace(`//${host}:`, `//${OWN_ADDRESS}:`))
  return { metricsPort, metricsUrls }
}

/** Settings of systemd that give a process its share of the host. Our unit sets none of them. */
export const RESOURCE_SETTING =
  /^(?:Nice|Slice|TasksMax|LimitMEMLOCK|LimitNPROC|(?:CPU|IO|NUMA)\w+|Memory(?:Min|Low|High|Max|SwapMax))$/

/**
 * Returns what a member keeps when this action's unit replaces another: the flags in `names`, resource
 * settings such as `Nice=`, and its listen and client URLs as templates, except the local HTTP listener.
 */
export const inheritFrom = (
  unitText: string,
  names: readonly string[],
  settings = settingsIn(unitText),
): Inherited => {
  const { clientPort, peerPort, words } = inputsFromUnit(unitText, settings)
  const host = mainUrl('advertise-client-urls', settings)?.host
  const flags = names.flatMap((name): readonly EtcdFlag[] => {
    const { value } = settings.get(name)
    return value === undefined ? [] : [{ name, value }]
  })
  // What `listen=` and `peer=` have made is not the other tool's any more.
  const isReplaced = (flag: string): boolean =>
    flag === 'listen-peer-urls'
      ? Object.keys(words).length > 0
      : flag === 'listen-client-urls' && 'listen' in words
  const urls = URL_FLAGS.filter((name) => !isReplaced(name)).map((name) => {
    const port = name === 'listen-peer-urls' ? peerPort : clientPort
    const templates = settings
      .urls(name)
      .filter((url) => name !== 'listen-client-urls' || url !== `http://127.0.0.1:${port}`)
      .map((url) =>
        url.replace(`//${host}:`, `//${OWN_ADDRESS}:`).replace(new RegExp(`:${port}$`), `:${OWN_PORT}`),
      )
    return { name, value: templates.join(',') }
  })
  const lines = serviceLines(unitText).filter(({ key }) => RESOURCE_SETTING.test(key))
  return {
    flags,
    urls: urls.filter(({ value }) => value !== ''),
    lines: lines.map(({ key, value }) => `${key}=${value}`),
  }
}

/**
 * Returns the flags, URLs and resource settings that a unit of this action has kept from another tool's unit.
 * A comment line in `unitText` names those flags. Undefined without that line.
 */
export const inheritedIn = (unitText: string): Inherited | undefined => {
  const names = unitText
    .split('\n')
    .find((line) => line.startsWith(INHERITED))
    ?.slice(INHERITED.length)
  return names === undefined ? undefined : inheritFrom(unitText, names.trim().split(' '))
}
