/** Creates and removes a member's files, unit, directories, marker files and service user on its host. */
import { shell } from '../advised-command.js'
import { policyOf } from '../cluster/layout-policy.js'
import {
  bootstrapMarkerPath,
  downgradeMarkerPath,
  ownFilesDir,
  parentOf,
  STATE_DIR,
  tlsFilePaths,
  UNIT_DIR,
  unitPath,
} from '../cluster/paths.js'
import { Failure, RETRY, retryAfter } from '../failure.js'
import type { Command, HostSession } from '../ssh/host-session.js'
import { nonEmptyLines, fromBase64 } from './etcdctl.js'
import { rowsByKey } from './rows.js'
import { describeHost, commandFailure, runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

export interface FileToPut {
  /** An absolute path in an existing directory. */
  readonly path: string
  /** Octal: "600". */
  readonly mode: string
  readonly owner: string
  /** Empty: the owner's own group. */
  readonly group: string
  readonly content: string | Uint8Array
}

const ROOT_ONLY = { mode: '600', owner: 'root', group: 'root' }

export const rootOnlyFile = (path: string, content: string): FileToPut => ({ path, content, ...ROOT_ONLY })

const OLD_FILES_KEPT = 'the old files are untouched'

/**
 * Writes files on a host. Each file is written to a private temporary file, gets its owner and mode, and is
 * synced. Only then are all renamed, so only a failed rename can leave a mix of old and new files. Throws a
 * Failure that never includes the content.
 */
export const putFiles = async (session: HostSession, files: readonly FileToPut[]): Promise<void> => {
  if (files.length === 0) return
  const contents = files.map(({ content }) => Buffer.from(content))
  const invalid = files.find(({ path }) => !/^\/[^\n\0]*[^/\n\0]$/.test(path))
  if (invalid) {
    throw new Failure({
      what: `cannot write ${JSON.stringify(invalid.path)}`,
      where: describeHost(session),
      why: 'not an absolute path of a file',
      state: OLD_FILES_KEPT,
    })
  }
  const result = await session.run({
    label: `write ${files.map(({ path }) => path).join(', ')}`,
    script: sh['put-files'],
    args: files.flatMap(({ path, mode, owner, group }, index) => [
      path,
      mode,
      `${owner}:${group}`,
      String(contents[index]!.length),
    ]),
    stdin: Buffer.concat(contents),
    timeoutMs: 60_000,
  })
  if (result.code === 0) return
  const temporaryPrefix = (path: string): string => {
    const nameStart = path.lastIndexOf('/') + 1
    return `${path.slice(0, nameStart)}.${path.slice(nameStart)}.etcd-deploy-`
  }
  const isNamedInError = ({ path }: FileToPut): boolean =>
    result.stderr.split('\n').includes(path) || result.stderr.includes(temporaryPrefix(path))
  const { path } = files.find(isNamedInError) ?? files[0]!
  throw commandFailure(session, `cannot write ${path}`, result, {
    21: { why: 'a directory is in its place', next: 'move that directory away', state: OLD_FILES_KEPT },
    22: { why: `its directory ${parentOf(path)} does not exist`, state: OLD_FILES_KEPT },
    23: { state: OLD_FILES_KEPT },
    24: { why: 'the transfer was cut off', state: OLD_FILES_KEPT, ...RETRY },
    25: { state: 'files named before it may already be the new ones', ...RETRY },
  })
}

/**
 * Corrects mode and owner of the private key, reloads systemd, and enables the service. Restarts nothing.
 * Throws Failure.
 */
export const correctKeyAndEnableService = async (site: Site): Promise<void> => {
  const { layout } = site
  await runScript(site, {
    label: 'correct modes, owners and the start at boot',
    script: sh['fix-key-and-enable'],
    args: [layout.serviceName, layout.serviceUser, tlsFilePaths(layout).serverKey],
    timeoutMs: 30_000,
  })
}

/**
 * Creates a member's directories, and returns a line for each change. If missing, `bin-dir` and `ca-dir` get
 * mode 0755 and owner root. `data-dir` and `wal-dir` get 0700 and the service user, who must exist and be
 * able to reach them. An adopted member gets only `bin-dir` and its drop-in directory. Throws Failure.
 */
export const ensureDirectories = async (site: Site): Promise<readonly string[]> => {
  const { binDir, dataDir, walDir, serviceUser, inheritsDirectories, isLogInWalDir } = site.layout
  const rootDirs = [binDir, ownFilesDir(site.layout)]
  const dataDirs = (policyOf(site.layout).setsDirectories ? [dataDir, walDir] : [])
    .filter((path) => path !== '')
    .sort((a, b) => a.length - b.length)
  const { stdout } = await runScript(site, {
    label: 'create directories',
    script: sh.directories,
    args: [
      serviceUser,
      ...rootDirs.flatMap((path) => ['shared', '755', 'root', path]),
      // etcd creates its first WAL next to the WAL directory.
      ...(isLogInWalDir && parentOf(walDir) !== '' ? ['parent', '700', serviceUser, parentOf(walDir)] : []),
      ...dataDirs.flatMap((path) => [inheritsDirectories ? 'inherited' : 'own', '700', serviceUser, path]),
    ],
    timeoutMs: 30_000,
    what: 'cannot create the directories',
    failures: ({ stderr }) => ({
      21: {
        what: `the service user ${serviceUser} cannot reach its files`,
        why: stderr.trim(),
        next: `give it access (chmod o+x on that directory), or use service-user: root`,
      },
    }),
  })
  return nonEmptyLines(stdout)
}

/**
 * Records on the host that a bootstrap has begun. Call it before the first start: the marker shows a later
 * run that the data there belongs to this unfinished bootstrap.
 */
export const writeBootstrapMarker = (site: Site, text: string): Promise<void> =>
  writeMarker(site, bootstrapMarkerPath(site.layout.serviceName), text)

/**
 * Records on the host that this run is about to enable a downgrade of the cluster. If the run dies, the next
 * one knows that it may cancel the downgrade.
 */
export const writeDowngradeMarker = (site: Site): Promise<void> =>
  writeMarker(site, downgradeMarkerPath(site.layout.serviceName), 'to be cancelled\n')

/** Call this once the downgrade is cancelled. */
export const removeDowngradeMarker = (site: Site): Promise<void> =>
  removeMarker(site, downgradeMarkerPath(site.layout.serviceName))

const usersMarkerPath = ({ layout }: Site): string => `${STATE_DIR}/${layout.serviceName}/users`

/** Records on a host that users are changing with authentication enabled, so their logins must be tested. */
export const writeUsersMarker = (site: Site): Promise<void> =>
  writeMarker(site, usersMarkerPath(site), 'to be tried\n')

export const removeUsersMarker = (site: Site): Promise<void> => removeMarker(site, usersMarkerPath(site))

/** Only root can read the marker file and its directory. */
const writeMarker = async (session: HostSession, path: string, text: string): Promise<void> => {
  const directory = parentOf(path)
  await runScript(session, {
    label: `create ${directory}`,
    script: sh['make-state-directory'],
    args: [directory],
    timeoutMs: 15_000,
  })
  await putFiles(session, [rootOnlyFile(path, text)])
}

const removeMarker = async (session: HostSession, path: string): Promise<void> => {
  await runScript(session, {
    label: `remove ${path}`,
    script: sh['remove-marker'],
    args: [path],
    timeoutMs: 15_000,
  })
}

export interface MissingFilesAndUnit {
  /** The requested paths that are not files on the host. */
  readonly missing: readonly string[]
  /** Text of the unit; empty if there is no unit. */
  readonly unit: string
}

/** Returns the command that finds out which of `paths` are missing, and reads the unit file `unit`. */
export const missingFilesCommand = (unit: string, paths: readonly string[]): Command => ({
  label: 'look for etcdctl and the certificate',
  script: sh['missing-files'],
  args: [unit, ...paths],
  timeoutMs: 5000,
})

/** Runs a `missingFilesCommand` and parses its output. Rejects if the host cannot be reached. */
export const findMissingFiles = async (
  session: HostSession,
  query: Command,
): Promise<MissingFilesAndUnit> => {
  const { stdout } = await runScript(session, query)
  const rowsOf = rowsByKey(stdout)
  return {
    missing: rowsOf('missing').flatMap(([path]) => path || []),
    unit: fromBase64(rowsOf('unit')[0]?.[0]),
  }
}

/** Reads up to 1 MiB of a file that is not secret. Returns an empty string if it is missing or unreadable. */
export const readPublicFile = async (session: HostSession, path: string): Promise<string> => {
  const { code, stdout } = await session.run({
    label: `read ${path}`,
    script: sh['read-public-file'],
    args: [path],
    timeoutMs: 15_000,
  })
  return code === 0 ? stdout : ''
}

/**
 * Removes the unit file of a former member. If that file overrides another unit of the same name, keeps it
 * and returns the path of the other unit. Throws Failure.
 */
export const removeRetiredUnit = async (site: Site, unit: string): Promise<string | undefined> => {
  const path = `${UNIT_DIR}/${unit}`
  const { stdout } = await runScript(site, {
    label: `remove ${path}`,
    script: sh['remove-retired-unit'],
    args: [path],
    timeoutMs: 60_000,
  })
  return stdout.trim() || undefined
}

const OLD_UNIT_KEPT = 'the old unit is untouched'

/** Replaces the service's unit file and reloads systemd. Restarts nothing. Throws Failure. */
export const putUnit = async (site: Site, text: string, unitDir?: string): Promise<void> => {
  const path = unitPath(site.layout, unitDir)
  const content = Buffer.from(text)
  await runScript(site, {
    label: `write ${path} and have systemd read it`,
    script: sh['put-unit'],
    args: [path, String(content.length)],
    stdin: content,
    timeoutMs: 60_000,
    what: `cannot write ${path}`,
    failures: ({ stderr }) => ({
      23: { state: OLD_UNIT_KEPT },
      24: { why: 'the transfer was cut off', state: OLD_UNIT_KEPT, ...RETRY },
      25: { state: 'the new unit is in place, but may be gone after a power loss; no service was restarted' },
      26: {
        why: `systemctl daemon-reload failed: ${stderr.trim()}`,
        state: 'the new unit is in place, and no service was restarted',
        ...retryAfter(`run ${shell`systemctl daemon-reload`} there`),
      },
    }),
  })
}

/**
 * Creates the service's system user and group, without a home directory or login. Returns true if the user
 * was missing. Throws Failure.
 */
export const ensureUser = async (session: HostSession, user: string): Promise<boolean> => {
  const { stdout } = await runScript(session, {
    label: `create user ${user}`,
    script: sh['make-user'],
    args: [user],
    timeoutMs: 30_000,
    what: `cannot create the system user ${user}`,
    failures: {
      21: { why: 'the host has neither useradd nor adduser', ...retryAfter(`create the user ${user}`) },
    },
  })
  return stdout.includes('made')
}
