import { shell } from '../../advised-command.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { withLayouts } from '../../cluster/request.js'
import { thenRunAgain } from '../../engine/rollout-failure.js'
import { atAddressIn, unitSettings } from '../../etcd/settings/settings.js'
import { Failure, errorSentence } from '../../failure.js'
import { reloadUnits } from '../../host/entries.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import { ensureDirectories } from '../../host/files.js'
import { activateRelease, tryFlags } from '../../host/release.js'
import { readServiceState, restartService, type ServiceState, startStopped } from '../../host/service.js'
import { putMemberFiles } from '../../host/staged-files.js'
import { ofMember } from '../../message.js'
import { queryEndpoint, HEALTH } from '../../observe/query.js'
import { quorumShortfall } from '../../plan/recovery/stopped.js'
import type { StageItems } from '../../plan/stage.js'
import { hostOf } from '../../plan/state/hosts.js'
import { formatDuration } from '../../time/format.js'
import { pollUntil } from '../../time/poll.js'
import { readSucceeded } from '../query-member.js'
import { type ApplyContext, type HostContext, itemsWithHosts, namesOfHosts, onAllHosts } from '../context.js'
import { etcdBinary, flagsToTry, sendRelease } from '../release.js'
import { newStartQueue, timeToJoin } from '../start-queue.js'

const POLL_INTERVAL_MS = 200
const ANSWER_MS = 3000

const KEEP_RUNNING = 'the members that were started keep running'

interface StartState {
  readonly host: HostContext
  /** `ended` means that the process has exited or never started. */
  readonly state: 'waiting' | 'active' | 'ended'
  /** The reason why it ended, as one clause; otherwise empty. */
  readonly why: string
}

/**
 * Starts stopped members together, because none is ready without a quorum, and waits until they serve. A
 * member that does not serve is only a warning if the others have a quorum: the next plan repairs it. Throws
 * Failure if there is no quorum in the end. Nothing is stopped again.
 */
export const startStoppedMembers = async (
  items: readonly StageItems['start'][],
  context: ApplyContext,
): Promise<void> => {
  const { observed, say, signal } = context
  await onAllHosts(
    itemsWithHosts(context, items),
    'no member was started',
    ({ item, host }) => switchRelease(item, context, host),
    signal,
  )
  // The members start with their existing units, whatever ports the inputs request.
  const starting = itemsWithHosts(context, items).map(({ host }) => ({
    ...host,
    member: atAddressIn(unitSettings(hostOf(observed, host.member)), host.member),
  }))
  say(`starting ${namesOfHosts(starting)}`)
  const startErrors = new Map<HostContext, string>()
  const enqueue = newStartQueue(context)
  await Promise.all(
    starting.map(async (host, index) => {
      // In a crash loop, a start would leave the process of the former release alone.
      const start = items[index]?.version === undefined ? startStopped : restartService
      try {
        await enqueue(host.site, () => start(host.site))
        void context.audit(host, 'started, because it was stopped')
      } catch (error) {
        signal.throwIfAborted()
        startErrors.set(host, errorSentence(error))
      }
    }),
  )
  const { serving, others } = await waitUntilServing(context, starting, startErrors)
  say(`${namesOfHosts(serving)} ${serving.length === 1 ? 'serves' : 'serve'} again`)
  for (const { member } of others)
    context.warn(
      ofMember(member.name, 'etcd was started and does not serve; the cluster has a quorum without it'),
    )
}

/** Installs the item's release, if it has one. The drop-in comes last, because it starts that release. */
const switchRelease = async (
  { version, unit: writesUnit }: StageItems['start'],
  context: ApplyContext,
  host: HostContext,
): Promise<void> => {
  if (version === undefined) return
  const { site } = host
  const unit = host.unit()
  await ensureDirectories(site)
  const release = await sendRelease(context, host, { version })
  await tryFlags(site, { binary: etcdBinary(site.layout, release), version, flags: flagsToTry(unit) })
  await activateRelease(site, { binDir: site.layout.binDir, ...release })
  if (writesUnit) await putMemberFiles(site, { unit: unit.text, config: unit.config })
  await reloadUnits(site)
  await context.audit(host, `install release: ${version}`)
}

interface Outcome {
  readonly serving: readonly HostContext[]
  readonly others: readonly HostContext[]
}

/**
 * Waits until the started members serve, and returns which do. Throws Failure if too many have exited for a
 * quorum, or if none serves in time.
 */
