/**
 * Old data is a data or WAL directory that etcd-deploy renamed instead of deleting it. Its suffix gives the
 * reason: `.removed-ID-TIME` (restore, destroy, a removed member), `.kept-ID-TIME` (force-new-cluster) or
 * `.moved-TIME` (a move to another disk).
 */

/** A folder on one host. */
export interface OldData {
  /** The member whose host has it. */
  readonly member: string
  /** The folder's name, by which `restore-from` can ask for it. */
  readonly name: string
  readonly path: string
  /** The start of the run that set it aside, ISO 8601 in UTC. */
  readonly time: string
  /** The bytes that it takes on its disk. */
  readonly size: number
  /** Lower-case hex; empty if its WAL cannot be read. */
  readonly clusterId: string
  /** The newest revision in its database, in decimal; empty if it has only a WAL, or cannot be read. */
  readonly revision: string
  /** The last raft entry that its database contains, in decimal; empty like `revision`. */
  readonly index: string
  /** Set if another service has used the same directory, so that the data may be that service's. */
  readonly isShared?: true
}

/** The old data on all hosts. */
export interface OldDataListing {
  /** The newest first. */
  readonly found: readonly OldData[]
  /** The service of each member whose old data this run may delete. */
  readonly services: Readonly<Record<string, string>>
  /** The members whose hosts could not be read. */
  readonly unread: readonly string[]
  /** The time of the listing, ISO 8601 in UTC. */
  readonly now: string
}

/** The inputs that bring back the data which a restore or a destroy has renamed. */
export interface UndoInputs {
  /** The value for `restore-from`. */
  readonly name: string
  /** The value for `confirm`; absent if the hosts have no cluster. */
  readonly confirm?: string
}

const OLD_DATA_SUFFIX = /\.(?:(?:removed|kept)-[0-9a-z]{1,16}|moved)-(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/

/**
 * Returns when a data directory became old data (ISO 8601 in UTC), from the suffix of its name or path.
 * Returns an empty string if etcd-deploy did not give it that name.
 */
export const oldDataTime = (name: string): string => {
  const [, year, month, dayAndHour, minute, second] = OLD_DATA_SUFFIX.exec(name) ?? []
  const time = `${year}-${month}-${dayAndHour}:${minute}:${second}`
  return year === undefined || Number.isNaN(Date.parse(time)) ? '' : time
}

/** Returns the path that a directory had before it became old data. */
export const formerPath = (path: string): string => path.replace(OLD_DATA_SUFFIX, '')

const DATABASE = '/snap/db'

export const databaseIn = (directory: string): string => `${directory}${DATABASE}`

/** Returns the old data directory that a text names, directly or as `DIRECTORY/snap/db`; otherwise empty. */
export const parseOldDataDirectory = (text: string): string => {
  const directory = text.endsWith(DATABASE) ? text.slice(0, -DATABASE.length) : text
  return oldDataTime(directory) === '' ? '' : directory
}
