/**
 * The way back from a cluster to its inputs: the reverse of etcd/unit.ts, etcd/flags.ts and pki/issue.ts.
 * Nothing here decides that the inputs are right. `init` asks the planner for that.
 */
import type { Desired } from '../cluster/desired.js'
import { bareHost, type Member, defaultName } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { UNIT_DIR } from '../cluster/places.js'
import { memberFlags, METRICS_URL, OWN_ADDRESS, TOKEN, TUNING } from '../etcd/flags.js'
import { findPlaces, directoriesIn } from '../etcd/found-start.js'
import { redactValue } from '../etcd/hidden.js'
import { judgeFlag } from '../etcd/judge-flag.js'
import { parseUnit } from '../etcd/parse-unit.js'
import {
  configFileOf,
  execStart,
  runningSettings,
  effectiveSetting,
  type Sources,
  unitSettings,
} from '../etcd/settings.js'
import { inUrl } from '../inputs/parse.js'
import { INPUT_NAMES, type InputName } from '../inputs/table.js'
import { readCertificate } from '../pki/certificate.js'
import { formatName, sortSans } from '../pki/der.js'
import { DAY_MS } from '../pki/issue.js'
import { formatTarget } from '../ssh/known-hosts.js'
import type { InputTexts } from './request.js'

export interface Description {
  readonly inputs: InputTexts
  /** The facts that no input can express, one clause each. */
  readonly gaps: readonly string[]
}

/** Returns the settings that a host's service runs with, or would start with; undefined if it has none. */
export const serviceSettings = (host: HostObserved): Sources | undefined =>
  runningSettings(host) ?? unitSettings(host)

/** Returns the names of the other systemd services on these hosts that run an etcd, or have its data. */
export const otherServices = (hosts: readonly HostObserved[]): readonly string[] => {
  const units = hosts.flatMap(({ foreignEtcd, dormantEtcd = [] }) => [
    ...foreignEtcd
      .filter(({ container, byHand }) => container === undefined && !byHand)
      .map(({ unit }) => unit),
    ...dormantEtcd
      .filter((etcd) => etcd.kind === 'unit' && etcd.dataIn.length > 0 && findPlaces(etcd))
      .map(({ name }) => name),
  ])
  return [...new Set(units.flatMap((unit) => /^([\w.@-]+)\.service$/.exec(unit)?.[1] ?? []))].sort()
}

/**
 * Returns the inputs that describe the members on `hosts`, which are in the order of `desired.members`.
 * Certificates are described correctly only once `desired` has the members' own addresses and `ca-dir`.
 * If members differ, the most common value counts. `login`: the SSH user and port that lines need not name.
 */
export const describeMembers = (
  desired: Desired,
  hosts: readonly HostObserved[],
  login: Omit<Member['ssh'], 'host'>,
): Description => {
  const found = desired.members.flatMap((member, index) => {
    const host = hosts[index]
    const settings = host && serviceSettings(host)
    return settings ? [{ name: member.name, ...describeMember(desired, member, host, settings) }] : []
  })
  const gaps = [...new Set(found.flatMap((member) => member.gaps))].map((gap) => {
    const names = found.filter((member) => member.gaps.includes(gap)).map(({ name }) => name)
    return `${names.join(', ')}: ${gap}`
  })
  const inputs: Partial<Record<InputName, string>> = {
    hosts: desired.members.map((member, index) => hostLine(member, hosts[index], login)).join('\n'),
    'allow-even-members': String(desired.members.length % 2 === 0),
  }
  for (const input of INPUT_NAMES) {
    const values = found.flatMap((member) => member.inputs[input] ?? [])
    const frequency = (value: string): number => values.filter((other) => other === value).length
    const [common] = values.toSorted((a, b) => frequency(b) - frequency(a))
    if (common === undefined) continue
    // GitHub would evaluate it, with access to the workflow's secrets.
    if (common.includes('${{')) {
      gaps.push(`${input} would contain "\${{", which starts an expression in a workflow`)
      continue
    }
    inputs[input] = common
    const others = found
      .filter((member) => (member.inputs[input] ?? common) !== common)
      .map(({ name }) => name)
    if (others.length > 0) gaps.push(`${others.join(', ')}: ${input} differs from that of the other members`)
  }
  return { inputs, gaps }
}

