/**
 * Derives the layout (paths, user and service name) and the facts of an adopted member, one that another tool
 * installed, from its service and its files. Its "discovery" (`DiscoveredMember`) says how to query the
 * member from its host. A `FileToCheck` asks the host about a file: for the kind `release` it returns an etcd
 * binary's SHA-256 and version, and for `program` only whether the binary is usable.
 */
import type { AdoptedFile, Layout } from '../../cluster/desired.js'
import type { EtcdStart } from '../../cluster/facts/etcds.js'
import type { Member } from '../../cluster/member.js'
import type {
  AdoptedFact,
  AdoptedHost,
  CheckedFile,
  ConfigText,
  EtcdCandidate,
  DiscoveredService,
  HostObserved,
  UnitFile,
  FileToCheck,
} from '../../cluster/observed-host.js'
import {
  adoptedBinDir,
  parentOf,
  type GivenPaths,
  overridePaths,
  type DiscoveredMember,
  UNVERIFIED_TLS,
} from '../../cluster/paths.js'
import { nextStartVariables, processVariables, specifiersIn } from '../../etcd/settings/environment.js'
import { etcdCommand, startSettings } from '../../etcd/unit/found-start.js'
import { expandSpecifiers, parseExecStart, parseUnit } from '../../etcd/unit/parse-unit.js'
import { variableValuesByName } from '../state/current-member.js'
import { quotaOf } from './choose-cluster.js'
import { decideDiscovery, binaryCandidates, filesToCheck, filesToCheckForDiscovery } from './client-tools.js'

/** A service that runs the chosen etcd, with the files that were read so far. */
export interface ExaminedService {
  readonly etcd: EtcdCandidate
  readonly service: DiscoveredService
  readonly files: readonly CheckedFile[]
}

export const joinUnits = (units: readonly Pick<UnitFile, 'unitText'>[]): string =>
  units.map(({ unitText }) => unitText).join('\n')

const unitFilesWithoutOurDropIn = (service: DiscoveredService): readonly UnitFile[] =>
  service.units.filter(({ path }) => path !== overridePaths(service).dropIn)

/**
 * Returns the command line, variables and working directory of a service's next start. `all` uses all of its
 * unit files, and `theirs` only the other tool's, without our drop-in.
 */
const nextStart = (service: DiscoveredService, files: 'all' | 'theirs'): EtcdStart => {
  const unitText = joinUnits(files === 'all' ? service.units : unitFilesWithoutOurDropIn(service))
  const specifiers = specifiersIn(service.environment)
  const command = parseExecStart(unitText, specifiers) ?? []
  const without = files === 'all' ? {} : { without: overridePaths(service).dropIn }
  const workingDir = parseUnit(unitText).findLast(({ key }) => key === 'WorkingDirectory')?.value ?? ''
  return {
    argv: etcdCommand(command) ?? command,
    variables: variableValuesByName(nextStartVariables(service.environment, without)),
    folder: expandSpecifiers(workingDir.replace(/^-/, ''), specifiers),
  }
}

/**
 * Returns the command line, variables and working directory of the running etcd, or else those of its
 * service's next start.
 */
const currentStart = ({ etcd, service }: ExaminedService): EtcdStart =>
  etcd.running
    ? {
        argv: etcd.argv,
        variables: { ...etcd.variables, ...variableValuesByName(processVariables(service.environment)) },
        folder: etcd.folder ?? '',
      }
    : nextStart(service, 'all')

/** Returns the path of the config file that etcd reads when started this way; empty if it reads none. */
const configPath = (start: EtcdStart): string => startSettings(start)?.configFile?.path ?? ''

/**
 * Returns requests to read the config files of an etcd's present and next start. They are read first, because
 * they name its TLS files.
 */
export const configFilesToCheck = (examined: ExaminedService): readonly FileToCheck[] => {
  const starts = [
    currentStart(examined),
    nextStart(examined.service, 'all'),
    nextStart(examined.service, 'theirs'),
  ]
  return filesToCheck('text', starts.map(configPath))
}

/**
 * Returns the checked file at a path, of this `kind` if one is given; undefined if it was not checked or is
 * not usable.
 */
