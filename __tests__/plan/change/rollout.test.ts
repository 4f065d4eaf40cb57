import { describe, expect, it } from 'vitest'
import { unconfirmedChangesTask, rollingRestartTask } from '../../../src/apply/tasks.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan, planRun } from '../../../src/plan/make-plan.js'
import { allStages, type Plan } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { planDigest } from '../../../src/plan/steps/digest.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { planOf as planForPlainCluster } from '../adopted/plain-cluster.js'
import { expectWording, finding, mentioning } from '../findings.js'
import {
  applyFirstStep,
  clusterBefore,
  inputsFor,
  observeModel,
  type Model,
  type RequestedChanges,
} from '../steps/model.js'
import { APP, asking as askingForUsers, NOBODY, ON } from '../users/fixtures.js'
import * as w from '../fixtures.js'
import {
  type Change,
  changed,
  cluster,
  down,
  running,
  runningWith,
  runs,
  statuses,
  unit,
  withArgs,
} from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const [OLD, NEW] = ['3.5.33', '3.6.14']
const NOW = { now: w.now }
type Limit = Desired['stopAfter']

const asking = (stopAfter: Limit, version = NEW, base = w.desired): Desired => ({
  ...base,
  release: { ...base.release, version },
  ...(stopAfter !== undefined && { stopAfter }),
})
const planOf = (observed: Observed, desired: Desired): Plan => makePlan(desired, observed, NOW)
const restarted = (plan: Plan): readonly string[] => membersIn(allStages(readyOf(plan)), 'roll')
const kindsIn = (plan: Plan): readonly string[] => allStages(readyOf(plan)).map(({ kind }) => kind)

const digestOf = (observed: Observed, asked: Desired): string => {
  const { plan, target } = planRun(asked, observed, NOW)
  return planDigest(readyOf(plan), target, { runDesired: asked, hosts: observed.hosts })
}

