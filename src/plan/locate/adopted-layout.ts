/** Derives the layout and the facts of another tool's member from its service and its files. */
import type { AdoptedFile, Layout } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type {
  AdoptedFact,
  AdoptedHost,
  CheckedFile,
  ConfigText,
  EtcdCandidate,
  EtcdStart,
  FoundService,
  HostObserved,
  UnitFile,
  WantedFile,
} from '../../cluster/observed-host.js'
import {
  adoptedBinDir,
  folderOf,
  type GivenPlaces,
  overridePaths,
  type Discovery,
} from '../../cluster/places.js'
import { givenVariables, processVariables, specifiersIn, type Variable } from '../../etcd/environment.js'
import { etcdCommand, startSettings } from '../../etcd/found-start.js'
import { expandSpecifiers, parseExecStart, parseUnit } from '../../etcd/parse-unit.js'
import { quotaOf } from './places.js'
import { decideDiscovery, wantedFiles } from './toolkit.js'

/** A service that runs the chosen etcd, with the files that were read so far. */
export interface Examined {
  readonly etcd: EtcdCandidate
  readonly service: FoundService
  readonly files: readonly CheckedFile[]
}

/** Returns the text that a unit and its drop-ins amount to. */
export const joinUnits = (units: readonly Pick<UnitFile, 'unitText'>[]): string =>
  units.map(({ unitText }) => unitText).join('\n')

const theirUnits = (service: FoundService): readonly UnitFile[] =>
  service.units.filter(({ path }) => path !== overridePaths(service).dropIn)

const byName = (variables: readonly Variable[] = []) =>
  Object.fromEntries(variables.map(({ name, value = '' }) => [name, value]))

/** Returns the next start of a service, with or without our drop-in. */
const nextStart = (service: FoundService, files: 'all' | 'theirs'): EtcdStart => {
  const unitText = joinUnits(files === 'all' ? service.units : theirUnits(service))
  const specifiers = specifiersIn(service.environment)
  const command = parseExecStart(unitText, specifiers) ?? []
  const without = files === 'all' ? {} : { without: overridePaths(service).dropIn }
  const folder = parseUnit(unitText).findLast(({ key }) => key === 'WorkingDirectory')?.value ?? ''
  return {
    argv: etcdCommand(command) ?? command,
    variables: byName(givenVariables(service.environment, without)),
    folder: expandSpecifiers(folder.replace(/^-/, ''), specifiers),
  }
}

/** Returns the start of the running process, or else the next one. */
const presentStart = ({ etcd, service }: Examined): EtcdStart =>
  etcd.running
    ? {
        argv: etcd.argv,
        variables: { ...etcd.variables, ...byName(processVariables(service.environment)) },
        folder: etcd.folder ?? '',
      }
    : nextStart(service, 'all')

const configPath = (start: EtcdStart): string => startSettings(start)?.configFile?.path ?? ''

/** Returns the config files that must be read first, because they name the other files. */
export const wantedConfigs = (examined: Examined): readonly WantedFile[] => {
  const starts = [
    presentStart(examined),
    nextStart(examined.service, 'all'),
    nextStart(examined.service, 'theirs'),
  ]
  return wanted('text', starts.map(configPath))
}

const wanted = (kind: WantedFile['kind'], paths: readonly string[]): readonly WantedFile[] =>
  [...new Set(paths)].filter((path) => path.startsWith('/')).map((path) => ({ kind, path }))

const fileAt = ({ files }: Examined, path: string, kind?: WantedFile['kind']): CheckedFile | undefined =>
  files.find((file) => file.path === path && file.state === 'ok' && (kind ?? file.kind) === file.kind)

const configTextAt = (examined: Examined, path: string): ConfigText | undefined => {
  const file = fileAt(examined, path, 'text')
  return file && { path, lines: file.pem }
}

/** Returns the etcd that a start runs. Only the process shows it if the unit starts a script. */
const programOf = ({ etcd, service }: Examined, files: 'all' | 'theirs'): string => {
  const [program = ''] = nextStart(service, files).argv
  return /^\/.*\/etcd(?:-?v?[\d.]+)?$/.test(program) ? program : (etcd.running?.program ?? '')
}