const usableFileAt = (
  { files }: ExaminedService,
  path: string,
  kind?: FileToCheck['kind'],
): CheckedFile | undefined =>
  files.find((file) => file.path === path && file.state === 'ok' && (kind ?? file.kind) === file.kind)

const configTextAt = (examined: ExaminedService, path: string): ConfigText | undefined => {
  const file = usableFileAt(examined, path, 'text')
  return file && { path, lines: file.content }
}

/** The directories, in order, in which systemd searches for a binary that a unit names without a path. */
const SYSTEMD_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin']

/** Returns the paths that a service's etcd may have if its unit names it without one; otherwise none. */
const systemdPathCandidates = (service: DiscoveredService, files: 'all' | 'theirs'): readonly string[] =>
  nextStart(service, files).argv[0] === 'etcd' ? SYSTEMD_PATH.map((dir) => `${dir}/etcd`) : []

/**
 * Returns the path of the etcd binary that a service starts, with our drop-in (`all`) or without it
 * (`theirs`). If the unit starts a script, only the running process shows the path, and the result is empty
 * if no process runs.
 */
const etcdBinaryOf = (examined: ExaminedService, files: 'all' | 'theirs'): string => {
  const { etcd, service } = examined
  const [program = ''] = nextStart(service, files).argv
  if (/^\/.*\/etcd(?:-?v?[\d.]+)?$/.test(program)) return program
  const running = etcd.running?.program ?? ''
  // Prefer the running binary, unless etcd-deploy installed it. Otherwise search where systemd would.
  const runsOtherToolBinary = running !== '' && !running.startsWith(`${adoptedBinDir(service.serviceName)}/`)
  const onSystemdPath = systemdPathCandidates(service, files).find((path) =>
    usableFileAt(examined, path, 'release'),
  )
  return runsOtherToolBinary ? running : (onSystemdPath ?? running)
}

/**
 * Returns an adopted service as a running etcd with the other tool's binary, even if the service is stopped,
 * so that client tools can be chosen for it.
 */
export const asRunningEtcd = (examined: ExaminedService) => {
  const start = currentStart(examined)
  const config = configTextAt(examined, configPath(start))
  const { owner, running } = examined.etcd
  const { serviceName, privileges } = examined.service
  const etcd = { ...start, ...(config && { config }), owner, serviceName }
  const settings = startSettings(etcd)!
  const dataDir = settings.path('data-dir') || running?.dataDir || settings.dataDir
  const program = etcdBinaryOf(examined, 'theirs')
  return {
    ...etcd,
    running: { process: running?.process ?? privileges, program, dataDir, hasHostNetwork: true },
  }
}

/** Returns the binaries and TLS files that must be checked before `describeAdopted`. */
export const filesToCheckForAdopted = (
  examined: ExaminedService,
  explicitPaths: GivenPaths,
): readonly FileToCheck[] => {
  const etcd = asRunningEtcd(examined)
  const { path } = startSettings(etcd)!
  const binDir = adoptedBinDir(etcd.serviceName)
  const all = [
    ...filesToCheckForDiscovery(etcd, explicitPaths),
    ...filesToCheck('release', [
      etcdBinaryOf(examined, 'all'),
      etcd.running.program,
      ...systemdPathCandidates(examined.service, 'theirs'),
    ]),
    ...filesToCheck('program', [`${binDir}/etcdctl`, `${binDir}/etcdutl`]),
    ...filesToCheck(
      'certificate',
      ['cert-file', 'peer-cert-file', 'trusted-ca-file', 'peer-trusted-ca-file'].map(path),
    ),
    ...filesToCheck('key', ['key-file', 'peer-key-file'].map(path)),
  ]
  return [...new Map(all.map((file) => [`${file.kind} ${file.path}`, file])).values()]
}

/**
 * Derives the layout of another tool's member from its service, its settings and its TLS files. `binDir` is
 * the directory for releases that this action installs, not the directory of the member's current binary.
 */
