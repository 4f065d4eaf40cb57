/** Reads and parses the rows of host/sh/inspect/host-signals.sh. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { changedByChecksum } from '../../cluster/facts/file-changes.js'
import type { LockHolder } from '../../cluster/lock-holder.js'
import { walDirFlag } from '../../cluster/paths.js'
import type { TurnMarker } from '../../cluster/roll/turn.js'
import { parseVersion } from '../../cluster/version.js'
import { exitReasonInJournal } from '../../etcd/exit-reason.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { onlyLogFile } from '../../etcd/unit/log-files.js'
import {
  type BootReading,
  type DiskReading,
  type HostReadings,
  type LostFile,
  type ProcessReading,
  RECENT_RESTART_MINUTES,
  type ServiceReading,
} from '../../health/host-readings.js'
import { unavailable, readingOf, failedReading } from '../../health/reading.js'
import { fromBase64 } from '../../host/etcdctl.js'
import { parseLockHolder } from '../../host/lock.js'
import { queryHostReadings, type RunFiles, type RunningFacts } from '../../host/network.js'
import { extractChecksumChanges } from '../../host/parse-facts.js'
import { parseNonPersistentPath } from '../../host/restarts.js'
import { type Rows, rowsByKey, type RowsOf } from '../../host/rows.js'
import { parseServiceState } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { parseTurnMarkers } from '../../host/turn-marker.js'
import { splitOnce } from '../../text.js'

export interface InspectedHost extends RunningFacts {
  readonly readings: HostReadings
  /** Absent unless a live run holds the lock. */
  readonly lockHolder?: LockHolder
  readonly turnMarkers: readonly TurnMarker[]
}

/** Reads a member's running facts and host readings with one command. Throws Failure. */
export const inspectMemberHost = async (site: Site, files: RunFiles = {}): Promise<InspectedHost> => {
  const { layout, discovery } = site
  const sentMs = Date.now()
  const { facts, stdout } = await queryHostReadings(
    site,
    RECENT_RESTART_MINUTES * 60,
    expectedPaths(site),
    files,
  )
  const settings = runningSettings({ ...facts, config: discovery?.config })
  const readings = parseHostReadings(stdout, {
    // An etcd that no unit runs has `pid:…` in place of a service name.
    serviceName: layout.serviceName.startsWith('pid:') ? undefined : layout.serviceName,
    isInContainer: Boolean(discovery?.process?.container),
    hasUnknownPaths:
      settings?.configFile?.isRead === false || (!discovery && settings?.value('data-dir') === ''),
    sentMs,
    receivedMs: Date.now(),
  })
  const rows = rowsByKey(stdout)
  const [holder] = rows('locked')
  const turnMarkers = parseTurnMarkers(site.member, rows('turn'))
  return { ...facts, readings, turnMarkers, ...(holder && { lockHolder: parseLockHolder(holder[0] ?? '') }) }
}

/** Only paths are taken from a config file, because its other settings may be secret. */
const expectedPaths = ({ layout, discovery }: Site): readonly EtcdFlag[] => [
  { name: 'data-dir', value: discovery?.dataDir || layout.dataDir },
  ...(discovery?.config?.filter(({ name }) =>
    /^(?:data-dir|wal-dir|log-outputs)$|(?:cert|key|ca)-file$/.test(name),
  ) ?? [{ name: 'wal-dir', value: walDirFlag(layout) }]),
  ...(discovery?.pathFlags ?? []),
]

export interface HostSignalContext {
  /** Undefined if systemd does not run the member. */
  readonly serviceName: string | undefined
  readonly isInContainer: boolean
  readonly hasUnknownPaths: boolean
  /** The runner's time before and after the command. */
  readonly sentMs: number
  readonly receivedMs: number
}

const DISK_TIMED_OUT = failedReading('the disk did not respond in time')

