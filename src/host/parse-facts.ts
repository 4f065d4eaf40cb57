/** Parses the output of sh/inspect/facts.sh, which consists of tab-separated rows that begin with a key. */

import type { Layout } from '../cluster/desired.js'
import type { ExposedFact, FileFact, FileAtPath, DirectoryFact } from '../cluster/facts/files.js'
import { changedByTimestamps, type FileTimes, type ChecksumChanges } from '../cluster/facts/file-changes.js'
import type { AccountFact, InaccessibleDirectory, HostCapabilities } from '../cluster/facts/capabilities.js'
import type { EnvironmentFact, EnvironmentRow, BinaryFact, ListenerFact } from '../cluster/facts/service.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { tlsFilePaths, type FileRole, STATE_DIR, unitName, unitPath, UNIT_DIR } from '../cluster/paths.js'
import { visibleLine } from '../text.js'
import { databasePath } from './data.js'
import { decodeArgv, fromBase64 } from './etcdctl.js'
import { parseHostHistory, withoutLeftoverUnit } from './history.js'
import { parseEtcds } from './parse-etcds.js'
import { parseStorage } from './parse-storage.js'
import { type Rows, rowsByKey, type RowsOf } from './rows.js'
import { parseServiceState } from './service.js'
import { parseTurnMarkers } from './turn-marker.js'

/** Parses the `user` row. Returns undefined if the service user does not exist or has no numeric ID. */
export const parseAccount = (row: readonly string[] | undefined): AccountFact | undefined => {
  const [uid = '', nameOfUid = '', group = ''] = row ?? []
  if (!/^\d+$/.test(uid)) return undefined
  return { uid, nameOfUid, groupExists: group !== 'no' }
}

const VARIABLE_SOURCES = ['manager', 'passed', 'unit', 'file', 'process'] as const
const ANNOTATION_KINDS = ['reset', 'unset', 'start', 'missing', 'specifier', 'setting'] as const

/**
 * Parses the rows of sh/facts/environment.sh into the variables that a service is given, and those of its
 * process if that could be read. A row has kind, file, line, the unit that names the file, and text, which
 * may contain tabs. The kind ends in `-hidden` if a secret value was left out. Skips unknown kinds.
 */
export const parseEnvironment = (rows: Rows): EnvironmentFact => {
  const parsed = rows.flatMap(([label = '', file = '', line = '', unit = '', ...text]): EnvironmentRow[] => {
    const hidden = label.endsWith('-hidden')
    const kind = [...VARIABLE_SOURCES, ...ANNOTATION_KINDS].find(
      (one) => one === label.replace(/-hidden$/, ''),
    )
    if (kind === undefined) return []
    const location = file === '' ? {} : { file, line: Number(line) || 0 }
    return [{ kind, ...location, ...(unit === '' ? {} : { by: unit }), text: text.join('\t'), hidden }]
  })
  const processRows = parsed.filter(({ kind }) => kind === 'process')
  return {
    given: parsed.filter(({ kind }) => kind !== 'process'),
    // The first row only marks that the process could be read.
    ...(processRows.length === 0 ? {} : { process: processRows.slice(1) }),
  }
}

const DIRECTORY_LABELS = ['bin', 'ca', 'data', 'wal', 'unit', 'state', 'snapshot'] as const

/**
 * Parses the parent directories of the member's files that users other than root can write to. Those in
 * `nested` rows are etcd's own data or WAL directory, and all others are in `exposed` rows.
 */
export const parseExposedDirectories = (
  exposed: Rows,
  nested: Rows,
): Pick<HostObserved, 'exposedParents'> => {
  const facts = [
    ...exposed.flatMap((row) => parseExposedRow(row, false)),
    ...nested.flatMap((row) => parseExposedRow(row, true)),
  ]
  return facts.length === 0 ? {} : { exposedParents: facts }
}

/** `label` says which of the member's directories is below `path`. Returns nothing for an unknown label. */
const parseExposedRow = ([label, modeAndOwner = '', path = '']: readonly string[], isDataDir: boolean) =>
  DIRECTORY_LABELS.filter((known) => known === label).map((of): ExposedFact => ({
    of,
    path,
    how: modeAndOwner,
    isEtcds: isDataDir,
  }))

/** Labels of the TLS files in the facts script. The text of a key never leaves the host. */
export type FileLabel = 'ca' | 'certificate' | 'key'

const FILE_LABELS: Readonly<Record<FileRole, FileLabel>> = {
  ca: 'ca',
  serverCertificate: 'certificate',
  serverKey: 'key',
  peerCertificate: 'certificate',
  peerKey: 'key',
}

