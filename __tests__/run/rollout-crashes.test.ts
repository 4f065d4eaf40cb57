import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import type { Site } from '../../src/host/site.js'
import { makePlan } from '../../src/plan/make-plan.js'
import type { Plan } from '../../src/plan/plan.js'
import { withMemberHistories } from '../../src/run/deploy/upgrade-evidence.js'
import { audit, crashed, journalOutput, started } from '../host/journal.fixture.js'
import { findingsOf, readyOf } from '../plan/acts.js'
import { changed, cluster, down, running, statuses, unit } from '../plan/change/fixtures.js'
import { finding } from '../plan/findings.js'
import * as w from '../plan/fixtures.js'

const [first, second, third] = w.names as [string, string, string]
const [OLD, NEW] = ['3.5.33', '3.6.14']

const CRASH = 'crash'
const BOOTSTRAP = `started as a member of a new cluster, etcd ${OLD}`
const UPGRADE = `rolled, serves ${NEW} changes=version service=etcd`
const STAGE = `rolled, serves ${NEW} changes=staged-settings service=etcd`
const REPAIR = `rolled, serves ${NEW} changes=none service=etcd`
const JOIN = 'joined the cluster as member 1a service=etcd'
const ACCEPT = 'restarted, and healthy again service=etcd'
const ENDED = 'staged settings ended service=etcd'
/** What 1.2.0 wrote for every restart by a deploy. */
const OLD_FORMAT = `rolled, serves ${NEW}`

/** The events on each host, oldest first. A host without a list has only the bootstrap. */
type Journals = readonly (readonly string[] | undefined)[]

const siteWith = (member: string, events: readonly string[]): Site => {
  const entries = events.flatMap((event, index) =>
    event === CRASH ? [...started(`${index}`), ...crashed(`${index}`)] : audit(`${member}: ${event}`),
  )
  const run = () => Promise.resolve({ code: 0, stdout: journalOutput(0, entries, 100), stderr: '' })
  return { member, layout: w.desired.layout, run } as unknown as Site
}

/** Plans a deploy as a run does: with the histories that it reads from the hosts. */
const planWith = async (
  journals: Journals,
  observed: Observed,
  asked: Partial<Desired> = {},
): Promise<Plan> => {
  const etcd = { ...w.desired.etcd, clearsArgs: true } as const
  const plan = (from: Observed): Plan => makePlan({ ...w.desired, etcd, ...asked }, from, { now: w.now })
  const sites = w.names.map((member, index) => siteWith(member, journals[index] ?? [BOOTSTRAP]))
  return plan(await withMemberHistories(observed, sites, undefined, plan(observed)))
}

const withoutMember = (index: number): Partial<Desired> => ({
  members: w.members.toSpliced(index, 1),
  leaving: [w.members[index]!],
  roll: { ...w.desired.roll, allowDowntime: true },
})

const crashOf = (member: string, ...facts: string[]) => [finding('crashed-since-change', member, ...facts)]

describe('a staged upgrade whose first member has crashed', () => {
  const paused = running(NEW, OLD, OLD)

  it.each([
    ['a repair', [REPAIR]],
    ['new settings', [STAGE]],
    ['a replacement and a second upgrade', [JOIN, UPGRADE]],
    ['the restart of another cluster on the host', ['restarted, and healthy again service=events']],
    ['a deploy of another cluster on the host', [`rolled, serves ${OLD} changes=version service=events`]],
  ])('is refused after %s, until the restart operation has run', async (_, events) => {
    const journal = [BOOTSTRAP, UPGRADE, CRASH, ...events]
    expect(findingsOf(await planWith([journal], paused))).toEqual(crashOf(first))
    expect((await planWith([[...journal, ACCEPT]], paused)).kind).toBe('ready')
  })

  it('upgrades only that member again after it was replaced with the old version', async () => {
    const [journals, replaced] = [[[BOOTSTRAP, UPGRADE, CRASH, JOIN]], running(OLD, OLD, OLD)]
    expect((await planWith(journals, replaced, { stopAfter: 1 })).kind).toBe('ready')
    expect(findingsOf(await planWith(journals, replaced, { stopAfter: 2 }))).toEqual(crashOf(first, NEW))
    expect(findingsOf(await planWith(journals, replaced))).toEqual(crashOf(first))
  })

  it('begins anew after a rollback', async () => {
    const journal = [BOOTSTRAP, UPGRADE, CRASH, `rolled, serves ${OLD} changes=version service=etcd`]
    expect((await planWith([journal], running(OLD, OLD, OLD))).kind).toBe('ready')
  })

  it('advises a run that starts the member if it is down, because the restart operation would refuse', async () => {
    const hosts = paused.hosts.map((host) => (host.member === first ? { ...host, ...down(host) } : host))
    const observed = {
      ...paused,
      hosts,
      cluster: { ...cluster, statuses: statuses(1, [NEW, OLD, OLD]).slice(1) },
    }
    const journals = [[BOOTSTRAP, UPGRADE, CRASH]]
    expect(findingsOf(await planWith(journals, observed))).toMatchObject([
      { kind: 'crashed-since-change', advice: { set: { 'stop-after': '0' }, isFirst: true } },
    ])
    expect(readyOf(await planWith(journals, observed, { stopAfter: 0 })).remaining).toEqual([second, third])
  })

  it('can be rolled back by a run that also removes the crashed member', async () => {
    const asked = { ...withoutMember(1), release: { ...w.desired.release, version: OLD } }
    expect(findingsOf(await planWith([[UPGRADE], [UPGRADE, CRASH]], running(NEW, NEW, OLD), asked))).toEqual(
      [],
    )
  })

  it('is not completed by replacing the lost last old member, and advises the rollback', async () => {
    const { hosts, ...rest } = running(NEW, NEW, OLD)
    const observed = {
      ...rest,
      hosts: [...hosts.slice(0, 2), w.bareHost(w.members[2]!)],
      cluster: { ...cluster, statuses: statuses(0, [NEW, NEW]).slice(0, 2) },
      clusterVersion: '3.5.0',
    }
    expect(findingsOf(await planWith([[UPGRADE, CRASH], [UPGRADE], []], observed))).toMatchObject([
      { kind: 'crashed-since-change', member: first, advice: { asBefore: ['version'] } },
    ])
    expect(findingsOf(await planWith([[UPGRADE], [UPGRADE], []], observed))).toEqual([])
  })

  it.each([
    ['the last old member', 2],
    ['the crashed member', 1],
  ])('does not remove %s', async (_, index) => {
    const asked = withoutMember(index)
    const observed = running(NEW, NEW, OLD)
    expect(findingsOf(await planWith([[UPGRADE], [UPGRADE, CRASH]], observed, asked))).toEqual(
      crashOf(second),
    )
    expect(findingsOf(await planWith([[UPGRADE], [UPGRADE]], observed, asked))).toEqual([])
  })
})

