/**
 * Derives the paths and settings of a new member from the "model", a running member that another tool
 * installed. Comparing the model with a second member shows which file names and addresses vary by member.
 */
import {
  allAddressesOf,
  bindAddresses,
  EVERY_ADDRESS,
  isLoopbackAddress,
  alternateBindAddress,
  withAddress,
} from '../../cluster/addresses.js'
import {
  type AdoptedFile,
  type Desired,
  type EtcdFlag,
  stayingAndLeavingMembers,
  isInputSet,
  type Layout,
} from '../../cluster/desired.js'
import { firstStartPaths, type PathQuery } from '../../cluster/facts/paths.js'
import { bareHost, isIpAddress, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { parentOf, withoutTrailingSlashes, toolPath } from '../../cluster/paths.js'
import { isEveryAddress, socketsOf } from '../../etcd/settings/in-force.js'
import { commonNameIn } from '../../etcd/settings/peer-names.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { parseStartLine } from '../../etcd/unit/foreign-start.js'
import { etcdCommand } from '../../etcd/unit/found-start.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { valuesInEffect } from '../../etcd/unit/rewrite-start.js'
import { readCertificate } from '../../pki/certificate.js'
import type { CertificateRequest } from '../../pki/issue.js'
import { requestLike } from '../../pki/reissue.js'
import { when } from '../findings.js'
import { type AdoptedMember, isAdopted, startConfigOf, nextStartOfAdopted } from '../state/adopted.js'

export interface Model {
  readonly member: Member
  readonly host: AdoptedMember
  /** Another member; absent in a cluster of one. */
  readonly second: AdoptedMember | undefined
}

/**
 * Chooses the model: the first adopted member in `hosts` that has the requested service name, runs with data,
 * and has finished joining. The next such member becomes `second`.
 */
export const chooseModelMember = (desired: Desired, hosts: readonly HostObserved[]): Model | undefined => {
  const [host, second] = hosts
    .filter(isAdopted)
    .filter(({ process, hasMemberData }) => process !== undefined && hasMemberData)
    .filter(({ adopted }) => adopted.layout.serviceName === desired.layout.serviceName)
    .filter(
      ({ adopted }) => !adopted.units.some(({ path }) => path === firstStartPaths(adopted.layout).dropIn),
    )
  const member = stayingAndLeavingMembers(desired).find(({ name }) => name === host?.member)
  return host && member && { member, host, second }
}

/** The map is keyed by setting name. A setting whose value is unknown is empty. */
export const nextStartSettings = (host: AdoptedMember): ReadonlyMap<string, string> =>
  new Map(nextStartOfAdopted(host).all.map(({ name, value = '' }) => [name, value]))

/** Checks whether a unit starts etcd itself, and not a script whose settings are unknown. */
export const startsEtcd = (host: AdoptedMember): boolean =>
  parseStartLine(startConfigOf(host).units).program !== '' ||
  etcdCommand(parseExecStart(host.service.unit?.text ?? '') ?? []) !== undefined

/** Checks whether a member finds its peers by discovery. etcd then rejects `--initial-cluster`. */
export const usesDiscovery = (host: AdoptedMember): boolean =>
  nextStartOfAdopted(host).all.some(
    ({ name, value }) => value !== '' && /^discovery(?:-srv|-endpoints)?$/.test(name),
  )

/**
 * Adapts a file name or common name of the member `from` to the member `to`. It replaces only the part that
 * differs from `secondText`, the same name on a second member. For example, if the second member has
 * `peer-b.pem`, then `peer-a.pem` becomes `peer-NAME.pem`.
 */
export const renamedForMember = (text: string, secondText: string, from: Member, to: Member): string => {
  if (text === secondText) return text
  const field = (['name', 'address'] as const).find(
    (key) => text.includes(from[key]) && !secondText.includes(from[key]),
  )
  if (field) return text.replaceAll(from[field], to[field])
  const [parts = [], secondParts = []] = [text, secondText].map((one) => one.split(/([^a-z\d])/i))
  const start = parts.findIndex((word, at) => word !== secondParts[at])
  const end = parts.findLastIndex((word, at) => word !== secondParts.at(at - parts.length))
  return start < 0 || end < start
    ? text
    : [...parts.slice(0, start), to.name, ...parts.slice(end + 1)].join('')
}

const FILE_FLAGS = {
  ca: 'trusted-ca-file',
  peerCa: 'peer-trusted-ca-file',
  serverCertificate: 'cert-file',
  serverKey: 'key-file',
  peerCertificate: 'peer-cert-file',
  peerKey: 'peer-key-file',
} as const
type Role = keyof typeof FILE_FLAGS
const ROLES = Object.keys(FILE_FLAGS) as readonly Role[]

/**
 * Returns the layout of the running member `model` for a new member, with the data directories of `desired`.
 * TLS files whose names vary between members are named after the new member.
 */
export const layoutForNewMember = (
  { layout: { dataDir, walDir } }: Desired,
  model: Model,
  member: Member,
) => {
  const { layout } = model.host.adopted
  const installation = layout.adopted!
  const fileFor = (role: Role): AdoptedFile => {
    const file = installation.files[role]
    const secondPath = model.second?.adopted.layout.adopted?.files[role].path ?? ''
    const directory = `${parentOf(file.path)}/`
    if (file.path === '' || !secondPath.startsWith(directory)) return file
    const [name, secondName] = [file.path.slice(directory.length), secondPath.slice(directory.length)]
    return { ...file, path: directory + renamedForMember(name, secondName, model.member, member) }
  }
  const files = Object.fromEntries(ROLES.map((role) => [role, fileFor(role)])) as typeof installation.files
  const countPaths = (all: typeof files): number => new Set(ROLES.map((role) => all[role].path)).size
  // If the members' file names are unrelated, renaming could give a key the same path as its certificate.
  const adopted =
    countPaths(files) === countPaths(installation.files) ? { ...installation, files } : installation
  return { ...layout, dataDir, walDir, adopted } satisfies Layout
}

export type CopiedLayout = ReturnType<typeof layoutForNewMember>

const LOOPBACK_OR_WILDCARD = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?)$/

