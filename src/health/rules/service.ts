/** The rules on a member's systemd service. */
import { shell } from '../../advised-command.js'
import { FIX_NEXT_START, whyNextStartIsUnsafe } from '../../cluster/next-start.js'
import type { ExitReason } from '../../etcd/exit-reason.js'
import { type NextStep, advisedRun, nextStepOf } from '../../failure.js'
import { count } from '../../text.js'
import { type HealthFinding, memberCause } from '../finding.js'
import {
  hostReading,
  RECENT_RESTART_MINUTES,
  type ServiceReading,
  type BootReading,
} from '../host-readings.js'
import { describeNonPersistentPaths } from '../non-persistent.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { unavailable } from '../reading.js'
import { type CheckedMember, memberRule, type RuleInput } from '../rule.js'
import { describeServiceDown, exitClause, hasCrashed, isEnabledAtBoot } from '../service-state.js'

export const SERVICE_RUNNING = memberRule({
  kind: 'stopped',
  title: 'No member is down because its service has stopped',
  subject: 'service states',
  reading: (member) => hostReading(member, 'service'),
  evaluate: (members, input) => [
    ...members
      .filter(
        ({ health, reading }) =>
          health.down &&
          (reading.activeState === 'inactive' || hasCrashed(reading) || isStuckStarting(reading, input)),
      )
      .map(
        ({ name, reading: service }) =>
          ({
            severity: 'error',
            members: [name],
            cause: stoppedCause(name, service),
            ...(nextStepOf(input.unfinishedRestore ?? {}) ?? stoppedAdvice(name, service, input)),
            ...unmountedDiskCause(name, service),
            rootCauseOf: OUTAGE_SYMPTOMS,
          }) as const,
      ),
    // A restore or a rebuild runs a temporary etcd outside the unit.
    ...(input.lockHolder || input.unfinishedRestore ? [] : members).flatMap(({ name, health, reading }) =>
      health.down ? [] : outsideProcessWarnings(name, reading),
    ),
  ],
})

/** Warns of an etcd that runs outside its unit. If the unit is active, it may have started that process. */
const outsideProcessWarnings = (
  member: string,
  { name, activeState, outsidePid }: ServiceReading,
): readonly Omit<HealthFinding, 'kind'>[] =>
  outsidePid === undefined || activeState === 'active'
    ? []
    : [
        {
          severity: 'warning',
          members: [member],
          cause: `the etcd that answers on ${member} is not run by ${name}.service, which cannot start beside it`,
          evidence: `process ${outsidePid} has the member's database open`,
          next: `${shell`systemctl status ${outsidePid}`} on ${member} shows what started it; while the other members are healthy, stop that process and run ${shell`systemctl restart ${name}`} there`,
          nextRun: null,
          rootCauseOf: { kinds: ['restarts'] },
        },
      ]

/** Without a quorum, every member waits during its start, so a member is stuck only if others are healthy. */
const isStuckStarting = ({ activeState }: ServiceReading, { members }: RuleInput): boolean =>
  activeState === 'activating' && members.some(({ health }) => health.healthy)

/**
 * Like `hasCrashed`, but one automatic restart is enough, because a manual start resets that counter. Use it
 * only to word a finding: `hasCrashed` requires two restarts so that it reports no member during a cold start
 * of the cluster, in which all members wait for a quorum.
 */
const isDownAfterCrash = (service: ServiceReading): boolean =>
  hasCrashed(service) || (service.activeState === 'activating' && service.restarts > 0)

const stoppedCause = (member: string, service: ServiceReading): string => {
  const unit = `${service.name}.service on ${member}`
  if (service.startRefused === 'assert') return `an assertion of ${unit} has failed`
  if (service.activeState === 'activating' && !isDownAfterCrash(service))
    return `${unit} has not finished starting`
  const why = describeServiceDown(member, service.name, service, service.lastExit) || `${unit} has exited`
  if (service.startRefused) return `${why}, because a condition of the unit is not met`
  if (!isDownAfterCrash(service)) return why
  const restarts = count(service.restarts, 'automatic restart')
  if (service.activeState !== 'failed')
    return `${why}, and systemd is restarting it${service.restarts > 0 ? ` (${restarts} so far)` : ''}`
  // systemd keeps the result of the last crash when it reaches the start limit.
  if (service.restarts > 0) return `${why}, and systemd has given up after ${restarts}`
  return service.result.startsWith('start-limit') ? `${why}, and has reached systemd's start limit` : why
}

/** Without its disk, etcd finds an empty directory, so neither its log nor another start helps. */
const unmountedDiskCause = (member: string, { name, unmounted: [point] = [] }: ServiceReading) =>
  point === undefined
    ? undefined
    : ({
        symptom: 'disk-not-mounted',
        evidence: `${point} is listed in /etc/fstab, but is not mounted`,
        next: `run ${shell`mount ${point}`} on ${member}, because the member's data may be on that disk, and then ${restartCommands(name)} there; if the disk is gone, correct /etc/fstab`,
        nextRun: null,
      } as const)