/** `fileAt` returns undefined for a missing file. */
export const filesByRole = (
  layout: Pick<Layout, 'caDir'>,
  fileAt: (label: FileLabel, path: string) => FileFact | undefined,
): HostObserved['files'] => {
  const paths = tlsFilePaths(layout)
  const fileFor = (role: FileRole): FileAtPath | undefined => {
    const file = fileAt(FILE_LABELS[role], paths[role])
    return file && { path: paths[role], ...file }
  }
  return {
    ca: fileFor('ca'),
    serverCertificate: fileFor('serverCertificate'),
    serverKey: fileFor('serverKey'),
    peerCertificate: fileFor('peerCertificate'),
    peerKey: fileFor('peerKey'),
  }
}

/** The runner's clock before a command was sent and after it was answered, milliseconds since the epoch. */
export interface RoundTrip {
  readonly sentMs: number
  readonly receivedMs: number
}

export interface FactsText {
  readonly member: string
  readonly layout: Layout
  readonly tempDir: string
  /** Absent if no snapshot is ever taken. */
  readonly snapshotDir?: string | undefined
  readonly trip: RoundTrip
  readonly text: string
}

/** Turns the complete output of sh/inspect/facts.sh into the facts of a host. */
export const parseFacts = (input: FactsText): HostObserved => {
  const { member, layout, trip } = input
  const output = indexOutput(input.text)
  const { all, first, values } = output
  const binaries = parseBinaries(all('binary'))
  const process = parseProcess(output, layout, binaries.etcd)
  const account = parseAccount(first('user'))
  // A database or WAL file that was deleted under etcd. It is rewritable if a defragmentation recreates it.
  const [deleted, rewritable] = first('deleted') ?? []
  const database = output.stats.get(databasePath(layout))
  const hasStoppedUnit = process === undefined && output.texts.has('unit')
  // A `holds` row has a unit, and a directory with member data that the unit refers to.
  const unitDataDirs = all('holds').flatMap(([unit, dir = '']) => (unit === unitName(layout) ? [dir] : []))
  return withoutLeftoverUnit({
    member,
    init: first('init')?.[0] ?? '',
    machine: first('machine')?.[0] ?? '',
    capabilities: parseCapabilities(all('offer')),
    ...estimateClockSkew(values('clock'), trip),
    service: {
      ...parseServiceState(values('show')),
      ...(first('unit-loaded') && { needsReload: false }),
      unit: parseFile(output, 'unit', unitPath(layout)),
    },
    process,
    binaries,
    files: filesByRole(layout, (label, path) => parseFile(output, label, path)),
    ...(first('kubernetes') && { kubernetesCertificates: values('kubernetes') }),
    hasMemberData: first('data') !== undefined,
    ...(database && { databaseBytes: database.bytes }),
    ...(deleted && {
      deletedOpenFile: { path: visibleLine(deleted), isRewritable: rewritable === 'rewritable' },
    }),
    ...parseRaftSnapshotName(first('snap')?.[0]),
    ...parseInaccessiblePath(first('locked')),
    ...(first('address') && { addresses: values('address') }),
    ...(hasStoppedUnit ? { stoppedUnitDataDirs: unitDataDirs } : {}),
    ...parseDirectories(output, input),
    ...(first('unmounted') && { unmounted: values('unmounted') }),
    ...parseExposedDirectories(all('exposed'), all('nested')),
    userExists: first('user') !== undefined,
    ...(account === undefined ? {} : { account }),
    listeners: parseListeners(all('listener')),
    ...parseEtcds(all),
    ...parseHostHistory(layout.serviceName, all),
    bootstrapMarker: output.texts.get('marker'),
    ...(first('unconfirmed') && { unconfirmed: true }),
    ...(first('turn') && { unfinishedTurns: parseTurnMarkers(member, all('turn')) }),
    ...(first('abandoned') && { hasLeftoverFiles: true as const }),
    ...(first('moving') && { isMovingData: true as const, unconfirmed: true }),
    ...(first('folder') && { existingDataDirs: values('folder') }),
    ...(first('restoring') && { restoring: true as const }),
    ...(first('downgrade') && { hasDowngradeMarker: true as const }),
    environment: parseEnvironment(all('env')),
  })
}

/** The script's output, ready for look-ups. A row is a line of tab-separated fields after a key. */
interface FactsOutput {
  readonly all: RowsOf
  readonly first: (key: string) => readonly string[] | undefined
  /** Returns the first field of each row with this key. */
  readonly values: (key: string) => readonly string[]
  /** File contents by label. */
  readonly texts: ReadonlyMap<string | undefined, string>
  /** Results of stat(1) by path. */
  readonly stats: ReadonlyMap<
    string | undefined,
    Record<'mode' | 'owner' | 'type', string> & { bytes: number; times: FileTimes }
  >
}

