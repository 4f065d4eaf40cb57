/** Renders each member's version, crashes and health during a staged rollout, for the reviewer of a plan. */
import { describeCrashes, type MemberEvidence } from '../cluster/roll/history.js'
import { shortSize } from '../cluster/sizes.js'
import { formatAge } from '../time/format.js'
import { block, type Piece, table } from './markdown.js'
import type { Outcome } from './outcome.js'

const labelsFor = (evidence: readonly MemberEvidence[]) =>
  evidence.some(({ ofSettings: changesOnlySettings }) => changesOnlySettings)
    ? { title: 'The rollout so far', done: 'reconfigured', column: 'Reconfigured' }
    : { title: 'The upgrade so far', done: 'upgraded', column: 'Upgraded' }

const describeTime = ({ version, history }: MemberEvidence): string => {
  if (history === undefined) return 'not yet'
  const { upgradedAgoMs } = history
  const time = upgradedAgoMs === undefined ? 'at an unknown time' : `${formatAge(upgradedAgoMs)} ago`
  if (history.version === version) return time
  return `to ${history.version} ${time} and ${history.isUndone ? 'undone' : 'replaced'} since`
}

const describeMember = (evidence: MemberEvidence) => ({
  member: evidence.member,
  version: evidence.version || 'unknown',
  time: describeTime(evidence),
  crashes: evidence.history && describeCrashes(evidence.history),
  health: evidence.findings.join('; ') || 'no findings',
  latency: evidence.latencyMs === undefined ? 'not measured' : `${evidence.latencyMs.toFixed(1)} ms`,
  memory: evidence.memoryBytes === undefined ? 'not measured' : shortSize(evidence.memoryBytes),
})

export const evidenceLines = (evidence: readonly MemberEvidence[]): readonly string[] => {
  const { title, done } = labelsFor(evidence)
  return [
    `${title}:`,
    ...evidence
      .map(describeMember)
      .map(
        ({ member, version, time, crashes, health, latency, memory }) =>
          `  ${member}: ${version}, ${crashes === undefined ? `not ${done}` : `${done} ${time}, ${crashes}`}; read latency ${latency}, memory ${memory}; ${health}`,
      ),
  ]
}

export const evidenceSection = ({ upgradeEvidence }: Pick<Outcome, 'upgradeEvidence'>): readonly Piece[] =>
  upgradeEvidence === undefined
    ? []
    : [
        block(`### ${labelsFor(upgradeEvidence).title}`),
        table(
          [
            'Member',
            'Version',
            labelsFor(upgradeEvidence).column,
            'Since then',
            'Health',
            'Read latency',
            'Memory',
          ],
          upgradeEvidence
            .map(describeMember)
            .map((row) => [
              row.member,
              row.version,
              row.time,
              row.crashes ?? '',
              row.health,
              row.latency,
              row.memory,
            ]),
        ),
      ]