/**
 * Returns the IP addresses of a new member: its address if that is one, or else those that its name resolves
 * to on its host, except loopback. Debian resolves a host's own name to 127.0.1.1.
 */
export const reachableAddresses = ({ address }: Member, host: HostObserved): readonly string[] =>
  isIpAddress(address) ? [address] : (host.addressesOfName ?? []).filter((one) => !isLoopbackAddress(one))

/** Returns the addresses that a running member listens at, other than loopback and every interface. */
export const boundAddresses = (host: HostObserved | undefined): readonly string[] =>
  (['listen-client-urls', 'listen-peer-urls'] as const)
    .flatMap((flag) => socketsOf((host && knownSettings(host)) ?? [], flag))
    .map(({ address }) => address)
    .filter((address) => !isLoopbackAddress(address) && !isEveryAddress(address))

const addressOfSameFamily = (modelAddress: string, addresses: readonly string[]): string | undefined =>
  addresses.find((address) => address.includes(':') === modelAddress.includes(':')) ?? addresses[0]

/** Returns the addresses that `listen=` and `peer=` in `hosts` set for a URL flag, if any. */
const explicitAddressesFor = (member: Member, flag: string): readonly string[] | undefined => {
  const bindAddress = alternateBindAddress(member)
  if (!flag.startsWith('listen-')) return member.peer === undefined ? undefined : [member.address]
  if (flag.startsWith('listen-client-')) return member.listen
  if (flag === 'listen-peer-urls' && member.peer !== undefined) return bindAddresses(member).peer.slice(0, 1)
  return bindAddress === undefined ? undefined : [bindAddress]
}

/**
 * Returns the model's URL at each of `addresses`. A loopback URL stays as it is, unless it uses HTTPS and
 * `addresses` includes the wildcard.
 */
const urlsAtAddresses = (url: string, addresses: readonly string[]): readonly string[] => {
  if (!url.startsWith('http') || !URL.canParse(url)) return [url]
  const staysLocal = isLoopbackAddress(bareHost(new URL(url).hostname))
  if (staysLocal)
    return addresses.includes(EVERY_ADDRESS) && url.startsWith('https:')
      ? [withAddress(url, EVERY_ADDRESS)]
      : [url]
  return addresses.map((address) => withAddress(url, address))
}

/**
 * Rewrites another member's URL flag for a new member: each host other than loopback or a wildcard becomes
 * the new member's. A listen flag gets one of `addresses`, or 0.0.0.0 if there is none.
 */
const urlsForNewMember = (
  member: Member,
  addresses: readonly string[],
  { name, value }: EtcdFlag,
): string => {
  const explicit = explicitAddressesFor(member, name)
  if (explicit)
    return [...new Set(value.split(',').flatMap((url) => urlsAtAddresses(url.trim(), explicit)))].join(',')
  const replaceHost = (modelAddress: string): string => {
    if (!name.startsWith('listen-')) return new URL(member.peerUrl).hostname
    // etcd listens only at IP addresses.
    const address = addressOfSameFamily(modelAddress, addresses) ?? '0.0.0.0'
    return address.includes(':') ? `[${address}]` : address
  }
  const urls = value
    .split(',')
    .map((url) =>
      url
        .trim()
        .replace(/(?<=^https?:\/\/).+(?=:\d+\/?$)/, (host) =>
          LOOPBACK_OR_WILDCARD.test(host) ? host : replaceHost(host),
        ),
    )
  const portOf = (url: string): string => url.slice(url.lastIndexOf(':'))
  const findWildcardUrl = (url: string) =>
    urls.find((one) => one === `${url.split('//')[0]}//0.0.0.0${portOf(url)}`)
  return [...new Set(urls.map((url) => findWildcardUrl(url) ?? url))].join(',')
}