const adoptedLayoutOf = (examined: ExaminedService, { toolsOrReason, metricsUrl }: DiscoveredMember) => {
  const etcd = asRunningEtcd(examined)
  const { path } = startSettings(etcd)!
  const { serviceName, user, group } = examined.service
  const file = (flag: string): AdoptedFile => {
    const { mode = '', owner = '', group = '' } = usableFileAt(examined, path(flag))?.stat ?? {}
    return { path: path(flag), mode, owner, group }
  }
  const clientCertificate =
    typeof toolsOrReason === 'string' ? path('cert-file') : toolsOrReason.tls?.certificate
  return {
    binDir: adoptedBinDir(serviceName),
    caDir: parentOf(path('cert-file')),
    dataDir: etcd.running.dataDir,
    walDir: path('wal-dir'),
    serviceName,
    serviceUser: user,
    adopted: {
      program: etcdBinaryOf(examined, 'all'),
      files: {
        ca: file('trusted-ca-file'),
        peerCa: file('peer-trusted-ca-file'),
        serverCertificate: file('cert-file'),
        serverKey: file('key-file'),
        peerCertificate: file('peer-cert-file'),
        peerKey: file('peer-key-file'),
      },
      ...(clientCertificate && { clientPair: clientCertificate === path('cert-file') ? 'server' : 'peer' }),
      serviceGroup: group,
      quotaBytes: quotaOf(etcd),
      ...(metricsUrl?.startsWith('http://127.0.0.1:') && { metricsUrl }),
    },
  } satisfies Layout
}

/** Returns the digest and the version of an etcd binary; undefined if the binary cannot be used. */
const releaseAt = (examined: ExaminedService, path: string) => {
  const text = usableFileAt(examined, path, 'release')?.content
  return text === undefined
    ? undefined
    : { sha256: text.slice(0, 64), version: /Version: (\d+\.\d+\.\d+\S*)/.exec(text)?.[1] ?? '' }
}

const isNewerThanProcess = (examined: ExaminedService, path: string): boolean =>
  (usableFileAt(examined, path)?.stat?.modified ?? 0) > (examined.service.loadedBy ?? Infinity)

const adoptedFactOf = (
  examined: ExaminedService,
  layout: Layout,
  { metricsUrl }: DiscoveredMember,
): AdoptedFact => {
  const { service } = examined
  const ours = overridePaths(service)
  const path = etcdBinaryOf(examined, 'theirs')
  const dropIn = service.units.find((unit) => unit.path === ours.dropIn)
  const config = configTextAt(examined, configPath(nextStart(service, 'theirs')))
  const ourConfig = configTextAt(examined, ours.config)
  return {
    layout,
    units: unitFilesWithoutOurDropIn(service),
    program: { path, version: releaseAt(examined, path)?.version ?? '' },
    ...(config && { config }),
    override: { ...(dropIn && { unitText: dropIn.unitText }), ...(ourConfig && { config: ourConfig }) },
    ...(isNewerThanProcess(examined, configPath(currentStart(examined))) && { configChangedSince: true }),
    peerCaPem: usableFileAt(examined, layout.adopted?.files.peerCa.path ?? '')?.content ?? '',
    ...(metricsUrl !== undefined && { metricsUrl }),
  }
}

/**
 * Points the client tools at the etcd that the service starts, and prefers our etcdctl and etcdutl in
 * `binDir`. The other tool's stay as a fallback, because a rolling restart may install or remove ours at any
 * time.
 */
const preferInstalledBinaries = (
  examined: ExaminedService,
  toolsOrReason: DiscoveredMember['toolsOrReason'],
  binDir: string,
): DiscoveredMember['toolsOrReason'] => {
  if (typeof toolsOrReason === 'string') return toolsOrReason
  // Before 3.6, etcdctl can replace a missing etcdutl.
  const { programs: found } = toolsOrReason
  const theirs = { ...found, etcdutl: found.etcdutl || found.etcdctl }
  const best = (tool: 'etcdctl' | 'etcdutl') =>
    usableFileAt(examined, `${binDir}/${tool}`)?.path ?? theirs[tool]
  const programs = { etcd: etcdBinaryOf(examined, 'all'), etcdctl: best('etcdctl'), etcdutl: best('etcdutl') }
  return { ...toolsOrReason, programs, preferredBinaries: { dir: binDir, fallback: theirs } }
}

