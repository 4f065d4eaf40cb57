import type { Desired } from '../cluster/desired.js'
import { faultTolerance } from '../cluster/member.js'
import { count } from '../text.js'
import { when } from './findings.js'
import { aboutMembers, type Finding } from './plan.js'

/** Members that stop serving, one at a time. */
interface Outage {
  readonly members: readonly string[]
  readonly voters: number
  /** The number of voters that are up. Defaults to all. */
  readonly up?: number
  /** What happens to each member, such as "must be restarted". */
  readonly cause: string
  readonly effect?: string
}

/** Refuses an outage that costs the cluster its quorum, unless `allow-downtime` is set. */
export const downtimeFindings = (
  { allowDowntime }: Pick<Desired['roll'], 'allowDowntime'>,
  { members, voters, up = voters, cause, effect = 'stops writes' }: Outage,
): readonly Finding[] =>
  when(members.length > 0 && faultTolerance(voters) <= voters - up && !allowDowntime, {
    kind: 'downtime-not-allowed',
    about: aboutMembers(...members),
    problem: `${cause}, and with ${up < voters ? `${up} of ${voters} voters up` : count(voters, 'voter')} that ${effect}`,
    next: 'set allow-downtime to true if that is acceptable',
    advice: { set: { 'allow-downtime': 'true' } },
  })
