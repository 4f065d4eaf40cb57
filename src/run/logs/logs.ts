/** Prints the members' journals as one log. It asks etcd nothing, so it works while etcd is down or hangs. */
import { shell } from '../../advised-command.js'
import type { Member } from '../../cluster/member.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { onlyLogFile } from '../../etcd/unit/log-files.js'
import { errorClause, errorSentence, Failure } from '../../failure.js'
import { type JournalLine, type JournalRange, streamJournal } from '../../host/journal.js'
import type { LogOptions } from '../../inputs/log-options.js'
import { chooseCluster, withListedNames } from '../../plan/locate/choose-cluster.js'
import type { HostSession } from '../../ssh/host-session.js'
import { untilAborted } from '../../time/abort.js'
import { closeSessions, retryingOpener, untilAnyHostAnswers } from '../first-connection.js'
import { searchHost } from '../locate/search.js'
import type { Run } from '../run.js'
import { sshOptions } from '../sessions.js'
import { mergeByTime } from './merge.js'

/** With `--follow`, the time that a new line waits for earlier lines from other hosts. */
const FOLLOW_WAIT_MS = 250

/** Prints lines of untrusted text, and resolves when the reader is ready for more. */
type Print = (lines: readonly string[]) => Promise<void>

interface Journal {
  readonly member: Member
  /** Absent if the journal cannot be read, which a warning has explained. */
  readonly source?: { readonly session: HostSession; readonly serviceName: string }
}

/** Prints every journal that can be read, and warns of the others. Then throws Failure if any is missing. */
export const printLogs = async (run: Run, options: LogOptions, print: Print): Promise<void> => {
  const all = run.desired.members
  if (all.length === 0)
    throw new Failure({ what: 'logs reads the journals over SSH', next: 'set hosts instead of endpoints' })
  // A name that only an adopted member's host knows needs a search of all hosts.
  const members = unmatched(options.members, all).length > 0 ? all : all.filter(isAmong(options.members))
  const { sessions, failures } = await untilAnyHostAnswers(
    run,
    retryingOpener(run, members, sshOptions(run), 'any'),
  )
  try {
    for (const failure of failures) run.ci.warning(errorSentence(failure))
    const journals = await untilAborted(findJournals(run, members, sessions, options.members), run.signal)
    await untilAborted(printJournals(run, journals, options, print), run.signal)
  } finally {
    await closeSessions(sessions)
  }
}

/** No names select every member. */
const isAmong =
  (names: readonly string[]) =>
  ({ name, address, ssh }: Member): boolean =>
    names.length === 0 || [name, address, ssh.host].some((one) => names.includes(one))

const unmatched = (names: readonly string[], members: readonly Member[]): readonly string[] =>
  names.filter((name) => !members.some(isAmong([name])))

/** Finds the service and the name of each wanted member. Throws Failure if there is no such member. */
const findJournals = async (
  { ci, inputs }: Run,
  members: readonly Member[],
  sessions: readonly HostSession[],
  wanted: readonly string[],
): Promise<readonly Journal[]> => {
  const searches = sessions.map((session) =>
    searchHost(
      session,
      members.find(({ name }) => name === session.member)!,
    ).catch((error: unknown) => {
      ci.warning(errorSentence(error))
      return []
    }),
  )
  const hosts = (await Promise.all(searches)).flat()
  if (hosts.length === 0) throw incompleteLogFailure(members)
  const choice = chooseCluster(hosts, inputs.explicitLayout, 'running or stopped')
  if (choice.kind !== 'found') throw new Failure(choice.facts)
  const rows = hosts.map(({ member }, index) => {
    const etcd = choice.etcds[index]
    const name = (etcd && startSettings(etcd)?.value('name')) ?? ''
    return { id: '', name, peerUrls: [member.peerUrl], clientUrls: [], isLearner: false }
  })
  const named = withListedNames(members, rows)
  const unknown = unmatched(wanted, [...members, ...named])
  if (unknown.length > 0) {
    const next = `set --member to an address in hosts, or to one of ${named.map(({ name }) => name).join(', ')}`
    throw new Failure({ what: `no member is named ${unknown.join(', ')}`, next })
  }
  return members.flatMap((given, index): Journal | [] => {
    const [member, at] = [named[index]!, hosts.findIndex((host) => host.member === given)]
    if (![given, member].some(isAmong(wanted))) return []
    if (at < 0) return { member }
    const etcd = choice.etcds[at]
    const file = etcd && onlyLogFile(startSettings(etcd)?.value('log-outputs'))
    if (file) ci.warning(`${member.name} logs to ${file} instead of the journal; read that file on its host`)
    // A host keeps the journal of a service that has been removed.
    const { serviceName, owner } = etcd ?? choice.sampleEtcd
    if (serviceName !== undefined) return { member, source: { session: hosts[at]!.session, serviceName } }
    ci.warning(
      `${member.name} runs in ${owner} instead of a systemd service, so it has no journal; use ${shell`crictl logs`} or ${shell`docker logs`} there`,
    )
    return { member }
  })
}

const printJournals = async (
  { ci, signal }: Run,
  journals: readonly Journal[],
  { since, lines, follow }: LogOptions,
  print: Print,
): Promise<void> => {
  const width = Math.max(...journals.map(({ member }) => member.name.length))
  const incomplete = new Set(journals.filter(({ source }) => source === undefined))
  const lastTimes = new Map<Journal, number>()
  async function* read(journal: Journal, range: JournalRange): AsyncGenerator<readonly JournalLine[]> {
    if (incomplete.has(journal)) return
    const { session, serviceName } = journal.source!
    const name = journal.member.name.padEnd(width)
    try {
      for await (const batch of streamJournal(session, serviceName, range)) {
        if (batch.length > 0) lastTimes.set(journal, batch.at(-1)!.time)
        yield batch.map(({ time, text }) => ({ time, text: `${name} ${text}` }))
      }
    } catch (error) {
      incomplete.add(journal)
      if (!signal.aborted) ci.warning(`the lines of ${journal.member.name} end here: ${errorClause(error)}`)
    }
  }
  const printMerged = async (rangeOf: (journal: Journal) => JournalRange, maxWaitMs?: number) => {
    const streams = journals.map((journal) => read(journal, rangeOf(journal)))
    for await (const batch of mergeByTime(streams, maxWaitMs))
      await print(batch.map(({ time, text }) => `${new Date(time / 1000).toISOString()} ${text}`))
  }
  // The existing lines are merged on their own, because only then can a line wait for a slow host.
  await printMerged(() => ({ since, lines }))
  if (follow) {
    const continued = (last: number | undefined) =>
      last === undefined ? { since, lines } : { since: last + 1 }
    await printMerged((journal) => ({ ...continued(lastTimes.get(journal)), follow }), FOLLOW_WAIT_MS)
  }
  if (incomplete.size > 0) throw incompleteLogFailure([...incomplete].map(({ member }) => member))
  if (lastTimes.size === 0) ci.notice('the journals have no such lines')
}

const incompleteLogFailure = (members: readonly Member[]): Failure =>
  new Failure({
    what: `the log lacks lines of ${members.map(({ name }) => name).join(', ')}`,
    next: 'see the warnings above for the cause, or select the other members with --member',
  })
