import { raisedIn } from '../cluster/health-advice.js'
import type { HealthVerdict } from '../cluster/health.js'
import { quorumOf } from '../cluster/member.js'
import { logDirectory } from '../cluster/places.js'
import { shownWords } from '../etcd/hidden.js'
import { lastWords, type LastWords } from '../etcd/last-words.js'
import { Failure, type FailureFacts } from '../failure.js'
import {
  logThere,
  lastStartJournal,
  serviceState,
  type ServiceState,
  serviceJournal,
  serviceStatus,
} from '../host/service.js'
import { failureDetails } from '../report/annotations.js'
import type { HostSession } from '../ssh/port.js'
import type { Run } from './run.js'

/** A member whose service does not run as it should, and why, as its host tells. */
export interface DownMember {
  readonly member: string
  /** `refused`: systemd does not start it without its log. `stopped`: somebody stopped it. `other`: it ended, or is not ready. */
  readonly kind: 'refused' | 'stopped' | 'other'
  /** One clause, with its name; empty where its host tells nothing that is not known. */
  readonly why: string
  /** Of its last start; absent where that was not looked at. */
  readonly journal?: string
}

/** The members whose service is not active. A host that does not answer now is left out: its failure is told elsewhere. */
export const downMembers = async (
  run: Run,
  sessions: readonly HostSession[],
): Promise<readonly DownMember[]> => {
  const found = await Promise.allSettled(sessions.map((session) => lookAt(run, session)))
  return found.flatMap((one) => (one.status === 'fulfilled' && one.value !== undefined ? [one.value] : []))
}

const lookAt = async (run: Run, session: HostSession): Promise<DownMember | undefined> => {
  const { layout } = run.inputs.desired
  const { serviceName } = layout
  const { member } = session
  const state = await serviceState(session, serviceName)
  if (state.activeState === 'active') return undefined
  const unit = `${serviceName}.service on ${member}`
  if (state.loadState === 'not-found') return { member, kind: 'other', why: `there is no ${unit}` }
  if (state.loadState === 'masked') return { member, kind: 'other', why: `${unit} is masked` }
  const since = state.downSince === undefined ? '' : ` since ${state.downSince}`
  if (state.startRefused === 'assert' && !(await logThere(session, logDirectory(layout)))) {
    return { member, kind: 'refused', why: '' }
  }
  if (isStopped(state)) return { member, kind: 'stopped', why: `${unit} is stopped${since}` }
  const journal = await lastStartJournal(session, serviceName)
  const { ended, said } = lastWords(journal)
  const because = said === '' ? '' : ` (${said})`
  if (ended !== '') {
    return { member, kind: 'other', why: `etcd on ${member} ${ended}${because}${since}`, journal }
  }
  return {
    member,
    kind: 'other',
    journal,
    why: said === '' ? '' : `${unit} is ${state.activeState}, and etcd logged: ${said}`,
  }
}

/** By hand, or never started: what ended for a reason of its own is `failed`, or about to be started again. */
const isStopped = ({ activeState, result }: ServiceState): boolean =>
  activeState === 'inactive' && (result === 'success' || result === '')

/** Would a deploy start these, in a cluster that has a quorum? Not under an alarm, nor if members hold different data. */
export const deployStarts = (down: readonly DownMember[], verdict: HealthVerdict): boolean =>
  down.length > 0 &&
  down.every(({ kind }) => kind === 'stopped') &&
  verdict.divergence === undefined &&
  raisedIn(verdict).length === 0

/** Are enough endpoints healthy? */
export const hasQuorum = ({ endpoints, members }: HealthVerdict): boolean => {
  const voters = Math.max(endpoints.length, members.filter(({ isLearner }) => !isLearner).length)
  return endpoints.filter(({ healthy }) => healthy).length >= quorumOf(voters)
}

const JOURNAL_LINES = 50

/**
 * Does `work`; where it fails because of a member, finds out why members are down, says so in the failure, and shows the service status and
 * last journal lines of the one to blame, in the log and on the page.
 */
