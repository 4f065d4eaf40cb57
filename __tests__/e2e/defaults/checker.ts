/**
 * Checks the promises that a user who sets no option gets, from outside: it reads the hosts' files, the members'
 * command lines, etcd's own counters and the run's log. It imports nothing from src/.
 */
import type { Lab } from '../../../lab/lab.js'
import { askOnce, base64, type ClientTls, metricsOf } from '../support/member-gateway.js'
import { readBack, startWriter } from '../support/writers.js'

/** What a user sees of a run. */
export interface Run {
  readonly failed: boolean
  readonly log: string
}

/** What the user intends with a run. The checker allows nothing beyond that. */
export interface Intent {
  /** The run only looks at the cluster, so clients must not notice it. */
  readonly looks?: true
  /** The run was asked to change the members' flags. */
  readonly changesFlags?: true
  /** The hosts and the cluster are healthy, so the run must succeed without a warning. */
  readonly healthy?: true
}

type Snapshot = ReadonlyMap<string, string>

const PREFIX = '/checker/'
/** Files that a running host rewrites by itself, and the backups that useradd keeps. */
const VOLATILE = /^\/(?:run|tmp|var\/(?:log|tmp|cache|lib\/(?:systemd|sudo)))(?:\/|$)|^\/etc\/[a-z]+-$/
/** Files that a run or the user may add lines to. */
const LISTS = '/etc/passwd /etc/shadow /etc/group /etc/gshadow /root/.ssh/authorized_keys'.split(' ')
/** Prints `PATH<tab>DESCRIPTION`. Hashing the whole system would take seconds, so most files only get their time. */
const INVENTORY = `
  find / -xdev \\( -type d -printf '%p\\tdirectory %m %u:%g\\n' \\) -o -printf '%p\\t%y %m %u:%g %s %T@ %l\\n'
  grep -H . ${LISTS.join(' ')} | sed 's/$/\\tline/'`

/** A member applies no write while it hashes its data, however short that is with the lab's few keys. */
const COUNTERS = [
  'process_start_time_seconds',
  'etcd_server_leader_changes_seen_total',
  'etcd_server_proposals_failed_total',
  'etcd_mvcc_hash_duration_seconds_count',
  'etcd_mvcc_hash_rev_duration_seconds_count',
]
const COUNTER_LINES = new RegExp(`^(${COUNTERS.join('|')}) (\\S+)$`, 'gm')

const differences = (before: Snapshot, after: Snapshot): readonly string[] =>
  [...before]
    .filter(([name, value]) => after.get(name) !== value)
    .map(([name, value]) => `${name}: ${value} -> ${after.get(name) ?? 'gone'}`)

const warningsIn = (log: string): readonly string[] => log.match(/^(?:::warning|\s*Warning\b).*/gm) ?? []

