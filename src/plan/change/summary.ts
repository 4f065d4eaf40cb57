import { isDowngrade } from '../../cluster/version.js'
import { count } from '../../text.js'
import type { MemberChange } from '../changes.js'
import { when } from '../findings.js'
import type { ReadyPlan, UpgradePlan } from '../plan.js'

export interface SummaryFacts {
  readonly clusterId: string | undefined
  readonly changes: readonly MemberChange[]
  readonly rolling: readonly MemberChange[]
  readonly upgrade: UpgradePlan | undefined
  /** Members that save a raft snapshot before anything is restarted; absent: none does. */
  readonly saving?: number
  /** X.Y.Z that follow in the same run. */
  readonly later?: readonly string[]
  /** The steps of a change of the CA that follow those releases, one clause each. */
  readonly last?: readonly string[]
}

/** Summarises a change: "upgrade cluster abc from 3.5.16 to 3.5.30: restart 3 of 3 members, ...". */
export const summariseChange = ({
  clusterId,
  changes,
  rolling,
  upgrade,
  saving = 0,
  later = [],
  last = [],
}: SummaryFacts): Pick<ReadyPlan, 'summary' | 'brief' | 'followedBy'> => {
  const cluster = clusterId === undefined || clusterId === '' ? 'the cluster' : `cluster ${clusterId}`
  const old = [...new Set(upgrade?.from.map(({ version }) => version || 'an unknown version'))]
  const from = old.filter((version) => version !== upgrade?.to).join(', ')
  const membersWith = (reasons: (change: MemberChange) => readonly string[]): number =>
    changes.filter((change) => reasons(change).length > 0).length
  const withoutRestart = [
    { verb: 'renew the certificate of', number: membersWith(({ renew }) => renew), noun: 'member' },
    { verb: 'correct', number: membersWith(({ correct }) => correct), noun: 'host' },
    { verb: 'install the tools on', number: membersWith(({ tools }) => tools), noun: 'host' },
    { verb: 'save a raft snapshot of', number: saving, noun: 'member' },
  ].flatMap(({ verb, number, noun }) => when(number > 0, `${verb} ${count(number, noun)}`))
  const restarts = when(
    rolling.length > 0,
    `restart ${rolling.length} of ${count(changes.length, 'member')}${rolling.length === 1 ? '' : ', one at a time'}`,
  )
  const work = `${[...restarts, ...withoutRestart].join(', ')}${restarts.length === 0 ? ', without a restart' : ''}`
  const followedBy = [
    ...when(
      later.length > 0,
      `${upgrade === undefined ? 'upgrade ' : ''}to ${later.join(' and ')} in the same way`,
    ),
    ...last,
  ]
  if (upgrade === undefined) return { summary: `change ${cluster}: ${work}`, brief: work, followedBy }
  const verb = isDowngrade(old, upgrade.to) ? 'downgrade' : 'upgrade'
  const rest = `from ${from} to ${upgrade.to}: ${work}`
  return { summary: `${verb} ${cluster} ${rest}`, brief: `${verb} ${rest}`, followedBy }
}
