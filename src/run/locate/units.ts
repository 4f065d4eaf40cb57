/** Reads the systemd unit that the inputs name, which is the first step of locating the members. */
import type { Desired, Layout } from '../../cluster/desired.js'
import { tlsFilePaths, overridePaths, toolPath, UNIT_DIR, unitPath } from '../../cluster/paths.js'
import { missingFilesCommand, type MissingFilesAndUnit, findMissingFiles } from '../../host/files.js'
import type { Command, HostSession } from '../../ssh/host-session.js'

/** The inputs for directories, each with a file that is needed to query the members. */
export const NEEDED_FILES = [
  { input: 'bin-dir', key: 'binDir', fileIn: (layout: Layout) => toolPath(layout, 'etcdctl') },
  { input: 'ca-dir', key: 'caDir', fileIn: (layout: Layout) => tlsFilePaths(layout).serverCertificate },
] as const

/**
 * Returns the command that reads a host's unit, and lists which of etcdctl, the certificate and this action's
 * drop-in are missing. It is sent with the login, and so costs no round trip.
 */
export const unitQuery = ({ layout }: Pick<Desired, 'layout'>, unitDir = UNIT_DIR): Command =>
  missingFilesCommand(unitPath(layout, unitDir), [
    ...NEEDED_FILES.map(({ fileIn }) => fileIn(layout)),
    overridePaths(layout, unitDir).dropIn,
  ])

/**
 * Reads each host's unit, and which of etcdctl, the certificate and this action's drop-in it lacks. A host
 * that does not answer gets undefined, and the operation itself reports it.
 */
export const readUnits = (
  sessions: readonly HostSession[],
  desired: Pick<Desired, 'layout'>,
  unitDir = UNIT_DIR,
): Promise<readonly (MissingFilesAndUnit | undefined)[]> =>
  Promise.all(
    sessions.map((session) => findMissingFiles(session, unitQuery(desired, unitDir)).catch(() => undefined)),
  )
