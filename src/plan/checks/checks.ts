/*
 * The checks before a bootstrap and before every change. There is one list, so that `plan` fails whenever
 * `deploy` would. Each check lists the tasks that it blocks: a member is never stopped if it could not start
 * again.
 */
import { shell } from '../../advised-command.js'
import { type Desired, desiredFor } from '../../cluster/desired.js'
import { clocksAgree, describeSkew, MAX_SKEW_MS } from '../../cluster/facts/clock.js'
import type { ExposedFact } from '../../cluster/facts/files.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import { parentOf, hasForeignDirectories } from '../../cluster/paths.js'
import { isNearQuota, NEAR_QUOTA_ADVICE, shortSize } from '../../cluster/sizes.js'
import type { Copies } from './copies.js'
import { databaseQuota } from '../../etcd/flags/flags.js'
import { archOfMachine } from '../../etcd/releases/release.js'
import { casMissingFrom } from '../../pki/trust.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { separateCaDir } from '../other-etcds/neighbours.js'
import { aboutMembers, type Finding } from '../plan.js'
import { hasNoSpaceAlarm } from '../state/database.js'
import { hostOf } from '../state/hosts.js'
import { alarmFindings } from './alarms.js'
import { authenticationFindings } from './authentication.js'
import { deletedDataCheck } from './database.js'
import { settingsCheck } from './environment.js'
import { logDirectoryCheck } from './log-directories.js'
import { REQUIREMENT_CHECKS } from './needs.js'
import {
  type HostCheck,
  type WorkOnHost,
  noexecCheck,
  mountCheck,
  snapshotMountCheck,
  spaceCheck,
} from './space.js'

/**
 * Checks that the unit's `User=` and `Group=` exist (systemd.exec(5)), and that no other user has the same
 * UID. A login shell is not needed.
 */
export const accountCheck: HostCheck = {
  name: 'service user and group',
  blocks: ['bootstrap', 'restart', 'start', 'renew', 'fix-files'],
  find: ({ desired: { layout }, host, tasks }) => {
    const { serviceUser: user, dataDir } = layout
    if (user === 'root') return []
    // A bootstrap creates the user.
    if (!host.userExists) return when(!tasks.has('bootstrap'), missingUserFinding(user, dataDir))
    if (host.account === undefined || !policyOf(layout).createsAccount) return []
    const { uid, nameOfUid, groupExists } = host.account
    return [
      ...when(!groupExists, {
        kind: 'group-missing',
        problem: `there is a user ${user}, but no group ${user}, which the unit also needs: systemd would not start it`,
        next: `run ${shell`groupadd --system ${user}`} there, or choose another service-user`,
      }),
      ...when(nameOfUid !== '' && nameOfUid !== user, {
        kind: 'uid-shared',
        problem: `the users ${user} and ${nameOfUid} have the same UID (${uid}), so each can read and change the other's files`,
        next: tasks.has('bootstrap')
          ? 'choose another service-user'
          : uid === '0'
            ? `during maintenance, one host at a time, give ${user} another UID (usermod --uid) and chown the member's data, log and key to it`
            : `give ${nameOfUid} another UID (usermod --uid); do not change the UID of ${user}, which owns the data`,
      }),
    ]
  },
}

const missingUserFinding = (user: string, dataDir: string): HostFinding => ({
  kind: 'user-missing',
  problem: `there is no user ${user} any more, so its member cannot start`,
  next: `create it again with the UID that owns ${dataDir} (${shell`stat -c %u ${dataDir}`}): ${shell`useradd --system --user-group --uid ID ${user}`}`,
})

/** Reports databases near the requested quota, which would fail a rolling restart's health check. */
export const quotaFindings = (desired: Desired, cluster: ClusterObserved | undefined): readonly Finding[] =>
  (cluster?.statuses ?? []).flatMap(({ member, dbSize = 0 }) => {
    const quota = databaseQuota(desired, member)
    return when(isNearQuota(dbSize, quota), {
      kind: 'near-quota',
      about: aboutMembers(member),
      problem: `its database holds ${shortSize(dbSize)}, 80 % or more of the quota of ${shortSize(quota)}`,
      ...NEAR_QUOTA_ADVICE,
    })
  })

const CLOCK_ADVICE = 'synchronise both clocks (NTP)'

/**
 * Compares the host's clock with the runner's, which dates certificates, and with those of the other hosts,
 * which verify them. The error of the measurement is allowed for.
 */
