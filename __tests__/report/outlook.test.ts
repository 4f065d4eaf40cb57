import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { ClusterObserved, Observed } from '../../src/cluster/observed.js'
import { finalSentence, followUpLines, planLines } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { planContext } from '../../src/report/outlook.js'
import { renderSummary } from '../../src/report/summary.js'
import { changed, cluster, running, unit } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { observedCluster, rowOf, rows, stopped } from '../plan/members/fixtures.js'
import { planned, PLANS, withLeaderSeen } from './plans.js'
import { outcome, verdict } from './samples.js'

const logOf = ({ plan, planContext }: Outcome): string => planLines(plan!, planContext).join('\n')
const answer = (label: string, shown: Outcome): string | undefined =>
  new RegExp(`^  ${label}: (.*)`, 'm').exec(logOf(shown))?.[1]

const allOn = (version: string): Observed => withLeaderSeen(running(version, version, version))
const version = (to: string) => ({ release: { ...w.desired.release, version: to } })
const withCluster = (observed: Observed, change: Partial<ClusterObserved>): Observed => ({
  ...observed,
  cluster: { ...observed.cluster!, ...change },
})

const old = allOn('3.6.13')
const patch = planned(old)
const otherUnit = unit('--snapshot-count=50000', '--snapshot-count=9')
const [one, two, three] = w.members as [(typeof w.members)[0], (typeof w.members)[0], (typeof w.members)[0]]
const leave = { members: [one, two], leaving: [three] }
const lost = rowOf(2, {
  id: 'def',
  name: 'old',
  peerUrls: ['https://10.0.0.9:2380'],
  clientUrls: ['https://10.0.0.9:2379'],
})
const withLostHost = observedCluster([...rows.slice(0, 2), lost], w.bareHost)

describe('the health in a plan', () => {
  const [first, ...others] = old.cluster!.statuses!
  const { raft, ...withoutLeader } = first!
  const healthOf = (observed: Observed) =>
    answer('Cluster now', { ...patch, planContext: planContext(w.desired, observed) })

  it.each<[string, Observed]>([
    ['healthy (3 of 3 members in service, no alarms)', old],
    ['not healthy (2 of 3 members in service)', withCluster(old, { statuses: others })],
    ['not healthy (2 of 3 members in service)', withCluster(old, { statuses: [withoutLeader, ...others] })],
    [
      'not healthy (2 of 3 members in service)',
      { ...old, silentMembers: [{ member: one.name, reason: '' }] },
    ],
    [
      'not healthy (3 of 3 members in service, the alarm NOSPACE is raised)',
      withCluster(old, { alarms: rows.map(({ id }) => ({ memberId: id, alarm: 'NOSPACE' })) }),
    ],
    [
      'not healthy (3 of 3 members in service, a member is still a learner)',
      withCluster(old, { members: rows.with(2, rowOf(2, { isLearner: true })) }),
    ],
    ['not healthy (no cluster responds)', { ...old, cluster: undefined }],
  ])('is "%s" (case %#)', (expected, observed) => expect(healthOf(observed)).toBe(expected))

  it('is left out for a bootstrap, and if no host was observed', () => {
    expect([answer('Cluster now', PLANS.bootstrap), healthOf({ ...old, hosts: [] })]).toEqual([
      undefined,
      undefined,
    ])
  })
})

describe('the estimated duration', () => {
  const withSize = (dbSize: number) =>
    withCluster(old, { statuses: old.cluster!.statuses!.map((status) => ({ ...status, dbSize })) })
  const roll = (change: Partial<Desired['roll']>) => ({ roll: { ...w.desired.roll, ...change } })

  it.each<[string, string, Outcome]>([
    ['a small database', 'less than 1 min', patch],
    ['1 GB', 'about 2 min', { ...patch, planContext: planContext(w.desired, withSize(1e9)) }],
    ['a soak of ten minutes', 'about 30 min', planned(old, roll({ soakMs: 600_000 }))],
    ['hooks', 'less than 1 min, plus the hooks', planned(old, roll({ afterMember: 'undrain' }))],
    ['two rolling restarts', 'about 1 min', planned(allOn('3.4.23'))],
  ])('with %s is %s', (_, expected, shown) => expect(answer('Estimated duration', shown)).toBe(expected))

  it('is left out if nothing changes', () => expect(answer('Estimated duration', PLANS.none)).toBeUndefined())
})

