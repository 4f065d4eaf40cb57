/** Reads the inputs about etcd itself: ports, metrics URLs and extra flags. */
import { isIP } from 'node:net'
import { localAddress } from '../cluster/addresses.js'
import type { DesiredEtcd, EtcdFlag } from '../cluster/desired.js'
import { bareHost, type Member } from '../cluster/member.js'
import { flagAsArgument } from '../etcd/drop-in/text.js'
import { clauseWithFix, weaknessOf } from '../etcd/flags/catalogue.js'
import { checkFlag } from '../etcd/flags/check-flag.js'
import {
  isWildcardUrl,
  isLoopbackMetricsUrl,
  METRICS_URL,
  type MetricsUrl,
  ADDRESS_PLACEHOLDER,
  splitListenUrl,
  METRICS_PORT,
} from '../etcd/flags/flags.js'
import { isTooNew, translateForDowngrade } from '../etcd/releases/downgrade-flags.js'
import { rejectedArgs } from '../etcd/validation/validate.js'
import { type Form, ifComplete } from './form.js'
import { isSetToNone } from './layout.js'
import { parseList, BETWEEN_FLAGS } from './list.js'
import type { Ports } from './members.js'
import { parseBoolean, choiceParser, portParser, parseEtcdFlag, parseClusterToken } from './parse.js'
import { readSystemdSettings } from './systemd-settings.js'
import { bad, good } from './table.js'

const METRICS_INPUT = 'metrics-urls'
const METRICS_URL_EXAMPLE = `http://${ADDRESS_PLACEHOLDER}:2381`

/**
 * Reads `metrics-urls`, and reports URLs that a member cannot listen at, or whose ports clash. Returns an
 * empty list for `none`, and if the only URL is the default, METRICS_URL.
 */
export const readMetricsUrls = (form: Form, ports: Ports, members: readonly Member[]): readonly string[] => {
  if (isSetToNone(form, METRICS_INPUT)) return []
  const reject = (value: string, rule: string): void =>
    form.reject(METRICS_INPUT, { value, rule, example: METRICS_URL_EXAMPLE })
  const { values, errors } = parseList(form.parse(METRICS_INPUT, good) ?? '', parseMetricsUrl)
  for (const one of errors) form.reject(METRICS_INPUT, one)
  const urls = [...new Set(values)]
  const memberWithDnsName = members.find((member) => isIP(localAddress(member)) === 0)
  const accepted = urls.flatMap((url) => {
    const parts = splitListenUrl(url)
    if (parts === undefined) return []
    // `readPorts` reports a clash with the default URL.
    const problem =
      url === METRICS_URL
        ? undefined
        : (whyCannotListen(parts, ports, memberWithDnsName) ?? whyNotForAllMembers(parts, members))
    if (problem !== undefined) reject(url, problem)
    return problem === undefined ? [{ ...parts, url }] : []
  })
  for (const one of accepted.filter(isWildcardUrl)) {
    const clashing = accepted.find(({ url, port }) => port === one.port && url !== one.url)
    if (clashing) reject(one.url, `takes the port of ${clashing.url} on every address; remove the other one`)
  }
  return accepted.length === 1 && accepted[0]?.url === METRICS_URL ? [] : accepted.map(({ url }) => url)
}

const INVALID_URL = 'is not http:// or https:// with an address and a port, and nothing after them'

const parseMetricsUrl = (text: string) => {
  const url = text.replace(/\/$/, '')
  return splitListenUrl(url) === undefined ? bad(url, INVALID_URL, METRICS_URL_EXAMPLE) : good(url)
}

const whyNotForAllMembers = ({ host }: MetricsUrl, members: readonly Member[]): string | undefined => {
  const owner = members.find((member) => [member.address, member.peer].includes(bareHost(host)))
  return owner === undefined || members.length === 1
    ? undefined
    : `has the address of ${owner.name}, where no other member can listen; ${ADDRESS_PLACEHOLDER} expands to the address of each member`
}

