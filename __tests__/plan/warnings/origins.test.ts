import { describe, expect, it } from 'vitest'
import { type Desired, type EtcdFlag, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { withOriginNotes } from '../../../src/plan/warnings/origins.js'
import { readyOf } from '../acts.js'
import { changed, running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import * as w from '../fixtures.js'

const ALL = Object.fromEntries(
  ['hosts', 'version', 'ca-cert', 'etcd-args', 'keep-proxy', ...RETAINED_INPUTS].map((name) => [name, 'f:1']),
)
const QUOTA = { name: 'quota-backend-bytes', value: '12884901888' }
const HEARTBEAT = { name: 'heartbeat-interval', value: '150' }

const withEtcd = (etcd: Partial<Desired['etcd']>): Desired => ({
  ...w.desired,
  etcd: { ...w.desired.etcd, ...etcd },
})

/** A cluster that was deployed with these `etcd-args`. */
const deployedWith = (...args: EtcdFlag[]): Observed => {
  const changes = w.members.map((member) => {
    const text = wantedUnit(withEtcd({ args }), member)
    const { service, process } = w.runningHost(member)
    return () => ({
      service: { ...service, unit: { ...service.unit!, text } },
      process: { ...process!, argv: parseExecStart(text)! },
    })
  })
  return changed({ ...changes })
}

const planned = (asked: Desired, observed: Observed, origins?: Record<string, string>) =>
  readyOf(withOriginNotes(makePlan(asked, observed, { now: w.now }), { asked, observed, origins }))

const named = (asked: Desired, observed: Observed, origins = ALL): readonly string[] =>
  (planned(asked, observed, origins).notes ?? []).filter((note) => / comes? from | is not set$/.test(note))

describe("the plan's note on which file and line an input came from", () => {
  const { certificates } = w.desired
  it.each([
    ['version', w.desired, running('3.6.13', '3.6.13', '3.6.13')],
    ['etcd-args', withEtcd({ args: [QUOTA] }), changed({})],
    ['etcd-args', withEtcd({ args: [QUOTA] }), deployedWith(QUOTA, HEARTBEAT)],
    ['hardening', withEtcd({ hardening: false }), changed({})],
    ['keep-proxy', withEtcd({ keepProxy: true }), changed({})],
    ['certificate-sans', { ...w.desired, certificates: { ...certificates, sans: ['a.test'] } }, changed({})],
  ])('appears only for %s, which changes something', (input, asked, observed) =>
    expect(named(asked, observed)).toEqual([`${input} comes from f:1`]),
  )

  it('is a single note for a new cluster', () => {
    const origins = { hosts: 'f:1', 'ca-cert': 'f:12', soak: 'S', version: 'V' }
    expect(named(w.desired, w.freshState, origins)).toEqual(['the settings come from f and V'])
  })

  it('says that an input is not set', () =>
    expect(named(w.desired, deployedWith(QUOTA), {})).toEqual(['etcd-args is not set']))

  it('is omitted if nothing changes', () => expect(named(w.desired, changed({}))).toEqual([]))

  it('does not change the digest, so moving a line keeps an approval valid', () => {
    const asked = withEtcd({ args: [QUOTA] })
    const [one, other] = [ALL, undefined].map((origins) => planned(asked, changed({}), origins))
    expect(digestFor(one!, asked)).toBe(digestFor(other!, asked))
  })
})

describe('a flag that the members run with', () => {
  const warningsOf = (args: EtcdFlag[], observed: Observed) =>
    (planned(withEtcd({ args }), observed).warnings ?? []).filter((line) => line.startsWith(w.names[0]!))

  it('causes a warning if etcd-args omits it, and is kept if the advice is followed', () => {
    const observed = deployedWith(QUOTA, HEARTBEAT)
    expect(warningsOf([], observed)).toEqual([
      `${w.names[0]}: etcd runs with --quota-backend-bytes=12884901888, and this plan changes it to 8589934592; to keep it, add it to etcd-args`,
      `${w.names[0]}: etcd runs with --heartbeat-interval=150, and this plan drops it; to keep it, add it to etcd-args`,
    ])
    expect(planned(withEtcd({ args: [QUOTA, HEARTBEAT] }), observed).stages).toEqual([])
  })

  it('causes no warning if etcd-args gives it another value', () =>
    expect(warningsOf([{ ...HEARTBEAT, value: '120' }], deployedWith(HEARTBEAT))).toEqual([]))

  it('causes no warning if an upgrade set it temporarily', () =>
    expect(warningsOf([], deployedWith({ name: 'snapshot-count', value: '10' }))).toEqual([]))
})
