/** Keeps a health check connected as root to the hosts, which may refuse SSH for a while or reboot. */
import type { Member } from '../../cluster/member.js'
import type { EndpointAnswers } from '../../cluster/status/answers.js'
import { canQuery } from '../../host/as-member.js'
import { readServiceState } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { isTransient } from '../../ssh/connect-failure.js'
import type { HostSession } from '../../ssh/host-session.js'
import { withCancellation } from '../../ssh/wrappers.js'
import { waitAtMost } from '../../time/abort.js'
import { closeSessions } from '../first-connection.js'
import { findMembers } from '../locate/for-queries.js'
import { withEtcdLogin } from '../locate/sites.js'
import type { Run } from '../run.js'
import { type HostCollector, hostCollector } from './host-collector.js'
import type { Logins } from './host-routes.js'
import { isClusterStopped } from './stopped.js'

/** How long a check whose endpoints are all healthy waits for a login. */
const LOGIN_WAIT_MS = 5000

export interface ReconnectingCollector extends HostCollector {
  /** The hosts that the check has reached by now. */
  readonly sites: () => readonly Site[]
  /** Closes the sessions that it has opened. */
  readonly close: () => Promise<void>
}

export interface InitialConnection {
  /** The run before its members were located. */
  readonly initialRun: Run
  readonly sites: readonly Site[]
  readonly logins: Logins
}

/** Returns a `hostCollector` that logs in again after each probe, to the hosts without a connection. */
export const reconnectingCollector = (run: Run, first: InitialConnection): ReconnectingCollector => {
  const { initialRun, logins } = first
  const { members } = initialRun.desired
  // The sessions to hosts that were unreachable when the check began.
  const lateSessions: HostSession[] = []
  const pending = new Map<Member, Promise<unknown>>()
  const rejected = new Set(
    members.filter(({ name }) => logins.failures.has(name) && !isTransient(logins.failures.get(name))),
  )
  let { sites } = first
  let collector = hostCollector(run, sites)
  let [includedLateCount, isClosed] = [0, false]

  const sessionOf = ({ name }: Member) =>
    [...logins.sessions, ...lateSessions].find(({ member }) => member === name)
  const connect = async (
    member: Member,
    { name, health, fallbackEtcdctlIndex }: EndpointAnswers,
  ): Promise<void> => {
    const site = sites.find((one) => one.member === name)
    if (site) {
      const wasQueriedFromOtherHost = fallbackEtcdctlIndex !== undefined
      // Only a failed command distinguishes a lost connection from a host that merely cannot query etcd.
      if (canQuery(site) && (!health.ok || wasQueriedFromOtherHost))
        await readServiceState(site).catch(() => site.reconnect?.())
    } else if (sessionOf(member) === undefined) {
      const session = await logins.logIn(member)
      if (isClosed) await session.close()
      else lateSessions.push(...withEtcdLogin([withCancellation(session, run.signal)], run.inputs))
    }
  }
  const connectUnlessPending = (answer: EndpointAnswers, index: number): Promise<unknown> | undefined => {
    const member = members[index]!
    if (!pending.has(member) && !rejected.has(member)) {
      const attempt = connect(member, answer).catch((error) => isTransient(error) || rejected.add(member))
      const tracked = attempt.finally(() => pending.delete(member))
      pending.set(member, tracked)
    }
    return pending.get(member)
  }
  const includeLateHosts = async (): Promise<void> => {
    includedLateCount = lateSessions.length
    const sessions = members.flatMap((member) => sessionOf(member) ?? []).filter((one) => !one.whyNotRoot)
    // The check goes on with the hosts that it has if the new ones cannot be used.
    const found = await findMembers(initialRun, sessions).catch(() => undefined)
    const names = run.desired.members.map(({ name }) => name)
    if (found?.sites.every(({ member }) => names.includes(member)))
      collector = hostCollector(run, (sites = found.sites))
  }

  return {
    from: collector.from,
    everyMs: collector.everyMs,
    probe: async () => {
      if (lateSessions.length > includedLateCount) await includeLateHosts()
      const probed = await collector.probe()
      const answers = run.desired.health.timeoutMs > 0 ? (probed.answers?.endpoints ?? []) : []
      const wasLoginPending = pending.size > 0
      const connectAll = () =>
        Promise.all(answers.map(async (answer, index) => connectUnlessPending(answer, index)))
      const connecting = connectAll()
      if (!answers.every(({ health }) => health.ok && health.value.healthy)) return probed
      // All endpoints are healthy, so this may be the last probe: wait briefly for the missing logins. A
      // login that was already pending may have begun before its host booted, so it gets a second attempt.
      await waitAtMost(wasLoginPending ? connecting.then(connectAll) : connecting, LOGIN_WAIT_MS)
      if (lateSessions.length === includedLateCount) return probed
      await includeLateHosts()
      return collector.probe()
    },
    readDetails: (probeResult) => collector.readDetails(probeResult),
    measureLatency: (...args) => collector.measureLatency(...args),
    isStopped: () => isClusterStopped(run, sites),
    latestInspection: () => collector.latestInspection(),
    sites: () => sites,
    close: () => {
      isClosed = true
      return closeSessions(lateSessions)
    },
  }
}