const restartCommands = (name: string): string =>
  `${shell`systemctl reset-failed ${name}`} and ${shell`systemctl restart ${name}`}`

const logOf = ({ name, onlyLogFile }: ServiceReading): string => onlyLogFile ?? shell`journalctl -u ${name}`

const stoppedAdvice = (member: string, service: ServiceReading, { state }: RuleInput): NextStep => {
  const { name, loadState } = service
  // If the host is not a member, a manually started etcd would exit again.
  const isUnlisted = state.members.length > 0 && !state.members.some((row) => row.name === member)
  if (loadState === 'not-found' || isUnlisted)
    return { next: 'the plan operation shows what a deploy would do', nextRun: advisedRun('plan') }
  if (loadState === 'masked')
    return {
      next: `run ${shell`systemctl unmask ${name}`} and ${shell`systemctl start ${name}`} on ${member}`,
    }
  if (service.startRefused)
    return { next: `${shell`systemctl status ${name}`} on ${member} shows what the unit requires to start` }
  if (service.activeState === 'activating' && !isDownAfterCrash(service))
    return {
      next: `${logOf(service)} on ${member} shows what etcd waits for, such as a locked database file or a peer connection; the plan operation shows what a deploy would repair`,
      nextRun: advisedRun('plan'),
    }
  if (!isDownAfterCrash(service)) return { next: `run ${shell`systemctl start ${name}`} on ${member}` }
  const fix = `fix the cause that ${logOf(service)} shows on ${member}`
  if (service.deletedDropIn)
    return {
      next: `run the deploy operation, which restores the deleted drop-in ${service.deletedDropIn.path}; if it was deleted on purpose, ${fix}`,
      nextRun: advisedRun('deploy'),
    }
  return {
    next: `${fix}, and run ${restartCommands(name)} there; if its data is lost, the plan operation shows how to recover`,
    nextRun: advisedRun('plan'),
  }
}

/** Matches the words of the Go runtime, and ours for the OOM killer. */
const memoryAdvice = (exit: ExitReason): string =>
  /cannot allocate memory|out of memory|memory had run out/.test(exitClause(exit))
    ? '; give etcd more memory, or limit the reads of large ranges, which it logs as "took too long"'
    : ''

export const NO_RECENT_RESTARTS = memberRule({
  kind: 'restarts',
  title: 'No member has crashed recently',
  subject: 'automatic restarts',
  reading: (member) => hostReading(member, 'restarts'),
  evaluate: (members) =>
    members
      .filter(({ reading }) => reading.recent > 0)
      .map(({ name, health, reading: { service, recent } }) => {
        const { lastExit } = service
        const journals = `${logOf(service)}${lastExit.ended.includes('SIGKILL') ? ` (and ${shell`journalctl -k`} for the OOM killer)` : ''}`
        return {
          severity: 'warning',
          members: [name],
          cause: `systemd has restarted etcd on ${name} ${count(recent, 'time')} in the last ${RECENT_RESTART_MINUTES} minutes`,
          ...(lastExit.ended !== '' && { evidence: `the last process ${exitClause(lastExit)}` }),
          next: `check ${journals} on ${name}${memoryAdvice(lastExit)}; this warning ends after ${RECENT_RESTART_MINUTES} minutes without a crash, or after the restart operation`,
          nextRun: advisedRun('restart'),
          // The check may observe a crash loop between a start and the next crash.
          ...(health.down &&
            !hasCrashed(service) &&
            health.memberId === '' && {
              rootCauseOf: OUTAGE_SYMPTOMS,
              next: `check ${journals} on ${name}; if its data is lost, the plan operation shows how to recover`,
              nextRun: advisedRun('plan'),
            }),
        }
      }),
})

export const STARTS_AT_BOOT = memberRule({
  kind: 'boot',
  title: 'Every unit is enabled, and has the files and disks that it needs to start',
  subject: 'start at boot',
  reading: (member) => {
    const boot = hostReading(member, 'boot')
    if (!boot?.ok) return boot
    // A part that could not be read keeps the rule from passing, but must not hide another obstacle.
    const { nonPersistent, nextRelease } = boot.value
    const others = [...bootObstacles(member.name, boot.value), ...otherStartWarnings(member, boot.value)]
    if (others.length > 0) return boot
    if (!nonPersistent.ok) return nonPersistent
    return nextRelease === '' ? unavailable('the unit starts another binary, whose version is unknown') : boot
  },
  evaluate: (members) => [
    ...members.flatMap((member) => otherStartWarnings(member, member.reading)),
    ...members.flatMap(({ name, health, reading }) => {
      const { service, unreadable } = reading
      // The rule `stopped` already reports a missing or masked unit that is not running.
      if (['not-found', 'masked'].includes(service.loadState) && service.mainPid === 0) return []
      const obstacles = bootObstacles(name, reading)
      if (obstacles.length === 0) return []
      return {
        severity: 'warning' as const,
        members: [name],
        cause: `${service.name}.service on ${name} would not start at boot`,
        evidence: obstacles.map(([evidence]) => evidence).join(', and '),
        next: obstacles.map(([, next]) => next).join('; '),
        // Running again could restart a member that would not come back.
        nextRun: null,
        // etcd reads its certificate and key at each handshake (client/pkg/transport/listener.go).
        ...(health.down &&
          unreadable.length > 0 && {
            cause: `etcd on ${name} has lost access to its files`,
            rootCauseOf: { kinds: ['tls', 'peer-link'] as const },
          }),
      }
    }),
  ],
})

