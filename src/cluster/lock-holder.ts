/** The run that holds a lock, as the lock file records it. */
export interface LockInfo {
  /** URL of the run, or another name for it. */
  readonly run: string
  /** Empty if unknown. */
  readonly actor: string
  /** ISO 8601. */
  readonly since: string
  /** Absent if the lock file does not record it. */
  readonly operation?: string
}

/** Empty if the lock file is damaged. */
export type LockHolder = Partial<LockInfo>

export const describeLockHolder = ({ run, actor, since, operation }: LockHolder): string =>
  run && since
    ? `${operation ? `${operation} in ` : ''}${run}${actor ? `, started by ${actor}` : ''}, since ${since}`
    : 'its lock does not name the run'