export const withDiagnosis = async <T>(
  run: Run,
  sessions: readonly HostSession[],
  work: () => Promise<T>,
): Promise<T> => {
  try {
    return await work()
  } catch (error) {
    // A cancelled run has no time for it, and nothing to find out.
    if (run.signal.aborted || !(error instanceof Failure) || error.facts.member === undefined) throw error
    const { member } = error.facts
    const down = await downMembers(run, sessions)
    const to = blamed(run, member, down)
    const session = sessions.find((candidate) => candidate.member === to)
    if (session)
      await run.part(`Status and journal of ${session.member}`, () =>
        showService(run, session, down.find((one) => one.member === to)?.journal),
      )
    const told = error.facts.isTold ? down.filter((one) => one.member === member) : down
    throw error.withFacts(withCauses(run, error.facts, told))
  }
}

/** Of the members that are not healthy the first whose service is down: what one says that waits for it tells less. */
const blamed = (run: Run, member: string, down: readonly DownMember[]): string => {
  const isDown = (name: string): boolean => down.some((one) => one.member === name)
  const sick = (run.progress.verdict?.endpoints ?? [])
    .filter(({ healthy }) => !healthy)
    .map(({ name }) => name)
  return [member, ...sick].find(isDown) ?? member
}

/** The facts of the failure with why members are down, and with what to do about it where that follows. */
const withCauses = (
  run: Run,
  { why, next }: FailureFacts,
  down: readonly DownMember[],
): Partial<FailureFacts> => {
  const { serviceName } = run.inputs.desired.layout
  const log = logDirectory(run.inputs.desired.layout)
  const refused = down.filter(({ kind }) => kind === 'refused').map(({ member }) => member)
  const lost =
    refused.length === 0
      ? ''
      : `systemd refuses to start ${serviceName}.service on ${refused.join(', ')} without ${log}, the member's write-ahead log: ${refused.length === 1 ? 'its disk is' : 'their disks are'} lost, or not mounted`
  const causes = [...down.map((one) => one.why), lost].filter(
    (cause) => cause !== '' && why?.includes(cause) !== true,
  )
  return {
    why: [why, ...causes].filter((clause) => clause !== undefined && clause !== '').join('; ') || undefined,
    next: adviceForDown(run, down) ?? next,
  }
}

/** Returns what to do about members that lost their disk or were stopped; undefined for other causes. */
const adviceForDown = (
  { inputs, progress: { verdict } }: Run,
  down: readonly DownMember[],
): string | undefined => {
  if (down.some(({ kind }) => kind === 'refused')) {
    return 'mount the disk and start the service there; if the disk is permanently lost, operation plan shows what to do for each host'
  }
  const allStopped = down.length > 0 && down.every(({ kind }) => kind === 'stopped')
  // Without a quorum the advice depends on the data of all members, and the failure has it already.
  if (!allStopped || verdict === undefined || !hasQuorum(verdict)) return undefined
  const start = `systemctl start ${inputs.desired.layout.serviceName} on ${down.map(({ member }) => member).join(', ')}`
  return deployStarts(down, verdict)
    ? `operation deploy starts ${down.length === 1 ? 'it' : 'them'} (or ${start})`
    : `run ${start}: deploy starts no member while an alarm is raised or the members' data differs`
}

/** The member's service status and last journal lines, for the log and the page; says so where they cannot be had. */
const showService = async (run: Run, session: HostSession, lastStart = ''): Promise<void> => {
  const { serviceName } = run.inputs.desired.layout
  const [status, journal] = await Promise.all([
    serviceStatus(session, serviceName),
    serviceJournal(session, serviceName, JOURNAL_LINES),
  ])
  // journald does not always learn of whose unit a process is that ends at once: then its own lines are in this one alone.
  const known = journal.split('\n')
  const lines = [...known, ...lastStart.split('\n').filter((line) => !known.includes(line))]
  show(run, session, [status, lines.join('\n')])
}

/** The same of the process that was started last, whether it still runs or not; gives the gist of what it said. */
export const showLastStart = async (run: Run, session: HostSession): Promise<LastWords> => {
  const { serviceName } = run.inputs.desired.layout
  const [status, journal] = await Promise.all([
    serviceStatus(session, serviceName),
    lastStartJournal(session, serviceName),
  ])
  show(run, session, [status, journal])
  return lastWords(journal)
}

const show = (run: Run, { member }: HostSession, [status, journal]: readonly [string, string]): void => {
  const { serviceName } = run.inputs.desired.layout
  // A hand-written unit may have given its etcd a password as a flag, which the status shows, and the journal.
  const lines = failureDetails({ member, serviceName, status, journal }).map(shownWords)
  for (const line of lines) run.ci.info(line)
  run.progress.service = { member, lines }
}
