/**
 * The work of `destroy` on a host. A marker file in the state directory outlives the unit, so a later run can
 * resume.
 */
import type { MemberPathsState, MemberPaths } from '../cluster/data/destroy.js'
import type { EtcdCandidate } from '../cluster/observed-host.js'
import { STATE_DIR, UNIT_DIR } from '../cluster/paths.js'
import { retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/port.js'
import { fileTimestamp } from '../time/format.js'
import { fromBase64, linesIn } from './etcdctl.js'
import { jsonStringField, clusterIdInNote } from './history.js'
import { runScript } from './refusal.js'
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

/** `systemctl enable` makes these want a service. */
const BOOT_TARGETS = ['multi-user.target', 'graphical.target', 'default.target']

/**
 * Returns the members that `destroy` has recorded on a host, each as a stopped etcd with its former
 * directories and URLs. Throws Failure.
 */
export const findDestroyed = async (session: HostSession): Promise<readonly EtcdCandidate[]> => {
  const label = 'look for destroyed members'
  const { stdout } = await runScript(session, {
    label,
    script: sh['destroy-markers'],
    args: [STATE_DIR],
    timeoutMs: 30_000,
  })
  return linesIn(stdout).map((note) => ({
    owner: `${jsonStringField(note, 'serviceName')}.service (destroyed)`,
    serviceName: jsonStringField(note, 'serviceName'),
    argv: [
      'etcd',
      `--data-dir=${jsonStringField(note, 'dataDir')}`,
      `--wal-dir=${jsonStringField(note, 'logDir')}`,
      `--initial-advertise-peer-urls=${jsonStringField(note, 'peerUrls')}`,
      `--advertise-client-urls=${jsonStringField(note, 'clientUrls')}`,
    ],
  }))
}

/** `MemberPathsState` with its unit, log and database still undecoded. */
export interface HomeReply extends Omit<
  MemberPathsState,
  'isOurUnit' | 'clusterId' | 'memberId' | 'members'
> {
  readonly unitText: string
  readonly logHead: Buffer
  readonly pages: readonly string[]
}

/** Reads the state of a member's service and directories. Changes nothing. Throws Failure. */
export const inspectServiceAndData = async (session: HostSession, home: MemberPaths): Promise<HomeReply> => {
  const label = `inspect ${home.serviceName} and its data`
  const limits = { timeoutMs: 60_000, mostBytes: 4 * 1024 * 1024 } as const
  const { stdout } = await runScript(session, {
    label,
    script: sh['destroy-inspect'],
    args: destroyScriptArguments(home),
    ...limits,
  })
  const lines = linesIn(stdout)
  const coded = (name: string) =>
    lines.flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []))
  const texts = (name: string) => coded(name).map(fromBase64)
  const units = (name: string) =>
    [...new Set(texts(name).flatMap((text) => text.trim().split(' ')))]
      .filter((unit) => unit !== '' && !BOOT_TARGETS.includes(unit))
      .sort()
  return {
    unit: texts('unit')[0] ?? '',
    unitText: texts('unit-text')[0] ?? '',
    isActive: coded('active').length > 0,
    isMoving: coded('moving').length > 0,
    isEnabled: coded('enabled').length > 0,
    isStartBlocked: coded('fenced').length > 0,
    keepsDropIn: coded('keeps-drop-in').length > 0,
    wantedBy: units('wanted'),
    dependents: texts('dependent'),
    hasOurFiles: coded('ours').length > 0,
    data: texts('data'),
    oldData: texts('aside'),
    unrenamable: texts('fixed'),
    addresses: texts('address'),
    recordedClusterId: texts('note').flatMap((note) => clusterIdInNote(note) || [])[0] ?? '',
    logHead: Buffer.from(coded('log')[0] ?? '', 'base64'),
    pages: lines.filter((line) => /^\d/.test(line)),
  }
}

/**
 * Records a member's home, cluster ID and revision on its host for a later restore. Then disables and stops
 * its service, and adds a drop-in that keeps it from starting. Throws Failure.
 */
export const shutDownMember = async (
  session: HostSession,
  home: MemberPaths,
  clusterId: string,
  revision: string,
): Promise<void> => {
  const label = 'stop and disable the member'
  const args = [...destroyScriptArguments(home), JSON.stringify({ ...home, clusterId, revision })]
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
 * Renames a stopped member's data to `member.removed-CLUSTER-TIME`. `delete` then deletes all of that
 * cluster. Moves our unit and drop-ins away, and deletes what unfinished runs left. Throws Failure.
 */
export const disposeOfData = async (
  session: HostSession,
  { home, clusterId, act, isOurUnit, at }: Disposal,
): Promise<void> => {
  const label = act === 'delete' ? 'delete the data' : 'rename the data directory'
  const args = [...destroyScriptArguments(home), clusterId, fileTimestamp(at), act, isOurUnit ? 'ours' : '']
  await runScript(session, {
    label,
    script: sh['destroy-data'],
    args,
    timeoutMs: TIMEOUT_MS,
    failures: {
      21: {
        why: `a process uses ${home.dataDir} again`,
        ...retryAfter('stop whatever starts etcd there'),
      },
    },
  })
}
