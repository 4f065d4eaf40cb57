/** Reads a member's recent past from the journal, and parses the rows of host/sh/inspect/last-hour.sh. */
import { ALARM_DISARMED_ENTRY, ENTRIES_AFTER_STOP, ROLLED_BACK_ENTRY } from '../../cluster/roll/history.js'
import { parseGoDuration } from '../../etcd/api/replies.js'
import { errorClause } from '../../failure.js'
import { type JournalEvent, type MemberJournal, RECENT_OUTAGE_MINUTES } from '../../health/timeline.js'
import { unavailable, readingOf, type Reading, failedReading } from '../../health/reading.js'
import { runScript } from '../../host/run-script.js'
import { sh } from '../../host/scripts.js'
import { parseAuditLine } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { FAILURE_RESULT, RESTART_SCHEDULED, STARTED, STARTING, STOPPING } from '../../host/start-history.js'

const UNIT_EVENTS = new Map<string, JournalEvent['type']>([
  [STARTING, 'starting'],
  [STARTED, 'started'],
  [STOPPING, 'stopping'],
  [FAILURE_RESULT, 'crashed'],
  [RESTART_SCHEDULED, 'crashed'],
])

/** Never rejects. */
export const readMemberJournal = async (site: Site): Promise<Reading<MemberJournal>> => {
  const { serviceName } = site.layout
  if (serviceName.startsWith('pid:')) return unavailable('etcd is not a systemd service')
  return runScript(site, {
    label: 'read the last hour of the journal',
    script: sh['last-hour'],
    args: [serviceName, String(RECENT_OUTAGE_MINUTES * 60), ...UNIT_EVENTS.keys()],
    timeoutMs: 15_000,
    what: 'cannot read the journal',
  }).then(
    ({ stdout }) => parseMemberJournal(stdout, serviceName),
    (error: unknown) => failedReading(errorClause(error)),
  )
}

export const parseMemberJournal = (output: string, serviceName: string): Reading<MemberJournal> => {
  const lines = output.split('\n').map((line) => line.split('\t'))
  const rows = (key: string) => lines.flatMap(([first, ...fields]) => (first === key ? [fields] : []))
  const since = Number(rows('since')[0]?.[0]) * 1000
  if (!(since > 0) || rows('read').length === 0) return unavailable('journalctl failed or took too long')
  const lastAlive = new Map(rows('alive').map(([boot, time]) => [boot, Number(time) / 1000]))
  const entries = rows('entry').flatMap(([time, boot, id = '', result, message = ''], index, all) => {
    const at = Number(time) / 1000
    const [previousTime, previousBoot = boot] = all[index - 1] ?? []
    const aliveAt = lastAlive.get(previousBoot) ?? Number(previousTime) / 1000
    const type = result === 'failed' ? undefined : UNIT_EVENTS.get(id)
    return [
      ...(boot === previousBoot ? [] : [{ type: 'booted', at, aliveAt } as const]),
      ...(type ? [{ type, at }] : deployEvents(message, at, serviceName)),
    ]
  })
  const logged = rows('line').flatMap((fields) => loggedEvents(fields.join('\t')))
  const events = [...entries, ...logged.toReversed()].filter(
    ({ at, aliveAt = at }: JournalEvent) => isTime(at) && isTime(aliveAt),
  )
  const oldest = Number(rows('oldest')[0]?.[0]) * 1000
  const requests = rows('slow').flatMap(([end, spent = '', method]) => {
    const to = Number(end) * 1000
    const span = { from: to - (parseGoDuration(spent) ?? NaN), to }
    return isTime(span.from) && isTime(to) ? { span, isWrite: method !== 'Defragment' } : []
  })
  return readingOf({
    slowWrites: requests.flatMap(({ span, isWrite }) => (isWrite ? span : [])),
    defragmentations: requests.flatMap(({ span, isWrite }) => (isWrite ? [] : span)),
    since,
    loggedSince: isTime(oldest) ? Math.max(since, oldest) : undefined,
    events: events.toSorted((a, b) => a.at - b.at),
  })
}

const isTime = (ms: number): boolean => !Number.isNaN(new Date(ms).getTime())

/** The rollback timer writes its line as soon as it has queued the restart (sh/roll/rollback.sh). */
const QUEUED_RESTART_MS = 5000

const deployEvents = (message: string, at: number, serviceName: string): readonly JournalEvent[] => {
  if (message.startsWith(`the change of ${serviceName} was not confirmed`))
    return [{ type: 'rolled-back', at: at + QUEUED_RESTART_MS }]
  const { what = '', service = serviceName } = parseAuditLine(message) ?? {}
  if (service !== serviceName) return []
  if (what === ROLLED_BACK_ENTRY) return [{ type: 'rolled-back', at }]
  if (what === ALARM_DISARMED_ENTRY) return [{ type: 'disarmed', at, alarm: 'NOSPACE' }]
  return ENTRIES_AFTER_STOP.some((prefix) => what.startsWith(prefix)) ? [{ type: 'changed', at }] : []
}

/** What precedes the message: in JSON, with `--log-format=console`, and with the two loggers of etcd 3.4. */
const LOG_PREFIX =
  /^(?:\{"level":.*?"msg":"|\d{4}-\S+\s+[a-z]+\s+(?:raft\s+)?\S+\.go:\d+\s+|raft\S+ \S+ INFO: |\d{4}-\S+ \S+ [A-Z] \| \S+: )/

/**
 * The lines of raft (node.go, raft.go) and of etcd's alarms (etcdserver/apply.go, server.go). They must begin
 * the message, because other messages quote the keys of clients. Since 3.6, etcd logs only "raising alarm".
 */
const LOGGED_EVENTS: readonly (readonly [RegExp, JournalEvent['type']])[] = [
  [/^newRaft \w+ \[peers: \[\], term: 0,/, 'created'],
  [/^newRaft /, 'loaded'],
  [/^raft\.node: \w+ lost leader /, 'lost-leader'],
  [/^raft\.node: \w+ elected leader /, 'found-leader'],
  [/^raft\.node: \w+ changed leader /, 'changed-leader'],
  [/^\w+ \[term \d+\] received MsgTimeoutNow /, 'transfer'],
  [/^\w+ became leader at term /, 'became-leader'],
  [/^alarm (?:[A-Z]+ )?raised|^message exceeded backend quota; raising alarm/, 'raised'],
  [/^alarm disarmed/, 'disarmed'],
]

const loggedEvents = (line: string): readonly JournalEvent[] => {
  const [, time, text = ''] = /^([\d.]+) \S+ \S+: (.*)/.exec(line) ?? []
  const message = text.replace(LOG_PREFIX, '')
  const type = LOGGED_EVENTS.find(([pattern]) => pattern.test(message))?.[1]
  if (type === undefined) return []
  const alarm = message.includes('CORRUPT') ? 'CORRUPT' : 'NOSPACE'
  return [{ type, at: Number(time) * 1000, ...(['raised', 'disarmed'].includes(type) && { alarm }) }]
}