describe('a deploy in stages with stop-after', () => {
  it.each<[Limit, readonly string[], readonly string[], readonly string[]]>([
    [0, [OLD, OLD, OLD], [], [one, two, three]],
    [0, ['3.5.16', '3.5.16', '3.5.16'], [], [one, two, three]],
    [1, [OLD, OLD, OLD], [one], [two, three]],
    [1, [NEW, OLD, OLD], [], [two, three]],
    [1, [OLD, OLD, NEW], [], [one, two]],
    [1, [NEW, NEW, OLD], [], [three]],
    [2, [NEW, OLD, OLD], [two], [three]],
    ['all-but-one', [OLD, OLD, OLD], [two, one], [three]],
    ['all-but-one', [NEW, NEW, OLD], [], [three]],
    ['all-but-one', [NEW, NEW, NEW], [], []],
    [3, [NEW, NEW, OLD], [three], []],
    [99, [NEW, OLD, OLD], [two, three], []],
    [undefined, [NEW, NEW, OLD], [three], []],
  ])(
    'with the limit %s and member versions %j restarts %j and leaves %j for later',
    (limit, versions, restarts, remaining) => {
      const plan = readyOf(planOf(running(...versions), asking(limit)))
      expect(restarted(plan)).toEqual(restarts)
      expect(plan.remaining ?? []).toEqual(remaining)
      expect(plan.stages.length > 0).toBe(restarts.length > 0)
    },
  )

  it('reports in its summary which members are left, also when run again', () => {
    const summaryOn = (...versions: string[]) => planOf(running(...versions), asking(1)).summary
    expect([summaryOn(OLD, OLD, OLD), summaryOn(NEW, OLD, OLD)]).toMatchInlineSnapshot(`
      [
        "upgrade cluster cdf818194e3a8c32 from 3.5.33 to 3.6.14: restart 1 of 3 members; stop-after leaves etcd-10.0.0.2, etcd-10.0.0.3 for a later run",
        "nothing to change: cluster cdf818194e3a8c32 already has 1 of 3 members with the requested version and settings; stop-after leaves etcd-10.0.0.2, etcd-10.0.0.3 for a later run",
      ]
    `)
  })

  it('writes the release and the unit only to the members within the limit', () => {
    const plan = readyOf(planOf(running(OLD, OLD, OLD), asking(1, NEW, withArgs('max-txn-ops', '256'))))
    expect(membersIn(plan.stages, 'fetch', 'staging', 'correct', 'tools')).toEqual([one, one])
    expect(plan.files?.map(({ member }) => member)).toEqual([one])
  })

  it.each([NEW, '3.5.34'])('mentions a downgrade from %s only for the members within the limit', (newer) => {
    const { notes = [], remaining } = readyOf(planOf(running(newer, newer, OLD), asking('all-but-one', OLD)))
    expect(remaining).toEqual([two])
    expect(notes.filter((note) => note.includes('downgraded'))).toEqual([mentioning(`${one} is downgraded`)])
  })

  it('also limits a change of settings without an upgrade', () => {
    const plan = planOf(changed({}), asking(1, '', withArgs('max-txn-ops', '256')))
    expect([restarted(plan), readyOf(plan).remaining]).toEqual([[one], [two, three]])
  })

  it('holds back the last member on the old minor version, although another one needs only settings', () => {
    const observed = runningWith([OLD, NEW, NEW], 2, unit('--snapshot-count=50000', '--snapshot-count=7'))
    const plan = planOf(observed, asking('all-but-one'))
    expect([restarted(plan), readyOf(plan).remaining]).toEqual([[three], [one]])
  })

  it.each([1, 'all-but-one'] as const)(
    'gives new settings first to the members that have the patch, so that it stays within the limit %s',
    (limit) => {
      const versions = limit === 1 ? ['3.6.13', NEW, '3.6.13'] : ['3.6.13', NEW, NEW]
      const plan = planOf(running(...versions), asking(limit, NEW, withArgs('max-txn-ops', '256')))
      expect(restarted(plan)).toEqual(limit === 1 ? [two] : [two, three])
    },
  )

  it('gives a new patch first to the member that has the settings', () => {
    const drifted = unit('--snapshot-count=50000', '--snapshot-count=7')
    const observed = running('3.6.13', '3.6.13', '3.6.13')
    const hosts = observed.hosts.map((host) => (host.member === two ? host : { ...host, ...drifted(host) }))
    expect(restarted(planOf({ ...observed, hosts }, asking(1)))).toEqual([two])
  })

  it('forces raft snapshots only in the last stage, when all members run 3.6', () => {
    expect(kindsIn(planOf(running(NEW, OLD, OLD), asking(2)))).not.toContain('late-save-snapshots')
    expect(kindsIn(planOf(running(NEW, NEW, OLD), asking(3)))).toContain('late-save-snapshots')
  })

  it('does not enable authentication while some members stay on 3.4', () => {
    const observed = {
      ...running('3.4.23', '3.4.23', '3.4.23'),
      users: NOBODY,
      upgrade: { authentication: false },
    }
    const enabling = (limit: Limit) => planOf(observed, asking(limit, OLD, askingForUsers(APP, ON)))
    expect(findingsOf(enabling(1))).toEqual([finding('release-before-users', 'version', '3.4.23')])
    expect(enabling(3).kind).toBe('ready')
  })

  it('does not limit a bootstrap', () =>
    expect(planOf(w.freshState, asking(1))).toEqual(planOf(w.freshState, w.desired)))

  it('warns if the limit keeps a member from returning to the old version', () => {
    const { stages, warnings } = readyOf(planOf(running(NEW, OLD, OLD), asking(1, OLD)))
    expect(stages).toEqual([])
    expect(warnings).toContainEqual(mentioning(one, 'newer version', 'without stop-after'))
  })

  it('renews the certificate of a member that it holds back', () => {
    const { certificates } = w.desired
    const renewing = { ...w.desired, certificates: { ...certificates, sans: ['new.example.com'] } }
    const { stages } = readyOf(planOf(running(NEW, OLD, OLD), asking(1, NEW, renewing)))
    expect(stages.map(({ kind }) => kind)).toEqual(['certificates', 'verify'])
    expect(membersIn(stages, 'certificates').toSorted()).toEqual(w.names)
  })
})

describe('a stopped member in a deploy with stop-after', () => {
  it('is the first to get the change', () =>
    expect(restarted(planOf(runningWith([OLD, OLD, OLD], 2, down), asking(1)))).toEqual([three]))

  it('is started, and does not count toward the limit, if it already has the change', () => {
    const plan = planOf(runningWith([NEW, OLD, NEW], 2, down), asking(2))
    expect([restarted(plan), readyOf(plan).remaining]).toEqual([[three], [two]])
  })

  it('is started on its old version and unit if it is held back', () => {
    const drifted: Change = (host) =>
      unit('--snapshot-count=50000', '--snapshot-count=7')({ ...host, ...down(host) })
    const observed = runningWith([NEW, NEW, OLD], 2, (host) => ({ ...down(host), ...drifted(host) }))
    const plan = readyOf(planOf(observed, asking('all-but-one')))
    expect(actsOf(plan).map(shortly)).toEqual([`staging ${three}`, `roll ${three} process`])
    expect(plan).toMatchObject({ upgrade: undefined, remaining: [three] })
    expect(plan.units[2]!.text).toBe(observed.hosts[2]!.service.unit!.text)
  })
})

