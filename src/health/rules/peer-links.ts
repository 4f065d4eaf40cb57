import { deadLinks, describeDeadLink, DEAD_LINK_ADVICE } from '../../cluster/status/peer-links.js'
import { clusterRule, memberGaps, ruleGap } from '../rule.js'
import { expectedGap, knownSignal } from '../signal.js'

const LINKS = { kind: 'peer-link', subject: 'peer connections' } as const

/** Two members that reach each other only through a third lose their quorum with it. */
export const PEER_LINKS = clusterRule({
  ...LINKS,
  title: 'Every member reaches every other one',
  signal: ({ links }) => links && knownSignal(links),
  evaluate: (links) =>
    deadLinks(links).map((link) => ({
      kind: 'peer-link',
      severity: 'warning',
      members: [link.from],
      cause: describeDeadLink(link),
      next: DEAD_LINK_ADVICE,
    })),
  gaps: (links, { members }) => {
    if (links.length === 1) return []
    const unlisted = links.map(({ name }) => name).filter((name) => !members.some((one) => one.name === name))
    return [
      ...memberGaps(
        LINKS,
        members,
        members.map(({ metrics }) => metrics),
      ),
      ...(unlisted.length > 0
        ? [ruleGap(LINKS, expectedGap(`endpoints has no URL of ${unlisted.join(', ')}`))]
        : []),
    ]
  },
})
