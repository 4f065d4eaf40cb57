import { describe, expect, it } from 'vitest'
import type { Observed } from '../../src/cluster/observed.js'
import type { Answer, HashKvEntry, StatusEntry } from '../../src/cluster/status/answers.js'
import { describeDivergence, FAST_HASH_BYTES } from '../../src/cluster/status/divergence.js'
import { compareData, observedComparison, type DataQueries, type DataMember } from '../../src/observe/data.js'
import { statusOf } from '../engine/views.fixture.js'
import { memberAt } from '../pki/members.js'
import { bareHost, cluster, convergedState, names } from '../plan/fixtures.js'

type Turn<T> = readonly T[]

interface ScriptedAnswers {
  /** Statuses in query order. The first is already known, and the last one repeats. */
  readonly statuses?: Turn<Partial<StatusEntry>>
  /** Hashes in query order. A non-numeric string is an error message. */
  readonly hashes?: Turn<
    string | { readonly hash: string; readonly compact?: string; readonly memberId?: string }
  >
}

const member = (name: string, asked: string[], { statuses = [{}], hashes = ['7'] }: ScriptedAnswers) => {
  const turn = { status: 0, hash: 0 }
  const now = (): StatusEntry => statusOf(name, statuses[Math.min(turn.status, statuses.length - 1)])
  return {
    name,
    status: now(),
    askStatus: (): Answer<StatusEntry> => {
      turn.status++
      asked.push(`${name} status`)
      return { ok: true, value: now() }
    },
    askHash: (revision: string): Answer<HashKvEntry> => {
      const scripted = hashes[Math.min(turn.hash++, hashes.length - 1)]!
      asked.push(`${name} hash ${revision}`)
      if (typeof scripted === 'string' && /\D/.test(scripted)) return { ok: false, reason: scripted }
      const {
        hash,
        compact = '1',
        memberId = `${name}1`,
      } = typeof scripted === 'string' ? { hash: scripted } : scripted
      const value = { endpoint: '', memberId, revision: now().revision, hash, compactRevision: compact }
      return { ok: true, value: { ...value, hashRevision: '0' } }
    },
  }
}

const compare = async (...scripted: readonly ScriptedAnswers[]) => {
  const asked: string[] = []
  let hashedAtOnce = 0
  const members = scripted.map((of, index) => member('abc'[index]!, asked, of))
  const each = <T>(of: readonly DataMember[], ask: (one: (typeof members)[number]) => T): Promise<T[]> =>
    Promise.resolve(of.map(({ name }) => ask(members.find((one) => one.name === name)!)))
  const asks: DataQueries = {
    statuses: (of) => each(of, (one) => one.askStatus()),
    hashes: (of, revision) => {
      hashedAtOnce = Math.max(hashedAtOnce, of.length)
      return each(of, (one) => one.askHash(revision))
    },
  }
  const { divergence, unknown } = await compareData(members, asks, 1)
  return { says: divergence ? describeDivergence(divergence) : unknown, asked, hashedAtOnce }
}

const BIG = { dbSize: FAST_HASH_BYTES + 1, dbSizeInUse: FAST_HASH_BYTES + 1 }
const TOO_LARGE = expect.stringContaining('larger than 128 MiB')
const ALONE = 'fewer than two voters answer at the checked URLs'
const OTHER = { revision: '105', raftAppliedIndex: '500' }

