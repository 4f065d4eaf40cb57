import { describe, expect, it } from 'vitest'
import { moveLeadership, memberListEditor } from '../../src/apply/ssh-driver.js'
import type { Site } from '../../src/host/site.js'
import type { CommandResult } from '../../src/ssh/host-session.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { siteOf } from '../host/site.js'
import { host, ok } from './shut-host.fixture.js'

const desired = desiredOf()
const [from, to] = desired.members as [(typeof desired.members)[0], (typeof desired.members)[0]]

it.each([
  // etcd's request timeout is 5 s plus two election timeouts.
  ['usual', 7000, '--command-timeout=8000ms', 15_000],
  ['long', 15_000, '--command-timeout=16000ms', 23_000],
  ['longest', 105_000, '--command-timeout=106000ms', 113_000],
])(
  "a leadership transfer waits longer than etcd's request timeout (%s election timeout)",
  async (_, requestMs, limit, least) => {
    const asked: { words: string; timeoutMs: number }[] = []
    const { site } = host(from.name, {
      run: ({ timeoutMs = 0 }, words) => {
        asked.push({ words, timeoutMs })
        return Promise.resolve(ok('{}'))
      },
    })
    await moveLeadership(site, from, { name: to.name, id: 'ab' }, requestMs)
    expect(asked.map(({ words }) => words)).toEqual([expect.stringMatching(`${limit} .*move-leader ab$`)])
    // The SSH timeout is longer than etcdctl's own, so that etcdctl can report the reason.
    expect(asked[0]!.timeoutMs).toBeGreaterThanOrEqual(least)
  },
)

describe('changing the member list with etcdctl', () => {
  const PEER = 'https://10.0.0.4:2380'
  const row = (id: number, more = {}) => ({
    ID: id,
    name: 'other',
    peerURLs: ['https://10.0.0.1:2380'],
    ...more,
  })
  const learner = row(0xab, { name: '', peerURLs: [PEER], isLearner: true })

  const ok = (value: unknown): CommandResult => ({ code: 0, stdout: JSON.stringify(value), stderr: '' })
  const refusal = (why: string): CommandResult => ({
    code: 1,
    stdout: '',
    stderr: `Error: etcdserver: ${why}`,
  })
  const listed = (...members: readonly unknown[]): CommandResult => ok({ header: { cluster_id: 1 }, members })

  /** A member whose etcdctl gives these answers in order. `asked` records the requests. */
  const answering = (...answers: readonly CommandResult[]) => within(7000, ...answers)
  const within = (requestMs: number, ...answers: readonly CommandResult[]) => {
    const desired = desiredOf()
    const asked: string[] = []
    const limits = new Set<string | undefined>()
    const left = [...answers]
    const site: Pick<Site, 'member' | 'target' | 'run'> = {
      member: 'one',
      target: 'root@10.0.0.1:22',
      run: ({ args = [] }) => {
        limits.add(args.find((word) => word.startsWith('--command-timeout')))
        asked.push(
          args
            .slice(args.indexOf('member'))
            .filter((word) => !word.startsWith('-'))
            .join(' '),
        )
        return Promise.resolve(left.shift()!)
      },
    }
    const through = memberListEditor({
      requestMs,
      site: siteOf(site as Site),
      member: desired.members[0]!,
    })
    return { through, asked, limits }
  }
  const joining = { name: 'four', peerUrl: PEER }

  it('adds a learner and reads its ID from the member list', async () => {
    const { through, asked } = answering(ok({}), listed(row(1), learner))
    expect(await through.add(joining)).toBe('ab')
    expect(asked).toEqual(['member add four', 'member list'])
  })

  it("gives etcdctl more time than etcd's request timeout", async () => {
    const { through, limits } = within(15_000, ok({}), listed(row(1), learner))
    await through.add(joining)
    expect([...limits]).toEqual(['--command-timeout=16000ms'])
  })

  it('succeeds if the change was already made and only the answer was lost', async () => {
    const { through } = answering(refusal('Peer URLs already exists'), listed(row(1), learner))
    expect(await through.add(joining)).toBe('ab')
    const gone = answering(refusal('member not found'), listed(row(1)))
    await expect(gone.through.remove('ab')).resolves.toBeUndefined()
  })

  it('fails immediately if etcd refuses with "unhealthy cluster"', async () => {
    const { through, asked } = answering(refusal('unhealthy cluster'))
    await expect(through.add(joining)).rejects.toThrow('unhealthy cluster')
    expect(asked).toHaveLength(1)
  })

  it('fails if the member list did not change', async () => {
    const { through } = answering(ok({}), listed(row(1), learner))
    await expect(through.promote('ab')).rejects.toThrow('the member list did not change')
  })
})