/**
 * Returns why etcd cannot serve metrics at a URL, as a clause, or undefined if it can. `dnsMember` is a
 * member that is addressed by a DNS name, if there is one.
 */
const whyCannotListen = (
  url: MetricsUrl,
  { client, peer }: Ports,
  dnsMember: Member | undefined,
): string | undefined => {
  const { scheme, host, port } = url
  if (port < 1 || port > 65_535) return INVALID_URL
  if (port === client || port === peer) {
    return `has the port of ${port === client ? 'client-port' : 'peer-port'}; each needs its own`
  }
  if (host === ADDRESS_PLACEHOLDER && dnsMember !== undefined) {
    return `cannot be used for ${dnsMember.name}, because etcd listens only on IP addresses, and ${dnsMember.address} is a name`
  }
  if (host !== ADDRESS_PLACEHOLDER && isIP(bareHost(host)) === 0) {
    return `does not contain an IP address, and etcd listens on nothing else; ${ADDRESS_PLACEHOLDER} expands to the address of each member`
  }
  const takesDefaultPort = port === METRICS_PORT && (isWildcardUrl(url) || isLoopbackMetricsUrl(url))
  return scheme === 'https' && takesDefaultPort
    ? 'uses port 2381 of loopback, where this action reads the state of members without TLS; use another port'
    : undefined
}

export const readPorts = (form: Form): Ports => {
  const client = form.parse('client-port', portParser('2379'))
  const peer = form.parse('peer-port', portParser('2380'))
  if (client !== undefined && client === peer) {
    const rule = 'is also client-port; each needs its own'
    form.reject('peer-port', { value: String(peer), rule, example: '2380' })
  }
  for (const { input, port, example } of portInputs({ client, peer })) {
    const rule = 'is the port on which etcd serves its metrics'
    if (port === METRICS_PORT) form.reject(input, { value: String(port), rule, example })
  }
  return { client, peer }
}

const portInputs = ({ client, peer }: Ports) =>
  [
    { input: 'client-port', port: client, example: '2379' },
    { input: 'peer-port', port: peer, example: '2380' },
  ] as const

export interface EtcdInputContext {
  readonly ports: Ports
  /** `service-user`, which determines whether etcd can listen on ports below 1024. */
  readonly user: string | undefined
  readonly members: readonly Member[]
  /** X.Y.Z, or empty if `version` is not set or invalid. */
  readonly version: string
  /**
   * True if the run may write units. Other runs do not check flags, so that they still work on a cluster that
   * already runs with a rejected flag.
   */
  readonly writesUnits: boolean
  /** If true, `etcd-args` may still have the flags of the newer minor release. */
  readonly allowsDowngrade?: boolean
}

/**
 * Reads how etcd itself is run: cluster token and state, listeners, `keep-proxy`, `hardening`, `etcd-args`
 * and `systemd-settings`. Reports problems to the form, and returns undefined if a needed value is invalid.
 */
export const readEtcdInputs = (
  form: Form,
  { ports, user, members, version, writesUnits, allowsDowngrade = false }: EtcdInputContext,
): DesiredEtcd | undefined => {
  const localHttpListener = form.parse('local-http-listener', parseBoolean)
  const hardening = form.parse('hardening', parseBoolean)
  // The hardened unit gives etcd the capability to bind ports below 1024.
  if (hardening === false && user !== undefined && user !== 'root') checkLowPorts(form, ports, user)
  const metricsUrls = readMetricsUrls(form, ports, members)
  const clearsArgs = form.text('etcd-args').toLowerCase() === 'none'
  const etcd = ifComplete<DesiredEtcd>({
    clientPort: ports.client,
    peerPort: ports.peer,
    clusterToken: form.parseOr('cluster-token', parseClusterToken, ''),
    clusterState: form.parse('cluster-state', choiceParser('cluster-state')),
    localHttpListener,
    keepProxy: form.parse('keep-proxy', parseBoolean),
    hardening,
    args: clearsArgs ? [] : readEtcdArgs(form, version, { writesUnits, allowsDowngrade }),
    ...(clearsArgs && { clearsArgs }),
    ...readSystemdSettings(form),
  })
  return etcd && metricsUrls.length > 0 ? { ...etcd, metricsUrls } : etcd
}

