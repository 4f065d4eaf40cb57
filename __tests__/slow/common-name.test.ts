import { describe, expect, it } from 'vitest'
import { type Desired, RETAINED_INPUTS } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { admitsName, ALLOWED_CN, ALLOWED_HOSTNAME } from '../../src/etcd/settings/peer-names.js'
import { settingsFromUnit } from '../../src/etcd/unit/read-unit.js'
import { readCertificate } from '../../src/pki/certificate.js'
import { peerNameFindings } from '../../src/plan/certificates/common-name.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import { firstStep, makePlan, planRun } from '../../src/plan/make-plan.js'
import type { Finding } from '../../src/plan/plan.js'
import { planRestoredHosts } from '../../src/plan/restore/restore.js'
import { compareWithShown } from '../../src/plan/steps/compare.js'
import { fillUnsetInputs } from '../../src/plan/unset-inputs/retained-inputs.js'
import { openPeerPortWarnings } from '../../src/plan/warnings/open-peer-port.js'
import { deploy, problemsIn, readWith } from '../inputs/setting.js'
import { issueForMembers } from '../pki/issue-for-members.js'
import { authorityOf } from '../pki/members.js'
import { actsOf, blockedOf, readyOf } from '../plan/acts.js'
import { expectWording, mentioning } from '../plan/findings.js'
import { situation } from '../plan/restore/fixtures.js'
import {
  applyFirstStep,
  clusterBefore,
  inputsFor,
  observeModel,
  type Model,
  type RequestedChanges,
} from '../plan/steps/model.js'
import * as w from '../plan/fixtures.js'

const THREE: RequestedChanges = { size: [3, 3] }
const options = { now: w.now }

interface Asks {
  /** If undefined, `certificate-subject` is omitted. If empty, the subject has no CN. */
  readonly name?: string
  readonly flags?: Readonly<Record<string, string>>
  readonly wishes?: RequestedChanges
  readonly more?: Partial<Desired>
}

const subjectOf = (name: string): Desired['certificates']['subject'] =>
  name === '' ? [['O', 'k8s']] : [...w.desired.certificates.subject.slice(0, -1), ['CN', name]]

const asking = ({ name, flags = {}, wishes: requested = THREE, more }: Asks): Desired => {
  const inputs = inputsFor(requested)
  const args = Object.entries(flags).map(([flag, value]) => ({ name: flag, value }))
  return {
    ...inputs,
    unsetInputs: name === undefined ? ['certificate-subject'] : [],
    etcd: { ...inputs.etcd, args },
    certificates: { ...inputs.certificates, subject: subjectOf(name ?? 'default') },
    ...more,
  }
}

/** Returns a cluster whose members have the CN `name` and allow `allowed` (per member if it is a list). */
const clusterWith = async (allowed: string | readonly string[], name = 'etcd', requested = THREE) => {
  const certificates = { ...w.desired.certificates, subject: subjectOf(name) }
  const issued = await issueForMembers({
    authority: authorityOf(w.testCa, w.now),
    receivers: w.members,
    members: w.members,
    certificates,
    now: w.now,
  })
  return (await clusterBefore(requested)).map((host, index) => {
    const flags = { [ALLOWED_CN]: typeof allowed === 'string' ? allowed : allowed[index]! }
    const unit = wantedUnit(
      asking({ flags, wishes: { size: [requested.size[0], requested.size[0]] } }),
      host.member,
    )
    return { ...host, unit, certificate: issued.get(host.member.name)!.certificatePem }
  })
}

const allowedIn = ({ unit }: { readonly unit: string }): string => settingsFromUnit(unit).value(ALLOWED_CN)
const nameOf = ({ certificate }: Model[number]): string =>
  readCertificate(certificate)!.subject.find(([attribute]) => attribute === 'CN')?.[1] ?? ''
const stateOf = (model: Model): string =>
  [...new Set(model.map((host) => `${nameOf(host)} admits ${allowedIn(host) || 'all'}`))].join(' and ')
const isWhole = (model: Model): boolean =>
  model.every((host) => model.every((other) => admitsName(allowedIn(host), nameOf(other))))

const planOn = (model: Model, asks: Asks) => {
  const observed = observeModel(model, asking(asks))
  return planRun(fillUnsetInputs(asking(asks), observed), observed, options)
}

/**
 * Simulates a run, and returns the cluster after each step and after each member's change. Asserts that the
 * first plan showed every step.
 */
