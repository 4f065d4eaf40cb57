/** The work of `destroy` on a host. A marker file outlives the unit, so that a later run can resume. */
import type { MemberPathsState, MemberPaths } from '../cluster/data/destroy.js'
import type { EtcdCandidate } from '../cluster/observed-host.js'
import { STATE_DIR, UNIT_DIR } from '../cluster/paths.js'
import { retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { fileTimestamp } from '../time/format.js'
import { fromBase64, nonEmptyLines } from './etcdctl.js'
import { jsonStringField, markerClusterId } from './history.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

/** Time limit for stopping a member or deleting a large database. */
const TIMEOUT_MS = 600_000

const destroyScriptArguments = ({ serviceName, dataDir, logDir }: MemberPaths): readonly string[] => [
  `${STATE_DIR}/${serviceName}`,
  UNIT_DIR,
  serviceName,
  dataDir,
  logDir,
]

/** `systemctl enable` adds a service to these targets, so they do not count as dependents. */
const BOOT_TARGETS = ['multi-user.target', 'graphical.target', 'default.target']

/**
 * Returns the members that `destroy` has recorded on a host, each as a stopped etcd with its former
 * directories and URLs. Throws Failure.
 */
export const findDestroyed = async (session: HostSession): Promise<readonly EtcdCandidate[]> => {
  const { stdout } = await runScript(session, {
    label: 'look for destroyed members',
    script: sh['destroy-markers'],
    args: [STATE_DIR],
    timeoutMs: 30_000,
  })
  return nonEmptyLines(stdout).map((marker) => ({
    owner: `${jsonStringField(marker, 'serviceName')}.service (destroyed)`,
    serviceName: jsonStringField(marker, 'serviceName'),
    argv: [
      'etcd',
      `--data-dir=${jsonStringField(marker, 'dataDir')}`,
      `--wal-dir=${jsonStringField(marker, 'logDir')}`,
      `--initial-advertise-peer-urls=${jsonStringField(marker, 'peerUrls')}`,
      `--advertise-client-urls=${jsonStringField(marker, 'clientUrls')}`,
    ],
  }))
}

/** The state of a member's service and data, with its unit, WAL and database not yet decoded. */
export interface ServiceAndDataReply extends Omit<
  MemberPathsState,
  'isOurUnit' | 'clusterId' | 'memberId' | 'members'
> {
  readonly unitText: string
  readonly walHead: Buffer
  readonly pages: readonly string[]
}

/** Reads the state of a member's service and directories. Changes nothing. Throws Failure. */
export const inspectServiceAndData = async (
  session: HostSession,
  paths: MemberPaths,
): Promise<ServiceAndDataReply> => {
  const { stdout } = await runScript(session, {
    label: `inspect ${paths.serviceName} and its data`,
    script: sh['destroy-inspect'],
    args: destroyScriptArguments(paths),
    timeoutMs: 60_000,
    maxBytes: 4 * 1024 * 1024,
  })
  const lines = nonEmptyLines(stdout)
  const rawValues = (name: string) =>
    lines.flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []))
  const hasRow = (name: string) => rawValues(name).length > 0
  const texts = (name: string) => rawValues(name).map(fromBase64)
  const units = (name: string) =>
    [...new Set(texts(name).flatMap((text) => text.trim().split(' ')))]
      .filter((unit) => unit !== '' && !BOOT_TARGETS.includes(unit))
      .sort()
  return {
    unit: texts('unit')[0] ?? '',
    unitText: texts('unit-text')[0] ?? '',
    isActive: hasRow('active'),
    isMoving: hasRow('moving'),
    isEnabled: hasRow('enabled'),
    isStartBlocked: hasRow('fenced'),
    keepsDropIn: hasRow('keeps-drop-in'),
    wantedBy: units('wanted'),
    dependents: texts('dependent'),
    hasOurFiles: hasRow('ours'),
    data: texts('data'),
    oldData: texts('aside'),
    unrenamable: texts('fixed'),
    addresses: texts('address'),
    recordedClusterId: texts('note').flatMap((marker) => markerClusterId(marker) || [])[0] ?? '',
    walHead: Buffer.from(rawValues('log')[0] ?? '', 'base64'),
    pages: lines.filter((line) => /^\d/.test(line)),
  }
}

/**
 * Records a member's paths, cluster ID and revision on its host for a later restore. Then disables and stops
 * its service, and adds a drop-in that keeps it from starting. Throws Failure.
 */
export const shutDownMember = async (
  session: HostSession,
  paths: MemberPaths,
  clusterId: string,
  revision: string,
): Promise<void> => {
  const label = 'stop and disable the member'
  const args = [...destroyScriptArguments(paths), JSON.stringify({ ...paths, clusterId, revision })]
  await runScript(session, { label, script: sh['destroy-stop'], args, timeoutMs: TIMEOUT_MS })
}

export interface Disposal {
  readonly home: MemberPaths
  readonly clusterId: string
  readonly act: 'set-aside' | 'delete'
  readonly isOurUnit: boolean
  readonly at: Date
}

/**
 * Renames a stopped member's data to `member.removed-CLUSTER-TIME`. With `delete`, it then deletes all old
 * data of that cluster. Removes our unit and drop-ins, and cleans up after unfinished runs. Throws Failure.
 */
export const disposeOfData = async (
  session: HostSession,
  { home: paths, clusterId, act, isOurUnit, at }: Disposal,
): Promise<void> => {
  const label = act === 'delete' ? 'delete the data' : 'rename the data directory'
  const args = [...destroyScriptArguments(paths), clusterId, fileTimestamp(at), act, isOurUnit ? 'ours' : '']
  await runScript(session, {
    label,
    script: sh['destroy-data'],
    args,
    timeoutMs: TIMEOUT_MS,
    failures: {
      21: { why: `a process uses ${paths.dataDir} again`, ...retryAfter('stop whatever starts etcd there') },
    },
  })
}