/**
 * Returns the flags in which a new member differs from `model`, the running member that it is set up like:
 * name, URLs, directories and TLS files. `initial-cluster` and its state are not included.
 */
export const flagsDifferingFromModel = (
  model: Model,
  member: Member,
  host: HostObserved,
  layout: CopiedLayout,
): readonly EtcdFlag[] => {
  const settings = nextStartSettings(model.host)
  const urls = [...settings].filter(([name]) => /^(?:listen|advertise)-.*-urls$/.test(name))
  return [
    { name: 'name', value: member.name },
    { name: 'initial-advertise-peer-urls', value: member.peerUrl },
    ...urls.map(([name, value]) => ({
      name,
      value: urlsForNewMember(member, reachableAddresses(member, host), { name, value }),
    })),
    { name: 'data-dir', value: layout.dataDir },
    { name: 'wal-dir', value: layout.walDir },
    ...ROLES.map((role) => ({ name: FILE_FLAGS[role], value: layout.adopted.files[role].path })),
  ].filter(({ name, value }) => value !== (settings.get(name) ?? ''))
}

/**
 * Requests a certificate like a running member's, with the new member's names and addresses. The inputs add
 * SANs and may set subject and key type. Undefined if the model's certificate is unreadable.
 */
export const certificateRequestForNewMember = (
  desired: Desired,
  { member: from, host, second }: Model,
  { member, host: newHost }: { readonly member: Member; readonly host: HostObserved },
  role: 'serverCertificate' | 'peerCertificate',
): CertificateRequest | undefined => {
  const [modelCert, secondCert] = [host, second].map((one) => readCertificate(one?.files[role]?.text ?? ''))
  if (modelCert === undefined) return undefined
  const { sans, subject, key } = desired.certificates
  const [modelAddresses = [], secondAddresses = []] = [host, second].map(boundAddresses)
  const uniqueAddresses = [...modelAddresses, ...secondAddresses].filter(
    (one) => modelAddresses.includes(one) !== secondAddresses.includes(one),
  )
  const memberSpecific = [
    ...stayingAndLeavingMembers(desired).flatMap(({ name, address }) => [name, address]),
    ...uniqueAddresses,
  ]
  const secondSans = [...(secondCert ?? modelCert).sans.dns, ...(secondCert ?? modelCert).sans.ips]
  const droppedSans = [...modelCert.sans.dns, ...modelCert.sans.ips].filter(
    (name) => memberSpecific.includes(name) || !secondSans.includes(name),
  )
  const needsNameSan = modelCert.sans.dns.includes(from.name) && /^[a-z][a-z\d.-]*$/i.test(member.name)
  const addresses = modelCert.sans.ips
    .filter((ip) => droppedSans.includes(ip) && !isLoopbackAddress(ip))
    .flatMap((ip) => addressOfSameFamily(ip, reachableAddresses(member, newHost)) ?? [])
  const add = [
    ...new Set([...allAddressesOf(member), ...addresses]),
    ...when(needsNameSan, member.name),
    ...sans,
  ]
  const request = requestLike(modelCert, { replace: new Map(droppedSans.map((name) => [name, ''])), add })
  const secondName = commonNameIn(secondCert?.subject ?? [])
  // X.509 limits a common name to 64 characters.
  const commonName = (text: string): string =>
    renamedForMember(text, secondName || text, from, member).slice(0, 64)
  return {
    ...request,
    subject: isInputSet(desired, 'certificate-subject')
      ? subject
      : request.subject.map(([type, value]) => [type, type === 'CN' ? commonName(value) : value]),
    ...(isInputSet(desired, 'certificate-key') && { key }),
  }
}

const unitValues = ({ service, adopted: { layout } }: AdoptedMember, key: string): readonly string[] => {
  const [prefix = '', instance = ''] = layout.serviceName.split('@')
  const specifiers = { n: `${layout.serviceName}.service`, N: layout.serviceName, p: prefix, i: instance }
  return valuesInEffect(service.unit?.text ?? '', key).map((value) =>
    value.replace(/%([nNpi])/g, (_, letter: keyof typeof specifiers) => specifiers[letter]),
  )
}

