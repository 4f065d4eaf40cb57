/** The limit on the size of a member's database (etcd server/storage/quota.go, NewBackendQuota). */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'

export const QUOTA_FLAG = 'quota-backend-bytes'

const DEFAULT_QUOTA = 2 * 1024 ** 3

/**
 * Returns the quota in bytes for a value of `--quota-backend-bytes`. 0 and no value stand for etcd's default.
 * A negative value disables the quota, which gives Infinity.
 */
export const quotaFor = (value: string | number | undefined): number =>
  Number(value) < 0 ? Infinity : Number(value) || DEFAULT_QUOTA

/** Returns the quota in bytes that a process has with these settings; 0 if the quota is disabled. */
export const quotaInSettings = (settings: readonly EtcdFlag[] | undefined): number | undefined => {
  const quota = settings && quotaFor(lastFlag(settings, QUOTA_FLAG))
  return quota === Infinity ? 0 : quota
}
