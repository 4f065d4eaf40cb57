import type { Layout } from '../cluster/desired.js'
import { folderOf, filePaths, downgradeNotePath, markerPath, unitPath } from '../cluster/places.js'
import { Failure } from '../failure.js'
import type { HostSession } from '../ssh/port.js'
import { linesIn, decoded } from './etcdctl.js'
import { mustSucceed, whereOf } from './refusal.js'
import sh from './sh.json'

/** A file as it has to be on a host. */
export interface FileToPut {
  /** Absolute; its folder exists. */
  readonly path: string
  /** Octal: "600". */
  readonly mode: string
  readonly owner: string
  /** Empty: the owner's own group. */
  readonly group: string
  readonly content: string | Uint8Array
}

const OLD_KEPT = 'the old files are untouched'

/**
 * Puts files on a host, all or none: each is written beside its place with its owner and mode from the first byte,
 * brought to the disk, and only when all are there they are renamed into place one right after the other.
 * Throws Failure naming path and reason; contents never appear in it.
 */
export const putFiles = async (session: HostSession, files: readonly FileToPut[]): Promise<void> => {
  if (files.length === 0) return
  const contents = files.map(({ content }) => Buffer.from(content))
  const odd = files.find(({ path }) => !/^\/[^\n\0]*[^/\n\0]$/.test(path))
  if (odd) {
    throw new Failure({
      what: `cannot write ${JSON.stringify(odd.path)}`,
      where: whereOf(session),
      why: 'not an absolute path of a file',
      state: OLD_KEPT,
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
  const temporary = (path: string): string => {
    const name = path.lastIndexOf('/') + 1
    return `${path.slice(0, name)}.${path.slice(name)}.etcd-deploy-`
  }
  const named = ({ path }: FileToPut): boolean =>
    result.stderr.split('\n').includes(path) || result.stderr.includes(temporary(path))
  const { path } = files.find(named) ?? files[0]!
  mustSucceed(session, `cannot write ${path}`, result, {
    21: { why: 'a directory is in its place', next: 'move that directory away', state: OLD_KEPT },
    22: { why: `its folder ${folderOf(path)} does not exist`, state: OLD_KEPT },
    23: { state: OLD_KEPT },
    24: { why: 'the transfer was cut off', state: OLD_KEPT, next: 'run again' },
    25: { state: 'files named before it may already be the new ones', next: 'run again' },
  })
}

/** Puts right what needs no restart: mode and owner of the key, and that the service starts at boot. Throws Failure. */
export const correctHost = async (session: HostSession, layout: Layout): Promise<void> => {
  const result = await session.run({
    label: 'correct modes, owners and the start at boot',
    script: sh.correct,
    args: [layout.serviceName, layout.serviceUser, filePaths(layout).serverKey],
    timeoutMs: 30_000,
  })
  mustSucceed(session, 'cannot correct modes, owners and the start at boot', result)
}

/**
 * Makes the directories of the layout: `bin-dir` and `ca-dir` 0755 of root where they are missing (existing ones are
 * never changed), `data-dir` and `wal-dir` 0700 of the service user. The user has to exist.
 * Gives one line for each change, none when all was right. Throws Failure, also where the service user could not reach one.
 */
export const ensureDirectories = async (
  session: HostSession,
  { binDir, caDir, dataDir, walDir, serviceUser }: Layout,
): Promise<readonly string[]> => {
  const own = [dataDir, walDir].filter((path) => path !== '').sort((a, b) => a.length - b.length)
  const result = await session.run({
    label: 'create directories',
    script: sh.directories,
    args: [
      serviceUser,
      ...[binDir, caDir].flatMap((path) => ['shared', '755', 'root', path]),
      ...own.flatMap((path) => ['own', '700', serviceUser, path]),
    ],
    timeoutMs: 30_000,
  })
  mustSucceed(session, 'cannot create the directories', result, {
    21: {
      what: `the service user ${serviceUser} cannot reach its files`,
      why: result.stderr.trim(),
      next: `give it access (chmod o+x on that directory), or use service-user: root`,
    },
  })
  return linesIn(result.stdout)
}

/**
 * Leaves a note on the host that a bootstrap was begun, to be written before the first start: a later run that finds
 * data there knows by it that the data is of this same, unfinished bootstrap.
 */
export const writeBootstrapMarker = (
  session: HostSession,
  serviceName: string,
  text: string,
): Promise<void> => writeNote(session, markerPath(serviceName), text)

/** Takes the note away, once the cluster was seen healthy; no error where there is none. */
export const removeBootstrapMarker = (session: HostSession, serviceName: string): Promise<void> =>
  removeNote(session, markerPath(serviceName))

/** Leaves a note on the host that we are about to enable a downgrade of the cluster: if this run dies, a later one knows whose it is. */
export const writeDowngradeNote = (session: HostSession, serviceName: string): Promise<void> =>
  writeNote(session, downgradeNotePath(serviceName), 'to be cancelled\n')

/** Removes that note, once the downgrade is cancelled; no error if there is none. */
export const removeDowngradeNote = (session: HostSession, serviceName: string): Promise<void> =>
  removeNote(session, downgradeNotePath(serviceName))

const writeNote = async (session: HostSession, path: string, text: string): Promise<void> => {
  const folder = folderOf(path)
  const made = await session.run({
    label: `create ${folder}`,
    script: sh['own-folder'],
    args: [folder],
    timeoutMs: 15_000,
  })
  mustSucceed(session, `cannot create ${folder}`, made)
  await putFiles(session, [{ path, mode: '600', owner: 'root', group: 'root', content: text }])
}

const removeNote = async (session: HostSession, path: string): Promise<void> => {
  const result = await session.run({
    label: `remove ${path}`,
    script: sh['remove-marker'],
    args: [path],
    timeoutMs: 15_000,
  })
  mustSucceed(session, `cannot remove ${path}`, result)
}

export interface MissingFiles {
  /** Those of the paths asked for that are no files on the host. */
  readonly missing: readonly string[]
  /** Text of the unit; empty where there is none, or nothing is missing. */
  readonly unit: string
}

/** Which of some files are not on a host, and where one is not, the unit of the service; changes nothing. Rejects where the host cannot be asked. */
export const missingFiles = async (
  session: HostSession,
  unit: string,
  paths: readonly string[],
): Promise<MissingFiles> => {
  const { stdout } = await session.run({
    label: 'look for etcdctl and the certificate',
    script: sh['missing-files'],
    args: [unit, ...paths],
    timeoutMs: 5000,
    userData: true,
  })
  const rows = stdout.split('\n').map((line) => line.split('\t'))
  return {
    missing: rows.flatMap(([key, path]) => (key === 'missing' && path ? [path] : [])),
    unit: decoded(rows.find(([key]) => key === 'unit')?.[1]),
  }
}

/** Text of a file that is no secret, at most 1 MiB; empty where it is missing or cannot be read. */
export const readPublicFile = async (session: HostSession, path: string): Promise<string> => {
  const { code, stdout } = await session.run({
    label: `read ${path}`,
    script: sh['read-public-file'],
    args: [path],
    timeoutMs: 15_000,
  })
  return code === 0 ? stdout : ''
}

const OLD_UNIT_KEPT = 'the old unit is untouched'

/** Replaces the text of the service's unit, and lets systemd read it. Nothing is restarted. Throws Failure. */
export const putUnit = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceName'>,
  text: string,
  unitDir?: string,
): Promise<void> => {
  const path = unitPath(layout, unitDir)
  const content = Buffer.from(text)
  const result = await session.run({
    label: `write ${path} and have systemd read it`,
    script: sh['put-unit'],
    args: [path, String(content.length)],
    stdin: content,
    timeoutMs: 60_000,
  })
  mustSucceed(session, `cannot write ${path}`, result, {
    23: { state: OLD_UNIT_KEPT },
    24: { why: 'the transfer was cut off', state: OLD_UNIT_KEPT, next: 'run again' },
    25: { state: 'the new unit is in place, but may be gone after a power loss; no service was restarted' },
    26: {
      why: `systemctl daemon-reload failed: ${result.stderr.trim()}`,
      state: 'the new unit is in place, and no service was restarted',
      next: 'run systemctl daemon-reload there, then run again',
    },
  })
}

/** Makes the system user (and its group) that runs the service, without home and login; true where it was missing. */
export const ensureUser = async (session: HostSession, user: string): Promise<boolean> => {
  const result = await session.run({
    label: `create user ${user}`,
    script: sh['make-user'],
    args: [user],
    timeoutMs: 30_000,
  })
  mustSucceed(session, `cannot create the system user ${user}`, result, {
    21: {
      why: 'the host has neither useradd nor adduser',
      next: `create the user ${user}, then run again`,
    },
  })
  return result.stdout.includes('made')
}