export const clockCheck: HostCheck = {
  name: 'clock',
  blocks: ['bootstrap', 'restart', 'install', 'renew'],
  find: ({ host, observed: { hosts } }) => {
    if (!clockDiffersFromRunner(host)) return hostSkewFindings(host, hosts)
    const isRunnerWrong =
      hosts.length > 1 &&
      hosts.every(clockDiffersFromRunner) &&
      hosts.every((other) => clocksAgree(host, other))
    const problem = `its clock is ${describeSkew(host.clockSkewMs)} this machine's`
    return [
      isRunnerWrong
        ? {
            kind: 'runner-clock-skew',
            problem: `${problem}, and so are those of all hosts: that of this machine may be wrong`,
            next: 'synchronise the clock of this machine (NTP)',
          }
        : { kind: 'clock-skew', problem, next: CLOCK_ADVICE },
    ]
  },
}

const clockDiffersFromRunner = ({ clockSkewMs, clockErrorMs }: HostObserved): boolean =>
  Math.abs(clockSkewMs) - clockErrorMs > MAX_SKEW_MS

/**
 * The host is not compared with hosts whose clocks differ from the runner's, because those have their own
 * finding.
 */
const hostSkewFindings = (host: HostObserved, hosts: readonly HostObserved[]): readonly HostFinding[] => {
  const behind = hosts.find(
    (other) =>
      !clockDiffersFromRunner(other) && !clocksAgree(host, other) && host.clockSkewMs > other.clockSkewMs,
  )
  if (behind === undefined) return []
  return [
    {
      kind: 'clock-skew-between-hosts',
      problem: `its clock is ${describeSkew(host.clockSkewMs - behind.clockSkewMs)} that of ${behind.member}`,
      next: CLOCK_ADVICE,
    },
  ]
}

export const systemdCheck: HostCheck = {
  name: 'init',
  blocks: ['bootstrap', 'restart', 'start', 'fix-files'],
  find: ({ host }) =>
    when(host.init !== 'systemd', {
      kind: 'no-systemd',
      problem: `its init is ${host.init || 'unknown'}, not systemd`,
      next: 'use a host that runs systemd',
    }),
}

export const architectureCheck: HostCheck = {
  name: 'machine',
  blocks: ['bootstrap', 'install'],
  find: ({ host }) =>
    when(!isSupportedArchitecture(host.machine), {
      kind: 'unsupported-architecture',
      problem: `its architecture is ${host.machine || 'unknown'}, which etcd has no release for`,
      next: 'use an amd64, arm64, ppc64le or s390x host',
    }),
}

/** systemd neither starts nor enables a masked unit. */
export const maskedUnitCheck: HostCheck = {
  name: 'masked unit',
  blocks: ['bootstrap', 'restart', 'start', 'fix-files'],
  find: ({ desired: { layout }, host: { service }, tasks }) =>
    when(service.loadState === 'masked', {
      kind: 'unit-masked',
      problem: `${layout.serviceName}.service is masked`,
      next: `run ${shell`systemctl unmask ${layout.serviceName}`} there${tasks.has('bootstrap') ? ', or choose another service-name' : ''}`,
    }),
}

const isSupportedArchitecture = (name: string): boolean => {
  try {
    archOfMachine(name)
    return true
  } catch {
    return false
  }
}

/**
 * Checks that only root can write to the directories in which root works, and to their parents. Another user
 * could redirect root's changes with a symbolic link. etcd owns its data directories, but not their parents.
 */
export const privatePathsCheck: HostCheck = {
  name: 'only root can write to parent directories',
  blocks: ['bootstrap', 'restart', 'install', 'renew', 'fix-files', 'backup'],
  find: ({ desired, host: { exposedParents = [] }, tasks, snapshotDbSize }) => {
    // Root follows no link in the data directories of an adopted member (sh/lib/user-owned-paths.sh).
    const skipsDataDirectories = hasForeignDirectories(desired.layout)
    const exposedPaths = exposedParents
      .filter(({ of }) => !(skipsDataDirectories && (of === 'data' || of === 'wal')))
      .filter(({ of }) =>
        tasks.has('backup') ? BACKUP_DIRECTORIES.has(of) : of !== 'snapshot' || snapshotDbSize !== undefined,
      )
    // One directory may be a parent of several.
    return [...new Map(exposedPaths.map((fact) => [fact.path, fact])).values()].map((fact) =>
      unsafeDirectoryFinding(desired, fact),
    )
  },
}

/** The directories that a backup uses: it runs etcd's tools, and writes below `snapshot-dir`. */
const BACKUP_DIRECTORIES: ReadonlySet<ExposedFact['of']> = new Set(['bin', 'snapshot'] as const)

const unsafeDirectoryFinding = (desired: Desired, fact: ExposedFact): HostFinding => {
  const { of, path, how } = fact
  const [input, configured] = DIRECTORY_NAMES[of](desired)
  const subject =
    configured === path
      ? `${input} ${path}`
      : `${path}, on the path to ${input}${configured && ` ${configured}`},`
  return {
    kind: 'unsafe-directory',
    problem: `${subject} is ${how}: users other than root can write there, and could redirect root's changes with a symbolic link`,
    next: unsafeDirectoryAdvice(fact, input),
  }
}

