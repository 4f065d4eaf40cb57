import { authenticationAdvice, authenticationRefusal } from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import { alarmAdvice, describeAlarm } from '../cluster/health.js'
import type { HostObserved, ExposedFact } from '../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import { isNearQuota } from '../cluster/sizes.js'
import { quotaOf } from '../etcd/flags.js'
import { archOfMachine } from '../etcd/release.js'
import { formatDuration } from '../time/format.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding } from './plan.js'
import { type Check, type HostFinding, type WorkOnHost, executable, mounted, space } from './space.js'

/**
 * The unit's `User=` and `Group=` have to be there before systemd starts anything (systemd.exec(5)), and files have to be the user's
 * own. A login shell is not needed.
 */
export const account: Check = {
  name: 'service user and group',
  stops: ['found', 'restart', 'start', 'renew', 'correct'],
  find: ({ desired: { layout }, host, works }) => {
    const { serviceUser: user, dataDir } = layout
    if (user === 'root') return []
    // A bootstrap makes it.
    if (!host.userExists) return works.has('found') ? [] : [gone(user, dataDir)]
    if (host.account === undefined) return []
    const { uid, nameOfUid, groupExists } = host.account
    return [
      ...(groupExists
        ? []
        : [
            {
              kind: 'group-missing',
              problem: `there is a user ${user}, but no group ${user}, which the unit also needs: systemd would not start it`,
              next: `run groupadd --system ${user} there, or choose another service-user`,
            },
          ]),
      ...(nameOfUid === '' || nameOfUid === user
        ? []
        : [
            {
              kind: 'uid-shared',
              problem: `the users ${user} and ${nameOfUid} have the same UID (${uid}), so each can read and change the other's files`,
              next: works.has('found')
                ? 'choose another service-user'
                : uid === '0'
                  ? `during maintenance, one host at a time, give ${user} another UID (usermod --uid) and chown the member's data, log and key to it`
                  : `give ${nameOfUid} another UID (usermod --uid); do not change the UID of ${user}, which owns the data`,
            },
          ]),
    ]
  },
}

const gone = (user: string, dataDir: string): HostFinding => ({
  kind: 'user-missing',
  problem: `there is no user ${user} any more, so its member cannot start`,
  next: `create it again with the UID that owns ${dataDir} (stat -c %u ${dataDir}): useradd --system --user-group --uid ID ${user}`,
})

/**
 * Alarms that are raised, each with the member that raised it. No member is restarted under one: with NOSPACE the cluster takes no
 * writes, so that nothing can be proven of a restarted member, and with CORRUPT nobody knows whose data is right.
 */
export const alarmFindings = (cluster: ClusterObserved | undefined): readonly Finding[] =>
  (cluster?.alarms ?? []).map((entry) => ({
    kind: 'alarm',
    about: entry.memberId === '' ? ABOUT_CLUSTER : aboutMembers(nameIn(cluster, entry.memberId)),
    problem: `has raised ${describeAlarm(entry)}`,
    next: alarmAdvice(entry.alarm),
  }))

const nameIn = (cluster: ClusterObserved | undefined, memberId: string): string =>
  cluster?.members.find(({ id }) => id === memberId)?.name || memberId

/** Members whose database is near the quota that is asked for, which the first gate of a roll would stop at. */
export const quotaFindings = (
  desired: Pick<Desired, 'etcd'>,
  cluster: ClusterObserved | undefined,
): readonly Finding[] => {
  const quota = quotaOf(desired) ?? 0
  return (cluster?.statuses ?? [])
    .filter(({ dbSize = 0 }) => isNearQuota(dbSize, quota))
    .map(({ member, dbSize }) => ({
      kind: 'near-quota',
      about: aboutMembers(member),
      problem: `its database holds ${dbSize} bytes, 80 % or more of the quota of ${quota} bytes`,
      next: 'compact and defragment it, or raise --quota-backend-bytes in etcd-args',
    }))
}

/**
 * Where etcd's authentication is switched on, a roll has to compare hashes, hand leadership over and take snapshots, which etcd lets
 * nobody do but who has the role root (server/etcdserver/api/v3rpc/maintenance.go authMaintenanceServer). What restarts nothing goes on
 * without. `to`: what the role is needed for.
 */
