import type { HostHistory } from '../../cluster/data/history.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'

export type GuardedHost = HostHistory &
  Pick<HostObserved, 'member' | 'dataIdentity' | 'restoring' | 'isMovingData' | 'unconfirmed'>

/** The part of `Observed` that guards read. `diagnose` and `destroy` gather no more than this. */
export interface GuardedState extends Pick<Observed, 'offlineData'> {
  readonly cluster?: { readonly clusterId: string } | undefined
  readonly hosts: readonly GuardedHost[]
}
