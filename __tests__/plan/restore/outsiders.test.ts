import { describe, expect, it } from 'vitest'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { oldMembersNotInHosts, outsiderFindings } from '../../../src/plan/restore/outsiders.js'
import { planRestore } from '../../../src/plan/restore/restore.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { type Changes, contents, interrupted, OLD_ID, proven, situation } from './fixtures.js'

describe("a restore's check for old members that are not in hosts", () => {
  it("considers the snapshot's members only if a blank host was one of them", () => {
    const blank = situation({ all: w.bareHost, desired: { members: w.members.slice(0, 1) } })
    expect(oldMembersNotInHosts(blank, w.cluster.members).map(({ name }) => name)).toEqual(w.names.slice(1))
    expect(oldMembersNotInHosts(blank, w.cluster.members.slice(1))).toEqual([])
    const beforeTls = w.cluster.members.map((row) => ({
      ...row,
      peerUrls: [row.peerUrls[0]!.replace('https', 'http')],
    }))
    expect(oldMembersNotInHosts(blank, beforeTls).map(({ name }) => name)).toEqual(w.names.slice(1))
  })

  it('matches the members of a begun restore to their hosts, even if their peer URLs change', () => {
    const members = w.members.map((one) => ({ ...one, peerUrl: one.peerUrl.replace('10.0.0.', '10.9.0.') }))
    const unlisted = (listed: typeof members) =>
      oldMembersNotInHosts(interrupted(['begun'], { desired: { members: listed } }), []).map(
        ({ name }) => name,
      )
    expect(unlisted(members)).toEqual([])
    expect(unlisted(members.slice(0, 2))).toEqual(w.names.slice(2))
  })

  it('advises another name for a new host that has the name of a member of a begun restore', () => {
    const lost = w.members[2]!
    const findingsWith = (name: string, gone: readonly string[]) => {
      const replacement = { ...lost, name, address: '192.0.2.7', peerUrl: 'https://192.0.2.7:2380' }
      const begun = interrupted(['begun'], { desired: { members: [...w.members.slice(0, 2), replacement] } })
      const hosts = [...begun.observed.hosts.slice(0, 2), w.bareHost(replacement)]
      const seen = {
        ...begun,
        restoreRequest: { ...begun.restoreRequest, gone },
        observed: { ...begun.observed, hosts },
      }
      const silent = oldMembersNotInHosts(seen, []).map((row) => ({ ...row, isReachable: false }))
      return outsiderFindings(seen, silent)
    }
    expect(findingsWith(lost.name, [])[0]?.next).toContain(
      `give ${lost.name} a new name= in hosts and add ${lost.name} to gone-members`,
    )
    expect(findingsWith('replacement', [lost.name])).toEqual([])
  })
})

describe('a member that the snapshot lists at a former address', () => {
  const FORMER = '192.0.2.7'
  const [first, ...others] = w.cluster.members
  const named = { ...first!, id: 'f1', peerUrls: [`https://${FORMER}:2380`] }
  const nameless = { ...named, name: '' }
  const LOST: Changes = { all: w.but(w.runningHost, { hasMemberData: false }) }
  const WITH_ADDRESS: Changes = { ...LOST, first: { addresses: [FORMER] } }

  const findingsFor = (
    rows: readonly MemberListed[],
    changes: Changes,
    { answers = false, gone = [] as string[] } = {},
  ) => {
    const { observed, restoreRequest, ...rest } = situation(changes)
    const seen = {
      ...rest,
      restoreRequest: { ...restoreRequest, gone },
      observed: { ...observed, cluster: undefined },
    }
    const found = oldMembersNotInHosts(seen, [...rows, ...others])
    return outsiderFindings(
      seen,
      found.map((row) => ({ ...row, isReachable: answers })),
    )
  }

  const unitText = w.runningHost(w.members[0]!).service.unit!.text
  const destroyed = { serviceName: 'etcd', clusterId: OLD_ID, dataDir: '', unitText }
  const keepingUrl = (text: string): Changes => ({
    all: w.bareHost,
    first: {
      destroyed: {
        ...destroyed,
        unitText: text.replace(/(?<=initial-advertise-peer-urls=)\S+/, named.peerUrls[0]!),
      },
    },
  })
  const atPort = (port: number) => [`https://${w.members[0]!.address}:${port}`]

  it.each([
    ['the name in its unit', named, LOST],
    ['the name in its destroyed unit', named, { all: w.bareHost, first: { destroyed } }],
    ['the first peer URL in its unit', nameless, keepingUrl(unitText)],
    ['an address of its host', nameless, WITH_ADDRESS],
    ['an address of its host that also serves as its name', { ...named, name: FORMER }, WITH_ADDRESS],
    [
      'its listen= address',
      nameless,
      { ...LOST, desired: { members: [{ ...w.members[0]!, listen: [FORMER] }, ...w.members.slice(1)] } },
    ],
    ['its address, after a change of peer-port', { ...nameless, peerUrls: atPort(2390) }, LOST],
    [
      'another spelling of an IPv6 address',
      { ...nameless, peerUrls: ['https://[fd00:0::7]:2380'] },
      { ...LOST, first: { addresses: ['fd00::7'] } },
    ],
  ])('is recognized by %s, unless something answers there', (_, row, changes) => {
    expect(findingsFor([row], changes)).toEqual([])
    expect(findingsFor([row], changes, { answers: true })).toMatchObject([
      { kind: 'unlisted-member-answers' },
    ])
  })

  it.each([
    ['no host has its address', [nameless], LOST],
    [
      'the unit with its URL has another member name',
      [nameless],
      keepingUrl(unitText.replace('--name=', '--name=x')),
    ],
    ['a blank host has its name', [named], { all: w.bareHost }],
    ['it has a different name', [{ ...named, name: 'second' }], WITH_ADDRESS],
    ['another member matches the host by address', [nameless, first!], WITH_ADDRESS],
    [
      'another member matches the host by name',
      [nameless, { ...first!, peerUrls: ['https://192.0.2.8:2380'] }],
      WITH_ADDRESS,
    ],
    ['the host has other data', [nameless], { ...LOST, first: { addresses: [FORMER], hasMemberData: true } }],
  ])('is refused if %s, and passes with the advised gone-members', (_, rows, changes) => {
    const findings = findingsFor(rows, changes)
    expect(findings).toMatchObject([{ kind: 'member-may-return', problem: expect.stringContaining(FORMER) }])
    const advised = /add (\S+) to gone-members/.exec(findings[0]!.next)![1]!
    expect(w.names).not.toContain(advised)
    expect(findingsFor(rows, changes, { gone: [advised] })).toEqual([])
  })

  it('causes no warning about a clone if its host still has its data', () => {
    const warningsWith = (id: string) => {
      const members = [{ ...named, id }]
      const plan = planRestore(situation(), { ...proven, contents: { ...contents, members } }, w.now)
      return readyOf(plan).warnings?.join()
    }
    expect(warningsWith('a1')).not.toContain('comes from other hosts')
    expect(warningsWith('f1')).toContain('comes from other hosts')
  })
})