const indexOutput = (text: string): FactsOutput => {
  const all = rowsByKey(text)
  return {
    all,
    first: (key) => all(key)[0],
    values: (key) => all(key).map(([value = '']) => value),
    texts: new Map(all('text').map(([label, encoded]) => [label, fromBase64(encoded)])),
    stats: new Map(
      all('stat').map(([mode = '', owner = '', type = '', path, changed, bytes, modified, created]) => [
        path,
        {
          mode,
          owner,
          type,
          bytes: Number(bytes),
          times: { changed: Number(changed), modified: Number(modified), created: Number(created) },
        },
      ]),
    ),
  }
}

/** Returns mode, owner and text of a file, or undefined if it is missing or a directory. */
const parseFile = ({ stats, texts }: FactsOutput, label: string, path: string): FileFact | undefined => {
  const stat = stats.get(path)
  if (!stat || stat.type === 'directory') return undefined
  return { mode: stat.mode, owner: stat.owner, text: texts.get(label) ?? '' }
}

const parseDirectories = (
  { all, values, stats }: FactsOutput,
  { layout, tempDir, snapshotDir }: FactsText,
) => {
  const storage = parseStorage({
    mounts: all('mount'),
    lines: all('mountinfo'),
    storage: all('storage'),
    labels: values('dir'),
  })
  const rows = new Map(all('dir').map(([label, writable, empty]) => [label, { writable, empty }]))
  const directory = (label: string, path: string): DirectoryFact => {
    const stat = stats.get(path)
    const row = rows.get(label)
    const exists = stat?.type === 'directory'
    const entries = all('entry').flatMap(([owner, name = '']) => (owner === label ? [name] : []))
    return {
      exists,
      empty: row?.empty !== 'no',
      ...(entries.length > 0 && { entries }),
      mode: exists ? stat.mode : '',
      owner: exists ? stat.owner : '',
      writable: row?.writable === 'yes',
      availableBytes: 0,
      ...storage.get(label),
    }
  }
  const [unmounted] = values('unmounted-snapshots')
  const unitDataMounts = [...storage].flatMap(([path, { mount }]) =>
    mount && path.startsWith('/') ? [{ path, point: mount.point }] : [],
  )
  return {
    ...(unitDataMounts.length > 0 && { unitDataMounts }),
    dataDir: directory('data', layout.dataDir),
    walDir: layout.walDir === '' ? undefined : directory('wal', layout.walDir),
    binDir: directory('bin', layout.binDir),
    caDir: directory('ca', layout.caDir),
    unitDir: directory('unit', UNIT_DIR),
    tempDir: directory('temp', tempDir),
    ...(rows.has('state') ? { stateDir: directory('state', `${STATE_DIR}/${layout.serviceName}`) } : {}),
    ...(snapshotDir !== undefined && {
      snapshotDir: { ...directory('snapshot', snapshotDir), ...(unmounted && { unmounted }) },
    }),
  }
}

const parseBinaries = (rows: Rows): HostObserved['binaries'] =>
  Object.fromEntries(
    ['etcd', 'etcdctl', 'etcdutl'].flatMap((tool) => {
      const [found, sha256 = '', version = ''] = rows.findLast(([name]) => name === tool) ?? []
      return found ? [[tool, { sha256, version: normalizeVersion(version) }]] : []
    }),
  )

/** Returns the main process of the service, or undefined if none runs. */
const parseProcess = (
  output: FactsOutput,
  layout: Layout,
  installed: BinaryFact | undefined,
): HostObserved['process'] => {
  const { all, first } = output
  // An exiting process no longer has a command line.
  const [pid, argv] = all('process').find(([, line]) => line) ?? []
  if (pid === undefined) return undefined
  const exe = first('exe')?.[0]
  const suspended = first('suspended')?.[0]
  return {
    pid: Number(pid),
    exeSha256: (exe === 'same' ? installed?.sha256 : exe) ?? '',
    argv: decodeArgv(argv),
    ...((suspended === 'signal' || suspended === 'freezer') && { suspended }),
    ...caChangedSinceStart(output, layout),
  }
}

/** Extracts the first bytes of the WAL, which hold the member and cluster IDs. Empty without a WAL. */
export const extractWalHead = (text: string): Buffer =>
  Buffer.from(/^log\t(.*)$/m.exec(text)?.[1] ?? '', 'base64')

/** Parses the `locked` row: a path of the member's data that the service user cannot access. */
const parseInaccessiblePath = (row: readonly string[] = []): Pick<HostObserved, 'inaccessibleData'> => {
  const [path = '', user = '', owner = ''] = row
  return path === '' ? {} : { inaccessibleData: { path, user, owner } }
}

