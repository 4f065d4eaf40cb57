import { isDowngrade } from '../../cluster/version.js'
import { count } from '../../text.js'
import type { MemberChange } from '../changes.js'
import { when } from '../findings.js'
import type { ReadyPlan, UpgradePlan } from '../plan.js'

export interface SummaryFacts {
  readonly clusterId: string | undefined
  readonly changes: readonly MemberChange[]
  readonly restarting: readonly MemberChange[]
  readonly upgrade: UpgradePlan | undefined
  /** The number of members that save a raft snapshot before any restart. Defaults to 0. */
  readonly raftSnapshots?: number
  /** The versions that follow in the same run, X.Y.Z. */
  readonly laterVersions?: readonly string[]
  /** The steps of a CA rotation that follow those versions, one clause each. */
  readonly laterCaSteps?: readonly string[]
}

/** Summarises a change: "upgrade cluster abc from 3.5.16 to 3.5.30: restart 3 of 3 members, ...". */
export const summariseChange = ({
  clusterId,
  changes,
  restarting,
  upgrade,
  raftSnapshots = 0,
  laterVersions = [],
  laterCaSteps = [],
}: SummaryFacts): Pick<ReadyPlan, 'summary' | 'shortSummary' | 'laterSummaries'> => {
  const cluster = clusterId === undefined || clusterId === '' ? 'the cluster' : `cluster ${clusterId}`
  const oldVersions = [...new Set(upgrade?.from.map(({ version }) => version || 'an unknown version'))]
  const from = oldVersions.filter((version) => version !== upgrade?.to).join(', ')
  const describeWork = (verb: string, number: number, noun: string): readonly string[] =>
    when(number > 0, `${verb} ${count(number, noun)}`)
  const membersWith = (reasons: 'renewalReasons' | 'fileFixReasons' | 'toolInstallReasons'): number =>
    changes.filter((change) => change[reasons].length > 0).length
  const withoutRestart = [
    ...describeWork('renew the certificate of', membersWith('renewalReasons'), 'member'),
    ...describeWork('correct', membersWith('fileFixReasons'), 'host'),
    ...describeWork('install the tools on', membersWith('toolInstallReasons'), 'host'),
    ...describeWork('save a raft snapshot of', raftSnapshots, 'member'),
  ]
  const restarts = when(
    restarting.length > 0,
    `restart ${restarting.length} of ${count(changes.length, 'member')}${restarting.length === 1 ? '' : ', one at a time'}`,
  )
  const work = `${[...restarts, ...withoutRestart].join(', ')}${restarts.length === 0 ? ', without a restart' : ''}`
  const laterSummaries = [
    ...when(
      laterVersions.length > 0,
      `${upgrade === undefined ? 'upgrade ' : ''}to ${laterVersions.join(' and ')} in the same way`,
    ),
    ...laterCaSteps,
  ]
  if (upgrade === undefined)
    return { summary: `change ${cluster}: ${work}`, shortSummary: work, laterSummaries }
  const verb = isDowngrade(oldVersions, upgrade.to) ? 'downgrade' : 'upgrade'
  const rest = `from ${from} to ${upgrade.to}: ${work}`
  return { summary: `${verb} ${cluster} ${rest}`, shortSummary: `${verb} ${rest}`, laterSummaries }
}