const otherStartWarnings = (
  { name, health }: CheckedMember,
  { nextRelease = '', service }: BootReading,
): readonly Omit<HealthFinding, 'kind'>[] => {
  const why = whyNextStartIsUnsafe({ running: health.version, next: nextRelease })
  if (why === undefined) return health.down ? [] : deletedDropInWarnings(name, service)
  return [
    {
      severity: 'warning',
      members: [name],
      ...memberCause(name, why),
      next: `do not restart it or reboot its host; ${FIX_NEXT_START}`,
      nextRun: { set: { operation: 'plan', version: health.version } },
    },
  ]
}

const deletedDropInWarnings = (
  member: string,
  { deletedDropIn }: ServiceReading,
): readonly Omit<HealthFinding, 'kind'>[] =>
  deletedDropIn?.isInUse
    ? [
        {
          severity: 'warning',
          members: [member],
          ...memberCause(
            member,
            'would lose the flags and systemd settings of its drop-in at its next start',
          ),
          evidence: `${deletedDropIn.path} was deleted`,
          next: 'before any restart or reboot, run the deploy operation with your etcd-args and systemd-settings, which restores that file',
          nextRun: null,
        },
      ]
    : []

type BootObstacle = readonly [evidence: string, next: string]

const bootObstacles = (
  name: string,
  { service, missing, unwritable, unreadable, shadowed, nonPersistent }: BootReading,
): readonly BootObstacle[] => [
  ...unitObstacles(name, service),
  ...fileObstacles(name, missing),
  ...ownerObstacles(name, unwritable),
  ...unreadable.map(({ path, uid }): BootObstacle => [
    `another user owns ${path}, so etcd cannot read it`,
    `run ${shell`chown ${uid} ${path}`} on ${name}`,
  ]),
  ...shadowed.map((variable): BootObstacle => [
    `it sets both ${variable} and its flag, which etcd refuses`,
    `remove one of them from the files that ${shell`systemctl cat ${service.name}`} shows on ${name}, and run ${shell`systemctl daemon-reload`} there`,
  ]),
  ...describeNonPersistentPaths(nonPersistent.ok ? nonPersistent.value : []).map(
    ({ problem, next }): BootObstacle => [`it ${problem}`, `do not reboot ${name} before you ${next}`],
  ),
]

const unitObstacles = (member: string, service: ServiceReading): readonly BootObstacle[] => {
  const { name, loadState, unitFileState, pulledInBy } = service
  // A reboot removes a runtime mask.
  if (unitFileState === 'masked-runtime') return []
  if (loadState === 'masked')
    return [
      [
        'it is masked',
        `run ${shell`systemctl unmask ${name}`} and ${shell`systemctl enable ${name}`} on ${member}`,
      ],
    ]
  if (loadState === 'not-found') return fileObstacles(member, ['its unit file'])
  if (loadState !== 'loaded')
    return [
      ['its unit is invalid', `fix the error that ${shell`systemctl status ${name}`} shows on ${member}`],
    ]
  if (unitFileState === 'transient')
    return [['it is a transient unit', `install and enable a unit file on ${member}`]]
  // If a unit is enabled only at runtime, the links that pull it in are in /run, which a reboot clears.
  if (isEnabledAtBoot(service) || (pulledInBy.length > 0 && unitFileState !== 'enabled-runtime')) return []
  const enable = unitFileState === 'static' ? ['add-wants', 'multi-user.target'] : 'enable'
  return [
    [`it is ${unitFileState || 'not enabled'}`, `run ${shell`systemctl ${enable} ${name}`} on ${member}`],
  ]
}

const fileObstacles = (member: string, missing: readonly string[]): readonly BootObstacle[] =>
  missing.length === 0
    ? []
    : [
        [
          `${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} missing`,
          `do not restart ${member} before you have restored the missing files; the deploy operation writes those that it manages`,
        ],
      ]

const ownerObstacles = (member: string, paths: BootReading['unwritable']): readonly BootObstacle[] =>
  paths.map(({ path, uid }) => [
    `another user owns ${path}, so etcd cannot write there and may crash at any time`,
    `run ${shell`chown -R ${uid} ${path}`} on ${member}`,
  ])
