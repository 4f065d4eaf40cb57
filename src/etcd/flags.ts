import type { Desired, EtcdFlag } from '../cluster/desired.js'
import { type Member, bareHost, isAddress } from '../cluster/member.js'
import { filePaths, walFolder } from '../cluster/places.js'
import { Failure } from '../failure.js'
import { isGoFalse } from './flag-catalogue.js'

/**
 * The URL at which every member serves metrics and readiness without TLS, from the first moment of its start.
 * The action reads readiness, peer links and versions there, so `metrics-urls` can only add to it.
 */
export const METRICS_URL = 'http://127.0.0.1:2381'

/** The placeholder for a member's own address in `metrics-urls`. */
export const OWN_ADDRESS = '{address}'

/** A URL to listen at, as `metrics-urls` has it. */
export interface MetricsUrl {
  readonly scheme: 'http' | 'https'
  /** An IP address (IPv6 in brackets), or OWN_ADDRESS. */
  readonly host: string
  readonly port: number
}

/** Parses exactly `SCHEME://HOST:PORT`. Returns undefined for anything else. */
export const readMetricsUrl = (url: string): MetricsUrl | undefined => {
  const [, scheme, host, port] = /^(https?):\/\/(\[[\da-f:.]+\]|[\w.{}-]+):(\d{1,5})\/?$/i.exec(url) ?? []
  if (scheme === undefined || host === undefined) return undefined
  return { scheme: scheme.toLowerCase() === 'http' ? 'http' : 'https', host, port: Number(port) }
}

/** Checks whether a URL listens on every address of the host. In Go, both forms cover IPv4 and IPv6. */
export const isWildcardUrl = ({ host }: MetricsUrl): boolean => host === '0.0.0.0' || host === '[::]'

export const isLoopback = ({ host }: MetricsUrl): boolean => host.startsWith('127.') || host === '[::1]'

/** Returns a member's `--listen-metrics-urls`: the requested URLs, plus METRICS_URL unless they cover it. */
export const listenMetricsUrls = ({ etcd }: Pick<Desired, 'etcd'>, { clientUrl }: Member): string => {
  const address = /^https:\/\/(.*):\d+$/.exec(clientUrl)?.[1] ?? ''
  const urls = (etcd.metricsUrls ?? []).map((url) => url.replace(OWN_ADDRESS, address))
  const port = readMetricsUrl(METRICS_URL)?.port
  const covered = urls.some((url) => {
    const read = readMetricsUrl(url)
    return url === METRICS_URL || (read !== undefined && read.port === port && isWildcardUrl(read))
  })
  return [...new Set(covered ? urls : [METRICS_URL, ...urls])].join(',')
}

/** Returns the ports of all metrics URLs, beginning with that of METRICS_URL. */
export const metricsPorts = ({
  metricsUrls = [],
}: Pick<Desired['etcd'], 'metricsUrls'>): readonly number[] => [
  ...new Set([METRICS_URL, ...metricsUrls].flatMap((url) => readMetricsUrl(url)?.port ?? [])),
]

/** A flag that is set unless `etcd-args` says otherwise. */
export interface TuningFlag extends EtcdFlag {
  /**
   * Earlier defaults of this action. A member that runs with one keeps it, because updating the action must
   * not cause a restart. Any other value was set by hand, and is corrected.
   */
  readonly before?: readonly string[]
}

/**
 * The flag for the cluster token. etcd uses it once, with the initial peer URLs, to derive the cluster ID.
 */
export const TOKEN = 'initial-cluster-token'

/** Returns the flags that the named member keeps because the inputs do not set them. */
export const keptFlags = ({ etcd }: Pick<Desired, 'etcd'>, name: string): readonly EtcdFlag[] =>
  etcd.kept?.find(({ member }) => member === name)?.flags ?? []

/**
 * Selects the current flags of a member that stay if the inputs do not set them: the cluster's token, and
 * tuning values that were once this action's defaults. `currentValue` looks up a flag of the member.
 */
export const flagsToKeep = (
  { clusterToken, args }: Pick<Desired['etcd'], 'clusterToken' | 'args'>,
  currentValue: (name: string) => string | undefined,
  tuning: readonly TuningFlag[],
): readonly EtcdFlag[] => [
  ...(clusterToken === '' ? flagIfSet(TOKEN, currentValue(TOKEN)) : []),
  ...tuning.flatMap(({ name, before = [] }) => {
    const value = currentValue(name)
    const asked = args.some((flag) => flag.name === name)
    return asked || value === undefined || !before.includes(value) ? [] : flagIfSet(name, value)
  }),
]

/** Returns a list with the flag, or an empty list if it has no value. */
const flagIfSet = (name: string, value: string | undefined): readonly EtcdFlag[] =>
  value === undefined ? [] : [{ name, value }]

export interface FlagOptions {
  /** Values from an existing unit that override the computed ones, by flag name without dashes. */
  readonly kept?: ReadonlyMap<string, string>
}

/** kubeasz's tuning values, which `etcd-args` may replace. If you change one, add the old one to `before`. */
export const TUNING: readonly TuningFlag[] = [
  { name: 'snapshot-count', value: '50000' },
  { name: 'auto-compaction-retention', value: '1' },
  { name: 'auto-compaction-mode', value: 'periodic' },
  { name: 'max-request-bytes', value: '10485760' },
  { name: 'quota-backend-bytes', value: '8589934592' },
]