const waitUntilServing = async (
  context: ApplyContext,
  starting: readonly HostContext[],
  startErrors: ReadonlyMap<HostContext, string>,
): Promise<Outcome> => {
  const { desired, observed, activity, signal, startedAt } = context
  // If the cluster already has a quorum, the following stages need every one of these members.
  const { quorum, waiting: alreadyRunning } = quorumShortfall(withLayouts(desired), observed, startedAt) ?? {
    quorum: starting.length,
    waiting: 0,
  }
  const observe = async () => {
    const members = await Promise.all(starting.map((host) => readStartState(host, startErrors.get(host))))
    const ended = members.filter(({ state }) => state === 'ended')
    if (alreadyRunning + members.length - ended.length < quorum)
      throw startFailure(ended, observed.cluster !== undefined)
    const running = members.filter(({ state }) => state !== 'ended').map(({ host }) => host)
    const isReady = members.every(({ state }) => state !== 'waiting')
    return { running, serving: isReady ? await servingHosts(context, running) : undefined }
  }
  const last = await pollUntil(
    observe,
    ({ running, serving }) => running.length > 0 && serving?.length === running.length,
    {
      timeoutMs: timeToJoin(context),
      everyMs: POLL_INTERVAL_MS,
      signal,
      onWaiting: ({ running, serving }) =>
        activity.set(
          `waiting for ${namesOfHosts(running.filter((host) => !serving?.includes(host)))} to serve`,
        ),
    },
  )
  const serving = last.serving ?? (await servingHosts(context, last.running))
  if (serving.length === 0) throw noQuorumFailure(context, last.running)
  return { serving, others: starting.filter((host) => !serving.includes(host)) }
}

const readStartState = async (host: HostContext, startError: string | undefined): Promise<StartState> => {
  if (startError !== undefined) return { host, state: 'ended', why: startError }
  const service = await readServiceState(host.site)
  const { activeState, subState, result } = service
  return hasEnded(service)
    ? {
        host,
        state: 'ended',
        why: `systemd reports ${activeState}/${subState}, result ${result || 'unknown'}`,
      }
    : { host, state: activeState === 'active' ? 'active' : 'waiting', why: '' }
}

const hasEnded = ({ activeState, subState }: ServiceState): boolean =>
  activeState === 'failed' || activeState === 'inactive' || subState.startsWith('auto-restart')

/**
 * Returns the hosts whose member serves a read, which verifies that there is a quorum; not every unit reports
 * readiness. An alarm does not matter. A host with this action's unit and no etcdctl is assumed to serve,
 * because that unit is active only with a quorum.
 */
export const servingHosts = async (
  { observed, hosts: all }: ApplyContext,
  hosts: readonly HostContext[],
): Promise<readonly HostContext[]> => {
  const serve = await Promise.all(
    hosts.map(async ({ member, site }) => {
      const { binaries } = hostOf(observed, member)
      // The next step installs etcdctl.
      if (!binaries.etcdctl && policyOn(hostOf(observed, member)).installsEtcdctl) return true
      const queryFrom = binaries.etcdctl
        ? site
        : (all.find((host) => hostOf(observed, host.member).binaries.etcdctl)?.site ?? site)
      const access = { endpoint: member.clientUrl, commandTimeoutMs: ANSWER_MS }
      const answer = await queryEndpoint({ run: etcdctlOn(queryFrom), access }, HEALTH)
      return answer.ok && readSucceeded(answer.value)
    }),
  )
  return hosts.filter((_, index) => serve[index])
}

const startFailure = (ended: readonly StartState[], hasQuorum: boolean): Failure =>
  new Failure({
    what: `etcd did not start, and the ${hasQuorum ? 'run cannot continue' : 'cluster cannot serve'} without it`,
    where: namesOfHosts(ended.map(({ host }) => host)),
    why: ended[0]?.why,
    state: KEEP_RUNNING,
    ...thenRunAgain({
      next: `read the last lines of its journal in the log (${shell`journalctl -u ${ended[0]?.host.site.layout.serviceName ?? 'UNIT'}`}) and fix the reported error`,
    }),
    member: ended[0]?.host.member.name,
  })

const noQuorumFailure = (context: ApplyContext, hosts: readonly HostContext[]): Failure =>
  new Failure({
    what: `etcd was started but does not serve after ${formatDuration(timeToJoin(context))} (health-timeout)`,
    where: namesOfHosts(hosts),
    state: KEEP_RUNNING,
    ...thenRunAgain({
      next: `read the last lines of the journal in the log (${shell`journalctl -u ${hosts[0]?.site.layout.serviceName ?? 'UNIT'}`}), and check that the peer port is open between the hosts`,
    }),
    member: hosts[0]?.member.name,
  })
