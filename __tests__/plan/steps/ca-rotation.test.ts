import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { firstStep } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import type { ReadyPlan, RunStep } from '../../../src/plan/plan.js'
import { compareWithShown } from '../../../src/plan/steps/compare.js'
import { planJson } from '../../../src/report/json.js'
import { IS_LONG_RUN } from '../../long.js'
import { makeCa } from '../../pki/openssl.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import { asking, begun, old, planned, young } from './rotation.js'
import * as w from '../fixtures.js'
import * as r from './rotation.js'

const both = young + old
const at = (change: Partial<r.State>): readonly r.State[] =>
  begun.map((state) => ({ ...state, ...change, read: change.read ?? change.ca ?? state.read }))
const acts = (plan: ReadyPlan) => actsOf(plan).map(shortly)
const rolled = (part: string) => [1, 2, 0].map((index) => `roll ${w.names[index]} ${part}`)
const renewed = [1, 2, 0].map((index) => `certificates ${w.names[index]}`)

describe('a CA rotation', () => {
  it('first makes the members trust both CAs, and then pauses', () => {
    const { plan, target: desired } = planned(asking('pause'), begun)
    const ready = readyOf(plan)
    expect(acts(ready).slice(3)).toEqual(rolled('ca'))
    expect(desired.certificates.caPem).toBe(both)
    expect(planJson(ready).later).toBeUndefined()
    expect(ready.warnings).toEqual([mentioning('CN=plan', 'CN=other', 'ca-rotation', 'finish')])
    expect(ready.warnings?.[0]).toMatchInlineSnapshot(
      `"the CA rotation pauses once every member trusts both the old CA (CN=plan) and the new CA (CN=other); members' certificates are from the old one. Have every client trust the new CA too, and give it a certificate from it: then set ca-rotation to finish, which locks out all other clients"`,
    )
  })

  it('changes nothing more while paused, and repeats the warning', () => {
    const ready = readyOf(planned(asking('pause'), at({ ca: both })).plan)
    expect(planKind(ready)).toBe('none')
    expect(ready.warnings?.[0]).toEqual(mentioning('CN=plan', 'CN=other', 'ca-rotation', 'finish'))
  })

  it('issues no certificates while paused, except for a member without a usable one', () => {
    const asked = asking('pause', { sans: ['new.example.com'] })
    const paused = readyOf(planned(asked, at({ ca: both })).plan)
    expect(planKind(paused)).toBe('none')
    expect(paused.notes).toHaveLength(3)
    expect(paused.notes?.[0]).toMatch(/its certificate stays until .* the new CA: .*new\.example\.com/)
    const finished = planned(asking('finish', { sans: ['new.example.com'] }), at({ ca: both })).plan
    expect(finished).toMatchObject({ caStep: 'renew' })

    const seen = r.observedOf(at({ ca: both }))
    const [first, ...others] = seen.hosts
    const without = {
      ...seen,
      hosts: [{ ...first!, ...w.files({ certificate: undefined })(first!) }, ...others],
    }
    const mended = readyOf(r.plannedFrom(asking('pause'), without).plan)
    expect(acts(mended)).toEqual([`certificates ${w.names[0]}`])
    expect(mended.warnings?.[0]).toContain('from the old one, except for etcd-10.0.0.1')
  })

  it('finishes by issuing certificates from the new CA and then dropping the old CA', () => {
    const renewal = readyOf(planned(asking('finish'), at({ ca: both })).plan)
    expect(acts(renewal)).toEqual(renewed)
    expect(planJson(renewal).later).toMatchObject([{ caStep: 'drop' }])
    const last = readyOf(planned(asking('finish'), at({ ca: both, leaf: 'young' })).plan)
    expect(acts(last).slice(3)).toEqual(rolled('ca'))
    expect(last.notes).toEqual([
      expect.stringMatching(/^clients with a certificate from CN=plan are rejected/),
    ])
    expect(planKind(planned(asking('finish'), at({ ca: young, leaf: 'young' })).plan)).toBe('none')
  })

  it('can be undone in two deploys with the key of the old CA', () => {
    const back = asking('finish', { caPem: both })
    const desired = { ...back, certificates: { ...back.certificates, issuerPem: old } }
    const first = readyOf(planned(desired, at({ ca: young, leaf: 'young' })).plan)
    expect(acts(first).slice(3)).toEqual(rolled('ca'))
    expect(acts(readyOf(planned(desired, at({ ca: both, leaf: 'young' })).plan))).toEqual(renewed)
  })

  it('shows all steps, and the clients that each locks out, if one run finishes it', () => {
    const ready = readyOf(planned(asking('finish'), begun).plan)
    expect(planJson(ready).later?.map(({ caStep }) => caStep)).toEqual(['renew', 'drop'])
    expect(ready.summary).toMatchInlineSnapshot(
      `"change cluster cdf818194e3a8c32: restart 3 of 3 members, one at a time; then give members certificates from the new CA (CN=other), without a restart; then restart all 3 members, one at a time, to trust only the new CA (CN=other)"`,
    )
    expect(ready.notes).toMatchInlineSnapshot(`
  [
    "clients that do not trust the new CA (CN=other) reject each member once it has a certificate from it",
    "clients with a certificate from the old CA (CN=plan) are rejected in the last step",
  ]
`)
  })

  it('shares its first restart with an upgrade, and continues after all intermediate releases', () => {
    const states = at({ version: '3.4.23' })
    const ready = readyOf(planned(asking('finish'), states).plan)
    expect(acts(ready).slice(-3)).toEqual(rolled('release,unit,ca'))
    expect(planJson(ready).later?.map(({ version, caStep }) => `${version} ${caStep}`)).toEqual([
      '3.6.14 trust',
      '3.6.14 renew',
      '3.6.14 drop',
    ])
  })

  it('has different digests for pause and finish', () => {
    const digest = (rotation: 'pause' | 'finish', caPem = young) => {
      const { plan, target: desired } = planned(asking(rotation, { caPem }), begun)
      return digestFor(plan, desired)
    }
    expect(digest('finish')).not.toBe(digest('pause'))
    // Listing both CAs by hand is the same work.
    expect(digest('pause')).toBe(digest('pause', young + old))
  })
})