describe("the comparison of the members' data", () => {
  it('hashes a small database once, at the newest revision that all members have', async () => {
    const { says, asked } = await compare({}, { statuses: [{ revision: '98', raftAppliedIndex: '498' }] }, {})
    expect(says).toBeUndefined()
    expect(asked).toEqual(['a hash 98', 'b hash 98', 'c hash 98'])
  })

  it('does not hash a large database without a sign of divergence', async () => {
    expect(await compare({ statuses: [BIG] }, {}, {})).toEqual({
      says: TOO_LARGE,
      asked: [],
      hashedAtOnce: 0,
    })
  })

  it('uses the in-use size of the database if the member reports it', async () => {
    const { asked } = await compare({ statuses: [{ ...BIG, dbSizeInUse: 1000 }] }, {})
    expect(asked).toContain('a hash 100')
  })

  it.each<[string, ScriptedAnswers[], string | undefined]>([
    [
      'reports hashes that always differ, although revisions and indexes agree',
      [{ hashes: ['9'] }, {}, {}],
      'a hashes to 9 at revision 100, b and c hash to 7 at revision 100',
    ],
    ['ignores hashes that differ only once', [{ hashes: ['9', '7'] }, {}, {}], undefined],
    ['ignores hashes that differ only twice', [{ hashes: ['9', '9', '7'] }, {}, {}], undefined],
    [
      'waits for a compaction to reach all members',
      [{ hashes: [{ hash: '9', compact: '40' }, '7'] }, {}, {}],
      undefined,
    ],
    [
      'is inconclusive if a compaction does not reach one member',
      [{ hashes: [{ hash: '9', compact: '40' }] }, {}, {}],
      'a compaction has not reached all members yet',
    ],
    [
      'retries if the revision was compacted in the meantime',
      [{ hashes: ['mvcc: required revision has been compacted', '7'] }, {}, {}],
      undefined,
    ],
    ['retries if a token has expired', [{ hashes: ['etcdserver: invalid auth token', '7'] }, {}], undefined],
    [
      'is inconclusive if a member denies permission',
      [{ hashes: ['etcdserver: permission denied'] }, {}],
      'a: etcdserver: permission denied',
    ],
    [
      'reports two differing members although a third does not respond',
      [{ hashes: ['9'] }, {}, { hashes: ['no answer within 30s'] }],
      'a hashes to 9 at revision 100, b hashes to 7 at revision 100',
    ],
    [
      'reports different revisions at the same index, even without permission to hash',
      [{ hashes: ['etcdserver: permission denied'] }, { statuses: [OTHER] }, { statuses: [OTHER] }],
      'b and c are at revision 105 after 500 entries of the log, a is at revision 100 after 500 entries of the log',
    ],
    [
      'reports different revisions at the same index in a large database',
      [{ statuses: [BIG] }, { statuses: [{ ...BIG, ...OTHER }] }],
      'b is at revision 105 after 500 entries of the log, a is at revision 100 after 500 entries of the log',
    ],
    [
      'reports a member with entries that the leader does not have',
      [{}, { statuses: [{ raftAppliedIndex: '600', raftIndex: '600', revision: '180' }] }],
      'b has applied 600 entries of the log, a is the leader and has only 500 of them',
    ],
    [
      'ignores a revision that was read too early once',
      [{ statuses: [BIG] }, { statuses: [{ ...BIG, revision: '99' }, BIG] }],
      TOO_LARGE,
    ],
    [
      'does not compare a learner',
      [{ hashes: ['9'] }, {}, { statuses: [{ isLearner: true }], hashes: ['8'] }].slice(1),
      ALONE,
    ],
    [
      'does not compare members of different clusters',
      [{ hashes: ['9'] }, { statuses: [{ clusterId: 'c2' }] }],
      'they belong to different clusters',
    ],
    [
      'finds no difference for one member behind two endpoints',
      [{}, { statuses: [{ memberId: 'a1' }], hashes: [{ hash: '7', memberId: 'a1' }] }],
      undefined,
    ],
    [
      'ignores a hash that a different member returned',
      [{ hashes: [{ hash: '9', memberId: 'x1' }] }, {}],
      undefined,
    ],
    [
      'does not compare the hashes of different releases',
      [{ statuses: [{ version: '3.6.14' }], hashes: ['9'] }, {}, {}],
      undefined,
    ],
    ['is inconclusive for a single member', [{ hashes: ['9'] }], ALONE],
  ])('%s', async (_name, scripted, says) => expect((await compare(...scripted)).says).toEqual(says))

  it('compares an idle, fully compacted cluster in which one member has restarted since the compaction', async () => {
    const now = { hash: '6', compact: '100' }
    const { says, asked } = await compare({ hashes: [{ hash: '9', compact: '40' }, now] }, { hashes: [now] })
    expect(says).toBeUndefined()
    expect(asked).toEqual(['a hash 100', 'b hash 100', 'a hash 0', 'b hash 0'])
  })

  it('compares an idle, fully compacted cluster whose release cannot hash its compact revision', async () => {
    const member = { hashes: ['etcdserver: mvcc: required revision has been compacted', '7'] }
    const { says, asked } = await compare(member, member)
    expect(says).toBeUndefined()
    expect(asked.filter((one) => one.includes('hash'))).toEqual([
      'a hash 100',
      'b hash 100',
      'a hash 0',
      'b hash 0',
    ])
  })

  it('queries the leader last, so that it cannot appear to lag behind the others', async () => {
    const { asked } = await compare({ statuses: [BIG] }, { statuses: [{ ...BIG, ...OTHER }] }, {})
    expect(asked.slice(0, 3)).toEqual(['b status', 'c status', 'a status'])
  })

  it('hashes a large database one member at a time if statuses suggest divergence but cannot confirm it', async () => {
    // Simulates ongoing writes: the revision changes with every sample, and the member with more entries is
    // always at the older revision.
    const busy = (start: number, ahead: number) =>
      [0, 1, 2, 3, 4].map((at) => ({
        ...BIG,
        revision: String(start + 100 * at),
        raftAppliedIndex: String(500 + 100 * at + ahead),
        raftIndex: String(500 + 100 * at + ahead),
      }))
    const { says, hashedAtOnce } = await compare(
      { statuses: busy(100, 1), hashes: ['9'] },
      { statuses: busy(105, 0), hashes: ['8'] },
    )
    expect(hashedAtOnce).toBe(1)
    expect(says).toMatch(/^a hashes to 9 at revision \d+, b hashes to 8 at revision \d+$/)
  })
})

const statuses = names.map((member) => ({ member, version: '3.5.30', storageVersion: '', isLeader: false }))
const dataCompared = { matching: names }
const seen: Observed = { ...convergedState, cluster: { ...cluster, statuses, dataCompared } }

describe("reusing an earlier comparison of the members' data", () => {
  it('returns the data comparison if all members were queried, whatever other hosts exist', () => {
    expect(observedComparison(seen)).toEqual(dataCompared)
    const left = bareHost(memberAt('10.0.0.4'))
    expect(observedComparison({ ...seen, hosts: [...seen.hosts, left] })).toEqual(dataCompared)
    expect(observedComparison({ ...seen, cluster: { ...cluster, statuses } })).toBeUndefined()
  })

  it('returns nothing if a member was not queried', () => {
    expect(
      observedComparison({ ...seen, cluster: { ...cluster, statuses: statuses.slice(1) } }),
    ).toBeUndefined()
    expect(
      observedComparison({ ...seen, silentMembers: [{ member: names[0]!, reason: 'no answer' }] }),
    ).toBeUndefined()
    const elsewhere = [{ member: names[0]!, clusterId: 'b' }]
    expect(observedComparison({ ...seen, cluster: { ...cluster, statuses, elsewhere } })).toBeUndefined()
    expect(observedComparison({ ...seen, cluster: undefined })).toBeUndefined()
  })
})
