import { describe, expect, it } from 'vitest'
import type { ClusterAnswers, EndpointAnswers } from '../../src/cluster/status/answers.js'
import { evaluateAnswers } from '../../src/health/evaluate.js'
import { headline, verdictLines } from '../../src/report/lines.js'
import { renderSummary } from '../../src/report/summary.js'
import { CLUSTER, endpoint, expected, failed, good, IDS, nameOf, ok } from '../cluster/answers.fixture.js'
import { outcome } from '../report/samples.js'
import { verdictOn } from './readings.fixture.js'

const ANY = { ...expected, members: undefined }
const DENIED = failed('Failed to get the status of endpoint (etcdserver: permission denied)')

const denied = (i: number, clusterId = CLUSTER): EndpointAnswers => ({
  ...endpoint(i),
  name: '',
  status: DENIED,
  listInsteadOfStatus: ok({ clusterId, memberId: IDS[i]!, members: [] }),
})
const all: ClusterAnswers = { ...good, endpoints: [0, 1, 2].map((i) => denied(i)) }
const withLast = (last: EndpointAnswers): ClusterAnswers => ({
  ...all,
  endpoints: all.endpoints.with(2, last),
})

describe('a health check whose user may not read member statuses', () => {
  const verdict = verdictOn({ expected: ANY, raftMismatches: [], data: { unknown: 'no voter answers' } }, all)

  it('is healthy, identifies the members, and lists the skipped checks', () => {
    expect(verdict).toMatchObject({ healthy: true, clusterId: CLUSTER, leader: '', version: '' })
    expect(verdict.endpoints.map(({ name }) => name)).toEqual([0, 1, 2].map(nameOf))
    expect(verdictLines(verdict).slice(3)).toEqual([
      'not checked: whether the members hold the same data (etcd denies their status to a user without the role root)',
      'not checked: the version and the database size of the members: etcd denies their status to a user without the role root',
      'not checked: whether the members agree on the leader and the raft term',
      'not checked: the cluster version (no member reports its release)',
    ])
  })

  it('shows the skipped checks as "not checked" in the summary, not as passed or failed', () => {
    const ended = { ...outcome(), operation: 'health', healthy: true, verdict } as const
    expect(headline(ended)).toBe('3 of 3 endpoints healthy, 4 checks skipped')
    const page = renderSummary(ended)
    expect(page).toContain('### Not checked')
    expect(page).toContain('| All agree on one leader | – | not checked |')
    expect(page).not.toContain('❌')
  })

  it.each([
    ['an endpoint of another cluster', withLast(denied(2, 'abc')), ANY, 'cluster'],
    ['a different cluster than expected', all, { ...ANY, clusterId: 'abc' }, 'cluster'],
    ['an alarm', { ...all, alarms: ok([{ memberId: IDS[0]!, alarm: 'NOSPACE' }]) }, ANY, 'alarm'],
    ['alarms that cannot be read', { ...all, alarms: failed('context deadline exceeded') }, ANY, 'unread'],
    [
      'an endpoint that does not report its identity',
      withLast({ ...denied(2), listInsteadOfStatus: failed('EOF') }),
      ANY,
      'status',
    ],
    [
      'a denied status without a fallback identity',
      withLast({ ...endpoint(2), status: DENIED }),
      ANY,
      'authentication',
    ],
  ])('still fails for %s', (_, answers, wanted, kind) =>
    expect(evaluateAnswers(answers, wanted)).toMatchObject({ healthy: false, problems: [{ kind }] }),
  )
})