/** Describes a service like a running etcd with the other tool's program, so that it gets a toolkit. */
export const asRunning = (examined: Examined) => {
  const start = presentStart(examined)
  const config = configTextAt(examined, configPath(start))
  const { owner, running } = examined.etcd
  const { serviceName, rights } = examined.service
  const etcd = { ...start, ...(config && { config }), owner, serviceName }
  const settings = startSettings(etcd)!
  const dataDir = settings.path('data-dir') || running?.dataDir || settings.dataDir
  const program = programOf(examined, 'theirs')
  return { ...etcd, running: { process: running?.process ?? rights, program, dataDir, hasHostNetwork: true } }
}

/** Returns the programs and TLS files that must be checked before `describeAdopted`. */
export const wantedByAdopted = (examined: Examined, given: GivenPlaces): readonly WantedFile[] => {
  const etcd = asRunning(examined)
  const { path } = startSettings(etcd)!
  const store = adoptedBinDir(etcd.serviceName)
  const all = [
    ...wantedFiles(etcd, given),
    ...wanted('release', [programOf(examined, 'all'), etcd.running.program]),
    ...wanted('program', [`${store}/etcdctl`, `${store}/etcdutl`]),
    ...wanted(
      'certificate',
      ['cert-file', 'peer-cert-file', 'trusted-ca-file', 'peer-trusted-ca-file'].map(path),
    ),
    ...wanted('key', ['key-file', 'peer-key-file'].map(path)),
  ]
  return [...new Map(all.map((file) => [`${file.kind} ${file.path}`, file])).values()]
}

const layoutFor = (examined: Examined, { toolkit, metricsUrl }: Discovery) => {
  const etcd = asRunning(examined)
  const { path } = startSettings(etcd)!
  const { serviceName, user, group } = examined.service
  const file = (flag: string): AdoptedFile => {
    const { mode = '', owner = '', group = '' } = fileAt(examined, path(flag))?.stat ?? {}
    return { path: path(flag), mode, owner, group }
  }
  const asks = typeof toolkit === 'string' ? path('cert-file') : toolkit.tls?.certificate
  return {
    binDir: adoptedBinDir(serviceName),
    caDir: folderOf(path('cert-file')),
    dataDir: etcd.running.dataDir,
    walDir: path('wal-dir'),
    serviceName,
    serviceUser: user,
    adopted: {
      program: programOf(examined, 'all'),
      files: {
        ca: file('trusted-ca-file'),
        peerCa: file('peer-trusted-ca-file'),
        serverCertificate: file('cert-file'),
        serverKey: file('key-file'),
        peerCertificate: file('peer-cert-file'),
        peerKey: file('peer-key-file'),
      },
      ...(asks && { clientPair: asks === path('cert-file') ? 'server' : 'peer' }),
      serviceGroup: group,
      quotaBytes: quotaOf(etcd),
      ...(metricsUrl?.startsWith('http://127.0.0.1:') && { metricsUrl }),
    },
  } satisfies Layout
}

/** Returns the digest and the version of an etcd program; undefined if it cannot be used. */
const releaseAt = (examined: Examined, path: string) => {
  const text = fileAt(examined, path, 'release')?.pem
  return text === undefined
    ? undefined
    : { sha256: text.slice(0, 64), version: /Version: (\d+\.\d+\.\d+\S*)/.exec(text)?.[1] ?? '' }
}

/** File and process times are whole seconds, and the kernel's boot time varies by one. */
const CLOCK_GRAIN_S = 2

const isNewerThanProcess = (examined: Examined, path: string): boolean =>
  (fileAt(examined, path)?.stat?.modified ?? 0) > (examined.service.born ?? Infinity) + CLOCK_GRAIN_S

const factFor = (examined: Examined, layout: Layout, { metricsUrl }: Discovery): AdoptedFact => {
  const { service } = examined
  const ours = overridePaths(service)
  const path = programOf(examined, 'theirs')
  const dropIn = service.units.find((unit) => unit.path === ours.dropIn)
  const config = configTextAt(examined, configPath(nextStart(service, 'theirs')))
  const copy = configTextAt(examined, ours.config)
  return {
    layout,
    units: theirUnits(service),
    program: { path, version: releaseAt(examined, path)?.version ?? '' },
    ...(config && { config }),
    override: { ...(dropIn && { unitText: dropIn.unitText }), ...(copy && { config: copy }) },
    ...(isNewerThanProcess(examined, configPath(presentStart(examined))) && { configChangedSince: true }),
    peerCaPem: fileAt(examined, layout.adopted?.files.peerCa.path ?? '')?.pem ?? '',
    ...(metricsUrl !== undefined && { metricsUrl }),
  }
}

