import { expect, it } from 'vitest'
import type { Site } from '../../src/host/site.js'
import { guardDiagnosis } from '../../src/run/health/diagnose.js'
import type { Run } from '../../src/run/run.js'
import { CLUSTER, nameOf, urlOf } from '../cluster/answers.fixture.js'

it.each([
  [CLUSTER, [`whether this is cluster ${CLUSTER}: no member reports its cluster ID`]],
  ['', []],
])(
  'diagnose continues if no cluster ID is readable and expect-cluster-id is "%s"',
  async (expectClusterId, unchecked) => {
    const members = [0, 1].map((index) => ({ name: nameOf(index), clientUrl: urlOf(index) }))
    const run = { desired: { members, health: { expectClusterId } } } as unknown as Run
    // The first host is lost, and the run could not log in to the second.
    const lost = {
      member: nameOf(0),
      layout: {},
      run: () => Promise.reject(new Error('the connection is lost')),
    } as unknown as Site
    expect(await guardDiagnosis(run, [lost])).toEqual(unchecked)
  },
)