describe('the rolling restart of a deploy with stop-after', () => {
  const taskFor = (build: typeof rollingRestartTask, observed: Observed, asked: Desired) => {
    const { plan, target } = planRun(asked, observed, NOW)
    const { members, minorUpgrade } = build({ desired: target, observed, plan: readyOf(plan) })
    return { minorUpgrade, members: members.map(({ version, needsChange }) => [version, needsChange]) }
  }

  it('expects held-back members on their old version, and can still be rolled back', () =>
    expect(taskFor(rollingRestartTask, running(NEW, OLD, OLD), asking(2))).toEqual({
      minorUpgrade: false,
      members: [
        [NEW, false],
        [NEW, true],
        [OLD, false],
      ],
    }))

  it('is an irreversible minor upgrade once it includes the last member', () =>
    expect(taskFor(rollingRestartTask, running(NEW, NEW, OLD), asking(3)).minorUpgrade).toBe(true))

  it('rolls back the files that an interrupted run has left on a held-back member', () => {
    const swapped: Change = (host) => ({ binaries: runs(NEW)(host).binaries!, unconfirmed: true })
    const { members } = taskFor(unconfirmedChangesTask, runningWith([NEW, NEW, OLD], 2, swapped), asking(2))
    expect(members[2]).toEqual([OLD, true])
  })

  it('keeps the version of each member if version is not set', () =>
    expect(
      taskFor(
        rollingRestartTask,
        running(NEW, OLD, OLD),
        asking(undefined, '', withArgs('max-txn-ops', '256')),
      ),
    ).toEqual({
      minorUpgrade: false,
      members: [
        [NEW, true],
        [OLD, true],
        [OLD, true],
      ],
    }))
})

describe('the plan digest of a deploy with stop-after', () => {
  const observed = running(OLD, OLD, OLD)

  it('differs for each value of stop-after', () => {
    const limits = [undefined, 0, 1, 2, 'all-but-one', 3] as const
    expect(new Set(limits.map((limit) => digestOf(observed, asking(limit)))).size).toBe(limits.length)
  })

  it.each([1, 'all-but-one'] as const)('does not depend on the leader with stop-after %s', (limit) => {
    const ledBy = (leader: number): Observed => ({
      ...observed,
      cluster: { ...cluster, statuses: statuses(leader, [OLD, OLD, OLD]) },
    })
    expect(new Set([0, 1, 2].map((leader) => digestOf(ledBy(leader), asking(limit)))).size).toBe(1)
  })
})

describe('a deploy without version after stop-after left mixed versions', () => {
  it.each([[[NEW, OLD, OLD]], [[NEW, NEW, OLD]], [['3.5.30', OLD, OLD]]])(
    'changes nothing on members with %j, and reports the versions',
    (versions) => {
      const plan = readyOf(planOf(running(...versions), asking(undefined, '')))
      expect(plan.stages).toEqual([])
      expect(plan.warnings).toContainEqual(mentioning('staged', versions[0]!, OLD))
    },
  )

  it('changes settings without installing a release or taking a snapshot', () => {
    const plan = planOf(running(NEW, OLD, OLD), asking(undefined, '', withArgs('max-txn-ops', '256')))
    expect(kindsIn(plan)).toEqual(['staging', 'roll', 'verify'])
    expect(actsOf(plan).flatMap(({ parts }) => parts)).not.toContain('release')
  })

  it('refuses a flag that one of the versions does not know', () => {
    const plan = planOf(running(NEW, OLD, OLD), asking(undefined, '', withArgs('enable-v2', 'false')))
    expect(plan).toMatchObject({ kind: 'blocked', summary: `etcd ${NEW} would not start with etcd-args` })
  })

  it('refuses to start a member on a version that no other member runs', () =>
    expect(findingsOf(planOf(runningWith([NEW, NEW, OLD], 2, down), asking(undefined, '')))).toContainEqual(
      finding('version-ambiguous', three, `would start ${OLD}`),
    ))
})

