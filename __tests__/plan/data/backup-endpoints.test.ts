import { describe, expect, it } from 'vitest'
import type { ClusterAnswers } from '../../../src/cluster/status/answers.js'
import { planBackupFromEndpoints, evaluateEndpoints } from '../../../src/plan/data/backup-endpoints.js'
import { membersIn } from '../../../src/plan/stage.js'
import { good, IDS, nameOf, unhealthy, withAlarms, withStatus } from '../../cluster/answers.fixture.js'

const planOf = (answers: ClusterAnswers, denial?: string) =>
  planBackupFromEndpoints({ ...evaluateEndpoints(answers, ''), denial }, 'backups')
const down = (answers: ClusterAnswers, ...which: readonly number[]): ClusterAnswers => ({
  ...answers,
  endpoints: answers.endpoints.map((one, at) => (which.includes(at) ? unhealthy(one, 'no answer') : one)),
})

describe('the plan of a backup from endpoints', () => {
  it.each([
    ['the first follower', good, 1, 0],
    ['the next follower, if that one is down', down(good, 1), 2, 1],
    ['a voter instead of a learner', withStatus(1, { isLearner: true }), 2, 0],
    ['the leader, if no other serves', down(good, 1, 2), 0, 2],
    ['a follower even during a NOSPACE alarm', withAlarms({ memberId: IDS[1]!, alarm: 'NOSPACE' }), 1, 1],
  ])('takes the snapshot from %s', (_, answers, source, warnings) => {
    const plan = planOf(answers)
    if (plan.kind !== 'ready') throw new Error(plan.summary)
    expect([membersIn(plan.stages, 'snapshot'), plan.warnings?.length ?? 0]).toEqual([
      [nameOf(source)],
      warnings,
    ])
  })

  it.each([
    ['no healthy endpoint', planOf(down(good, 0, 1, 2)), ['down', 'down', 'down']],
    ['two clusters', planOf(withStatus(2, { clusterId: 'abc' })), ['cluster']],
    ['a CORRUPT alarm', planOf(withAlarms({ memberId: IDS[2]!, alarm: 'CORRUPT' })), ['alarm']],
    ['a user without the root role', planOf(good, 'etcdserver: permission denied'), ['authentication']],
  ])('is refused for %s', (_, plan, kinds) =>
    expect(plan).toMatchObject({ kind: 'blocked', findings: kinds.map((kind) => ({ kind })) }),
  )
})