/** Following this advice never keeps a running member from reading its certificates. */
const unsafeDirectoryAdvice = ({ path, how, isEtcds }: ExposedFact, input: string): string => {
  if (isEtcds) return `leave that directory to etcd, and put ${input} outside of it`
  if (hasStickyBit(how))
    return `leave that directory as it is, and put ${input} in one that only root can write to`
  // chmod comes first, so that the former owner never loses access.
  return `make it writable only by root: ${shell`chmod a+x,go-w ${path} && chown root ${path}`}`
}

/** Checks whether a mode such as `drwxrwxrwt` marks a directory that all users share. */
const hasStickyBit = (how: string): boolean => /^d\S{8}[tT]/.test(how)

/** The name of each directory in messages, and its path if an input sets one. */
const DIRECTORY_NAMES: Readonly<Record<ExposedFact['of'], (desired: Desired) => readonly [string, string]>> =
  {
    bin: ({ layout }) => ['bin-dir', layout.binDir],
    ca: ({ layout }) => ['ca-dir', layout.caDir],
    data: ({ layout }) => ['data-dir', layout.dataDir],
    wal: ({ layout }) => ['wal-dir', layout.walDir],
    unit: () => ['the directory of systemd units', ''],
    state: () => ["the action's state directory", ''],
    snapshot: ({ snapshot }) => ['snapshot-dir', snapshot.dir],
  }

/**
 * Checks that the CAs in the CA file stay the same if Kubernetes reads it too, as it does with kubeasz in the
 * default `ca-dir`. Even an added CA breaks Kubernetes, whose controller manager accepts only one there.
 */
const sharedCaFileCheck: HostCheck = {
  name: 'CA file of Kubernetes',
  blocks: ['restart'], // foreign-files.ts covers new members, together with their other files.
  find: ({ desired: { layout, certificates }, host: { files, kubernetesCertificates = [] } }) => {
    const kubernetesFile = kubernetesCertificates.find((path) => parentOf(path) === layout.caDir)
    if (kubernetesFile === undefined || !policyOf(layout).setsCa || !files.ca || certificates.caPem === '')
      return []
    const [present, wanted] = [files.ca.text, certificates.caPem]
    return when(casMissingFrom(present, wanted).length + casMissingFrom(wanted, present).length > 0, {
      kind: 'ca-file-shared',
      problem: `${files.ca.path} would get other CAs from ca-cert, but it is next to ${kubernetesFile}: Kubernetes reads it too, and would fail`,
      next: `set ca-dir to a directory that only etcd uses, such as ${separateCaDir(layout.serviceName)}; for a running cluster, deploy that before you change ca-cert`,
    })
  },
}

/** All checks of a host, for every operation. */
export const CHECKS: readonly HostCheck[] = [
  systemdCheck,
  architectureCheck,
  ...REQUIREMENT_CHECKS,
  maskedUnitCheck,
  clockCheck,
  noexecCheck,
  mountCheck,
  snapshotMountCheck,
  accountCheck,
  privatePathsCheck,
  sharedCaFileCheck,
  deletedDataCheck,
  spaceCheck,
  settingsCheck,
  logDirectoryCheck,
]

export const checkHost = (planned: WorkOnHost): readonly HostFinding[] =>
  CHECKS.filter(({ blocks }) => blocks.some((task) => planned.tasks.has(task))).flatMap(({ find }) =>
    find(planned),
  )

/** Reports what keeps a member's host from moving or rewriting its data. */
export const dataChangeFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  copies: Copies,
): readonly Finding[] =>
  withSubject(
    aboutMembers(member.name),
    checkHost({
      desired: desiredFor(desired, member),
      observed,
      host: hostOf(observed, member),
      tasks: new Set(['move-or-rewrite-data']),
      copies,
    }),
  )

export const restartFindings = (desired: Desired, observed: Observed): readonly Finding[] => [
  ...authenticationFindings(observed),
  ...alarmFindings(observed.cluster),
  // Under the NOSPACE alarm, only the alarm's own advice can be followed.
  ...(hasNoSpaceAlarm(observed) ? [] : quotaFindings(desired, observed.cluster)),
]

/** Returns the problems that do not block the planned work, but would block a later restart of the member. */
export const restartNotes = (planned: WorkOnHost): readonly string[] => {
  const blocking = checkHost(planned).map(({ problem }) => problem)
  return checkHost({ ...planned, tasks: new Set(['restart']) })
    .map(({ problem }) => problem)
    .filter((problem) => !blocking.includes(problem))
}