const FLAG_EXAMPLE = '--heartbeat-interval=200'

/**
 * Reads `etcd-args`, and returns undefined after reporting an invalid or repeated flag. With `writesUnits`,
 * it also checks that etcd `version` (empty if unknown) accepts each flag.
 */
const readEtcdArgs = (
  form: Form,
  version: string,
  { writesUnits, allowsDowngrade }: Pick<EtcdInputContext, 'writesUnits' | 'allowsDowngrade'>,
): readonly EtcdFlag[] | undefined => {
  const { values: parsed, errors } = parseList(form.text('etcd-args'), parseEtcdFlag, BETWEEN_FLAGS)
  const values = allowsDowngrade ? parsed.flatMap((flag) => argsForOlderMinor(form, version, flag)) : parsed
  for (const error of errors) form.reject('etcd-args', error)
  const names = new Set<string>()
  const refusedNames = new Set<string>()
  const flagErrors = values.flatMap((flag) => {
    const check = writesUnits ? checkFlag(version, flag, values) : undefined
    // The plan warns about insecure flags itself, for each member that will have them.
    if (check?.verdict === 'warned' && weaknessOf(flag) === undefined)
      form.warn(`etcd-args: ${check.flag} ${check.clause}`)
    if (check?.verdict === 'refused') {
      refusedNames.add(flag.name)
      return [{ value: check.flag, rule: check.clause }]
    }
    if (check?.verdict === 'refused-if-new') {
      // The error is waived if the members turn out to have the flag already.
      const rule = `${clauseWithFix(check)}; only a cluster that runs with it already keeps it`
      form.rejectTentatively('etcd-args', { value: check.flag, rule, example: FLAG_EXAMPLE })
    }
    const isRepeated = names.has(flag.name)
    names.add(flag.name)
    return isRepeated ? [{ value: `--${flag.name}`, rule: 'is set more than once' }] : []
  })
  for (const error of flagErrors) form.reject('etcd-args', { ...error, example: FLAG_EXAMPLE })
  const allowed = writesUnits ? values.filter(({ name }) => !refusedNames.has(name)) : []
  const rejected = rejectedArgs(version, allowed)
  for (const { shown, problem, next } of rejected)
    form.reject('etcd-args', { value: shown, rule: `${problem}; ${next}`, example: '' })
  return errors.length + flagErrors.length + rejected.length === 0 ? values : undefined
}

/**
 * Translates a flag of `etcd-args` for the older release `version`, and warns that later runs need the new
 * form. A flag that cannot be translated is returned unchanged, and is refused later.
 */
const argsForOlderMinor = (form: Form, version: string, flag: EtcdFlag): readonly EtcdFlag[] => {
  const older = isTooNew(version, flag) ? translateForDowngrade(version, flag) : undefined
  if (older === undefined) return [flag]
  const written = older.map(flagAsArgument).join(' ')
  form.warn(
    written === ''
      ? `etcd-args: --${flag.name} is left out, because etcd ${version} needs none: remove it before the next run`
      : `etcd-args: --${flag.name} is given to etcd ${version} as ${written}: write that before the next run`,
  )
  return older
}

/** Without `hardening`, the service user cannot bind a port below 1024. */
const checkLowPorts = (form: Form, ports: Ports, user: string): void => {
  for (const { input, port, example } of portInputs(ports)) {
    if (port === undefined || port >= 1024) continue
    const rule = `is below 1024, where ${user} (service-user) may listen only with hardening set to true`
    form.reject(input, { value: String(port), rule, example })
  }
}
