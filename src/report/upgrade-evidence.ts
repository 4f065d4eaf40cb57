/** Shows a reviewer how the upgraded members have fared, beside those that are still to be upgraded. */
import { describeCrashes, type MemberEvidence } from '../cluster/roll/history.js'
import { formatAge } from '../time/format.js'
import { block, type Piece, table } from './markdown.js'
import type { Outcome } from './outcome.js'

const TITLE = 'The upgrade so far'

const describeMember = ({ member, version, history, findings, latencyMs }: MemberEvidence) => ({
  member,
  version: version || 'unknown',
  upgraded:
    history === undefined
      ? 'not yet'
      : history.upgradedAgoMs === undefined
        ? 'at an unknown time'
        : `${formatAge(history.upgradedAgoMs)} ago`,
  crashes: history && describeCrashes(history),
  health: findings.join('; ') || 'no findings',
  latency: latencyMs === undefined ? 'not measured' : `${latencyMs.toFixed(1)} ms`,
})

export const evidenceLines = (evidence: readonly MemberEvidence[]): readonly string[] => [
  `${TITLE}:`,
  ...evidence
    .map(describeMember)
    .map(
      ({ member, version, upgraded, crashes, health, latency }) =>
        `  ${member}: ${version}, ${crashes === undefined ? 'not upgraded' : `upgraded ${upgraded}, ${crashes}`}; read latency ${latency}; ${health}`,
    ),
]

export const evidenceSection = ({ upgradeEvidence }: Pick<Outcome, 'upgradeEvidence'>): readonly Piece[] =>
  upgradeEvidence === undefined
    ? []
    : [
        block(`### ${TITLE}`),
        table(
          ['Member', 'Version', 'Upgraded', 'Since then', 'Health', 'Read latency'],
          upgradeEvidence
            .map(describeMember)
            .map(({ member, version, upgraded, crashes = '', health, latency }) => [
              member,
              version,
              upgraded,
              crashes,
              health,
              latency,
            ]),
        ),
      ]