describe('a change of ca-cert outside a normal rotation', () => {
  it('is refused, with the reason, if the hosts do not agree on the old CA', () => {
    const [first, ...others] = begun
    const plan = planned(asking('finish'), [{ ...first!, ca: young, read: young }, ...others]).plan
    expect(findingsOf(plan)).toContainEqual(
      expect.objectContaining({
        kind: 'ca-still-in-use',
        problem: mentioning('ca-cert'),
        next: mentioning('ca-cert'),
      }),
    )
  })

  it("reaches the pause if that refusal's advice is followed, without changing any certificate", () => {
    const [first, ...others] = begun
    const disagreeing = [{ ...first!, ca: young, read: young }, ...others]
    const findings = findingsOf(planned(asking('pause'), disagreeing).plan)
    const refusal = findings.find(({ kind }) => kind === 'ca-still-in-use')
    expect(refusal?.next).toMatch(/both .* deploy once; then take the old one out/)
    const once = readyOf(planned(asking('pause', { caPem: both }), disagreeing).plan)
    expect(acts(once).slice(3)).toEqual(rolled('ca'))
    const paused = readyOf(planned(asking('pause'), at({ ca: both })).plan)
    expect(planKind(paused)).toBe('none')
    expect(paused.warnings?.[0]).toContain('the CA rotation pauses')
  })

  it('removes a CA that only one host has, and does not copy it to the others', () => {
    const [first, ...others] = begun
    const strange = { ...first!, ca: old + young, read: old + young }
    const { plan, target: desired } = planned(w.desired, [strange, ...others])
    expect(acts(readyOf(plan)).slice(1)).toEqual([`roll ${w.names[0]} ca`])
    expect(desired.certificates.caPem).toBe(old)
  })

  it('replaces a reissued certificate of the same CA in one step, since no client is locked out', () => {
    const desired = asking('pause', { caPem: r.oldAgain })
    const again = { ...desired, certificates: { ...desired.certificates, issuerPem: r.oldAgain } }
    const { plan, target: leg } = planned(again, begun)
    expect(acts(readyOf(plan)).slice(3)).toEqual(rolled('ca'))
    expect(leg.certificates.caPem).toBe(r.oldAgain)
    expect(readyOf(plan).warnings).toBeUndefined()
  })
})