export const authenticationFindings = (
  { refused = [], silent = [] }: Pick<Observed, 'refused' | 'silent'>,
  to = 'restart members one at a time',
): readonly Finding[] => {
  const known = refused.flatMap(({ members }) => members)
  const mute = silent.flatMap(({ member, reason }) =>
    known.includes(member) ? [] : [{ members: [member], user: '', reason }],
  )
  return [...refused, ...mute].flatMap(({ members, user, reason }): readonly Finding[] => {
    const refusal = authenticationRefusal(reason)
    if (refusal === undefined) return []
    const name = user === '' ? '' : ` with the name (CN) ${user}`
    return [
      {
        kind: 'authentication',
        about: aboutMembers(...members),
        problem: `etcd's authentication is switched on and rejects the certificate${name}: ${refusal.said}; it needs the role root to ${to}`,
        next: authenticationAdvice(refusal, user),
      },
    ]
  })
}

/** Beyond this, certificates that were just made and the leases of clients are judged differently on each host. */
const MAX_SKEW_MS = 5000

const NEXT = 'synchronise both clocks (NTP)'

/**
 * The host's clock against the runner's, by which certificates are made, and against those of the other hosts, by which they are
 * judged. What the way there and back took says nothing of a clock, so that much is forgiven.
 */
export const clock: Check = {
  name: 'clock',
  stops: ['found', 'restart', 'install', 'renew'],
  find: ({ host, observed: { hosts } }) => {
    if (!isOff(host)) return betweenHosts(host, hosts)
    const all = hosts.length > 1 && hosts.every(isOff) && hosts.every((other) => agree(host, other))
    const problem = `its clock is ${apart(host.clockSkewMs)} the runner's`
    return [
      all
        ? {
            kind: 'runner-clock-skew',
            problem: `${problem}, and so are those of all hosts: the runner's own may be wrong`,
            next: "synchronise the runner's clock (NTP)",
          }
        : { kind: 'clock-skew', problem, next: NEXT },
    ]
  },
}

const isOff = ({ clockSkewMs, clockErrorMs }: HostObserved): boolean =>
  Math.abs(clockSkewMs) - clockErrorMs > MAX_SKEW_MS

const agree = (a: HostObserved, b: HostObserved): boolean =>
  Math.abs(a.clockSkewMs - b.clockSkewMs) - a.clockErrorMs - b.clockErrorMs <= MAX_SKEW_MS

/** Said once for a pair, of the one that is ahead; a host that is off from the runner has its own sentence. */
const betweenHosts = (host: HostObserved, hosts: readonly HostObserved[]): readonly HostFinding[] => {
  const behind = hosts.find(
    (other) => !isOff(other) && !agree(host, other) && host.clockSkewMs > other.clockSkewMs,
  )
  return behind === undefined
    ? []
    : [
        {
          kind: 'clock-skew-between-hosts',
          problem: `its clock is ${apart(host.clockSkewMs - behind.clockSkewMs)} that of ${behind.member}`,
          next: NEXT,
        },
      ]
}

const apart = (ms: number): string => `${formatDuration(Math.abs(ms))} ${ms > 0 ? 'ahead of' : 'behind'}`

const one = (kind: string, problem: string, next: string): readonly HostFinding[] => [{ kind, problem, next }]

/** All that we do with a service is said to systemd. */
export const init: Check = {
  name: 'init',
  stops: ['found', 'restart', 'start', 'correct'],
  find: ({ host }) =>
    host.init === 'systemd'
      ? []
      : one(
          'no-systemd',
          `its init is ${host.init || 'unknown'}, not systemd`,
          'use a host that runs systemd',
        ),
}

/** Only where a release has to be chosen: what runs already proves that there is one. */
export const machine: Check = {
  name: 'machine',
  stops: ['found', 'install'],
  find: ({ host }) =>
    hasRelease(host.machine)
      ? []
      : one(
          'unsupported-architecture',
          `its architecture is ${host.machine || 'unknown'}, which etcd has no release for`,
          'use an amd64, arm64, ppc64le or s390x host',
        ),
}

/** systemd starts no masked unit, and enables none. */
export const masked: Check = {
  name: 'masked unit',
  stops: ['found', 'restart', 'start', 'correct'],
  find: ({ desired: { layout }, host: { service }, works }) =>
    service.loadState === 'masked'
      ? one(
          'unit-masked',
          `${layout.serviceName}.service is masked`,
          `run systemctl unmask ${layout.serviceName} there${works.has('found') ? ', or choose another service-name' : ''}`,
        )
      : [],
}

