/** How a change of users affects the clients that are already connected. */
import type { Desired } from '../../cluster/desired.js'
import { when } from '../findings.js'
import type { ClusterAuth } from './client-auth.js'
import { losesReadAccess } from './difference.js'

const CLOSE_WATCHES = 'to close them, run the restart operation after this deploy'

/**
 * Warns of watches that outlive their permission. etcd checks it only when a watch is created
 * (server/etcdserver/api/v3rpc/watch.go, isWatchPermitted).
 */
export const openWatchWarnings = (
  { users = [] }: Desired,
  { currentAuth, willAuthBeOn }: ClusterAuth,
): readonly string[] => {
  if (!willAuthBeOn) return []
  if (!currentAuth.isOn)
    return [
      `watches that were opened before authentication is enabled keep receiving new values; ${CLOSE_WATCHES}`,
    ]
  const names = users.filter((user) => losesReadAccess(user, currentAuth)).map(({ name }) => name)
  return when(
    names.length > 0,
    `read access is revoked from ${names.join(', ')}, but watches that are already open keep receiving new values; ${CLOSE_WATCHES}`,
  )
}

/**
 * Describes the effect on JWT tokens. Each holds the revision of the auth store, which every change raises
 * (server/auth/store.go, isOpPermitted).
 */
export const jwtEffects = ({
  authConfigs,
  currentAuth,
  willAuthBeOn,
  changes,
}: ClusterAuth): readonly string[] =>
  when(
    currentAuth.isOn && willAuthBeOn && changes.length > 0 && authConfigs.some(({ usesJwt }) => usesJwt),
    'the members issue JWT tokens, so changing any user invalidates the tokens of all users; restart clients that do not log in again after "revision of auth store is old"',
  )