/** Returns the first URL in a setting of etcd, taken apart; undefined if there is none. */
const firstUrl = (flag: string, settings: Sources) => {
  const [, scheme, host, port] =
    /^(https?):\/\/(\[[\da-f:.]+\]|[\w.-]+):(\d+)/i.exec(effectiveSetting(flag, settings).value ?? '') ?? []
  return host && port ? { isTls: scheme === 'https', address: bareHost(host), port } : undefined
}

/** Returns a member's line in `hosts`, with the address and name that its etcd has. A given name stays. */
const hostLine = (
  member: Member,
  host: HostObserved | undefined,
  login: Omit<Member['ssh'], 'host'>,
): string => {
  const settings = (host && serviceSettings(host)) ?? { argv: [], variables: [] }
  const address = firstUrl('initial-advertise-peer-urls', settings)?.address ?? member.address
  const foundName = /^[\w.:-]+$/.exec(effectiveSetting('name', settings).value ?? '')?.[0]
  const name = member.name === defaultName(member.address) ? (foundName ?? member.name) : member.name
  const target = formatTarget(member.ssh)
  return [
    address,
    ...(name === defaultName(address) ? [] : [`name=${name}`]),
    ...(target === formatTarget({ ...login, host: address }) ? [] : [`ssh=${target}`]),
  ].join(' ')
}

const describeMember = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  settings: Sources,
): Description => {
  const configFile = configFileOf(settings)
  if (configFile) return { inputs: {}, gaps: [`etcd reads its settings from the file ${configFile.source}`] }
  const parts = [
    describePaths(settings),
    describeUrls(settings),
    describeExtraFlags(desired, member, settings),
    describeUnit(host),
    describeCertificate(desired, member, host),
  ]
  return {
    inputs: parts.reduce<InputTexts>((all, { inputs }) => ({ ...all, ...inputs }), {}),
    gaps: parts.flatMap(({ gaps }) => gaps),
  }
}

const describePaths = (settings: Sources): Description => {
  const { binDir, caDir, dataDir, walDir, hasOurNames } = directoriesIn(settings)
  const log = effectiveSetting('wal-dir', settings).value
  return {
    inputs: {
      ...(binDir && { 'bin-dir': binDir }),
      ...(caDir && { 'ca-dir': caDir }),
      ...(dataDir && { 'data-dir': dataDir }),
      ...(walDir !== undefined && { 'wal-dir': walDir }),
    },
    gaps: [
      ...(binDir ? [] : ['the service does not start a program called etcd by its full path']),
      ...(dataDir ? [] : ['the data directory is not set as a full path']),
      ...(walDir === undefined ? [`the log is in ${log}, not in a folder called wal`] : []),
      ...(hasOurNames ? [] : ['the TLS files are not ca.pem, etcd.pem and etcd-key.pem in one directory']),
    ],
  }
}

const describeUrls = (settings: Sources): Description => {
  const urls = (flag: string): readonly string[] => effectiveSetting(flag, settings).value?.split(',') ?? []
  const client = firstUrl('advertise-client-urls', settings)
  const peer = firstUrl('initial-advertise-peer-urls', settings)
  if (!client || !peer) return { inputs: {}, gaps: ['etcd advertises no address to clients or to peers'] }
  const metrics = urls('listen-metrics-urls')
    // The action puts its own URL first by itself.
    .filter((url, index) => index > 0 || url !== METRICS_URL)
    .map((url) => url.replace(`//${inUrl(peer.address)}:`, `//${OWN_ADDRESS}:`))
  return {
    inputs: {
      'client-port': client.port,
      'peer-port': peer.port,
      'local-http-listener': String(urls('listen-client-urls').includes(`http://127.0.0.1:${client.port}`)),
      'metrics-urls': metrics.join('\n') || METRICS_URL,
    },
    gaps: [
      ...(client.isTls && peer.isTls ? [] : ['etcd serves clients or peers without TLS']),
      ...(client.address === peer.address ? [] : ['clients and peers use different addresses']),
    ],
  }
}

