import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { BootFacts } from '../../../src/cluster/roll/restarts.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { type Change, changed, cluster, down, service, statuses } from '../change/fixtures.js'
import { advice, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const DATABASE = '/var/lib/etcd/member/snap/db'

const suspended: Change = ({ process }) => ({ process: { ...process!, suspended: 'signal' } })
const withoutDatabase: Change = () => ({ deletedOpenFile: { path: DATABASE, isRewritable: true } })

/** Returns a cluster that its first member leads, and in which the members in `silent` time out. */
const observing = (changes: Readonly<Record<number, Change>>, ...silent: readonly string[]): Observed =>
  changed(changes, {
    cluster: {
      ...cluster,
      statuses: statuses()
        .filter(({ member }) => !silent.includes(member))
        .map((status) => ({ ...status, raft: { term: '2', index: '9' } })),
    },
    silentMembers: silent.map((member) => ({
      member,
      reason: 'context deadline exceeded',
      statusTimedOut: true,
    })),
  })

const planFor = (operation: Desired['operation'], observed: Observed, boot: Partial<BootFacts> = {}) => {
  const reboot = operation === 'reboot' && { reboot: { when: 'always', timeoutMs: 900_000 } as const }
  const facts = { isShuttingDown: false, missing: [], fleeting: [], services: [], ...boot }
  const boots = w.names.map((member) => ({ member, bootId: member, ...facts }))
  return makePlan({ ...w.desired, operation, ...reboot }, { ...observed, boots }, { now: w.now })
}

describe('a frozen member', () => {
  it.each([
    ['SIGSTOP', { 2: suspended }],
    ['does not answer', {}],
  ])('is restarted first: %s', (reason, changes) =>
    expect(stagesOf(planFor('restart', observing(changes, three)))[0]?.items).toMatchObject([
      { member: three, turn: 'first', reason: mentioning(reason) },
      { member: two },
      { member: one, turn: 'last' },
    ]),
  )

  it.each<[string, Observed, Partial<BootFacts>, string]>([
    ['is starting', observing({ 2: service({ activeState: 'activating' }) }, three), {}, 'journal'],
    ['is defragmenting', observing({}, three), { isWritingDatabase: true }, 'wait'],
    ['may vote beside another hung member', observing({}, two, three), {}, 'may still vote'],
    ['may vote while another member is down', observing({ 1: down }, two, three), {}, 'may still vote'],
    ['could not start again', observing({ 2: withoutDatabase }, three), {}, 'do not restart'],
    [
      'fails without a timeout',
      { ...observing({}, three), silentMembers: [{ member: three, reason: 'x509' }] },
      {},
      'journal',
    ],
  ])('is not restarted if it %s', (_, observed, boot, next) =>
    expect(findingsOf(planFor('restart', observed, boot))).toContainEqual(advice('member-down', three, next)),
  )

  it('is only resumed if the quorum needs it', () => {
    const observed = { ...observing({ 1: suspended, 2: suspended }, two, three), cluster: undefined }
    expect(stagesOf(planFor('restart', observed))).toMatchObject([
      { kind: 'thaw', items: [{ member: two }, { member: three }] },
      { kind: 'verify' },
    ])
  })

  it.each(['deploy', 'reboot', 'defrag'] as const)(
    'makes the %s operation advise the restart operation',
    (operation) =>
      expect(findingsOf(planFor(operation, observing({ 2: suspended }, three)))).toEqual([
        advice('member-down', three, 'the restart operation'),
      ]),
  )

  it('only gets a warning from deploy if it may answer again', () =>
    expect(readyOf(planFor('deploy', observing({}, three))).warnings).toContainEqual(
      mentioning(three, 'the restart operation'),
    ))
})

describe('a running member that could not start again', () => {
  it.each<[string, Change]>([
    ['data-missing', withoutDatabase],
    ['no-inodes', ({ dataDir }) => ({ dataDir: { ...dataDir, availableInodes: 0 } })],
    ['not-writable', ({ dataDir }) => ({ dataDir: { ...dataDir, writable: false } })],
  ])('is not stopped by a restart, reboot or deploy: %s', (kind, change) => {
    const observed = observing({ 1: change })
    const etcd = { ...w.desired.etcd, args: [{ name: 'snapshot-count', value: '11' }] }
    const roll = makePlan({ ...w.desired, etcd }, observed, { now: w.now })
    for (const plan of [planFor('restart', observed), planFor('reboot', observed), roll])
      expect(findingsOf(plan)).toEqual([finding(kind, two, '/var/lib/etcd')])
  })

  it('is not replaced while it runs', () =>
    expect(findingsOf(planFor('deploy', observing({ 1: withoutDatabase })))).toEqual([
      advice('data-missing', two, 'the defrag operation', 'the backup operation', 'systemctl stop etcd'),
    ]))

  it('does not count as intact when another member has lost its WAL', () => {
    const observed = observing({ 1: withoutDatabase, 2: () => ({ hasMemberData: false }) })
    const findings = findingsOf(planFor('deploy', observed))
    expect(findings).toContainEqual(advice('data-missing', two, 'the defrag operation'))
    expect(findings.filter(({ next }) => next.includes('systemctl stop'))).toEqual([])
  })

  it('is skipped by backup, and chosen by defrag', () => {
    const observed = observing({ 1: withoutDatabase })
    expect(membersIn(stagesOf(planFor('backup', observed)), 'snapshot')).toEqual([three])
    expect(membersIn(stagesOf(planFor('defrag', observed)), 'defragment')).toEqual([two])
  })
})
