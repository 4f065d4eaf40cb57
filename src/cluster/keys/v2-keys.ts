/** Keys of etcd's v2 API. They live in a store beside the database, so no snapshot has them. */

/** The maximum number of top-level names in a `V2Tally`. */
export const MAX_V2_NAMES = 10

/** The size and the outline of a v2 store. It has no value, and no name below the top. */
export interface V2Tally {
  /** The number of keys, without directories. */
  readonly keys: number
  /** The first few keys and directories at the top, such as `/service`. A directory may be empty. */
  readonly names: readonly string[]
  /** The number of further ones at the top. */
  readonly moreNames: number
}

/** What is known of a cluster's keys of the v2 API. */
export interface V2Keys {
  /** The members whose settings enable that API, whether they run or not. */
  readonly enabledOn: readonly string[]
  /** The keys that a member has just listed; absent if none did. */
  readonly listed?: V2Tally
  /** Why a member that answers did not list them, as a clause; absent if it did, or none was asked. */
  readonly error?: string
  /**
   * The keys at the beginning of a member's newest raft snapshot, which may be old. Absent if it has none, or
   * if they were listed.
   */
  readonly stored?: V2Tally
  /** The API keeps its keys in the database (`--experimental-enable-v2v3`), so snapshots do have them. */
  readonly areInDatabase?: true
}