/**
 * Returns the digest and version of an adopted member's etcd. A usable etcdctl or etcdutl gets a placeholder
 * entry.
 */
const binariesOf = (examined: ExaminedService, explicitPaths: GivenPaths): HostObserved['binaries'] => {
  const etcd = releaseAt(examined, etcdBinaryOf(examined, 'all'))
  const has = {
    // Without the other tool's etcdctl, the host has no client tools, whatever else is installed.
    etcdctl: binaryCandidates(asRunningEtcd(examined), explicitPaths, 'etcdctl').some((path) =>
      usableFileAt(examined, path),
    ),
    etcdutl: examined.files.some(({ path, state }) => state === 'ok' && path.endsWith('/etcdutl')),
  }
  const tools = (['etcdctl', 'etcdutl'] as const).filter((tool) => has[tool])
  return {
    ...(etcd && { etcd }),
    ...Object.fromEntries(tools.map((tool) => [tool, { sha256: '-', version: '' }])),
  }
}

/**
 * Returns the discovery of another tool's member, with its layout, and the facts about its unit, binaries and
 * TLS files. All of them come from the files in `examined`, because that member's files must not be read as
 * root.
 */
export const describeAdopted = (
  member: Member,
  examined: ExaminedService,
  explicitPaths: GivenPaths,
): { readonly discovery: DiscoveredMember; readonly facts: AdoptedHost } => {
  const discovery = decideDiscovery(member, asRunningEtcd(examined), explicitPaths, examined.files)
  const layout = adoptedLayoutOf(examined, discovery)
  const { files } = layout.adopted
  const fileFact = ({ path, mode, owner }: AdoptedFile) => {
    const text = usableFileAt(examined, path, 'certificate')?.content ?? ''
    const obstacle = usableFileAt(examined, path)?.obstacle
    return mode === '' ? undefined : { path, mode, owner, text, ...(obstacle && { obstacle }) }
  }
  return {
    discovery: {
      ...discovery,
      layout,
      dataDir: layout.dataDir,
      toolsOrReason: preferInstalledBinaries(examined, discovery.toolsOrReason, layout.binDir),
    },
    facts: {
      adopted: adoptedFactOf(examined, layout, discovery),
      unitText: joinUnits(examined.service.units),
      given: examined.service.environment.given,
      binaries: binariesOf(examined, explicitPaths),
      files: {
        ca: fileFact(files.ca),
        serverCertificate: fileFact(files.serverCertificate),
        serverKey: fileFact(files.serverKey),
        peerCertificate: fileFact(files.peerCertificate),
        peerKey: fileFact(files.peerKey),
      },
      configInUse: configPath(currentStart(examined)),
      caChangedSince: [files.ca, files.peerCa].some(({ path }) => isNewerThanProcess(examined, path)),
    },
  }
}

/**
 * Builds the discovery of a new member from the layout of another tool, without searching its host; undefined
 * for this action's layout.
 */
export const discoveryFromLayout = (layout: Layout): DiscoveredMember | undefined => {
  const { adopted, binDir, serviceName, dataDir } = layout
  if (adopted === undefined) return undefined
  const { files, clientPair: pair, program, metricsUrl } = adopted
  const dir = parentOf(program)
  const programs = { etcd: program, etcdctl: `${dir}/etcdctl`, etcdutl: `${dir}/etcdutl` }
  const ca = files.ca.path || files.peerCa.path || files.serverCertificate.path
  const toolsOrReason = {
    process: { pid: 0, uid: layout.serviceUser, gid: adopted.serviceGroup, groups: '', container: '' },
    programs,
    preferredBinaries: { dir: binDir, fallback: programs },
    ...(pair && {
      tls: { ca, certificate: files[`${pair}Certificate`].path, key: files[`${pair}Key`].path },
    }),
    // Without a certificate file, a member serves https only with auto-tls.
    ...(files.serverCertificate.path === '' && { tls: UNVERIFIED_TLS }),
  }
  const pems = { certificate: '', ca: '' }
  return {
    owner: `${serviceName}.service`,
    serviceName,
    dataDir,
    layout,
    pems,
    toolsOrReason,
    ...(metricsUrl && { metricsUrl }),
  }
}