it.each([
  ['a reboot emptied its journal', []],
  ['a repair followed the loss of its journal', [REPAIR]],
  ['its host was replaced during the rollout', ['joins during a staged rollout service=etcd', JOIN, UPGRADE]],
])("a plan warns that an upgraded member's crashes are unknown if %s", async (_, journal) => {
  const { warnings } = readyOf(await planWith([journal], running(NEW, OLD, OLD)))
  expect(warnings).toContain(`${first}: crashes unknown, because its journal lacks part of the rollout`)
})

describe('a change of settings', () => {
  const otherSettings = unit('--name=', '--max-txn-ops=200 --name=')
  /** The members with these indexes lack the requested settings. */
  const lacking = (...indexes: number[]) =>
    changed(Object.fromEntries(indexes.map((index) => [index, otherSettings])))
  const staged = [BOOTSTRAP, STAGE, CRASH]

  it.each<[string, Journals, Observed]>([
    ['the first member has crashed', [staged], lacking(1, 2)],
    ['that member was repaired since', [[...staged, REPAIR]], lacking(1, 2)],
    ['that member was replaced since', [[...staged, JOIN]], lacking(1, 2)],
    ['that member got further settings since', [[...staged, STAGE]], lacking(1, 2)],
    ['only the last member is left', [staged, [BOOTSTRAP, STAGE]], lacking(2)],
    ['1.2.0 staged it', [[BOOTSTRAP, OLD_FORMAT, CRASH]], lacking(1, 2)],
    ['the journal has only the crash', [[CRASH]], lacking(1, 2)],
    [
      'it follows an earlier rollout',
      [
        [STAGE, ENDED, STAGE, CRASH],
        [STAGE, ENDED],
        [STAGE, ENDED],
      ],
      lacking(1, 2),
    ],
  ])('is refused if %s', async (_, journals, observed) => {
    expect(findingsOf(await planWith(journals, observed))).toEqual(
      crashOf(first, 'since its settings changed'),
    )
  })

  it.each<[string, Journals, Observed]>([
    ['the crash was accepted', [[...staged, ACCEPT]], lacking(1, 2)],
    ['the crash preceded it', [[BOOTSTRAP, CRASH, STAGE]], lacking(1, 2)],
    ['the crash belongs to an earlier rollout', [[...staged, ENDED, STAGE]], lacking(1, 2)],
    ['it rolls the crashed member back', [staged], lacking(0)],
    ['it rolls two members back', [staged, staged], lacking(0, 1)],
    ['it finishes an interrupted rollback', [[...staged, STAGE], staged], lacking(1)],
    [
      'it rolls back what 1.2.0 staged',
      [
        [OLD_FORMAT, OLD_FORMAT],
        [OLD_FORMAT, CRASH],
      ],
      lacking(0),
    ],
    ['it undoes a manual edit of another member', [[BOOTSTRAP, STAGE, ENDED, CRASH]], lacking(1)],
    ['it gives all members other settings, the crashed one too', [staged], lacking(0, 1, 2)],
    [
      'it rolls back a member that joined with the staged settings',
      [staged, undefined, [JOIN]],
      lacking(0, 2),
    ],
    ['it is new to all members', [[OLD_FORMAT, CRASH]], lacking(0, 1, 2)],
  ])('goes ahead if %s', async (_, journals, observed) => {
    expect(findingsOf(await planWith(journals, observed))).toEqual([])
  })

  it('is refused if all members would get the flag of the crashed member along with another one', async () => {
    const args = [
      { name: 'max-txn-ops', value: '200' },
      { name: 'max-wals', value: '9' },
    ]
    const observed = changed({
      0: (host) => ({
        ...otherSettings(host),
        process: { ...host.process!, argv: [...host.process!.argv, '--max-txn-ops=200'] },
      }),
    })
    const plan = await planWith([staged], observed, { etcd: { ...w.desired.etcd, args } })
    expect(findingsOf(plan)).toEqual(crashOf(first))
  })
})