const runOn = async (before: Model, asks: Asks) => {
  const [steps, turns]: [Model[], Model[]] = [[], []]
  const shown = readyOf(planOn(before, asks).plan).steps ?? []
  for (let model = before; ;) {
    const { plan, target } = planOn(model, asks)
    const ready = readyOf(plan)
    if (ready.stages.length === 0) return { states: steps.map(stateOf), turns, end: model }
    if (steps.length > 0) expect(compareWithShown(firstStep(ready, target), shown).kind).toBe('as-shown')
    for (const stage of ready.stages)
      for (const item of stage.items) {
        const stages = [{ ...stage, items: [item] }] as typeof ready.stages
        const next = await applyFirstStep(model, { plan: { ...ready, stages }, target, laterSteps: [] })
        if (JSON.stringify(next) !== JSON.stringify(model)) turns.push(next)
        model = next
      }
    expect(steps.push(model)).toBeLessThan(8)
  }
}

describe('--peer-cert-allowed-cn of a new cluster', () => {
  const unitOf = (asks: Asks, observed: Observed = w.freshState) => ({
    unit: wantedUnit(fillUnsetInputs(asking(asks), observed), w.members[0]!),
  })

  it.each<[Asks, string]>([
    [{ name: 'etcd' }, 'etcd'],
    [{ name: 'our 100% $etcd' }, 'our 100% $etcd'],
    [{ name: '' }, ''],
    [{ name: 'a,b' }, ''],
    [{ name: 'etcd', flags: { [ALLOWED_CN]: '' } }, ''],
    [{ name: 'etcd', flags: { [ALLOWED_CN]: 'etcd,more' } }, 'etcd,more'],
    [{ name: 'etcd', flags: { [ALLOWED_HOSTNAME]: 'localhost' } }, ''],
  ])('is set from the inputs %j to %j', (asks, allowed) => {
    expect(allowedIn(unitOf(asks))).toBe(allowed)
    expect(unitOf(asks).unit.includes(ALLOWED_CN)).toBe(allowed !== '')
    expect(peerNameFindings(fillUnsetInputs(asking(asks), w.freshState), w.freshState)).toEqual([])
  })

  it('stays unset when a bootstrap of an earlier release is resumed', () =>
    expect(allowedIn(unitOf({}, w.observedState(w.hostsOf(w.waitingHost))))).toBe(''))

  it('stays unset if the hosts have data from another tool', () =>
    expect(
      allowedIn(unitOf({}, w.observedState(w.hostsOf(w.but(w.bareHost, { hasMemberData: true }))))),
    ).toBe(''))
})