const unitPaths = (host: AdoptedMember, key: string): readonly string[] =>
  unitValues(host, key).map((value) => withoutTrailingSlashes(value.replace(/^-/, '')))

/** Returns the paths of a member's environment files, which may be missing. */
export const environmentPaths = (host: AdoptedMember): readonly string[] => unitPaths(host, 'EnvironmentFile')

/**
 * Returns the files that configure the start of an adopted member, including those that etcd-deploy added.
 * `units` has the drop-ins, followed by the unit. Drop-ins that apply to all services are omitted.
 */
export const startFiles = (host: AdoptedMember) => {
  const { units, configs = [] } = startConfigOf(host)
  // A distribution installs some drop-ins for all services.
  return { configs, units: units.filter(({ path }) => !path.includes('/service.d/')).reverse() }
}

/**
 * Returns the binaries and files that a member needs to start, other than etcd and its certificates, keys and
 * CA files. They are not copied, so a new host must have them already.
 */
export const prerequisitePaths = (host: AdoptedMember): readonly string[] => {
  const { program, layout } = host.adopted
  const commands = ['ExecStartPre', 'ExecStart', 'ExecStartPost'].flatMap((key) =>
    unitValues(host, key).flatMap((line) => /^[+!]*(\/\S+)/.exec(line)?.[1] ?? []),
  )
  const copied: readonly string[] = Object.values(FILE_FLAGS)
  const files = [...nextStartSettings(host)]
    .filter(([name]) => name === 'auth-token' || (name.endsWith('-file') && !copied.includes(name)))
    .flatMap(([, value]) => value.match(/(?<=^|=)\/[^,]+/g) ?? [])
  return [...new Set([...commands, ...files])].filter(
    (path) => path !== program.path && path !== toolPath(layout, 'etcd'),
  )
}

/** Includes the parent of a separate WAL directory, where etcd creates that directory by a rename. */
export const dataDirectories = ({ dataDir, walDir }: Layout): readonly string[] =>
  walDir === '' ? [dataDir] : [dataDir, parentOf(walDir)]

/** Each parent directory comes before its children. */
export const withParents = (directories: readonly string[]): readonly string[] => {
  const chain = (path: string): readonly string[] =>
    /^\/./.test(path) ? [...chain(parentOf(path)), path] : []
  return [...new Set(directories.flatMap(chain))]
}

const copiedPaths = (host: AdoptedMember): readonly string[] => {
  const { configs, units } = startFiles(host)
  return [...[...configs, ...units].map(({ path }) => path), ...environmentPaths(host)]
}

/** Returns the directories of a member's binary, TLS files, logs and settings, and its working directory. */
export const fileDirectories = (host: AdoptedMember): readonly string[] => {
  const { program, layout } = host.adopted
  const tls = ROLES.map((role) => layout.adopted?.files[role].path ?? '')
  const logOutputs = nextStartSettings(host).get('log-outputs')?.split(',') ?? []
  return [
    ...[program.path, ...tls, ...logOutputs, ...copiedPaths(host)].map(parentOf),
    ...unitPaths(host, 'WorkingDirectory'),
  ]
}

const toPathQueries = (kind: PathQuery['kind'], paths: readonly string[]): readonly PathQuery[] =>
  [...new Set(paths)].filter((path) => path.startsWith('/')).map((path) => ({ kind, path }))

/**
 * Returns, for each host, the paths that an observation must read before a new member can be copied from the
 * model. All lists are empty if every member has data, or if there is no model.
 */
export const pathsToObserve = (
  desired: Desired,
  hosts: readonly HostObserved[],
): readonly (readonly PathQuery[])[] => {
  const joiningMemberOn = ({ member, hasMemberData }: HostObserved) =>
    desired.members.find(({ name }) => name === member && !hasMemberData)
  const model = hosts.some(joiningMemberOn) ? chooseModelMember(desired, hosts) : undefined
  return hosts.map((host) => {
    if (model?.host === host) {
      const directories = withParents([
        ...dataDirectories(model.host.adopted.layout),
        ...fileDirectories(model.host),
      ])
      return toPathQueries('entry', [...directories, ...copiedPaths(model.host)])
    }
    const member = joiningMemberOn(host)
    if (!model || !member || host.adopted) return []
    const { files } = layoutForNewMember(desired, model, member).adopted
    const pathsOf = (...roles: Role[]) => roles.map((role) => files[role].path)
    return [
      ...toPathQueries('program', [model.host.adopted.program.path]),
      ...toPathQueries('certificate', pathsOf('ca', 'peerCa', 'serverCertificate', 'peerCertificate')),
      ...toPathQueries('entry', [...pathsOf('serverKey', 'peerKey'), ...prerequisitePaths(model.host)]),
    ]
  })
}
