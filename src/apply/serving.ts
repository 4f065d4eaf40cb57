// Checks that members serve: after their files were corrected, and after they were started.

import { shell } from '../advised-command.js'
import { peerAddressOf } from '../cluster/addresses.js'
import { portOf } from '../cluster/member.js'
import { Failure, errorSentence, type NextStep, retryAfter } from '../failure.js'
import { readServiceState, type ServiceState } from '../host/service.js'
import { OpenFailure } from '../ssh/host-session.js'
import { servedSerial } from '../ssh/tls.js'
import { formatDuration } from '../time/format.js'
import { pollUntil } from '../time/poll.js'
import { type ApplyContext, awaitAllThenThrowFirst, type HostContext, namesOfHosts } from './context.js'
import { timeToJoin } from './start-queue.js'

/**
 * Runs a correction on a host, and throws Failure if the member accepted peer connections before but no
 * longer does. etcd reads its key at each handshake, so a wrong mode or owner breaks new connections.
 */
export const correctAndCheckServing = async (
  { member, site }: Pick<HostContext, 'member' | 'site'>,
  correct: () => Promise<void>,
): Promise<void> => {
  const readSerial = () => servedSerial(site, peerAddressOf(member), portOf(member.peerUrl))
  const before = await readSerial().catch(() => undefined)
  await correct()
  if (before === undefined) return
  await readSerial().catch((error: unknown) => {
    if (error instanceof OpenFailure && error.kind !== 'refused') return
    throw new Failure({
      what: `${member.name} has accepted no new connections since its file modes and owners were corrected`,
      where: member.name,
      why: errorSentence(error),
      state: 'it was not restarted, and no host after it was corrected',
      ...retryAfter('check that the user that etcd runs as can read the key'),
      member: member.name,
    })
  })
}

const POLL_INTERVAL_MS = 100

/**
 * Waits until systemd reports every member as active, which means that it has joined the cluster. Calls
 * `onActive` for each as soon as it is. Throws Failure when a process exits or the time is up, and stops or
 * undoes nothing. `ifLate` replaces the advice for a timeout. A cancel rejects with the signal's reason.
 */
export const waitUntilActive = async (
  context: ApplyContext,
  onActive: (host: HostContext) => void,
  ifLate?: NextStep,
): Promise<void> => {
  const { hosts, activity, signal } = context

  const timeoutMs = timeToJoin(context)
  let waiting = hosts
  const readState = async (host: HostContext) => {
    const state = await readServiceState(host.site, { awaitsStart: true })
    // An active member is reported even if another one is still starting, or has failed.
    if (state.activeState === 'active') onActive(host)
    return { host, state }
  }
  const observe = async (): Promise<readonly HostContext[]> => {
    // `onActive` must not be called after this has thrown.
    const states = await awaitAllThenThrowFirst(waiting.map(readState))
    for (const { host, state } of states) if (hasServiceFailed(state)) throw exitFailure(host, state)
    return (waiting = states.filter(({ state }) => state.activeState !== 'active').map(({ host }) => host))
  }
  const onWaiting = (): void => activity.set(`waiting for ${namesOfHosts(waiting)} to join the cluster`)
  const [lateHost] = await pollUntil(observe, ({ length }) => length === 0, {
    timeoutMs,
    everyMs: POLL_INTERVAL_MS,
    signal,
    onWaiting,
  })
  if (lateHost) throw timeoutFailure(lateHost, namesOfHosts(waiting), timeoutMs).withFacts({ ...ifLate })
}

const hasServiceFailed = ({ activeState, subState }: ServiceState): boolean =>
  activeState === 'failed' || subState.startsWith('auto-restart')

const exitFailure = ({ member, site }: HostContext, state: ServiceState): Failure =>
  new Failure({
    what: `etcd did not start`,
    where: `${member.name} (${site.target})`,
    why: `systemd reports ${state.activeState}/${state.subState}, result ${state.result || 'unknown'}`,
    next: `see the last lines of its journal (${shell`journalctl -u ${site.layout.serviceName}`}) in the log and fix the reported error`,
    member: member.name,
  })

const timeoutFailure = ({ member, site }: HostContext, names: string, timeoutMs: number): Failure =>
  new Failure({
    what: `etcd was started but did not join the cluster within ${formatDuration(timeoutMs)} (health-timeout)`,
    where: names,
    next: `see the last lines of the journal (${shell`journalctl -u ${site.layout.serviceName}`}) in the log, and check that the peer port is open between the hosts`,
    member: member.name,
  })
