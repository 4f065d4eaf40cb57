/** Starts members in sequence if they would otherwise block each other's initial corruption check. */
import { requestTimeoutMs } from '../etcd/api/etcdctl.js'
import { runsInitialCorruptCheck } from '../etcd/settings/initial-check.js'
import { awaitInitialCheck } from '../host/service.js'
import type { Site } from '../host/site.js'
import { extraTimeToStart } from '../plan/state/database.js'
import { waitAtMost } from '../time/abort.js'
import type { ApplyContext } from './context.js'

type Cluster = Pick<ApplyContext, 'desired' | 'observed'>

/** Returns the milliseconds that one member gets to start. A new cluster has no database to load. */
export const timeToStart = ({ desired: { health }, observed }: Cluster): number =>
  health.timeoutMs +
  (observed.hosts.some(({ hasMemberData }) => hasMemberData) ? extraTimeToStart(health, observed) : 0)

/** Runs `start`, which starts the member of a site, when it is that member's turn. */
export type StartQueue = <T>(site: Site, start: () => Promise<T>) => Promise<T>

/**
 * Returns a function that starts members one after another if they run etcd's initial corruption check. Each
 * waits until the previous one is past its check, for at most `timeToStart`, so that every peer either
 * answers or refuses the connection. Without that check, or after a cancel, all start at once.
 */
export const newStartQueue = ({
  desired,
  observed,
  signal,
}: Cluster & Pick<ApplyContext, 'signal'>): StartQueue => {
  const timeoutMs = timeToStart({ desired, observed })
  let afterPrevious = (): Promise<unknown> => Promise.resolve()
  return (site, start) => {
    if (signal.aborted || !runsInitialCorruptCheck(desired, observed.hosts)) return start()
    const previousDone = afterPrevious()
    const started = previousDone.then(start)

    afterPrevious = async () => {
      await previousDone
      const checked = started.then(() => awaitInitialCheck(site, timeoutMs))
      await waitAtMost(Promise.allSettled([checked]), timeoutMs)
    }
    return started
  }
}

/**
 * Returns the milliseconds that members get to join the cluster after a start. That is `timeToStart`, plus
 * one request timeout for each peer if etcd checks for corruption at its start, because a peer's host may be
 * gone.
 */
export const timeToJoin = ({ desired, observed }: Cluster): number => {
  const peers = runsInitialCorruptCheck(desired, observed.hosts)
    ? Math.max(desired.members.length, observed.offlineData?.[0]?.members.length ?? 0) - 1
    : 0
  return timeToStart({ desired, observed }) + peers * requestTimeoutMs(desired, observed.hosts)
}
