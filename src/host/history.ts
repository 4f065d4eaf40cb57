/** Reads the marker files that earlier runs have left in the state directory. Ignores damaged files. */
import type { DestroyedFact, HostHistory } from '../cluster/data/history.js'
import { oldDataTime } from '../cluster/data/old-data.js'
import {
  highestKnownRevision,
  type RestoreRecord,
  type RestoreHostFacts,
  revisionAfterRestore,
  type UnfinishedRestore,
} from '../cluster/data/restore-record.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { STATE_DIR } from '../cluster/paths.js'
import type { HostSession } from '../ssh/host-session.js'
import { fromBase64, nonEmptyLines } from './etcdctl.js'
import type { RowsOf } from './rows.js'
import { runScript } from './run-script.js'
import { tryParseRestoreRecord } from './restore.js'
import { sh } from './scripts.js'

/** Returns an empty string if the JSON is damaged or the field is not a string. */
export const jsonStringField = (json: string, name: string): string => {
  try {
    const value = (JSON.parse(json) as Record<string, unknown>)[name]
    return typeof value === 'string' ? value : ''
  } catch {
    return ''
  }
}

/** Returns the cluster ID in hex, or an empty string if the marker file has no valid ID. */
export const markerClusterId = (json: string, name = 'clusterId'): string =>
  /^[0-9a-f]{1,16}$/.exec(jsonStringField(json, name))?.[0] ?? ''

/** Returns the revision in decimal, or an empty string if the marker file has no valid revision. */
const markerRevision = (json: string, name: string): string =>
  /^\d{1,19}$/.exec(jsonStringField(json, name))?.[0] ?? ''

/** Omits the cluster token, which must not be part of a host's facts. */
const toUnfinishedRestore = (record: RestoreRecord): UnfinishedRestore => {
  const { phase, clusterId, oldClusterId, members, suffix, wasRunning } = record
  return { phase, clusterId, oldClusterId, members, suffix, wasRunning }
}

/**
 * Parses the rows of sh/facts/history.sh into what earlier runs have left on a host: destroyed members, a
 * finished or unfinished restore, old data directories, and logins that were not verified.
 */
export const parseHostHistory = (serviceName: string, rowsOf: RowsOf): HostHistory => {
  const destroyedMembers = rowsOf('destroyed').flatMap(([encoded, unit]): readonly DestroyedFact[] => {
    const json = fromBase64(encoded)
    const [name, dataDir] = [jsonStringField(json, 'serviceName'), jsonStringField(json, 'dataDir')]
    return markerClusterId(json)
      ? [{ serviceName: name, clusterId: markerClusterId(json), dataDir, unitText: fromBase64(unit) }]
      : []
  })
  const destroyed = destroyedMembers.find((member) => member.serviceName === serviceName)
  const destroyedOthers = destroyedMembers.filter((member) => member !== destroyed)
  const restoredJson = fromBase64(rowsOf('restored')[0]?.[0])
  const unfinished = tryParseRestoreRecord(fromBase64(rowsOf('restoring')[0]?.[0]))
  const oldData = rowsOf('aside').flatMap(([path = '']) => (oldDataTime(path) === '' ? [] : path))
  const unverifiedAuthClusterId = /^[0-9a-f]{1,16}$/m.exec(fromBase64(rowsOf('switched')[0]?.[0]))?.[0]
  return {
    ...(unverifiedAuthClusterId && { unverifiedAuthClusterId }),
    ...(rowsOf('users').length > 0 && { hasUnverifiedUsers: true as const }),
    ...(unfinished && { unfinishedRestore: toUnfinishedRestore(unfinished) }),
    ...(rowsOf('newdata').length > 0 && { hasNewData: true as const }),
    ...(oldData.length > 0 && { oldData }),
    ...(destroyed && { destroyed }),
    ...(destroyedOthers.length > 0 && { destroyedOthers }),
    ...(markerClusterId(restoredJson) && {
      restored: {
        clusterId: markerClusterId(restoredJson),
        oldClusterId: markerClusterId(restoredJson, 'oldClusterId'),
      },
    }),
  }
}

/**
 * Reads the evidence for the last revision of the former cluster `clusterId`: the highest revision that
 * `destroy` or `restore` has recorded for the service, and database pages of the old data. Throws Failure.
 */
export const readOldRevisionSources = async (
  session: HostSession,
  { serviceName, dataDir, clusterId }: Omit<DestroyedFact, 'unitText'>,
): Promise<{ readonly recorded: string; readonly pages: readonly string[] }> => {
  const { stdout } = await runScript(session, {
    label: 'read the revision of the old data',
    script: sh['last-revision'],
    args: [`${STATE_DIR}/${serviceName}`, dataDir, clusterId],
    timeoutMs: 60_000,
    maxBytes: 4 * 1024 * 1024,
  })
  const [markers = '', ...pages] = nonEmptyLines(stdout)
  const [, destroyedJson = '', restoredJson = ''] = markers.split('\t').map(fromBase64)
  const restored = {
    revision: markerRevision(restoredJson, 'revision'),
    oldRevision: markerRevision(restoredJson, 'oldRevision'),
  }
  const recorded = highestKnownRevision([
    markerRevision(destroyedJson, 'revision'),
    restored.revision && revisionAfterRestore(restored),
  ])
  return { recorded, pages }
}

/**
 * Returns the milliseconds since a service's last restore (0 without a record), and whether the host has a
 * later snapshot of the cluster `clusterId`. Throws Failure.
 */
export const readTimeSinceRestore = async (
  session: HostSession,
  { serviceName, snapshotDir, clusterId }: Record<'serviceName' | 'snapshotDir' | 'clusterId', string>,
  stateDir = STATE_DIR,
): Promise<NonNullable<RestoreHostFacts['sinceRestore']>> => {
  const label = 'read the time of the last restore'
  const args = [`${stateDir}/${serviceName}/restored`, snapshotDir, clusterId]
  const { stdout } = await runScript(session, { label, script: sh['since-restore'], args, timeoutMs: 30_000 })
  const [seconds, laterSnapshot] = nonEmptyLines(stdout)
  return { ms: (Number(seconds) || 0) * 1000, hasBackup: laterSnapshot !== undefined }
}

/**
 * Treats the service as absent if only a package's unit is left. That happens when `destroy` removes our
 * unit, which had overridden the package's. The package's unit must have no data, and destroy's drop-in must
 * block its start. It did not run the cluster, so our next unit may override it again.
 */
export const withoutLeftoverUnit = (host: HostObserved): HostObserved => {
  const { destroyed, service, process, otherStoppedEtcds = [] } = host
  if (!destroyed?.unitText || service.loadState !== 'loaded' || service.unit || process) return host
  const isStartBlocked = service.dropIns?.some((path) => path.endsWith('/etcd-deploy-destroyed.conf'))
  const packageUnit = otherStoppedEtcds.find(({ name }) => name === `${destroyed.serviceName}.service`)
  if (!isStartBlocked || packageUnit?.dataIn.length) return host
  return {
    ...host,
    service: { ...service, loadState: 'not-found' },
    otherStoppedEtcds: otherStoppedEtcds.filter((etcd) => etcd !== packageUnit),
  }
}
