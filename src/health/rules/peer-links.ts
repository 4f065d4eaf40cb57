import { deadLinks, describeDeadLink, DEAD_LINK_ADVICE } from '../../cluster/status/peer-links.js'
import { withoutMetrics } from '../metrics.js'
import type { HealthRule } from '../rule.js'

/** Two members that reach each other only through a third lose their quorum with it. */
export const PEER_LINKS: HealthRule = {
  kind: 'peer-link',
  title: 'Every member reaches every other one',
  applies: ({ links }) => links !== undefined,
  evaluate: ({ links = [] }) =>
    deadLinks(links).map((link) => ({
      kind: 'peer-link',
      severity: 'warning',
      members: [link.from],
      cause: describeDeadLink(link),
      next: DEAD_LINK_ADVICE,
    })),
  unchecked: (input) =>
    input.links?.length === 1 ? [] : withoutMetrics('peer-link', 'peer connections', input),
}