export const newChecker = (lab: Lab, hosts: readonly number[]) => {
  const addressOf = (host: number): string => lab.hosts[host - 1]!.address
  const onAll = async (read: (host: number) => Promise<readonly (readonly [string, string])[]>) => {
    const entries = await Promise.all(
      hosts.map(async (host) =>
        (await read(host)).map(([name, value]) => [`host ${host} ${name}`, value] as const),
      ),
    )
    return new Map(entries.flat())
  }

  const readFiles = (): Promise<Snapshot> =>
    onAll(async (host) =>
      (await lab.on(host, INVENTORY))
        .trim()
        .split('\n')
        .map((line) => line.split('\t') as [string, string])
        .filter(([path]) => !VOLATILE.test(path) && !LISTS.includes(path)),
    )

  const readFlags = (): Promise<Snapshot> =>
    onAll(async (host) => {
      const commandLine = await lab.on(host, 'pid=$(pgrep -x etcd) && cat /proc/$pid/cmdline || :')
      return [...commandLine.matchAll(/(--[\w-]+)=([^\0]*)/g)]
        .map(([, name, value]) => [name!, value!] as const)
        .filter(([name]) => !name.startsWith('--initial-'))
    })

  let foreignFiles: Snapshot = new Map()
  let tls: ClientTls | undefined
  const keys = new Map<string, string>()
  let writers = 0

  const readCounters = (client: ClientTls): Promise<Snapshot> =>
    onAll(async (host) =>
      [...(await metricsOf(addressOf(host), client)).matchAll(COUNTER_LINES)].map(([, name, value]) => [
        name!,
        value!,
      ]),
    )

  /** Starts a writer on each member. The returned function stops them, and returns what they and etcd noticed. */
  const watchClients = async (client: ClientTls) => {
    const before = await readCounters(client)
    if (before.size !== hosts.length * COUNTERS.length)
      throw new Error('a member did not report its counters')
    const started = hosts.map((host) =>
      startWriter({
        prefix: `${PREFIX}${++writers}/`,
        addresses: [addressOf(host)],
        tls: client,
        everyMs: 100,
        answerMs: 30_000,
      }),
    )
    return async (): Promise<readonly string[]> => {
      const written = await Promise.all(started.map((writer) => writer.stop()))
      for (const { key, value } of written.flatMap(({ acknowledged }) => acknowledged)) keys.set(key, value)
      return [...written.flatMap(({ failed }) => failed), ...differences(before, await readCounters(client))]
    }
  }

  /** A member that serves the old client must have all its keys. A member that is down misleads nobody. */
  const lostKeys = async (client: ClientTls, flags: Snapshot): Promise<readonly string[]> => {
    const serving = hosts.filter((host) => flags.has(`host ${host} --name`))
    const results = await Promise.all(
      serving.map(async (host) => {
        const found = await readBack(addressOf(host), client, PREFIX)
        const lost = [...keys].filter(([key, value]) => found.get(key)?.value !== value)
        return lost.length > 0 ? [`host ${host} serves without ${lost.length} of ${keys.size} keys`] : []
      }),
    )
    return results.flat()
  }

  return {
    /** Declares that everything on the hosts belongs to other programs. */
    recordForeignFiles: async (): Promise<void> => {
      foreignFiles = await readFiles()
    },

    /** Connects an application, which writes a key and expects it after every later run. */
    connect: async (client: ClientTls): Promise<void> => {
      tls = client
      const [key, value] = [`${PREFIX}config`, 'production']
      await askOnce(addressOf(hosts[0]!), client, '/v3/kv/put', { key: base64(key), value: base64(value) })
      keys.set(key, value)
    },

    /** Returns a function that forgets all later writes, as a restore of a snapshot taken after this call may. */
    markBackup: (): (() => void) => {
      const kept = new Set(keys.keys())
      return () => {
        for (const key of keys.keys()) if (!kept.has(key)) keys.delete(key)
      }
    },

    /** Starts a run, and throws with its log if it breaks a promise. */
    check: async <T extends Run>(intent: Intent, start: () => Promise<T>): Promise<T> => {
      if (foreignFiles.size === 0) throw new Error('call recordForeignFiles first')
      const flagsBefore = await readFlags()
      const stopWatching = intent.looks && tls ? await watchClients(tls) : undefined
      let noticed: readonly string[] = []
      const run = await start().finally(async () => (noticed = (await stopWatching?.()) ?? []))
      const flags = await readFlags()
      const broken = Object.entries({
        'destroyed what is not ours': [
          ...differences(foreignFiles, await readFiles()),
          ...(intent.changesFlags ? [] : differences(flagsBefore, flags)),
          ...(tls ? await lostKeys(tls, flags) : []),
        ],
        'disturbed clients by looking': noticed,
        'failed or warned on a healthy cluster': intent.healthy
          ? [...(run.failed ? ['the run failed'] : []), ...warningsIn(run.log)]
          : [],
      }).flatMap(([promise, details]) => details.map((detail) => `${promise}: ${detail}`))
      if (broken.length > 0) throw new Error(`${broken.join('\n')}\n\n${run.log}`)
      return run
    },
  }
}

export type Checker = ReturnType<typeof newChecker>
