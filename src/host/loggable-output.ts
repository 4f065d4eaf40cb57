/** Lists the scripts whose output may be logged. Anyone who can read a repository can read its job logs. */
import type { Command } from '../ssh/host-session.js'
import { sh } from './scripts.js'

/**
 * The scripts that print only states, sizes, paths and the errors of system tools. A script must not be
 * listed if it reads a database, a log, a key, a journal, a unit, or the environment of a process.
 */
const SAFE_SCRIPTS: ReadonlySet<string> = new Set([
  sh['activate-release'],
  sh['check-snapshot'],
  sh['fix-key-and-enable'],
  sh.directories,
  // This script only queries members, health and alarms. Other scripts read keys.
  sh.etcdctl,
  sh['free-space'],
  sh['keep-snapshot'],
  sh['make-user'],
  sh['prepare-snapshot'],
  sh['prune-releases'],
  sh['try-connect'],
  sh['release-installed'],
  sh.routes,
  sh['service-state'],
  sh['start-service'],
  sh['sync-times'],
  sh['upload-release'],
  sh['upload-part'],
])

export const isOutputSafeToLog = ({ script }: Command): boolean => SAFE_SCRIPTS.has(script)
