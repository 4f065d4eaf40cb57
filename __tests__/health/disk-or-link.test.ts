/** A member that waits is blamed on its disk only if nothing else explains its figures. */
import { expect, it } from 'vitest'
import { findingMessage } from '../../src/health/finding.js'
import { nameOf, unhealthy, withEndpoint } from '../cluster/answers.fixture.js'
import { type Figures, metricsAfter } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

const DOWN = withEndpoint(2, (answers) => unhealthy(answers, 'context deadline exceeded'))

/** Returns the findings about a follower whose reads wait, and whose figures change like this in 5 s. */
const findingsAfter = (later: Figures, leaderCommitIndex = 7) =>
  verdictOn(
    {
      members: [
        metricsAfter({ isLeader: 1, commitIndex: leaderCommitIndex }),
        metricsAfter({ commitIndex: leaderCommitIndex }),
        metricsAfter({ commitIndex: 5 }, { waitingReads: 1, ...later }),
      ],
    },
    DOWN,
  ).findings

it('a follower that answers heartbeats and gets no entries is reported with its link', () =>
  expect(findingsAfter({ sentBytes: 2600 })).toMatchObject([
    { kind: 'peer-link', members: [nameOf(2)], isRootCause: true, next: expect.stringContaining('MTU') },
    { kind: 'down', rootCause: { kind: 'peer-link' } },
  ]))

it('a follower that answers heartbeats and misses no entries gets no cause', () =>
  expect(findingsAfter({ sentBytes: 2600 }, 5).map(({ kind }) => kind)).toEqual(['down']))

it.each([
  ['only keepalives', 200],
  ['heartbeats for one second', 700],
])('a follower that has sent %s is reported with its disk, and CPU time as another cause', (_, sentBytes) =>
  expect(findingsAfter({ sentBytes })[0]).toMatchObject({
    kind: 'slow-disk',
    severity: 'error',
    next: expect.stringMatching(/dmesg.*CPU time/),
  }),
)

it.each([
  [40, /because of logins that use up the CPU or because of the disk .*logged in to \S+ 40 times in 5 s/],
  [4, /^the disk of \S+ is too slow/],
])('slow syncs during %i logins are reported as %s', (logins, message) =>
  expect(findingMessage(findingsAfter({ stalled: 1, logins })[0]!)).toMatch(message),
)
