import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { IS_LONG_RUN } from '../../long.js'
import { findingsOf } from '../acts.js'
import * as w from '../fixtures.js'
import { FOUND } from './cases.js'
import { advises, DESTROYS } from './destroys.js'

/** Whether an etcd is running on the host. Advice about such a host must not stop it. */
const lives = (host: HostObserved, livesFound: boolean): boolean => host.process !== undefined || livesFound

/** Rewrites a fixture for the first host to another address. */
const atItsOwn = <T>(found: T, address: string): T =>
  JSON.parse(JSON.stringify(found).replaceAll(w.members[0]!.address, address)) as T

const anyHost = (index: number) => {
  const member = w.members[index]!
  const builders = [w.bareHost, w.readyHost, w.waitingHost, w.runningHost]
  return fc
    .record({
      base: fc.constantFrom(...builders.map((builder) => builder(member))),
      found: fc.constantFrom(undefined, ...FOUND.map((found) => atItsOwn(found, member.address))),
      hasMemberData: fc.boolean(),
      bootstrapMarker: fc.constantFrom(undefined, undefined, w.marker, w.otherMarker),
      activeState: fc.constantFrom('inactive', 'activating', 'active', 'failed'),
      argv: fc.constantFrom(
        undefined,
        ['etcd'],
        ['etcd', '--data-dir=/elsewhere'],
        ['etcd', '--data-dir=/srv/etcd', `--initial-advertise-peer-urls=${member.peerUrl}`],
      ),
      full: fc.boolean(),
    })
    .map(({ base, found, argv, activeState, full, ...facts }) => ({
      host: {
        ...base,
        ...facts,
        ...found?.found,
        service: { ...base.service, activeState },
        ...(base.process && argv ? { process: { ...base.process, argv } } : {}),
        dataDir: { ...base.dataDir, empty: !full && !facts.hasMemberData },
      } satisfies HostObserved,
      // An etcd that does not conflict is never the subject of advice.
      livesFound: found?.lives === true && found.facts !== undefined,
    }))
}

const LAYOUTS = [
  w.desired,
  { ...w.desired, layout: { ...w.desired.layout, dataDir: '/data/etcd' } },
  { ...w.desired, layout: { ...w.desired.layout, walDir: '/wal' } },
  { ...w.desired, layout: { ...w.desired.layout, serviceName: 'etcd-two', serviceUser: 'other' } },
]

describe('the check that error advice never stops a running etcd or deletes its data', () => {
  it('passes for random host states and inputs', { timeout: 120_000 }, async () => {
    let [seen, elsewhere] = [0, 0]
    await fc.assert(
      fc.property(
        fc.tuple(anyHost(0), anyHost(1), anyHost(2)),
        fc.constantFrom(undefined, w.cluster),
        fc.constantFrom(...LAYOUTS),
        (all, cluster, desired) => {
          const observed: Observed = w.observedState(
            all.map(({ host }) => host),
            { cluster },
          )
          const plan = makePlan(desired, observed, { now: w.now })
          for (const { kind, member, problem, next } of findingsOf(plan)) {
            const of = all.find(({ host }) => host.member === member)
            // A member that runs without its WAL is the exception: it must be stopped after a snapshot.
            if (of === undefined || !lives(of.host, of.livesFound) || kind === 'log-deleted-while-running')
              continue
            seen++
            if (of.livesFound) elsewhere++
            expect(advises(next), `${problem}\n${next}`).not.toMatch(DESTROYS)
          }
        },
      ),
      { numRuns: IS_LONG_RUN ? 800 : 200, seed: 20_261_224 },
    )
    expect(seen).toBeGreaterThan(50)
    expect(elsewhere).toBeGreaterThan(12)
  })

  it('detects known examples of unsafe advice', () => {
    for (const text of [
      'stop that etcd and move the directory away',
      'stop and remove that etcd if nobody needs it, or choose another host',
      'is service-name right? else stop that etcd',
      'etcdctl member remove ID, etcdctl member add NAME',
      'empty it if nobody needs what is in it',
    ]) {
      expect(advises(text)).toMatch(DESTROYS)
    }
  })
})