/**
 * Returns etcd's flags for one member: those of kubeasz's guide in its order, then ours, then the user's. A
 * user's flag replaces a tuning value in place. If a flag is set twice, the last one counts, as in etcd.
 * Throws Failure if the inputs contradict each other.
 */
export const memberFlags = (
  desired: Desired,
  member: Member,
  options: FlagOptions = {},
): readonly EtcdFlag[] => {
  const { layout, etcd, members } = desired
  const paths = filePaths(layout)
  const args = new Map(etcd.args.map(({ name, value }) => [name, value]))
  const kept = new Map(keptFlags(desired, member.name).map(({ name, value }) => [name, value]))
  const token = kept.get(TOKEN) ?? etcd.clusterToken
  const tuning = TUNING.map(({ name, value }) => ({ name, value: args.get(name) ?? kept.get(name) ?? value }))
  const tuned = new Set(TUNING.map(({ name }) => name))
  const flags = [
    { name: 'name', value: member.name },
    { name: 'cert-file', value: paths.serverCertificate },
    { name: 'key-file', value: paths.serverKey },
    { name: 'peer-cert-file', value: paths.peerCertificate },
    { name: 'peer-key-file', value: paths.peerKey },
    { name: 'trusted-ca-file', value: paths.ca },
    { name: 'peer-trusted-ca-file', value: paths.ca },
    { name: 'initial-advertise-peer-urls', value: member.peerUrl },
    { name: 'listen-peer-urls', value: listenUrl(member.peerUrl) },
    { name: 'listen-client-urls', value: listenClientUrls(desired, member) },
    { name: 'advertise-client-urls', value: member.clientUrl },
    ...(token === '' ? [] : [{ name: TOKEN, value: token }]),
    { name: 'initial-cluster', value: members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',') },
    { name: 'initial-cluster-state', value: 'new' },
    { name: 'data-dir', value: layout.dataDir },
    { name: 'wal-dir', value: walFolder(layout) },
    ...tuning,
    { name: 'client-cert-auth', value: 'true' },
    { name: 'peer-client-cert-auth', value: 'true' },
    { name: 'listen-metrics-urls', value: listenMetricsUrls(desired, member) },
    ...[...args].filter(([name]) => !tuned.has(name)).map(([name, value]) => ({ name, value })),
  ]
  return flags.map(({ name, value }) => ({ name, value: options.kept?.get(name) ?? value }))
}

/** Returns a member's `--listen-client-urls`. Throws Failure if the local HTTP listener would clash. */
const listenClientUrls = ({ etcd }: Desired, member: Member): string => {
  const url = listenUrl(member.clientUrl)
  if (!etcd.localHttpListener) return url
  if (url !== member.clientUrl) {
    throw new Failure({
      what: 'local-http-listener cannot be combined with a member that is addressed by a DNS name',
      where: member.name,
      why: `etcd then listens on every address of the host, and ${url} already takes 127.0.0.1:${etcd.clientPort}`,
      next: 'give that member by its IP address in hosts, or leave local-http-listener off',
    })
  }
  return `${url},http://127.0.0.1:${etcd.clientPort}`
}

/**
 * Returns the URL to bind for an advertised URL. A host name becomes 0.0.0.0, which covers IPv4 and IPv6 in
 * Go. etcd rejects names there ("expected IP in URL for binding", embed/config.go checkBindURLs).
 */
const listenUrl = (url: string): string => {
  const { hostname, port } = splitUrl(url)
  return isAddress(bareHost(hostname)) || hostname === 'localhost' ? url : `https://0.0.0.0:${port}`
}

/** Splits a member's URL into host and port. `new URL` would drop the default port of the scheme. */
const splitUrl = (url: string): { hostname: string; port: string } => {
  const match = /^https:\/\/(\[[^\]]+\]|[^:/]+):(\d+)$/.exec(url)
  if (!match) throw new Error(`not a member URL: ${url}`)
  return { hostname: match[1] ?? '', port: match[2] ?? '' }
}

/** Checks whether `etcd-args` turns off the JSON gateway, which is on by default. */
export const gatewayIsOff = ({ etcd }: Pick<Desired, 'etcd'>): boolean =>
  isGoFalse(lastFlag(etcd, 'enable-grpc-gateway')?.value ?? '')

/** Returns the last flag with this name in `etcd-args`, which is the one that etcd uses. */
const lastFlag = ({ args }: Desired['etcd'], name: string) => args.findLast((flag) => flag.name === name)

/** Returns the members' database quota in bytes, or undefined if it is negative or not a number. */
export const databaseQuota = ({
  etcd,
  layout,
}: Pick<Desired, 'etcd'> & Partial<Desired>): number | undefined => {
  const name = 'quota-backend-bytes'
  const kept = (etcd.kept ?? []).flatMap(({ flags }) => flags.filter((flag) => flag.name === name))
  const [smallest] = layout?.adopted
    ? [layout.adopted.quotaBytes ?? 0]
    : kept.map(({ value }) => Number(value)).sort((a, b) => a - b)
  const set = lastFlag(etcd, name) ?? TUNING.find((flag) => flag.name === name)
  const bytes = lastFlag(etcd, name) === undefined && smallest !== undefined ? smallest : Number(set?.value)
  // 0 stands for etcd's own default of 2 GiB (server/storage/quota.go).
  return Number.isFinite(bytes) && bytes >= 0 ? bytes || 2 * 1024 ** 3 : undefined
}
