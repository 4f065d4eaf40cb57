/** Checks the invariants with only the campaign's own clients and commands. Checks throw a Violation. */
import { execFile, execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'yaml'
import type { RunResult } from '../lab/runner.js'
import { type Acknowledged, type Call, type Clients, LEDGER, type Activity } from './clients.js'
import type { Backup, Cluster } from './cluster.js'
import { prefixRange, type Connection, connectionTo, headerOf } from './etcd.js'
import { checkForeignFiles } from './foreign-files.js'
import { SNAPSHOT_DIR, SNAPSHOTS_KEPT } from './initial-state.js'
import { assertNone, Violation, type CheckerName } from './violations.js'
import { DEPENDENT, eventually } from './hosts.js'
import { hasOwnLayout, hasTls, SYSTEMD_SETTINGS, type Texts } from './desired-state.js'

/** The keys below this prefix are written once, and every member must always have them. */
export const FIXED = 'fixed/'
export const FIXED_KEYS = ['a', 'b', 'c'].map((name) => `${FIXED}${name}`)

const SLOW_MS = 60_000

/** Checks that the revisions seen by one writer or watch only increase, even across a restore. */
export const checkRevisionOrder = (
  checker: CheckerName,
  all: readonly Pick<Acknowledged, 'key' | 'revision'>[],
): void =>
  assertNone(
    checker,
    all.flatMap(({ key, revision }, at) =>
      at > 0 && revision <= all[at - 1]!.revision
        ? `${key} has ${revision} after ${all[at - 1]!.revision}`
        : [],
    ),
  )

/** Checks that the watch receives these keys. */
export const checkWatch = async (
  { watched }: Pick<Clients, 'watched'>,
  keys: readonly string[],
  ms = SLOW_MS,
): Promise<void> => {
  const missing = (): readonly string[] => {
    const got = new Set(watched.map(({ key }) => key))
    return keys.filter((key) => !got.has(key))
  }
  await eventually(() => missing().length === 0, ms)
  assertNone('watch', missing())
  checkRevisionOrder('watch', watched)
}

/**
 * Returns a history for each cluster ID. An unacknowledged write is included only where its value was read.
 */
export const historiesByCluster = (calls: readonly Call[]): readonly (readonly Call[])[] =>
  [...new Set(calls.flatMap(({ clusterId }) => clusterId ?? []))].map((id) => {
    const answered = calls.filter(({ clusterId }) => clusterId === id)
    const read = new Set(answered.flatMap(({ isWrite, value }) => (isWrite ? [] : value)))
    return [...answered, ...calls.filter(({ isWrite, end, value }) => isWrite && !end && read.has(value))]
  })

const checkLinearizable = (binary: string, calls: readonly Call[]): void => {
  const microseconds = (ms: number): number => Math.round(ms * 1000)
  for (const history of historiesByCluster(calls)) {
    const input = JSON.stringify(
      history.map((call) => ({
        ...call,
        begin: microseconds(call.begin),
        end: microseconds(call.end ?? 1e12),
      })),
    )
    const verdict = execFileSync(binary, { input, encoding: 'utf8' }).trim()
    if (verdict === 'Illegal') throw new Violation('linearizable', `${history.length} calls`)
    if (verdict !== 'Ok') throw new Error(`${history.length} calls could not be checked in time`)
  }
}

/** Longer than any election on a busy machine, also with the timeouts of kubespray. */
const LONGEST_GAP_MS = 20_000

/**
 * Checks the availability during a step in which only the action took members down. `hosts` were members
 * throughout.
 */
export const checkQuorum = (
  { downTogether, longestGapMs }: Omit<Activity, 'calls'>,
  hosts: readonly number[],
): void => {
  const together = [...downTogether].map((list) => list.split(',').filter((host) => hosts.includes(+host)))
  assertNone('quorum', [
    ...together.flatMap((down) => (down.length > 1 ? `hosts ${down.join(' and ')} were down` : [])),
    ...(hosts.length >= 3 && longestGapMs > LONGEST_GAP_MS
      ? [`no write for ${Math.round(longestGapMs)} ms`]
      : []),
  ])
}

/** `diagnose` passes with what it could measure, and lists the rest as unchecked. */
export const reportsUnreadDatabase = ({ report }: { readonly report: unknown }): boolean => {
  const { diagnosis } = report as { diagnosis: { database?: unknown; unchecked: readonly string[] } }
  return !diagnosis.database && diagnosis.unchecked.some((what) => what.startsWith('what fills the database'))
}

/** A check that fails before it asks the members stalls no client, and would pass for that reason. */
export const checkEveryMemberAnswered = (
  operation: string,
  { report, outputs }: Pick<RunResult, 'report' | 'outputs'>,
  members: number,
): void => {
  const { verdict, diagnosis } = (report ?? {}) as {
    verdict?: { endpoints: readonly { memberId: string }[] } | null
    diagnosis?: { members: readonly { role: string }[] }
  }
  const answers =
    diagnosis?.members.filter(({ role }) => role !== 'down' && role !== 'unknown') ??
    verdict?.endpoints.filter(({ memberId }) => memberId !== '')
  const answered = answers?.length ?? 0
  if (answered !== members)
    throw new Violation(
      'stuck',
      `${operation} reached ${answered} of ${members} members: ${outputs['failure']}`,
    )
}

/** Checks that a diagnosis read a database, and found the keys that always exist. */
export const checkDiagnosis = ({
  outputs,
}: {
  readonly outputs: Readonly<Record<string, string>>
}): Promise<void> => {
  const { prefixes } = JSON.parse(outputs['diagnosis']!) as { prefixes: { prefix: string; keys: number }[] }
  const isCounted = prefixes.some(({ prefix, keys }) => FIXED.startsWith(prefix) && keys >= FIXED_KEYS.length)
  assertNone('false-green', isCounted ? [] : [`diagnose did not count the keys under ${FIXED}`])
  return Promise.resolve()
}

/** Checks a snapshot with etcd's own tool, and looks for the latest writes in the restored database. */
export const checkBackup = async ({ lab, dir }: Cluster, { file, keys, version }: Backup): Promise<void> => {
  const binDir = (await lab.command('stock', 'programs', version)).trim()
  const target = await mkdtemp(join(dir, 'restored-'))
  await promisify(execFile)(join(binDir, 'etcdutl'), [
    'snapshot',
    'restore',
    file,
    `--data-dir=${target}/data`,
  ]).catch((error: unknown) => {
    throw new Violation('backup', String(error))
  })
  const database = await readFile(join(target, 'data/member/snap/db'))
  await rm(target, { recursive: true })
  assertNone(
    'backup',
    [...keys].slice(-20).filter((key) => !database.includes(key)),
  )
}

const keysAt = async (member: Connection, revision: bigint): Promise<ReadonlySet<string>> => {
  const read = async (prefix: `${string}/`) =>
    (await member.call('KV/Range', { ...prefixRange(prefix), 4: revision }, SLOW_MS)).messages(2)
  const stored = [...(await read(LEDGER)), ...(await read(FIXED))]
  return new Set(stored.flatMap((one) => (one.text(1) === one.text(5) ? one.text(1) : [])))
}

/** etcd replays its log in batches of 1 MB, and some etcd bugs need two steps to be in different batches. */
const LOG_BATCH_PADDING = Buffer.alloc(1_100_000)

/** Checks the data of all members, and records the keys that they must have from now on. */
const checkData = async (cluster: Cluster): Promise<void> => {
  const { clients, desired, restoring } = cluster
  const now = () =>
    cluster.withMember(desired.members[0]!, (member) => member.call('KV/Range', { 1: 'any' }, SLOW_MS))
  const { clusterId } = headerOf(await now())
  const before = clusterId === cluster.id ? cluster.required : restoring?.keys
  if (before === undefined)
    throw new Violation('lost-write', `cluster ${clusterId} has taken the place of ${cluster.id}`)
  const [since, checkedWrites] = [cluster.acknowledgedKeys(clusterId), clients.written.length]
  const required = new Set([...before, ...since])
  // A member of a restored cluster cannot hash the revision at which it was compacted.
  const { revision } = headerOf(
    await cluster.withMember(desired.members[0]!, (member) =>
      member.call('KV/Put', { 1: 'checked', 2: LOG_BATCH_PADDING }, SLOW_MS),
    ),
  )
  const hashes = await Promise.all(
    desired.members.map((host) =>
      cluster.withMember(host, async (member) => {
        const keys = await keysAt(member, revision)
        const missing = [...required, ...FIXED_KEYS].filter((key) => !keys.has(key))
        assertNone(
          'lost-write',
          missing.map((key) => `host ${host} lacks ${key}`),
        )
        return (await member.call('Maintenance/HashKV', { 1: revision }, SLOW_MS)).number(2)
      }),
    ),
  )
  if (new Set(hashes).size > 1)
    throw new Violation('equal-data', `${hashes.join(', ')} at revision ${revision}`)
  checkRevisionOrder('revision', clients.written)
  await checkWatch(clients, since)
  Object.assign(cluster, { id: clusterId, required, checkedWrites, restoring: undefined })
}

/** Returns the user and command line of a member, followed by its config file's settings as flags. */
const describeProcess = async ({ lab, service }: Cluster, host: number): Promise<string> => {
  const line = await lab.on(host, `ps -ww -o user:32=,args= -p $(systemctl show -P MainPID ${service})`)
  const file = /--config-file[= ](\S+)/.exec(line)?.[1]
  const settings = file ? (parse(await lab.on(host, `cat ${file}`)) as Record<string, unknown>) : {}
  return [line, ...Object.entries(settings).map(([name, value]) => `--${name}=${String(value)}`)].join(' ')
}

/** Returns the `systemd-settings` of the campaign that a member's process runs with. */
const systemdSettingsOn = async ({ lab, service }: Cluster, host: number): Promise<readonly string[]> => {
  const process = `/proc/$(systemctl show -P MainPID ${service})`
  const text = await lab.on(host, `cat ${process}/limits ${process}/environ`)
  return Object.entries(SYSTEMD_SETTINGS).flatMap(([line, effect]) => (effect.test(text) ? line : []))
}

/**
 * Returns how a running member differs from the workflow's inputs. If `stop-after` holds the member back, only
 * the changes that cannot pause count.
 */
const differencesOn = (cluster: Cluster, host: number, isHeldBack: boolean): Promise<readonly string[]> =>
  cluster.withMember(host, async (member) => {
    const { members, inputs } = cluster.desired
    const rows = (await member.call('Cluster/MemberList', {}, SLOW_MS)).messages(2)
    const served = await member.certificate()
    const certificate = served && new X509Certificate(served.raw)
    const plain = connectionTo(() => cluster.plainEndpoints(host))
    const process = await describeProcess(cluster, host)
    const settings = (await systemdSettingsOn(cluster, host)).join() || 'none'
    const status = await member.call('Maintenance/Status', {}, SLOW_MS)
    const seen = {
      members: rows
        .map((row) => `${row.text(3)}${row.number(5) ? ' learner' : ''}`)
        .sort()
        .join(),
      issuer: certificate?.issuer,
      plain: await plain.ping().then(Boolean, () => false),
    }
    plain.close()
    const scheme = hasTls(cluster.desired) ? 'https' : 'http'
    const expected = {
      members: members
        .map((one) => `${scheme}://${cluster.peerHost(one)}:${inputs['peer-port'] ?? 2380}`)
        .sort()
        .join(),
      issuer: scheme === 'https' ? new X509Certificate(inputs['ca-cert']!).subject : undefined,
      plain: cluster.desired.beganPlain === true && inputs['tls'] !== 'only',
    }
    const inProcess = hasOwnLayout(cluster.desired)
      ? ['service-user', 'bin-dir', 'ca-dir', 'data-dir', 'wal-dir', 'client-port']
      : []
    const lacks = (input: string, text = ''): boolean =>
      inputs[input] !== undefined && inputs[input] !== 'none' && !text.includes(inputs[input])
    const name = /^CN=(.*)$/m.exec(certificate?.subject ?? '')?.[1]
    const admitted = /--peer-cert-allowed-cn=(\S*)/.exec(process)?.[1] ?? name
    const listensAtIpv6 = /--listen-client-urls=\S*\[/.test(process)
    const staged = [
      ...(status.text(2) === inputs['version'] ? [] : [`version ${status.text(2)}`]),
      ...(listensAtIpv6 === (cluster.desired.atIpv6?.listen ?? false) ? [] : ['listen=']),
      ...(lacks('etcd-args', process) ? ['etcd-args'] : []),
      ...([undefined, settings].includes(inputs['systemd-settings']) ? [] : [`systemd-settings ${settings}`]),
      ...(lacks('certificate-sans', certificate?.subjectAltName) ? ['certificate-sans'] : []),
    ]
    return [
      ...(isHeldBack ? [] : staged),
      ...(admitted === name ? [] : [`admits ${admitted} at the peer port instead of ${name}`]),
      ...(inputs['certificate-subject']?.endsWith(`CN=${name}`) === false ? ['certificate-subject'] : []),
      ...(['members', 'issuer', 'plain'] as const).flatMap((fact) =>
        seen[fact] === expected[fact] ? [] : `${fact} ${seen[fact]} instead of ${expected[fact]}`,
      ),
      ...(status.message(13).number(1) ? ['a downgrade is enabled'] : []),
      ...inProcess.filter((input) => lacks(input, process)),
    ].map((difference) => `host ${host}: ${difference}`)
  })

/** Returns how the authentication of a member differs from the workflow's inputs. */
const userDifferencesOn = (cluster: Cluster, host: number): Promise<readonly string[]> =>
  cluster.withMember(host, async (member) => {
    const { authentication, users = '{}', 'user-passwords': passwords = '' } = cluster.desired.inputs
    const ask = (method: string, request = {}) => member.call(`Auth/${method}`, request, SLOW_MS)
    const isOn = (await ask('AuthStatus')).number(2) === 1n
    const found = authentication === undefined || authentication === String(isOn) ? [] : ['authentication']
    for (const [name, { read, readwrite }] of Object.entries(JSON.parse(users) as Record<string, Texts>)) {
      const roleName = (await ask('UserGet', { 1: name })).text(2)
      if (roleName === 'root' && !read && !readwrite) continue
      const role = await ask('RoleGet', { 1: roleName })
      const permissions = role.messages(2).map((one) => `${one.number(1)} ${one.text(2)}`)
      if (permissions.join() !== (read ? `0 ${read}` : `2 ${readwrite}`))
        found.push(`${name} has ${permissions.join()}`)
    }
    for (const [name, password] of passwords.split('\n').map((line) => line.split('=')))
      if (isOn && password)
        await ask('Authenticate', { 1: name, 2: password }).catch(() => found.push(`the password of ${name}`))
    return found.map((difference) => `host ${host}: ${difference}`)
  })

const listLeftoversScript = (clusterId: string): string => `
systemctl list-units --all --plain --no-legend 'etcd-deploy-*'
find /etc /var/lib /var/lib/etcd /srv /opt /usr/local -xdev \\( -name '.etcd-deploy-*' -o -name '.upload-*' -o -name '*.etcd-deploy-restore' \\) -prune -print
cd /var/lib/etcd-deploy && ls -d */next */previous */restore */authentication
ls ${SNAPSHOT_DIR}/etcd-${clusterId}-*.db | tail -n +${SNAPSHOTS_KEPT + 2}
true`

/** A host cleans up after an interrupted run within a minute. */
const checkLeftovers = async ({ lab, desired, id }: Cluster): Promise<void> => {
  let found: readonly string[] = []
  await eventually(async () => {
    const lists = desired.members.map(async (host) =>
      (await lab.on(host, listLeftoversScript(id)))
        .split('\n')
        .flatMap((line) => (line ? `host ${host}: ${line}` : [])),
    )
    found = (await Promise.all(lists)).flat()
    return found.length === 0
  }, 90_000)
  assertNone('piled-up', found)
}

const checkDependents = async ({ lab }: Cluster, hosts: readonly number[]): Promise<void> => {
  const line = `[ ! -f /etc/systemd/system/${DEPENDENT} ] || systemctl is-active ${DEPENDENT} | grep -vx active || :`
  const states = await Promise.all(
    hosts.map(async (host) => [host, (await lab.on(host, line)).trim()] as const),
  )
  assertNone(
    'dependents',
    states.flatMap(([host, state]) => (state ? `host ${host}: ${state}` : [])),
  )
}

/** Checks that these hosts still have the same member IDs, and records the current IDs. */
export const checkMemberIds = async (cluster: Cluster, kept: readonly number[]): Promise<void> => {
  const idOn = async (host: number) => {
    const answer = await cluster.withMember(host, (member) => member.call('KV/Range', { 1: 'any' }, SLOW_MS))
    return [host, answer.message(1).number(2)] as const
  }
  const now = new Map(await Promise.all(cluster.desired.members.map(idOn)))
  assertNone(
    'replaced',
    kept.flatMap((host) => (now.get(host) === cluster.memberIds.get(host) ? [] : `host ${host}`)),
  )
  cluster.memberIds = now
}

/** Checks each member's raft voter list. Only its journal shows that list; the client API does not. */
const checkRaftMembers = async ({ lab, service, desired, memberIds }: Cluster): Promise<void> => {
  // Since 3.7 the IDs are hexadecimal.
  const listed = [10, 16].map((base) =>
    [...memberIds.values()]
      .map((id) => id.toString(base))
      .sort()
      .join(' '),
  )
  const line = `journalctl -q -o cat -u ${service} | grep -o 'switched to configuration [^"]*' | tail -n 1`
  const found = desired.members.map(async (host) => {
    const logged = (await lab.on(host, line)).trim()
    const [, voters = ''] = /^switched to configuration voters=\(([\w ]+)\)$/.exec(logged) ?? []
    return listed.includes(voters.split(' ').sort().join(' '))
      ? []
      : `host ${host} has ${logged || 'not told'}, the list ${listed[0]}`
  })
  assertNone('old-members', (await Promise.all(found)).flat())
}

/** Waits until every member serves and the writer has succeeded again. */
export const waitUntilServing = async (cluster: Cluster): Promise<void> => {
  const { written } = cluster.clients
  const { length } = written
  if (!(await eventually(async () => written.length > length && (await cluster.serves()), SLOW_MS)))
    throw new Violation('job-done', 'not every member serves')
}

/** The expectations for a step. */
export interface Expected {
  /** At most one of these hosts may have been down at a time. Empty if a fault took members down. */
  readonly steady: readonly number[]
  /** The hosts whose dependent unit must run. */
  readonly withDependent: readonly number[]
  /** The hosts that must have the same member as before. */
  readonly kept: readonly number[]
  /** The hosts that `stop-after` leaves for a later stage. */
  readonly heldBack: readonly number[]
}

/** Checks a cluster after the last run of a step. Its members must be serving. */
export const checkStep = async (
  cluster: Cluster,
  { steady, withDependent, kept, heldBack }: Expected,
): Promise<void> => {
  const { members } = cluster.desired
  await checkData(cluster)
  await checkMemberIds(cluster, kept)
  await checkRaftMembers(cluster)
  const activity = cluster.clients.takeActivity()
  checkLinearizable(cluster.context.linearizabilityChecker, activity.calls)
  checkQuorum(activity, steady)
  const differences = members.map((host) => differencesOn(cluster, host, heldBack.includes(host)))
  assertNone('job-done', (await Promise.all(differences)).flat())
  assertNone('job-done', (await Promise.all(members.map((host) => userDifferencesOn(cluster, host)))).flat())
  await checkForeignFiles(cluster)
  const { ignored } = cluster.context
  if (!ignored.includes('dependents')) await checkDependents(cluster, withDependent)
  if (!ignored.includes('piled-up')) await checkLeftovers(cluster)
}
