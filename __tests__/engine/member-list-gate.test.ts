import { expect, it } from 'vitest'
import type { MemberListed } from '../../src/cluster/status/answers.js'
import { checkCluster } from '../../src/engine/gates.js'
import { IDS, taskOf, viewOf } from './views.fixture.js'

const [a, b, c] = viewOf().memberList as [MemberListed, MemberListed, MemberListed]
const extra = (id: string): MemberListed => ({ ...c, id, name: id })
const unnamed = { ...c, name: '', clientUrls: [] }

it.each<[string, readonly MemberListed[], readonly string[], boolean]>([
  ['accepts a member that the plan left out', [a, b, c, extra('d1')], [], true],
  ['rejects any other additional member', [a, b, c, extra('e1')], [], false],
  ['accepts an entry without a name for the member that is being repaired', [a, b, unnamed], ['c'], true],
  ['rejects an entry without a name for another member', [a, b, unnamed], ['b'], false],
  ['rejects an entry without a name that has another ID', [a, b, { ...unnamed, id: 'c2' }], ['c'], false],
])('the member list check %s', (_, listed, except, ok) => {
  const task = { ...taskOf('3.5.30'), ignoredMemberIds: ['d1'] }
  expect(checkCluster(viewOf([], { memberList: listed }), { task, ids: IDS, upToDate: [], except }).ok).toBe(
    ok,
  )
})
