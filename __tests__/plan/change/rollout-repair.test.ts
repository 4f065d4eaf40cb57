import { expect, it } from 'vitest'
import { limitRollout } from '../../../src/plan/change/rollout.js'
import type { MemberChange } from '../../../src/plan/changes.js'
import * as w from '../fixtures.js'

/** Every member runs the requested release, but would start another. */
const repairs = w.members.map((member) => ({
  member,
  host: w.runningHost(member),
  down: false,
  version: w.desired.release.version,
  restartCauses: new Map([['release', []]]),
})) as unknown as readonly MemberChange[]

it.each([
  ['holds back no repair of the next start', [], undefined],
  ['still limits a new flag that comes with it', [{ name: 'max-txn-ops', value: '256' }], w.names.slice(1)],
])('stop-after %s', (_, args, remaining) => {
  const desired = { ...w.desired, etcd: { ...w.desired.etcd, args }, stopAfter: 1 }
  const { rollout } = limitRollout(desired, w.observedState(w.members.map(w.runningHost)), repairs, [])
  expect(rollout?.remaining).toEqual(remaining)
})