/** Lets a toolkit prefer the programs of our store, which a roll may install or remove at any time. */
const withStore = (
  examined: Examined,
  toolkit: Discovery['toolkit'],
  store: string,
): Discovery['toolkit'] => {
  if (typeof toolkit === 'string') return toolkit
  // Before 3.6, etcdctl can stand in for a missing etcdutl.
  const theirs = { ...toolkit.programs, etcdutl: toolkit.programs.etcdutl || toolkit.programs.etcdctl }
  const best = (tool: 'etcdctl' | 'etcdutl') => fileAt(examined, `${store}/${tool}`)?.path ?? theirs[tool]
  const programs = { etcd: programOf(examined, 'all'), etcdctl: best('etcdctl'), etcdutl: best('etcdutl') }
  return { ...toolkit, programs, store: { folder: store, fallback: theirs } }
}

const binariesOf = (examined: Examined): HostObserved['binaries'] => {
  const etcd = releaseAt(examined, programOf(examined, 'all'))
  const tools = ['etcdctl', 'etcdutl'].filter((tool) =>
    examined.files.some(({ path, state }) => state === 'ok' && path.endsWith(`/${tool}`)),
  )
  return {
    ...(etcd && { etcd }),
    ...Object.fromEntries(tools.map((tool) => [tool, { sha256: '-', version: '' }])),
  }
}

/** Returns what is known of an adopted member, and the facts that root must not read by itself. */
export const describeAdopted = (
  member: Member,
  examined: Examined,
  given: GivenPlaces,
): { readonly discovery: Discovery; readonly facts: AdoptedHost } => {
  const found = decideDiscovery(member, asRunning(examined), given, examined.files)
  const layout = layoutFor(examined, found)
  const { files } = layout.adopted
  const placed = ({ path, mode, owner }: AdoptedFile) => {
    const text = fileAt(examined, path, 'certificate')?.pem ?? ''
    const obstacle = fileAt(examined, path)?.obstacle
    return mode === '' ? undefined : { path, mode, owner, text, ...(obstacle && { obstacle }) }
  }
  return {
    discovery: {
      ...found,
      layout,
      dataDir: layout.dataDir,
      toolkit: withStore(examined, found.toolkit, layout.binDir),
    },
    facts: {
      adopted: factFor(examined, layout, found),
      unitText: joinUnits(examined.service.units),
      given: examined.service.environment.given,
      binaries: binariesOf(examined),
      files: {
        ca: placed(files.ca),
        serverCertificate: placed(files.serverCertificate),
        serverKey: placed(files.serverKey),
        peerCertificate: placed(files.peerCertificate),
        peerKey: placed(files.peerKey),
      },
      caChangedSince: [files.ca, files.peerCa].some(({ path }) => isNewerThanProcess(examined, path)),
    },
  }
}

/** Returns what a search would show of a member once it has an adopted layout; undefined in ours. */
export const discoveryOfNew = (layout: Layout): Discovery | undefined => {
  const { adopted, binDir, serviceName, dataDir } = layout
  if (adopted === undefined) return undefined
  const { files, clientPair: pair, program, metricsUrl } = adopted
  const beside = folderOf(program)
  const programs = { etcd: program, etcdctl: `${beside}/etcdctl`, etcdutl: `${beside}/etcdutl` }
  const ca = files.ca.path || files.peerCa.path || files.serverCertificate.path
  const toolkit = {
    process: { pid: 0, uid: layout.serviceUser, gid: adopted.serviceGroup, groups: '', container: '' },
    programs,
    store: { folder: binDir, fallback: programs },
    ...(pair && {
      tls: { ca, certificate: files[`${pair}Certificate`].path, key: files[`${pair}Key`].path },
    }),
  }
  const pems = { certificate: '', ca: '' }
  return {
    owner: `${serviceName}.service`,
    serviceName,
    dataDir,
    layout,
    pems,
    toolkit,
    ...(metricsUrl && { metricsUrl }),
  }
}
