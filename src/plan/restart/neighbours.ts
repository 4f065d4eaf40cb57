/** What else a reboot takes down: the other services of a host, and the members of other clusters. */
import { groupBy } from '../../cluster/group-by.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { BootFacts, RunningService } from '../../cluster/restarts.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import { listUnits } from '../warnings/dependents.js'

/** Returns the units that run other etcds on a host. */
export const otherEtcdUnits = ({ foreignEtcd }: HostObserved): readonly string[] => [
  ...new Set(
    foreignEtcd.flatMap(({ unit, container, byHand }) =>
      unit.endsWith('.service') && container === undefined && !byHand ? unit : [],
    ),
  ),
]

/** Reports members that share a host, and other clusters that cannot spare one more member. */
export const neighbourFindings = (
  { hosts, boots = [] }: Observed,
  rebooted: readonly string[],
): readonly Finding[] => {
  const shared = groupBy(boots, ({ bootId }) => bootId)
    .map((alike) => hosts.flatMap(({ member }) => (alike.some((one) => one.member === member) ? member : [])))
    .filter((names) => names.length > 1 && names.some((name) => rebooted.includes(name)))
  const affected = hosts.filter(({ member }) => rebooted.includes(member)).flatMap(otherEtcdUnits)
  return [
    ...shared.sort().map((names) => ({
      kind: 'members-share-host',
      about: aboutMembers(...names),
      problem: 'have the same boot ID, so one reboot would stop them together',
      next: 'give each member a machine of its own, or use operation restart',
    })),
    ...hosts.flatMap(({ member, dormantEtcd = [] }) =>
      dormantEtcd
        .filter(({ name, enabled }) => enabled && affected.includes(name))
        .map(({ name }) => ({
          kind: 'other-cluster-member-down',
          about: aboutMembers(member),
          problem: `${listUnits([name])} is down there, and its cluster would lose a further member with a reboot`,
          next: 'start it, or disable it if it is no member any more',
        })),
    ),
  ]
}

/** Returns what the plan says of the rest of a host that is rebooted. */
export const neighbourRemarks = (host: HostObserved, { services }: BootFacts) => {
  const { member, service, foreignEtcd } = host
  // The plan has a line of its own for the units that depend on etcd, and the run starts them.
  const others = services.filter(({ unit }) => !service.dependents?.includes(unit))
  const say = (start: RunningService['start'], words: string): readonly string[] => {
    const units = others.flatMap((one) => (one.start === start ? one.unit : []))
    return when(units.length > 0, `${member}: ${words}: ${listUnits(units)}`)
  }
  const etcds = foreignEtcd.map(({ container, unit, byHand, pid }) =>
    container === undefined && (byHand || unit === '') ? `PID ${pid}` : (container ?? unit),
  )
  return {
    clientEffects: say('boot', 'these services stop with the host, and must run again before the next one'),
    warnings: [
      ...say(
        'manual',
        'these services do not start at boot, so the run stops unless after-member starts them',
      ),
      ...say('transient', 'these services end with the reboot, and nothing starts them again'),
      ...when(
        etcds.length > 0,
        `${member}: another etcd stops with the host, without a check of its cluster or a hand-over: ${listUnits(etcds)}`,
      ),
    ],
  }
}