export const parseHostReadings = (text: string, context: HostSignalContext): HostReadings => {
  const rows = rowsByKey(text)
  const service = parseService(rows, context)
  const unknownPaths = context.hasUnknownPaths && unavailable("etcd's data-dir setting could not be read")
  return {
    service,
    restarts: service.ok ? parseRestarts(rows, service.value) : service,
    boot: service.ok ? parseBoot(rows, service.value, unknownPaths || parseMounts(rows)) : service,
    process: parseProcess(rows, context),
    lostFiles: unknownPaths || parseLostFiles(rows),
    disks: unknownPaths || parseDisks(rows),
    clock: parseClock(rows, context),
    caFiles: parseCaFiles(rows, text),
  }
}

const parseCaFiles = (rows: RowsOf, text: string): HostReadings['caFiles'] => {
  const etcdStartedAt = new Date(Number(rows('born')[0]?.[0]) * 1000)
  if (!(etcdStartedAt.getTime() > 0)) return undefined
  const newer = [...new Set(rows('newer-ca').map(([path = '']) => path))]
  return readingOf({
    etcdStartedAt,
    newer,
    wasWritten: rows('newer-ca').some(([, how]) => how === 'written'),
    hasChanged: changedByChecksum(extractChecksumChanges(text), newer),
  })
}

const wasPartRead = (rows: RowsOf, part: string): boolean => rows('read').some(([name]) => name === part)

const unitProperty = (rows: RowsOf, name: string): string | undefined =>
  rows('unit')
    .map(([line = '']) => splitOnce(line, '='))
    .find(([key]) => key === name)?.[1]

const parseService = (
  rows: RowsOf,
  { serviceName, isInContainer }: HostSignalContext,
): HostReadings['service'] => {
  if (serviceName === undefined) return unavailable('etcd is not a systemd service')
  if (!unitProperty(rows, 'ActiveState')) return failedReading('systemd did not respond')
  // The unit may have started a process since its state was read.
  const outside = rows('holder').find(([, cgroups]) => !cgroups?.includes(`/${serviceName}.service`))
  return readingOf({
    ...(outside && !isInContainer && { outsidePid: Number(outside[0]) }),
    ...parseServiceState(rows('unit').map(([line = '']) => line)),
    name: serviceName,
    pulledInBy: ['WantedBy', 'RequiredBy', 'BoundBy', 'UpheldBy', 'TriggeredBy']
      .flatMap((name) => unitProperty(rows, name)?.split(' ') ?? [])
      .filter(Boolean),
    forcesNewClusterIn: rows('forces')[0]?.[0],
    deletedDropIn: rows('deleted-drop-in').map(([path = '', use]) => ({
      path,
      isInUse: use === 'in-use',
    }))[0],
    unmounted: rows('unmounted').map(([point = '']) => point),
    onlyLogFile: onlyLogFile(rows('log-outputs')[0]?.[0]),
    lastExit: exitReasonInJournal(fromBase64(rows('journal')[0]?.[0])),
  })
}

const parseRestarts = (rows: RowsOf, service: ServiceReading): HostReadings['restarts'] =>
  unitProperty(rows, 'NRestarts') === undefined
    ? unavailable('this needs systemd 235 or later')
    : readingOf({ service, recent: Number(rows('restarts')[0]?.[0]) || 0 })

const parseBoot = (
  rows: RowsOf,
  service: ServiceReading,
  nonPersistent: BootReading['nonPersistent'],
): HostReadings['boot'] =>
  wasPartRead(rows, 'files')
    ? readingOf({
        service,
        missing: [...new Set(rows('missing').map(([path = '']) => path))],
        unwritable: inaccessiblePaths(rows('foreign')),
        unreadable: inaccessiblePaths(rows('unreadable')),
        shadowed: rows('shadowed').map(([variable = '']) => variable),
        nextRelease: rows('starts').map(([text = '']) =>
          parseVersion(text) ? text.replace(/^v/, '') : '',
        )[0],
        nonPersistent,
      })
    : DISK_TIMED_OUT