describe('the way back', () => {
  it.each<[string, Outcome, string | undefined]>([
    ['a patch', patch, 'deploy version 3.6.13'],
    ['a staged patch', planned(old, { stopAfter: 1 }), 'deploy version 3.6.13 without stop-after'],
    ['a minor upgrade', planned(allOn('3.5.33')), 'deploy version 3.5.33 with allow-downgrade'],
    [
      'two minor upgrades',
      planned(allOn('3.5.33'), version('3.7.5')),
      'deploy version 3.6.18 and then 3.5.33 with allow-downgrade',
    ],
    [
      'an upgrade from 3.4',
      planned(allOn('3.4.23')),
      'restore a snapshot from before the upgrade, which loses all writes since',
    ],
    ['a patch from a release that deploy refuses', planned(allOn('3.5.1'), version('3.5.33')), undefined],
    ['the rollback of a stage', planned(running('3.6.14', '3.5.33', '3.5.33'), version('3.5.33')), undefined],
    ['a setting', PLANS.roll, 'deploy the previous value of each changed setting'],
    [
      'a new member',
      planned(observedCluster(rows.slice(0, 2), w.bareHost)),
      `deploy the previous hosts, and list ${three.name} with leave`,
    ],
    ['a removal', planned(observedCluster(rows, w.runningHost), leave), 'deploy the previous hosts'],
    ['the replacement of a lost host', planned(withLostHost, { prune: true }), undefined],
    ['a renewal', PLANS.renewal, undefined],
  ])('after %s', (_, shown, expected) => {
    expect(shown.plan?.kind).toBe('ready')
    expect(answer('To go back', shown)).toBe(expected)
  })

  it('is not contradicted by "Cannot be undone"', () => {
    expect(logOf(planned(allOn('3.5.33')))).not.toContain('Cannot be undone')
  })
})

describe('the effect on clients', () => {
  it.each<[string, Outcome, boolean]>([
    ['restarts the leader', planned(changed({ 0: otherUnit }, { cluster })), true],
    ['restarts a follower', planned(changed({ 1: otherUnit }, { cluster })), false],
    [
      'removes a follower',
      planned(withCluster(observedCluster(rows, w.runningHost), { statuses: cluster.statuses! }), leave),
      false,
    ],
  ])('of a plan that %s includes a leadership transfer: %#', (_, shown, expected) => {
    expect(shown.plan).toMatchObject({ kind: 'ready', quorum: {} })
    expect(logOf(shown).includes('leadership transfer')).toBe(expected)
  })

  const REPLACE = `replace https://10.0.0.9:2379 with ${three.clientUrl} in the endpoints of every client, such as --etcd-servers of kube-apiserver`

  it('of a replacement is the new address, unless the host stays the same', () => {
    expect(answer('clients will notice', planned(withLostHost, { prune: true }))).toBe(
      `the members' addresses change: ${REPLACE}`,
    )
    expect(answer('clients will notice', planned(observedCluster(rows, stopped())))).toBeUndefined()
  })

  it('is repeated at the end of the log and the top of the summary, once an address is gone', () => {
    const after = (observed: Observed) =>
      outcome({ verdict: verdict({ members: rows }), planContext: planContext(w.desired, observed) })
    expect(followUpLines(after(withLostHost))).toEqual([`Next: ${REPLACE}.`])
    expect(renderSummary(after(withLostHost)).split('\n')[2]).toMatch(/^\*\*Next:\*\* replace .*10\.0\.0\.9/)
    expect(followUpLines(after(old))).toEqual([])
  })
})

describe("the cluster's name", () => {
  const named = (shown: Outcome): Outcome => ({ ...shown, clusterName: 'production' })
  const work = 'upgrade the cluster from 3.6.13 to 3.6.14: restart 3 of 3 members, one at a time'

  it('replaces the ID in the heading and the last line of a plan', () => {
    const page = renderSummary(named(patch)).trim().split('\n')
    expect(page[0]).toBe(`## ✅ etcd production plan: ${work}`)
    expect(page.at(-1)).toContain(`cluster ${cluster.clusterId}`)
    expect(finalSentence(named(patch))).toContain(`Plan for production: ${work} (`)
    expect(finalSentence(named(planned(withLostHost, { prune: true })))).toMatch(/^Plan for production: add /)
  })

  it('is in the heading of a result and of a refusal', () => {
    expect(renderSummary(named(outcome()))).toMatch(/^## ✅ etcd production deploy: /)
    expect(renderSummary(named(PLANS.blocked))).toMatch(/^## ❌ etcd production plan refused: /)
  })
})