const hasRelease = (name: string): boolean => {
  try {
    archOfMachine(name)
    return true
  } catch {
    return false
  }
}

/**
 * Root works on paths: where somebody else may write in a directory on the way, he can put a link in the place of what root is about
 * to change, and have it change something else. etcd's own directories are etcd's, but the ways to them are not.
 */
export const ways: Check = {
  name: 'only root can write to parent directories',
  stops: ['found', 'restart', 'install', 'renew', 'correct', 'backup'],
  find: ({ desired, host: { exposed = [] }, works, snapshotOf }) => {
    const met = exposed.filter(({ of }) =>
      works.has('backup') ? BACKUP.has(of) : of !== 'snapshot' || snapshotOf !== undefined,
    )
    // One directory may be on the way to several.
    return [...new Map(met.map((fact) => [fact.path, fact])).values()].map((fact) => finding(desired, fact))
  },
}

/** What a backup works on: it runs etcd's tools, and writes below `snapshot-dir`. */
const BACKUP: ReadonlySet<ExposedFact['of']> = new Set(['bin', 'snapshot'] as const)

const finding = (desired: Desired, fact: ExposedFact): HostFinding => {
  const { of, path, how } = fact
  const [input, asked] = PLACES[of](desired)
  const ours =
    asked === path ? `${input} ${path}` : `${path}, on the path to ${input}${asked && ` ${asked}`},`
  return {
    kind: 'unsafe-directory',
    problem: `${ours} is ${how}: users other than root can write there, and could redirect root's changes with a symbolic link`,
    next: advice(fact, input),
  }
}

/** A running member is never shut out by it: it reads its certificates at each handshake, and its data belong to it. */
const advice = ({ path, how, isEtcds }: ExposedFact, input: string): string => {
  if (isEtcds) return `leave that directory to etcd, and put ${input} outside of it`
  if (isForAll(how))
    return `leave that directory as it is, and put ${input} in one that only root can write to`
  // In this order everybody who has to pass can do so all the time.
  return `make it writable only by root: chmod a+x,go-w ${path} && chown root ${path}`
}

/** By its sticky bit: nobody may remove there what is another's, but everybody may be the first to put something there. */
const isForAll = (how: string): boolean => /^d\S{8}[tT]/.test(how)

const PLACES: Readonly<Record<ExposedFact['of'], (desired: Desired) => readonly [string, string]>> = {
  bin: ({ layout }) => ['bin-dir', layout.binDir],
  ca: ({ layout }) => ['ca-dir', layout.caDir],
  data: ({ layout }) => ['data-dir', layout.dataDir],
  wal: ({ layout }) => ['wal-dir', layout.walDir],
  unit: () => ['the directory of systemd units', ''],
  state: () => ["the action's state directory", ''],
  snapshot: ({ snapshot }) => ['snapshot-dir', snapshot.dir],
}

/** Everything that a host is asked before anything is done there, whatever the operation: one list, so that none of them forgets one. */
export const CHECKS: readonly Check[] = [
  init,
  machine,
  masked,
  clock,
  executable,
  mounted,
  account,
  ways,
  space,
]

/** What stops the works on a host. */
export const findingsFor = (of: WorkOnHost): readonly HostFinding[] =>
  CHECKS.filter(({ stops }) => stops.some((work) => of.works.has(work))).flatMap(({ find }) => find(of))

/** What stops every restart, whichever member it is of. */
export const restartFindings = (desired: Desired, observed: Observed): readonly Finding[] => [
  ...authenticationFindings(observed),
  ...alarmFindings(observed.cluster),
  ...quotaFindings(desired, observed.cluster),
]

/**
 * What would stop a restart of a member that is not restarted now: it may be a restart by somebody else, or the host's own, that finds
 * it out. One clause each.
 */
export const restartNotes = (of: WorkOnHost): readonly string[] => {
  const stopping = findingsFor(of).map(({ problem }) => problem)
  return findingsFor({ ...of, works: new Set(['restart']) })
    .map(({ problem }) => problem)
    .filter((problem) => !stopping.includes(problem))
}
