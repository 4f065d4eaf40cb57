import { expect, it } from 'vitest'
import { hasQuorum } from '../../src/health/quorum.js'
import { isOnlyMaintenance } from '../../src/health/rules/maintenance.js'
import { reportedVerdict } from '../../src/health/verdict.js'
import { good, IDS, unhealthy, withAlarms, withEndpoint } from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const DOWN = withEndpoint(1, (answers) => unhealthy(answers, 'context deadline exceeded'))
const FULL = withAlarms({ memberId: IDS[0]!, alarm: 'NOSPACE' })
const allFailWith = (error: string) => ({
  ...good,
  endpoints: good.endpoints.map((answers) => unhealthy(answers, error)),
})

it.each([
  ['one member is down', DOWN, true],
  ['an alarm is raised', FULL, true],
  ['no member serves', allFailWith('context deadline exceeded'), false],
  ['the login is refused', allFailWith('etcdserver: user name is empty'), false],
])('a cluster counts as having a quorum only if a read was served: %s', (_, answers, expected) => {
  expect(hasQuorum(verdictOn({}, answers))).toBe(expected)
})

it.each([
  ['a member is down during a deploy', { operation: 'deploy' }, DOWN, true],
  ['a member is down during a run of an earlier version', {}, DOWN, true],
  ['a member is down during a backup', { operation: 'backup' }, DOWN, false],
  ['a member is down while keys are restored', { operation: 'restore-keys' }, DOWN, false],
  ['an alarm is raised during a deploy', { operation: 'deploy' }, FULL, false],
  ['no run holds the lock', undefined, good, false],
])(
  'a failed health check counts as maintenance only if another run explains all its errors: %s',
  (_, otherRun, answers, expected) => {
    expect(isOnlyMaintenance(reportedVerdict(verdictOn({ lockHolder: otherRun }, answers)))).toBe(expected)
  },
)