describe('a CA rotation with random interruptions and host order', () => {
  const someRun = fc.record({
    rotation: fc.constantFrom('pause' as const, 'finish' as const),
    /** The number of member changes after which the run is killed. */
    killedAfter: fc.nat({ max: 7 }),
    leader: fc.nat({ max: 2 }),
    sans: fc.constantFrom([], ['new.example.com']),
    version: fc.constantFrom('3.5.33', '3.6.14'),
  })

  it('never makes members reject each other or prepared clients, and can always be continued', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom('3.4.23', '3.5.33', '3.6.14'),
        fc.array(someRun, { maxLength: 3 }),
        (version, runs) => {
          let states: readonly r.State[] = begun.map((state) => ({ ...state, version }))
          let isPaused = true
          let newest: string = version
          const all = [
            ...runs,
            { rotation: 'finish' as const, killedAfter: 99, leader: 0, version: '3.6.14', sans: [] },
          ]
          for (const run of all) {
            // No run requests an older release than the previous run.
            newest = [newest, run.version].sort().at(-1)!
            if (run.rotation === 'finish') isPaused = false
            let left = run.killedAfter
            let shown: readonly RunStep[] | undefined
            for (let legs = 0; left > 0; legs++) {
              expect(legs).toBeLessThan(8)
              const { plan, target: desired } = planned(
                asking(run.rotation, { version: newest, sans: run.rotation === 'pause' ? run.sans : [] }),
                states,
                run.leader,
              )
              const ready = readyOf(plan)
              if (ready.stages.length === 0) break
              // The approval of the first step covers this step too.
              if (shown)
                expect(compareWithShown(firstStep(ready, desired), shown)).toMatchObject({ kind: 'as-shown' })
              for (const now of r.statesWhileApplying(ready, desired, states)) {
                states = now
                expect(r.refusalsIn(states)).toEqual([])
                // A prepared client trusts both CAs, and uses its new certificate once every member accepts
                // it.
                const isReady = states.every(({ read }) => read.includes(young))
                expect(r.serves(states, both, isReady ? 'young' : 'old')).toBe(true)
                if (isPaused) expect(r.serves(states, old, 'old')).toBe(true)
                if (--left === 0) break
              }
              if (desired.isFinal) break
              shown ??= ready.steps ?? []
            }
          }
          expect(states.every(({ read, leaf }) => read === young && leaf === 'young')).toBe(true)
          expect(r.serves(states, young, 'young')).toBe(true)
          expect(r.serves(states, old, 'old')).toBe(false)
        },
      ),
      { numRuns: IS_LONG_RUN ? 15 : 4 },
    )
  }, 120_000)

  it('has the same plan for any order of the hosts', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(begun, at({ ca: both })),
        fc.shuffledSubarray([0, 1, 2], { minLength: 3 }),
        (states, order) => {
          const seen = r.observedOf(states)
          const shuffled = { ...seen, hosts: order.map((index) => seen.hosts[index]!) }
          expect(r.plannedFrom(asking('finish'), shuffled)).toEqual(r.plannedFrom(asking('finish'), seen))
        },
      ),
      { numRuns: IS_LONG_RUN ? 8 : 3 },
    )
  })
})

describe('removing an intermediate CA', () => {
  const root = makeCa({ subject: '/CN=root' })
  const one = makeCa({ keyPem: w.testCa.keyPem, subject: '/CN=plan', issuer: root }).certPem
  const said = (rotation: 'pause' | 'finish', caPem: string, state: Partial<r.State>): string => {
    const { notes = [], warnings = [] } = readyOf(planned(asking(rotation, { caPem }), at(state)).plan)
    return [...notes, ...warnings].join('\n')
  }

  it.each<['pause' | 'finish', Partial<r.State>]>([
    ['pause', { ca: one + root.certPem }],
    ['finish', { ca: one + root.certPem }],
    ['finish', { ca: young + one + root.certPem, leaf: 'young' }],
  ])(
    'is said to lock out its clients only if its root is removed too (ca-rotation: %s, %#)',
    (rotation, state) => {
      const promise = /CN=plan.* (are rejected|locks out all)/
      const withRoot = said(rotation, young + root.certPem, state)
      expect(withRoot).not.toMatch(promise)
      expect(withRoot).toContain(
        'removing CN=plan does not lock out its clients, because members accept every CA below CN=root; to lock them out, set ca-cert to a new intermediate CA alone, without CN=root, and deploy with ca-rotation: finish',
      )
      const withoutRoot = said(rotation, young, state)
      expect(withoutRoot).toMatch(promise)
      expect(withoutRoot).not.toContain('does not lock out')
    },
  )
})
