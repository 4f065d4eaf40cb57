// Adds to a failure why etcd exited. The reason comes from the journal of the last start, which is found by
// systemd's invocation ID and parsed by etcd/exit-reason.ts.

import { groupBy } from '../../cluster/group-by.js'
import { hasPeerUrl, quorumOf } from '../../cluster/member.js'
import { effectiveWalDir, unitName } from '../../cluster/paths.js'
import { countVoters } from '../../cluster/status/answers.js'
import { exitReasonInJournal, type ExitReason } from '../../etcd/exit-reason.js'
import { redactText } from '../../etcd/settings/redact.js'
import { Failure, type FailureFacts, type NextStep, advisedRun } from '../../failure.js'
import { raisedAlarms } from '../../health/advice.js'
import { describeServiceDown, isStoppedCleanly } from '../../health/service-state.js'
import type { HealthVerdict } from '../../health/verdict.js'
import {
  walDirectoryExists,
  lastCrashJournal,
  lastStartJournal,
  readServiceState,
  serviceJournal,
  serviceStatus,
} from '../../host/service.js'
import { type Site, systemctlOn } from '../../host/site.js'
import { failureDetails } from '../../report/annotations.js'
import type { Run } from '../run.js'

/** A member whose service is not active, with the reason from its host. */
export interface DownMember {
  readonly member: string
  readonly site: Site
  /**
   * `refused`: systemd will not start it without its WAL. `stopped`: somebody stopped it. `other`: it exited
   * or is not ready.
   */
  readonly kind: 'refused' | 'stopped' | 'other'
  /** One clause that includes the member's name; empty if the host adds nothing. */
  readonly why: string
  /** The journal of its last start, if that was read. */
  readonly journal?: string
}

/** Returns the members whose service is not active. Skips unreachable hosts, which are reported elsewhere. */
export const downMembers = async (sites: readonly Site[]): Promise<readonly DownMember[]> => {
  const found = await Promise.allSettled(sites.map(whyServiceIsDown))
  return found.flatMap((one) => (one.status === 'fulfilled' && one.value !== undefined ? [one.value] : []))
}

/**
 * Finds out why a member's service is not active; undefined if it is. `why` is empty if the journal gives no
 * reason, and for the kind `refused`, which means a missing WAL directory.
 */
const whyServiceIsDown = async (site: Site): Promise<DownMember | undefined> => {
  const { member, layout, discovery } = site
  const { serviceName } = layout
  const state = await readServiceState(site)
  if (state.activeState === 'active') return undefined
  // A deploy does not start containers, so a container is always `other`, which does not advise a deploy.
  if (discovery && discovery.serviceName === undefined) {
    const why = discovery.owner
      ? `${discovery.owner} on ${member} is stopped`
      : `${member} has no etcd of this cluster`
    return { member, site, kind: 'other', why }
  }
  const unit = `${serviceName}.service on ${member}`
  const why = describeServiceDown(member, serviceName, state)
  if (['not-found', 'masked'].includes(state.loadState)) return { member, site, kind: 'other', why }
  if (state.startRefused === 'assert' && !(await walDirectoryExists(site, effectiveWalDir(layout)))) {
    return { member, site, kind: 'refused', why: '' }
  }
  if (isStoppedCleanly(state)) return { member, site, kind: 'stopped', why }
  const journal = await lastStartJournal(site)
  const exit = exitReasonInJournal(journal)
  if (exit.ended !== '')
    return {
      member,
      site,
      kind: 'other',
      why: describeServiceDown(member, serviceName, state, exit),
      journal,
    }
  const logged = exit.lastWarning ?? exit.fatalMessage
  const whyLogged = logged === '' ? '' : `${unit} is ${state.activeState}, and etcd logged: ${logged}`
  return { member, site, kind: 'other', journal, why: whyLogged }
}

/**
 * Checks whether a deploy would start these members, given a quorum. It does only if all were stopped and
 * none has crashed, no alarm is raised, and the members' data does not differ.
 */
export const wouldDeployStart = (down: readonly DownMember[], verdict: HealthVerdict): boolean =>
  down.length > 0 &&
  down.every(({ kind }) => kind === 'stopped') &&
  verdict.divergence === undefined &&
  raisedAlarms(verdict).length === 0

export const hasQuorum = ({ endpoints, members }: HealthVerdict): boolean => {
  const voters = Math.max(endpoints.length, countVoters(members))
  return endpoints.filter(({ healthy }) => healthy).length >= quorumOf(voters)
}

const JOURNAL_LINES = 50

/**
 * Runs `work`. If it fails because of a member, adds to the failure why members are down, and may replace its
 * advice. Also shows the likely culprit's status and journal, in the log and the job summary.
 */
export const withFailureExplained = async <T>(
  run: Run,
  sites: readonly Site[],
  work: () => Promise<T>,
): Promise<T> => {
  try {
    return await work()
  } catch (error) {
    // A cancelled run has no time for an explanation and needs none.
    if (run.signal.aborted || !(error instanceof Failure) || error.facts.member === undefined) throw error
    const { member } = error.facts
    const down = await downMembers(sites)
    const culprit = memberToShow(run, member, down)
    const site = sites.find((candidate) => candidate.member === culprit)
    const { kind, journal } = down.find((one) => one.member === culprit) ?? {}
    // The journal of a clean stop explains nothing, and would push the results off a terminal's screen.
    const isNoise = kind === 'stopped' && run.environment.isAtTerminal
    // Without a `kind`, the service is active: systemd has replaced the crashed process, and the lines of the
    // new one fill the end of the journal.
    const wasRestarted = kind === undefined && error.facts.kinds?.includes('crashed-since-change')
    // A container has no status or journal in systemd.
    if (site && !isNoise && (!site.discovery || site.discovery.serviceName))
      await run.group(`Status and journal of ${site.member}`, () =>
        wasRestarted ? showCrash(run, site) : showService(run, site, journal),
      )
    // A failure that already describes the whole cluster (`isDiagnosed`) needs only its own member's reason.
    const relevant = error.facts.isDiagnosed ? down.filter((one) => one.member === member) : down
    throw error.withFacts(withCauses(run, error.facts, relevant))
  }
}