/** Returns `etcd-args`: the flags that no other input sets, and tuning values that are not the default. */
const describeExtraFlags = (desired: Desired, member: Member, { argv }: Sources): Description => {
  const plain = { ...desired, etcd: { ...desired.etcd, args: [], localHttpListener: false } }
  const standard = new Set([TOKEN, ...memberFlags(plain, member).map(({ name }) => name)])
  const flags = new Map(
    execStart.read(argv, '').map(({ name, value = '' }) => [name.slice('--'.length), value]),
  )
  const extra = [...flags]
    .map(([name, value]) => ({ name, value }))
    .filter(
      ({ name, value }) =>
        !standard.has(name) || TUNING.some((flag) => flag.name === name && flag.value !== value),
    )
  const lines: string[] = []
  const gaps: string[] = []
  for (const flag of extra) {
    const name = `--${flag.name}`
    const line = `${name}=${flag.value}`
    if (redactValue(name, flag.value) !== flag.value) gaps.push(`${name} may contain a secret`)
    else if (/\p{Cc}/u.test(line) || judgeFlag('', flag, extra)?.verdict === 'refused')
      gaps.push(`etcd-args does not accept ${name}`)
    else lines.push(line)
  }
  return { inputs: { 'etcd-args': lines.join('\n') }, gaps }
}

const describeUnit = ({ service }: HostObserved): Description => {
  if (!service.unit) return { inputs: {}, gaps: [`the unit is not in ${UNIT_DIR}`] }
  const lines = parseUnit(service.unit.text).filter(({ section }) => section === 'Service')
  const setting = (name: string): string | undefined => lines.findLast(({ key }) => key === name)?.value
  return {
    inputs: {
      'service-user': setting('User') || 'root',
      hardening: String(setting('ProtectSystem') === 'strict'),
      'keep-proxy': String(!setting('UnsetEnvironment')?.includes('HTTPS_PROXY')),
    },
    gaps: [],
  }
}

const describeCertificate = (
  { members, certificates }: Desired,
  member: Member,
  { files }: HostObserved,
): Description => {
  const caPem = files.ca?.text ?? ''
  const ca = readCertificate(caPem)
  const certificate = readCertificate(files.serverCertificate?.text ?? '')
  if (!ca || !certificate) return { inputs: ca ? { 'ca-cert': caPem } : {}, gaps: [] }
  const { sans, subject, key, notBefore, notAfter } = certificate
  const names = canonicalNames([...sans.dns, ...sans.ips])
  const addresses = canonicalNames(members.map(({ address }) => address))
  const isShared = members.length > 1 && addresses.every((address) => names.includes(address))
  const implied = canonicalNames([...(isShared ? addresses : [member.address]), '127.0.0.1', 'localhost'])
  const days = Math.max(1, Math.round((notAfter.getTime() - notBefore.getTime()) / DAY_MS))
  // A certificate that ends with its CA was cut short, and does not show how many days were asked for.
  const showsDays = notAfter < ca.notAfter
  return {
    inputs: {
      'ca-cert': caPem,
      'certificate-mode': isShared ? 'shared' : 'per-member',
      'certificate-subject': formatName(subject.map(([name, value]) => [name, value.replaceAll(',', '\\,')])),
      'certificate-sans': names.filter((name) => !implied.includes(name)).join('\n'),
      'certificate-key': key,
      ...(showsDays && { 'certificate-days': String(days) }),
      // Short-lived certificates are renewed in the last third of their life.
      ...(showsDays &&
        days * DAY_MS <= certificates.renewBeforeMs && { 'renew-before': `${(days * 24) / 3}h` }),
    },
    gaps: [],
  }
}

/** Returns names and addresses in one spelling, so that they can be compared. */
const canonicalNames = (names: readonly string[]): readonly string[] => {
  const { dns, ips } = sortSans(names)
  return [...dns, ...ips]
}
