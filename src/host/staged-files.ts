/**
 * Replaces a member's files during a rolling restart. `stageNext` uploads the new files, and `swapStaged`
 * installs them once the rollback timer is running (rollback-timer.ts).
 */

import { shell } from '../advised-command.js'
import type { Layout } from '../cluster/desired.js'
import {
  tlsFilePaths,
  STATE_DIR,
  UNIT_DIR,
  unitPath,
  releaseName,
  RELEASE_STORE,
  overridePaths,
} from '../cluster/paths.js'
import { RETRY, retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { putFiles, type FileToPut, rootOnlyFile } from './files.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import { parseServiceState, type ServiceState } from './service.js'
import type { Site } from './site.js'

/** Directories that are the same on every host. They are parameters so that tests can use their own. */
export interface HostDirs {
  readonly stateDir: string
  readonly unitDir: string
}

export const HOST_DIRS: HostDirs = { stateDir: STATE_DIR, unitDir: UNIT_DIR }

export interface ReplaceableFile {
  /** The name of its copies in `next/` and `previous/`. */
  readonly name: 'unit' | 'config' | 'ca.pem' | 'etcd-key.pem' | 'etcd.pem'
  readonly path: string
  /** Octal: "644". */
  readonly mode: string
  /** A user, or `USER:GROUP`. */
  readonly owner: string
}

/** Returns the directory that tracks a member's change. It contains `next/`, `previous/` and `outcome`. */
export const memberStateDir = (
  { serviceName }: Pick<Layout, 'serviceName'>,
  { stateDir } = HOST_DIRS,
): string => `${stateDir}/${serviceName}`

/**
 * Lists the files that a rolling restart may replace, in order. An adopted member (one that another tool
 * installed) has only a config file and a drop-in. The key and certificate are adjacent, because etcd reads
 * both at each handshake.
 */
export const replaceableFiles = (layout: Layout, { unitDir } = HOST_DIRS): readonly ReplaceableFile[] => {
  if (layout.adopted) {
    const { dropIn, config } = overridePaths(layout, unitDir)
    return [
      { name: 'config', path: config, mode: '640', owner: `root:${layout.adopted.serviceGroup}` },
      { name: 'unit', path: dropIn, mode: '644', owner: 'root' },
    ]
  }
  const { ca, serverCertificate, serverKey } = tlsFilePaths(layout)
  return [
    { name: 'unit', path: unitPath(layout, unitDir), mode: '644', owner: 'root' },
    { name: 'ca.pem', path: ca, mode: '644', owner: 'root' },
    { name: 'etcd-key.pem', path: serverKey, mode: '600', owner: layout.serviceUser },
    { name: 'etcd.pem', path: serverCertificate, mode: '644', owner: 'root' },
  ]
}

export const rollbackUnitName = (serviceName: string): string => `etcd-deploy-revert-${serviceName}`

/**
 * Returns how an unconfirmed change has affected a member's process. Changes nothing. Throws Failure.
 * - `same-process`: no file was replaced or etcd has not restarted, so a rollback restarts nothing.
 * - `started`: the member was down, and got only a new key and certificate.
 * - Undefined in any other case, or if there is no unconfirmed change.
 */
export const readUnconfirmedChange = async (
  site: Site,
  roots = HOST_DIRS,
): Promise<'same-process' | 'started' | undefined> => {
  const { stdout } = await runScript(site, {
    label: 'read the state of an unconfirmed change',
    script: sh['unconfirmed-change'],
    args: [memberStateDir(site.layout, roots), site.layout.serviceName],
    timeoutMs: 15_000,
  })
  const output = stdout.trim()
  return output === 'same-process' || output === 'started' ? output : undefined
}

export interface MemberState extends ServiceState {
  /** True while a change of this member is unconfirmed, so that the host will roll it back. */
  readonly unconfirmed: boolean
}

/** Reads the state of the service and whether a change is unconfirmed, in one round trip. Throws Failure. */
export const readMemberState = async (
  site: Site,
  timeoutMs: number,
  roots = HOST_DIRS,
): Promise<MemberState> => {
  const { layout } = site
  const { stdout } = await runScript(site, {
    label: `inspect ${layout.serviceName}`,
    script: sh['member-state'],
    args: [layout.serviceName, memberStateDir(layout, roots)],
    timeoutMs,
    what: `cannot read the state of the service ${layout.serviceName}`,
  })
  const lines = stdout.split('\n')
  return { ...parseServiceState(lines), unconfirmed: lines.includes('Unconfirmed=yes') }
}

/** The parts of a member to replace. Absent parts stay as they are. */
export interface StagedFiles {
  /** A release that is unpacked on the host already; `sha256` of its archive. */
  readonly release?: { readonly version: string; readonly sha256: string }
  /** Text of the unit file, or of our drop-in for an adopted member. */
  readonly unit?: string
  /** Text of the config file that the drop-in names. */
  readonly config?: string | undefined
  /** PEM. */
  readonly ca?: string
  /** A certificate with its key: they only ever change together. */
  readonly pair?: { readonly certificatePem: string; readonly privateKeyPem: () => string }
}

/** Returns the contents by the names in `replaceableFiles`. */
const contentsOf = ({ unit, config, ca, pair }: StagedFiles) => ({
  unit,
  config,
  'ca.pem': ca,
  'etcd-key.pem': pair?.privateKeyPem(),
  'etcd.pem': pair?.certificatePem,
})

/** Writes files to their final paths, for a member that needs no rollback. Throws Failure. */
export const putMemberFiles = async (site: Site, files: Omit<StagedFiles, 'release'>): Promise<void> => {
  const contents = contentsOf(files)
  await putFiles(
    site,
    replaceableFiles(site.layout).flatMap(({ name, path, mode, owner: userAndGroup }) => {
      const [owner = '', group = ''] = userAndGroup.split(':')
      const content = contents[name]
      return content === undefined ? [] : { path, mode, owner, group, content }
    }),
  )
}

/**
 * Writes a member's new files into `next/` of its state directory, readable only by root, for `swapStaged` to
 * install. Removes what an earlier run staged, and does not touch the running member. The release must be
 * uploaded (`uploadArchive`) before `swapStaged`. Throws Failure.
 */
export const stageNext = async (
  site: Site,
  { release, ...files }: StagedFiles,
  roots = HOST_DIRS,
): Promise<void> => {
  const stateDir = memberStateDir(site.layout, roots)
  const file = (name: string, content: string | undefined): readonly FileToPut[] =>
    content === undefined ? [] : [rootOnlyFile(`${stateDir}/next/${name}`, content)]
  await runStagingScript(site, stateDir, 'prepare the change of the member', sh['create-staging'])
  await putFiles(site, [
    ...Object.entries(contentsOf(files)).flatMap(([name, content]) => file(name, content)),
    ...file('release', release && `${releaseName(release.version, release.sha256)}\n`),
  ])
}

/** Removes staged files that were never installed. Does nothing while a change is unconfirmed. */
export const clearStaged = (site: Site, roots = HOST_DIRS): Promise<void> =>
  runStagingScript(
    site,
    memberStateDir(site.layout, roots),
    'remove the files staged for the member',
    sh['clear-staging'],
  )

const runStagingScript = async (
  session: HostSession,
  stateDir: string,
  label: string,
  script: string,
): Promise<void> => {
  await runScript(session, {
    label,
    script,
    args: [stateDir],
    timeoutMs: 90_000,
    state: 'the running member is untouched',
    failures: lockFailures(stateDir),
  })
}

const lockFilePath = (directory: string): string => {
  const nameStart = directory.lastIndexOf('/') + 1
  return `${directory.slice(0, nameStart)}.${directory.slice(nameStart)}.lock`
}

/** Explains the exit codes with which a script reports that it could not lock the state directory. */
export const lockFailures = (stateDir: string) => ({
  31: { why: 'the host has no flock', next: 'install util-linux there' },
  32: {
    why: `another process has been using ${stateDir} for a minute`,
    next: `find that process on the host: ${shell`fuser -v ${lockFilePath(stateDir)}`}`,
  },
})

const HOST_ROLLS_BACK = 'the host rolls back any replaced files automatically'

/**
 * Installs the staged files and the links to a staged release, each with one rename. Reloads systemd if the
 * unit is new. Restarts nothing. Call `armRollbackTimer` first. Safe to repeat. Throws Failure.
 */
export const swapStaged = async (site: Site, roots = HOST_DIRS): Promise<void> => {
  const { layout } = site
  const stateDir = memberStateDir(layout, roots)
  const files = replaceableFiles(layout, roots)
  await runScript(site, {
    label: 'put the new files of the member in place',
    script: sh.swap,
    args: [
      stateDir,
      rollbackUnitName(layout.serviceName),
      layout.binDir,
      RELEASE_STORE,
      ...files.flatMap(({ name, path, mode, owner }) => [name, path, mode, owner]),
    ],
    timeoutMs: 90_000,
    state: HOST_ROLLS_BACK,
    failures: ({ stderr }) => ({
      ...lockFailures(stateDir),
      21: {
        why: 'the rollback timer is not running',
        state: 'the member was not touched',
        ...retryAfter(`see the journal of that host (${shell`journalctl -t etcd-deploy`})`),
      },
      22: { why: 'no files are staged on the host', state: 'the member was not touched', ...RETRY },
      23: {
        why: `the release ${stderr.trim()} is missing, or has changed since it was verified`,
        state: 'the member was not touched',
        next: 'run again: that uploads the archive again',
        nextRun: {},
      },
      25: {
        why: `${stderr.trim()} is a directory`,
        next: 'move it away: the binary of that name belongs there',
      },
    }),
  })
}