/**
 * Returns the member whose journal explains a failure best. That is a member whose service is down, if there
 * is one, because the journal of a member that only waits for another explains less.
 */
const memberToShow = (run: Run, member: string, down: readonly DownMember[]): string => {
  const isDown = (name: string): boolean => down.some((one) => one.member === name)
  const unhealthy = (run.progress.verdict?.endpoints ?? [])
    .filter(({ healthy }) => !healthy)
    .map(({ name }) => name)
  return [member, ...unhealthy].find(isDown) ?? member
}

/** Adds to a failure's reason why members are down. Advice for those members, if any, replaces its own. */
const withCauses = (
  run: Run,
  { why, causes }: FailureFacts,
  down: readonly DownMember[],
): Partial<FailureFacts> => {
  const refused = down.filter(({ kind }) => kind === 'refused').map(({ site }) => site)
  const lostWalClauses = groupBy(
    refused,
    ({ layout }) => `${layout.serviceName} ${effectiveWalDir(layout)}`,
  ).map(describeRefusedStart)
  const added = [...down.map((one) => one.why), ...lostWalClauses].filter(
    (cause) => cause !== '' && why?.includes(cause) !== true,
  )
  return {
    why: [why, ...added].filter((clause) => clause !== undefined && clause !== '').join('; ') || undefined,
    causes: causes && [...causes, { text: added.join('; ') }],
    ...adviceForDown(run, down),
  }
}

/** All of these members must have the same service name and WAL directory. */
const describeRefusedStart = (sites: readonly Site[]): string =>
  `systemd refuses to start ${unitName(sites[0]!.layout)} on ${sites.map(({ member }) => member).join(', ')} without ${effectiveWalDir(sites[0]!.layout)}, the member's write-ahead log: ${sites.length === 1 ? 'its disk is' : 'their disks are'} lost, or not mounted`

const adviceForDown = (
  { desired, progress: { verdict } }: Run,
  down: readonly DownMember[],
): NextStep | undefined => {
  // The health check has named the disk, and a start without it would create an empty member.
  if (verdict?.findings.some(({ symptom }) => symptom === 'disk-not-mounted')) return undefined
  if (down.some(({ kind }) => kind === 'refused')) {
    return {
      next: 'mount the disk and start the service there; if the disk is permanently lost, the plan operation shows what to do for each host',
      nextRun: advisedRun('plan'),
    }
  }
  const allStopped = down.length > 0 && down.every(({ kind }) => kind === 'stopped')
  // Without a quorum the advice depends on the data of all members, and the failure has it already.
  if (!allStopped || verdict === undefined || !hasQuorum(verdict)) return undefined
  const isListed = ({ member }: DownMember): boolean => {
    const peerUrl = desired.members.find(({ name }) => name === member)?.peerUrl ?? ''
    return verdict.members.some((row) => !row.isLearner && (row.name === member || hasPeerUrl(row, peerUrl)))
  }
  // Started by hand, the etcd of a host that has not joined would only exit.
  if (verdict.members.length > 0 && !down.every(isListed) && wouldDeployStart(down, verdict))
    return {
      next: 'the deploy operation adds the hosts that are not voters yet, and starts the members that are stopped',
      nextRun: advisedRun('deploy'),
    }
  const start = systemctlOn(
    'start',
    down.map(({ site }) => site),
  )
  return wouldDeployStart(down, verdict)
    ? {
        next: `the deploy operation starts ${down.length === 1 ? 'it' : 'them'} (or ${start})`,
        nextRun: advisedRun('deploy'),
      }
    : { next: `run ${start}: deploy starts no member while an alarm is raised or the members' data differs` }
}

/** Shows a member's service status and journal, with the lines of `lastStart`, in the log and the summary. */
const showService = async (run: Run, site: Site, lastStart = ''): Promise<void> => {
  const [status, journal] = await Promise.all([serviceStatus(site), serviceJournal(site, JOURNAL_LINES)])
  // journald cannot always attribute a short-lived process to its unit. Only `lastStart` has its lines then.
  const journalLines = journal.split('\n')
  const lines = [...journalLines, ...lastStart.split('\n').filter((line) => !journalLines.includes(line))]
  logService(run, site, [status, lines.join('\n')])
}

const showCrash = async (run: Run, site: Site): Promise<void> => {
  const [status, journal] = await Promise.all([serviceStatus(site), lastCrashJournal(site)])
  if (journal.trim() === '') return showService(run, site)
  logService(run, site, [status, journal], true)
}

/** Shows the service status and the journal of a member's last start. Returns whether and why etcd exited. */
export const showLastStart = async (run: Run, site: Site): Promise<ExitReason> => {
  const [status, journal] = await Promise.all([serviceStatus(site), lastStartJournal(site)])
  logService(run, site, [status, journal])
  return exitReasonInJournal(journal)
}

const logService = (
  run: Run,
  { member, layout: { serviceName } }: Site,
  [status, journal]: readonly [string, string],
  isOfCrash = false,
): void => {
  // A hand-written unit may pass a password as a flag, which both the status and the journal would show.
  const lines = failureDetails({ member, serviceName, status, journal, isOfCrash }).map(redactText)
  for (const line of lines) run.ci.info(line)
  run.progress.service = { member, lines }
}