const parseMounts = (rows: RowsOf): BootReading['nonPersistent'] => {
  if (!wasPartRead(rows, 'mounts')) return DISK_TIMED_OUT
  const paths = rows('fleeting').map(parseNonPersistentPath)
  const known = paths.filter(({ kind }) => kind !== 'unknown')
  return paths.length > 0 && known.length === 0
    ? unavailable("the mount of etcd's data was not found on the host")
    : readingOf(known)
}

/** Removes duplicates, because clients and peers can use the same file. */
const inaccessiblePaths = (rows: Rows): BootReading['unwritable'] => [
  ...new Map(rows.map(([path = '', uid]) => [path, { path, uid: Number(uid) }])).values(),
]

const NOT_RUNNING = unavailable('no etcd process was found')

const parseProcess = (
  rows: RowsOf,
  { serviceName, isInContainer }: HostSignalContext,
): HostReadings['process'] => {
  const pid = Number(rows('state')[0]?.[0])
  if (!(pid > 0)) return NOT_RUNNING
  const frozen = parseFrozen(rows)
  return readingOf({
    pid,
    ...(serviceName && !isInContainer && { serviceName }),
    ...(frozen && { frozen }),
  })
}

const parseFrozen = (rows: RowsOf): ProcessReading['frozen'] => {
  const file = rows('freezer')[0]?.[0]
  if (file)
    return unitProperty(rows, 'FreezerState') === 'frozen' ? { by: 'systemd' } : { by: 'cgroup', file }
  // The state `t` does not count: a tracer causes it at every system call.
  return rows('state')[0]?.[1] === 'T' ? { by: 'signal' } : undefined
}

const parseLostFiles = (rows: RowsOf): HostReadings['lostFiles'] => {
  if (rows('state').length === 0) return NOT_RUNNING
  if (!wasPartRead(rows, 'all')) return DISK_TIMED_OUT
  if (!wasPartRead(rows, 'data')) return unavailable("etcd's open files could not be inspected")
  return readingOf(
    rows('lost').map(([kind, path = '', target = '']): LostFile => ({
      kind: kind === 'wal' || kind === 'snap-directory' ? kind : 'database',
      path,
      ...(!['', path].includes(target) && !target.endsWith(' (deleted)') && { movedTo: target }),
    })),
  )
}

const parseDisks = (rows: RowsOf): HostReadings['disks'] => {
  if (!wasPartRead(rows, 'disks')) return DISK_TIMED_OUT
  const disks = rows('disk').map(([holds, figures = '', path = '']): DiskReading => {
    const [mode, ...numbers] = figures.split(' ')
    const [blockSize = 0, blocks = 0, freeBlocks = 0, totalInodes = 0, freeInodes = 0] = numbers.map(Number)
    return {
      usedFor: holds === 'wal' ? 'wal' : 'data',
      path,
      isReadOnly: mode === 'ro',
      totalBytes: blocks * blockSize,
      freeBytes: freeBlocks * blockSize,
      totalInodes,
      freeInodes,
    }
  })
  if (disks[0]?.usedFor !== 'data') return unavailable('the data directory was not found')
  return disks.every(({ totalBytes }) => totalBytes > 0)
    ? readingOf(disks)
    : unavailable('the file system does not report its size')
}

/** The host prints its time in whole seconds, at an unknown moment while the command runs. */
const parseClock = (rows: RowsOf, { sentMs, receivedMs }: HostSignalContext): HostReadings['clock'] => {
  const hostMs = Number(rows('now')[0]?.[0]) * 1000
  if (!(hostMs > 0)) return failedReading('the host did not report its time')
  return readingOf({
    clockSkewMs: hostMs + 500 - (sentMs + receivedMs) / 2,
    clockErrorMs: 500 + Math.abs(receivedMs - sentMs) / 2,
  })
}
