import { memberCause } from '../finding.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { memberRule } from '../rule.js'
import { describeEndpoint } from '../verdict.js'

/** Applies only to members that are down. etcd blocks reads and writes while it rewrites the database. */
export const NOT_DEFRAGMENTING = memberRule({
  kind: 'down',
  title: 'No defragmentation blocks a member',
  subject: 'defragmentations',
  reading: ({ health, metrics }) => (health.down && metrics?.ok ? metrics : undefined),
  evaluate: (members) =>
    members
      .filter(({ reading }) => reading.isDefragmenting)
      .map(({ name, health }) => ({
        severity: 'error',
        members: [name],
        ...memberCause(
          describeEndpoint(health),
          'is being defragmented, and serves no requests until that ends',
        ),
        next: 'wait for the defragmentation, and do not restart the member; if planned ones take this long, raise health-timeout',
        rootCauseOf: OUTAGE_SYMPTOMS,
      })),
})
