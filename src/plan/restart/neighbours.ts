/** Checks what else a reboot stops: the other services of a host, and the members of other clusters. */
import { shell } from '../../advised-command.js'
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { groupBy } from '../../cluster/group-by.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { STATE_DIR } from '../../cluster/paths.js'
import type { RunSettings } from '../../cluster/request.js'
import type { BootFacts, RunningService } from '../../cluster/roll/restarts.js'
import { type Message, ofMember } from '../../message.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import { bootFactsOf, recentRestartMarker } from '../stages/restart-turns.js'
import { listUnits } from '../warnings/dependents.js'

export const otherEtcdUnits = ({ otherRunningEtcds }: HostObserved): readonly string[] => [
  ...new Set(
    otherRunningEtcds.flatMap(({ unit, container, byHand }) =>
      unit.endsWith('.service') && container === undefined && !byHand ? unit : [],
    ),
  ),
]

/** Reports members that share a host, and other clusters that cannot spare one more member. */
export const neighbourFindings = (
  { hosts, boots = [] }: Observed,
  rebooted: readonly string[],
): readonly Finding[] => {
  const sharedHosts = groupBy(boots, ({ bootId }) => bootId)
    .map((sameBoot) =>
      hosts.flatMap(({ member }) => (sameBoot.some((one) => one.member === member) ? member : [])),
    )
    .filter((names) => names.length > 1 && names.some((name) => rebooted.includes(name)))
  const unitsToBeStopped = hosts.filter(({ member }) => rebooted.includes(member)).flatMap(otherEtcdUnits)
  return [
    ...sharedHosts.sort().map((names) => ({
      kind: 'members-share-host' as const,
      about: aboutMembers(...names),
      problem: 'have the same boot ID, so one reboot would stop them together',
      next: 'give each member a machine of its own, or use the restart operation',
    })),
    ...hosts.flatMap(({ member, otherStoppedEtcds = [] }) =>
      otherStoppedEtcds
        .filter(({ name, enabled }) => enabled && unitsToBeStopped.includes(name))
        .map(({ name }) => ({
          kind: 'other-cluster-member-down' as const,
          about: aboutMembers(member),
          problem: `${listUnits([name])} is down there, and its cluster would lose a further member with a reboot`,
          next: 'start it, or disable it if it is no longer a member',
        })),
    ),
  ]
}

/** Returns the file in which an operator lists the services that need not run again after a reboot. */
export const unwantedServicesFile = (serviceName: string): string =>
  `${STATE_DIR}/${serviceName}/reboot-without`

export const adviceOnServicesDown = (serviceName: string): string =>
  `read the journal of each there (${shell`journalctl -b -u UNIT`}) and start it, and enable it if it is not; if one is not wanted any more, run there as root: ${shell`echo UNIT >>${unwantedServicesFile(serviceName)}`}`

/** The run starts the units that depend on etcd: running ones, and those that an earlier run left stopped. */
const isStartedByRun = ({ service }: HostObserved, unit: string): boolean =>
  [...(service.dependents ?? []), ...(service.notedDependents ?? [])].includes(unit)

/**
 * Reports the services that would not start again after a reboot, which would stop the run at that host. Call
 * this only if `before-member` has run or is not set, because that hook may stop them.
 */
export const disabledServiceFindings = (
  { roll }: RunSettings,
  host: HostObserved,
  { services }: BootFacts,
): readonly Finding[] => {
  const units = services.flatMap(({ unit, start }) =>
    start === 'manual' && !isStartedByRun(host, unit) ? unit : [],
  )
  return when(units.length > 0 && roll.afterMember === '', {
    kind: 'service-not-enabled',
    about: aboutMembers(host.member),
    problem: `these services run, and would not come back, because they are not enabled: ${listUnits(units)}`,
    next: `enable each there (${shell`systemctl enable UNIT`}), or stop it if it is not wanted, or start it in after-member`,
  })
}

/**
 * Reports the services that are still down after an earlier reboot, and that this run would not start. If a
 * marker file shows that the reboot was recent, this run finishes it first, and tries to start them.
 */
export const downServiceFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  observed.hosts.flatMap((host) => {
    const facts = bootFactsOf(observed, host.member)
    const mayComeBack = (unit: string, state: string): boolean =>
      recentRestartMarker(facts) !== undefined &&
      (state === 'activating' || desired.roll.afterMember !== '' || isStartedByRun(host, unit))
    const down = (facts.stillDown ?? []).filter(({ unit, state }) => !mayComeBack(unit, state))
    return when(down.length > 0, {
      kind: 'service-down',
      about: aboutMembers(host.member),
      problem: `these services ran before its reboot, and are still down: ${listUnits(down.map(({ unit }) => unit))}`,
      next: adviceOnServicesDown(layoutOf(desired, { name: host.member }).serviceName),
    })
  })

/** Returns the plan's warnings and client effects for the other services of a host that is rebooted. */
export const neighbourRemarks = (host: HostObserved, { services }: BootFacts) => {
  const { member, otherRunningEtcds } = host
  // The plan has a line of its own for the units that depend on etcd.
  const others = services.filter(({ unit }) => !isStartedByRun(host, unit))
  const describeServices = (start: RunningService['start'], label: string): readonly Message[] => {
    const units = others.flatMap((one) => (one.start === start ? one.unit : []))
    return when(units.length > 0, ofMember(member, `${label}: ${listUnits(units)}`))
  }
  const etcds = otherRunningEtcds.map(({ container, unit, byHand, pid }) =>
    container === undefined && (byHand || unit === '') ? `PID ${pid}` : (container ?? unit),
  )
  return {
    clientEffects: describeServices(
      'boot',
      'these services stop with the host, and must run again before the next one',
    ),
    warnings: [
      ...describeServices(
        'manual',
        'these services do not start at boot, so the run stops unless after-member starts them',
      ),
      ...describeServices('transient', 'these services end with the reboot, and nothing starts them again'),
      ...when(
        etcds.length > 0,
        ofMember(
          member,
          `another etcd stops with the host, without a check of its cluster or a leadership transfer: ${listUnits(etcds)}`,
        ),
      ),
    ],
  }
}