describe('the allowed peer CN of a running cluster', () => {
  const BOTH = ['etcd admits etcd,new', 'new admits etcd,new', 'new admits new']
  it.each<[string, string | readonly string[], Asks, readonly string[]]>([
    ['stays unrestricted by default', '', {}, []],
    ['stays restricted by default', 'etcd', {}, []],
    ['follows the majority if the members differ', ['etcd', '', 'etcd'], {}, ['etcd admits etcd']],
    ['is restricted by etcd-args', '', { flags: { [ALLOWED_CN]: 'etcd' } }, ['etcd admits etcd']],
    ['is unrestricted by an empty flag', 'etcd', { flags: { [ALLOWED_CN]: '' } }, ['etcd admits all']],
    [
      'is replaced by an allowed host name',
      'etcd',
      { flags: { [ALLOWED_HOSTNAME]: 'localhost' } },
      ['etcd admits all'],
    ],
    ['stays unrestricted when the CN changes', '', { name: 'new' }, ['new admits all']],
    ['follows a CN change in three steps', 'etcd', { name: 'new' }, BOTH],
    [
      'follows a CN change if etcd-args has the new CN',
      'etcd',
      { name: 'new', flags: { [ALLOWED_CN]: 'new' } },
      BOTH,
    ],
    [
      'is restricted only after the CN has changed',
      '',
      { name: 'new', flags: { [ALLOWED_CN]: 'new' } },
      ['new admits all', 'new admits new'],
    ],
    [
      'is unrestricted before the CN is removed',
      'etcd',
      { name: '', flags: { [ALLOWED_CN]: '' } },
      ['etcd admits all', ' admits all'],
    ],
    [
      'follows a CN change during a CA rotation',
      'etcd',
      { name: 'new', wishes: { ...THREE, ca: true } },
      [...BOTH, 'new admits new'],
    ],
    [
      'changes only after new members have joined with the old CN',
      'etcd',
      { name: 'new', wishes: { size: [3, 5] } },
      ['etcd admits etcd and etcd admits etcd,new', ...BOTH],
    ],
  ])('%s', async (_, allowed, asks, expected) => {
    const { states, turns } = await runOn(await clusterWith(allowed), asks)
    expect(states).toEqual(expected)
    expect(turns.filter((model) => !isWhole(model)).map(stateOf)).toEqual([])
  })

  it('lets all members connect after any interrupted CN change, whichever CN the next run requests', async () => {
    const { turns } = await runOn(await clusterWith('etcd'), { name: 'new' })
    expect(turns).toHaveLength(9)
    for (const model of turns)
      for (const asks of [{}, { name: 'etcd' }, { name: 'third' }] as Asks[]) {
        const next = await runOn(model, asks)
        expect(next.turns.filter((one) => !isWhole(one)).map(stateOf)).toEqual([])
        const name = asks.name ?? nameOf(next.end[0]!)
        // Two names may be the user's own flag, so only a run that sets certificate-subject removes one.
        const end = asks.name === undefined ? (await runOn(next.end, { name })).end : next.end
        expect(stateOf(end)).toBe(`${name} admits ${name}`)
      }
  }, 60_000)

  it('allows both CNs while a CA rotation is paused', async () => {
    const asks = { name: 'new', wishes: { ...THREE, ca: true } }
    const certificates = { ...asking(asks).certificates, rotation: 'pause' } as const
    const { states, end } = await runOn(await clusterWith('etcd'), { ...asks, more: { certificates } })
    expect(states).toEqual([BOTH[0]])
    expect(readyOf(planOn(end, { ...asks, more: { certificates } }).plan).notes).toContainEqual(
      mentioning('limited to new once'),
    )
  })

  it('triggers a repair of the certificates first if an earlier release issued a CN that it excludes', async () => {
    const model = await clusterWith('etcd', 'new')
    expect(
      actsOf(planOn(model, {}).plan)
        .map(({ kind, cutOff }) => [kind, cutOff])
        .slice(0, 3),
    ).toEqual(w.members.map(() => ['certificates', true]))
    expect((await runOn(model, { name: 'new' })).states.at(-1)).toBe('new admits new')
  })

  it('does not cause a separate renewal for a member whose certificate and CA file are from another CA', async () => {
    const model = await clusterWith('etcd')
    const foreign = { ...model[2]!, ca: w.otherCa.certPem, certificate: w.otherCa.certPem }
    const observed = observeModel(model.with(2, foreign), asking({ name: 'etcd' }))
    const waiting = observed.hosts[2]!
    const hosts = observed.hosts.with(2, {
      ...waiting,
      service: { ...waiting.service, activeState: 'activating' },
    })
    const kinds = actsOf(makePlan(asking({ name: 'etcd' }), { ...observed, hosts }, options)).map(
      ({ kind }) => kind,
    )
    expect(kinds).toContain('roll')
    expect(kinds).not.toContain('certificates')
  })

  it('does not gain a CN because of one stray certificate or unit', async () => {
    const [stray] = await clusterWith('etcd', 'stray')
    const models = [(await clusterWith('etcd')).with(0, stray!), await clusterWith(['stray', 'etcd', 'etcd'])]
    for (const model of models) expect((await runOn(model, {})).states).toEqual(['etcd admits etcd'])
  })
})

describe('the peer CN checks of a deploy', () => {
  const OLD = { release: { ...w.desired.release, version: '3.5.14' } }
  const clients = [{ name: 'etcd', folder: '/run/a' }]
  const CASES: readonly [string, Asks][] = [
    ['peer-name-not-allowed', { flags: { [ALLOWED_CN]: 'etdc' } }],
    ['peer-name-not-allowed', { name: 'new', flags: { [ALLOWED_CN]: 'etcd' } }],
    ['peer-name-not-allowed', { name: '', flags: { [ALLOWED_CN]: 'etcd' } }],
    ['peer-name-missing', { name: '' }],
    ['peer-name-missing', { name: 'a,b' }],
    ['peer-name-list', { name: 'new', more: OLD }],
    ['client-named-like-members', { more: { certificates: { ...asking({}).certificates, clients } } }],
  ]
  const before = ({ more }: Asks) =>
    clusterWith('etcd', 'etcd', { ...THREE, runs: more?.release?.version ?? '3.6.14' })
  const refusal = async (asks: Asks): Promise<readonly Finding[]> =>
    blockedOf(planOn(await before(asks), asks).plan).findings

  it.each(CASES)(
    'refuse a plan with the error kind %s in case %#, and any advised flag then works',
    async (kind, asks) => {
      const findings = await refusal(asks)
      expect(findings.map((one) => one.kind)).toEqual([kind])
      const advised = findings[0]!.advice?.set?.['etcd-args']?.split('=')[1]
      if (advised === undefined) return
      const { turns, end } = await runOn(await before(asks), { ...asks, flags: { [ALLOWED_CN]: advised } })
      expect([turns.every(isWhole), nameOf(end[0]!)]).toEqual([true, asks.name ?? 'etcd'])
    },
  )

  it('word their errors as in the saved snapshot', async () =>
    expectWording('common-name', (await Promise.all(CASES.map(([, asks]) => refusal(asks)))).flat()))

  it('refuse changes with which adopted members would reject each other', async () => {
    const kinds = async (allowed: string, asks: Asks) =>
      peerNameFindings(
        { ...asking(asks), adoptedLayouts: {} },
        observeModel(await clusterWith(allowed), asking(asks)),
      ).map(({ about }) => about)
    expect(await kinds('', { flags: { [ALLOWED_CN]: 'other' } })).toMatchObject([{ name: 'etcd-args' }])
    expect(await kinds('etcd', { name: 'new' })).toMatchObject([{ name: 'certificate-subject' }])
    expect(await kinds('etcd,new', { name: 'new' })).toEqual([])
    expect(await kinds('', { flags: { [ALLOWED_CN]: 'etcd' } })).toEqual([])
  })

  it('reject an allowed CN together with an allowed host name, before connecting', () =>
    expect(problemsIn({ ...deploy, 'etcd-args': `--${ALLOWED_CN}=etcd\n--${ALLOWED_HOSTNAME}=a` })).toEqual([
      mentioning('set only one of them'),
    ]))
})

