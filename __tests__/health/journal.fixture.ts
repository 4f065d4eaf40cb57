/** Builds the output of sh/inspect/last-hour.sh from steps, whose times are seconds since 10:00:00 UTC. */
import { parseMemberJournal } from '../../src/observe/health/journal.js'

const SINCE = Date.UTC(2027, 0, 4, 10) / 1000

const UNIT_MESSAGES: Readonly<Record<string, string>> = {
  Starting: '7d4958e842da4a758f6c1cdc7b36dcc5',
  Started: '39f53479d3a045ac8e11786248231fbf',
  Stopping: 'de5b426a63be47a7b6ac3eaac82e2f6f',
  Failed: 'd9b373ed55a64feb8242e02dbe79a49c',
}

/** `boot` ends a boot whose last entry has that time. */
export type Step = readonly [seconds: number, source: 'systemd' | 'run' | 'etcd' | 'boot', text: string]

export const json = (message: string): string =>
  `{"level":"info","ts":"2027-01-04T14:41:47.347690Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"${message}"}`

export const raft = (at: number, message: string): Step => [at, 'etcd', json(message)]
export const lostLeader = (at: number): Step => raft(at, 'raft.node: a1 lost leader b2 at term 5')
export const foundLeader = (at: number): Step => raft(at, 'raft.node: a1 elected leader b2 at term 6')
export const wins = (at: number): readonly Step[] => [
  lostLeader(at - 0.01),
  raft(at, 'a1 became leader at term 6'),
  foundLeader(at),
]

/** A start that takes half a second, unless it has to wait for a quorum. */
export const start = (at: number, readyAt = at + 0.5, term = 5): readonly Step[] => [
  [at, 'systemd', 'Starting'],
  raft(at + 0.1, `newRaft a1 [peers: [], term: ${term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`),
  foundLeader(readyAt - 0.01),
  [readyAt, 'systemd', 'Started'],
]

export const stop = (at: number, forSeconds = 1): readonly Step[] => [
  [at, 'systemd', 'Stopping'],
  ...start(at + forSeconds),
]

export const reboot = (at: number, forSeconds = 120): readonly Step[] => [
  [at, 'systemd', 'Stopping'],
  [at + 2, 'boot', ''],
  ...start(at + forSeconds),
]

export const powerLoss = (at: number, forSeconds: number): readonly Step[] => [
  [at, 'boot', ''],
  ...start(at + forSeconds),
]

export const entry = (at: number, what: string): Step => [at, 'run', `etcd-1: ${what} run=cli actor=me`]

/** The first start of a member that has run for a day. */
export const OLD = start(-86_400)

export const journalOutput = (steps: readonly Step[]): string => {
  let boot = 1
  const seconds = (at: number): string => (SINCE + at).toFixed(6)
  const micros = (at: number): string => seconds(at).replace('.', '')
  const rows = steps.flatMap(([at, source, text]) => {
    if (source === 'boot') return `alive\t${boot++}\t${micros(at)}`
    const id = source === 'systemd' ? UNIT_MESSAGES[text] : ''
    return source === 'etcd' ? [] : `entry\t${micros(at)}\t${boot}\t${id}\t\t${text}`
  })
  const logged = steps.filter(([, source]) => source === 'etcd')
  const lines = logged
    .filter(([at]) => at >= 0)
    .map(([at, , text]) => `line\t${seconds(at)} host etcd[7]: ${text}`)
  const oldest = logged.slice(0, 1).map(([at]) => `oldest\t${seconds(at)}`)
  return [`since\t${SINCE}`, ...rows, 'read', ...lines.toReversed(), ...oldest].join('\n')
}

export const journalOf = (steps: readonly Step[]) => parseMemberJournal(journalOutput(steps), 'etcd')