it('a backup reports the versions if stop-after left them mixed', () => {
  const answers = statuses(0, [NEW, OLD, OLD]).map((status) => ({
    ...status,
    raft: { term: '2', index: '40' },
  }))
  const observed = { ...running(NEW, OLD, OLD), cluster: { ...cluster, statuses: answers } }
  expect(readyOf(planOf(observed, { ...w.desired, operation: 'backup' })).warnings).toEqual([
    `an upgrade is staged or unfinished (${one} runs ${NEW}; ${two}, ${three} run ${OLD})`,
  ])
})

describe('a deploy with stop-after and several steps', () => {
  /** Applies every step of a run to the model, and checks that the plan has announced the remaining members. */
  const deploy = async (model: Model, asked: Desired): Promise<Model> => {
    const announced = readyOf(planOf(observeModel(model, asked), asked)).remaining
    for (let steps = 0; steps < 10; steps++) {
      const { plan, target } = planRun(asked, observeModel(model, asked), NOW)
      model = await applyFirstStep(model, { plan: readyOf(plan), target, laterSteps: [] })
      if (!target.isFinal) continue
      expect(readyOf(plan).remaining).toEqual(announced)
      expect(readyOf(planOf(observeModel(model, asked), asked)).stages).toEqual([])
      return model
    }
    throw new Error('the run does not end')
  }

  it.each<[string, RequestedChanges, Limit, readonly string[]]>([
    [
      'upgrades all members to the required patch first',
      { size: [3, 3], runs: '3.5.16' },
      1,
      [NEW, '3.5.37', '3.5.37'],
    ],
    ['adds members first', { size: [3, 5], runs: OLD }, 3, [NEW, NEW, NEW, OLD, OLD]],
    ['removes members first', { size: [5, 3], runs: OLD }, 'all-but-one', [NEW, NEW, OLD]],
    ['only adds members if the limit is reached', { size: [3, 5], runs: OLD }, 0, [OLD, OLD, OLD, OLD, OLD]],
  ])('%s', async (_, requested, limit, versions) => {
    const asked = asking(limit, NEW, inputsFor(requested))
    const before = await clusterBefore(requested)
    const { remaining } = readyOf(planOf(observeModel(before, asked), asked))
    const after = await deploy(before, asked)
    expect(after.map(({ version }) => version)).toEqual(versions)
    for (const { unit: text } of after) expect(text).toContain('--snapshot-count=50000')
    expect(remaining).toEqual(after.filter(({ version }) => version !== NEW).map(({ member }) => member.name))
  })

  it('shows that only the last rolling restart is limited', () => {
    const { steps } = readyOf(planOf(running('3.5.16', '3.5.16', '3.5.16'), asking(1)))
    expect(steps?.map(({ summary }) => summary)).toEqual([
      mentioning('3.5.16 to 3.5.37', '3 of 3'),
      mentioning('remove the temporary --snapshot-count', 'all 3'),
      mentioning('3.5.37 to 3.6.14', '1 of 3'),
    ])
  })

  it('has a title that names each rolling restart with the members that it covers', () =>
    expect(planOf(running('3.5.16', '3.5.16', '3.5.16'), asking(1)).summary.split('; then ')).toEqual([
      mentioning('3.5.16 to 3.5.37', '3 of 3'),
      mentioning('remove the temporary --snapshot-count', 'all 3'),
      mentioning('3.5.37 to 3.6.14', '1 of 3', 'stop-after leaves'),
    ]))

  it("adds no step to reset snapshot-count if etcd-args asks for the upgrade's temporary value", async () => {
    const before = asking(undefined, OLD, withArgs('snapshot-count', '10'))
    const model = await deploy(await clusterBefore({ size: [3, 3], runs: OLD }), before)
    const plan = readyOf(planOf(observeModel(model, before), asking(1, NEW, before)))
    expect([plan.steps, restarted(plan)]).toEqual([undefined, [one]])
  })

  it.each(['flags', 'variables', 'config file', 'bash -c'] as const)(
    "removes the upgrade's temporary snapshot-count from adopted members that use %s",
    (form) => {
      const inputs = { release: asking(1).release, stopAfter: 1 }
      const { steps } = readyOf(planForPlainCluster(inputs, { form, runs: '3.5.16' }))
      expect(steps?.map(({ stages }) => membersIn(stages, 'roll').length)).toEqual([3, 3, 1])
    },
  )

  it('clears v2 requests from the log of all members before the limited upgrade', () => {
    const v2 = w.names.map(
      (member) => ({ member, kind: 'found', reason: 'detected custom v2 content in WAL records' }) as const,
    )
    const plan = readyOf(planOf({ ...running(OLD, OLD, OLD), upgrade: { v2 } }, asking(1)))
    expect(plan.steps?.map(({ stages }) => membersIn(stages, 'roll').length)).toEqual([3, 3, 1])
    expect(plan.remaining).toEqual([two, three])
  })
})