describe('a client certificate with the CN of the members', () => {
  const certificates = {
    ...asking({ name: 'etcd' }).certificates,
    clients: [{ name: 'etcd', folder: '/run/a' }],
  }
  const more = { certificates }

  it.each<[string, Asks['flags'] & object, string]>([
    ['', {}, 'ready'],
    ['', { [ALLOWED_CN]: 'etcd' }, 'blocked'],
    ['etcd', {}, 'blocked'],
    ['etcd', { [ALLOWED_CN]: '' }, 'ready'],
  ])('with the allowed CN %j and the flags %j gives a %s plan', async (allowed, flags, kind) =>
    expect(planOn(await clusterWith(allowed), { flags, more }).plan.kind).toBe(kind),
  )

  it('leaves the peer port of a new cluster unrestricted', () => {
    const desired = fillUnsetInputs(asking({ name: 'etcd', more }), w.freshState)
    expect(wantedUnit(desired, w.members[0]!)).not.toContain(ALLOWED_CN)
    expect(makePlan(desired, w.freshState, options).kind).toBe('ready')
  })

  it('is a valid input', () =>
    expect(
      readWith({ ...deploy, 'certificate-subject': 'CN=db', 'client-certificates': 'db=/run/db' }).desired
        .certificates.clients,
    ).toHaveLength(1))
})

describe('the warning about an unrestricted peer port', () => {
  const warningsOf = async (allowed: string, asks: Asks, hasUsers = true) => {
    const observed = {
      ...observeModel(await clusterWith(allowed), asking(asks)),
      ...(hasUsers && { hasUsers }),
    }
    const plan = makePlan(fillUnsetInputs(asking(asks), observed), observed, options)
    return readyOf(plan).warnings ?? []
  }

  it('suggests --peer-cert-allowed-cn for a cluster with users', async () =>
    expect(await warningsOf('', {})).toMatchInlineSnapshot(`
      [
        "a client's certificate is accepted as a member's at the peer port, where etcd's users and roles do not apply; add --peer-cert-allowed-cn=etcd to etcd-args, which restarts the members one at a time",
      ]
    `))

  it.each<[string, string, Asks, boolean?]>([
    ['without users', '', {}, false],
    ['if the port is restricted', 'etcd', {}],
    ['if this run restricts the port', '', { flags: { [ALLOWED_CN]: 'etcd' } }],
    ['if the flag is explicitly empty', '', { flags: { [ALLOWED_CN]: '' } }],
    ['if the members have no CN', '', { name: '' }],
    ['for a CN that etcd-args cannot express', '', { name: 'a b' }],
  ])('is not given %s', async (_, allowed, asks, hasUsers = true) =>
    expect(await warningsOf(allowed, asks, hasUsers)).toEqual([]),
  )

  it('is not given for adopted members without a CA', () => {
    const desired = { ...w.desired, adoptedLayouts: {}, unsetInputs: RETAINED_INPUTS }
    expect(openPeerPortWarnings(desired, { ...w.convergedState, hasUsers: true })).toEqual([])
  })
})

it('a restore with another CN changes only the allowed CN in the units', async () => {
  const asks = { name: 'root' }
  const { hosts } = observeModel(await clusterWith('etcd'), asking(asks))
  const scene = situation({ desired: { certificates: asking(asks).certificates } })
  const restored = planRestoredHosts({ ...scene, observed: { ...scene.observed, hosts } }, w.now)
  for (const [index, { unit, differences }] of restored.entries()) {
    expect(unit).toBe(hosts[index]!.service.unit!.text.replace(`${ALLOWED_CN}=etcd`, `${ALLOWED_CN}=root`))
    expect(differences.map(({ aspect }) => aspect)).toEqual(['certificate', 'unit'])
  }
})
