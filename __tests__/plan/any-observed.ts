import * as fc from 'fast-check'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Observed } from '../../src/cluster/observed.js'
import * as w from './fixtures.js'

/** Any host: bare, ready, waiting or running, with any mix of data, marker, process, unit and other etcds. */
const anyHost = (index: number): fc.Arbitrary<HostObserved> => {
  const member = w.members[index]!
  const bases = [w.bareHost, w.readyHost, w.waitingHost, w.runningHost].map((builder) => builder(member))
  return fc
    .record({
      base: fc.constantFrom(...bases),
      hasMemberData: fc.boolean(),
      bootstrapMarker: fc.constantFrom(undefined, w.marker, w.marker, w.otherMarker),
      process: fc.constantFrom(undefined, ...bases.map(({ process }) => process), {
        pid: 4711,
        exeSha256: 'aa',
        argv: ['etcd', '--data-dir=/elsewhere'],
      }),
      activeState: fc.constantFrom('inactive', 'activating', 'active', 'failed'),
      otherRunningEtcds: fc.constantFrom([], [], [], [{ pid: 9, unit: '', argv: ['etcd'] }]),
      empty: fc.boolean(),
    })
    .map(({ base, activeState, empty, ...facts }) => ({
      ...base,
      ...facts,
      service: { ...base.service, activeState },
      dataDir: { ...base.dataDir, empty: empty && !facts.hasMemberData },
    }))
}

const anyLinks = fc.array(
  fc.record({
    from: fc.constantFrom(...w.names),
    to: fc.constantFrom(...w.names),
    outcome: fc.constantFrom(
      'reached' as const,
      'refused' as const,
      'failed' as const,
      'not-checked' as const,
    ),
    reason: fc.constant('because'),
  }),
  { maxLength: 2 },
)

/** Three random hosts with random links between them, and a cluster that may or may not answer. */
export const anyObserved: fc.Arbitrary<Observed> = fc.record({
  hosts: fc.tuple(anyHost(0), anyHost(1), anyHost(2)),
  links: fc.oneof({ weight: 3, arbitrary: fc.constant([]) }, anyLinks),
  cluster: fc.constantFrom(undefined, undefined, w.cluster),
})

const mostlyBare = (index: number): fc.Arbitrary<HostObserved> =>
  fc.oneof(fc.constant(w.bareHost(w.members[index]!)), anyHost(index))

/** Like `anyWorld`, but close to a state that allows a bootstrap, which `anyWorld` rarely generates. */
export const nearlyBlankObserved: fc.Arbitrary<Observed> = fc
  .tuple(mostlyBare(0), mostlyBare(1), mostlyBare(2))
  .map((hosts) => w.observedState(hosts))