describe('stop-after is refused', () => {
  const planFor = async (requested: RequestedChanges, limit: Limit = 1): Promise<Plan> => {
    const asked = asking(limit, NEW, inputsFor(requested))
    return planOf(observeModel(await clusterBefore(requested), asked), asked)
  }
  const withoutLastOldMember = async (): Promise<Plan> => {
    const [old, upgraded] = await Promise.all([OLD, NEW].map((runs) => clusterBefore({ size: [4, 4], runs })))
    const asked = asking('all-but-one', NEW, inputsFor({ size: [4, 3] }))
    return planOf(observeModel([...upgraded!.slice(0, 3), old![3]!], asked), asked)
  }
  const fromEverywhere = (version: string, asked: Desired) => () =>
    Promise.resolve(planOf(running(version, version, version), asked))
  const otherName: Desired = {
    ...w.desired,
    etcd: { ...w.desired.etcd, membersOnly: true },
    certificates: { ...w.desired.certificates, subject: [['CN', 'other']] },
  }
  const withAllowedName = async (): Promise<Plan> => {
    const before = { ...w.desired, etcd: otherName.etcd }
    const model = await clusterBefore({ size: [3, 3] })
    const { plan, target } = planRun(before, observeModel(model, before), NOW)
    const after = await applyFirstStep(model, { plan: readyOf(plan), target, laterSteps: [] })
    return planOf(observeModel(after, otherName), asking(1, NEW, otherName))
  }
  const withoutBinary = runningWith([NEW, NEW, OLD], 2, (host) => ({ ...down(host), binaries: {} }))

  const PAUSE = 'stage-cannot-pause'
  const CASES: readonly [string, () => Promise<Plan>, string, string][] = [
    ['across two minor versions', fromEverywhere('3.4.23', asking(1)), 'stage-crosses-minor', '3.4 to 3.5'],
    [
      'across two minor versions after a patch',
      fromEverywhere('3.5.16', asking(1, '3.7.3')),
      'stage-crosses-minor',
      '3.5 to 3.6',
    ],
    [
      'for a minor downgrade',
      fromEverywhere(NEW, { ...asking(1, OLD), allowDowngrade: true }),
      PAUSE,
      'downgrade',
    ],
    ['for a CA rotation', () => planFor({ size: [3, 3], ca: true }), PAUSE, 'CA'],
    ['for a new port', () => planFor({ size: [3, 3], port: true }), PAUSE, 'ports'],
    ['for a data move', () => planFor({ size: [3, 3], directory: true }), PAUSE, 'move'],
    [
      'for a migration to TLS',
      () => Promise.resolve(planForPlainCluster({ tls: 'both', stopAfter: 1 })),
      PAUSE,
      'TLS',
    ],
    [
      'for a new layout',
      () =>
        Promise.resolve(
          planForPlainCluster(
            { tls: 'only', migrateLayout: true, stopAfter: 1 },
            { clients: 'https', peers: 'https' },
          ),
        ),
      PAUSE,
      'layout',
    ],
    ['for a new common name', withAllowedName, PAUSE, 'common name'],
    [
      'for another kind of token',
      fromEverywhere(NEW, asking(1, NEW, withArgs('auth-token', 'jwt,priv-key=/k,sign-method=HS256'))),
      PAUSE,
      'auth-token',
    ],
    ['if the last old member would be removed', withoutLastOldMember, 'stage-removes-old-member', '3.5'],
    [
      'if a held member cannot start',
      () => Promise.resolve(planOf(withoutBinary, asking(2))),
      'member-down',
      'binary',
    ],
  ]

  it.each(CASES)('%s', async (_, plan, kind, fact) =>
    expect(findingsOf(await plan())).toEqual([expect.objectContaining({ kind, problem: mentioning(fact) })]),
  )

  it('for an upgrade across two minor versions, with advice that works for the first one', () => {
    const observed = running('3.4.23', '3.4.23', '3.4.23')
    const version = findingsOf(planOf(observed, asking(1)))[0]!.advice!.set!['version']
    expect(restarted(planOf(observed, asking(1, version)))).toEqual([one])
  })

  it('unless the limit includes every member', async () =>
    expect((await planFor({ size: [3, 3], ca: true }, 3)).kind).toBe('ready'))

  it('with the expected wording', async () =>
    expectWording('rollout', (await Promise.all(CASES.map(([, plan]) => plan()))).flatMap(findingsOf)))
})