/**
 * Parses term and index from the file name of a raft snapshot, which has them in hex (etcd
 * server/etcdserver/api/snap/snapshotter.go, save).
 */
const parseRaftSnapshotName = (file = ''): Pick<HostObserved, 'raftSnapshot'> => {
  const [, term, index] = /^([0-9a-f]{16})-([0-9a-f]{16})\.snap$/.exec(file) ?? []
  return term === undefined || index === undefined
    ? {}
    : { raftSnapshot: { term: BigInt(`0x${term}`).toString(), index: BigInt(`0x${index}`).toString() } }
}

/** Determines whether the CA file changed after the process started; returns nothing if that is unknown. */
const caChangedSinceStart = (
  { all, first, values, stats }: FactsOutput,
  layout: Layout,
): { readonly caChangedSince?: boolean } => {
  const path = tlsFilePaths(layout).ca
  const hasChanged = parseChecksumChanges(all('loaded')).get(path)
  if (hasChanged !== undefined) return { caChangedSince: hasChanged }
  const file = stats.get(path)?.times
  const start = {
    loadedBy: Number.parseFloat(first('loaded-by')?.[0] ?? ''),
    isFirstSinceBoot: values('show').includes('ActiveExitTimestampMonotonic=0'),
  }
  if (file === undefined || Number.isNaN(file.changed + start.loadedBy)) return {}
  return { caChangedSince: changedByTimestamps(file, stats.get(layout.caDir)?.times ?? file, start) }
}

/** Parses the `loaded` rows: whether each file has changed since etcd read it, according to its checksum. */
const parseChecksumChanges = (rows: Rows): ChecksumChanges =>
  new Map(rows.map(([state, path = '']) => [path, state !== 'same']))

export const extractChecksumChanges = (text: string): ChecksumChanges =>
  parseChecksumChanges([...text.matchAll(/^loaded\t(.*)$/gm)].map(([, row = '']) => row.split('\t')))

/**
 * Estimates how far the host's clock is ahead of the runner's, from its readings at the start and the end of
 * the script. The error is at most half of the time spent on the network.
 */
export const estimateClockSkew = (
  nanoseconds: readonly string[],
  { sentMs, receivedMs }: RoundTrip,
): Pick<HostObserved, 'clockSkewMs' | 'clockErrorMs'> => {
  const [began = Number.NaN, done = Number.NaN] = nanoseconds.map(parseEpochMs)
  const networkMs = Math.max(0, receivedMs - sentMs - (done - began))
  return {
    clockSkewMs: Math.round((began - sentMs + (done - receivedMs)) / 2),
    clockErrorMs: Math.ceil(networkMs / 2),
  }
}

/** Parses the output of `date +%s%N` into milliseconds. Uses whole seconds if `date` does not know `%N`. */
const parseEpochMs = (text: string): number =>
  /^\d{19}$/.test(text) ? Number(text.slice(0, 13)) : Number(/^\d+/.exec(text)?.[0] ?? Number.NaN) * 1000

/** Returns a version without its leading `v`, or an empty string if the text is not a version. */
const normalizeVersion = (text: string): string => /^v?(\d+\.\d+\.\d+(?:[^\d\s]\S*)?)$/.exec(text)?.[1] ?? ''

/** A process that listens on one port at several addresses counts once. */
const parseListeners = (rows: Rows): readonly ListenerFact[] => {
  const listeners = rows.map(([port = '', pid, command = '']) => ({
    port: Number(port),
    pid: Number(pid),
    command,
  }))
  return [...new Map(listeners.map((listener) => [`${listener.port} ${listener.pid}`, listener])).values()]
}

/**
 * Parses the `offer` rows, which describe the host's prerequisites. `lacks` is a missing program, and
 * `closed-*` a directory that the service user cannot enter. Skips unknown kinds.
 */
export const parseCapabilities = (rows: Rows): HostCapabilities => {
  const all = (kind: string) => rows.filter(([rowKind]) => rowKind === kind).map((row) => row.slice(1))
  const values = (kind: string) => all(kind).flatMap(([value]) => value || [])
  const inaccessible = (of: InaccessibleDirectory['of']) =>
    all(`closed-${of}`).map(([path = '', modeAndOwner = '']) => ({ of, path, how: modeAndOwner }))
  const systemd = Number(values('systemd')[0])
  const [selinuxType] = values('selinux')
  const [binDir, nearest] = all('fapolicyd')[0] ?? []
  return {
    lacks: values('lacks'),
    closed: [...inaccessible('bin'), ...inaccessible('other')],
    ...(Number.isSafeInteger(systemd) && { systemd }),
    ...(selinuxType && { selinuxType }),
    ...(binDir && nearest && { fapolicyd: { binDir, nearest, allowed: values('allowed') } }),
  }
}
