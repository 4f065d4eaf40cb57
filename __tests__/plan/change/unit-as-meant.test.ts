import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseFlags } from '../../../src/etcd/settings/settings.js'
import { bootstrapMemberId } from '../../../src/etcd/storage/data.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { unitForExistingMember, wantedUnit } from '../../../src/plan/differences/unit.js'
import * as w from '../fixtures.js'

const member = w.members[1]!
const host = w.runningHost(member)
const wanted = wantedUnit(w.desired, member)
const withUnit = (change: (text: string) => string | undefined): HostObserved => {
  const text = change(wanted)
  return {
    ...host,
    service: { ...host.service, unit: text === undefined ? undefined : { ...host.service.unit!, text } },
  }
}
const withId = (id: string): Observed['cluster'] => ({
  ...w.cluster,
  members: w.cluster.members.map((row, index) => (index === 1 ? { ...row, id } : row)),
})
const BOOTSTRAP_MEMBER = withId(bootstrapMemberId([member.peerUrl], 'etcd-cluster-0'))
const JOINED = withId('abc')
const old = (text: string): string =>
  text
    .replace(/--initial-cluster=\S+/, '--initial-cluster=old=https://10.9.9.9:2380')
    .replace('etcd-cluster-0', 'old-token')
const existing = (text: string): string => text.replace('state=new', 'state=existing')

const CASES: readonly [
  name: string,
  host: HostObserved,
  cluster: Observed['cluster'],
  state: string,
  list: string,
  token: string,
][] = [
  ['an original member', host, BOOTSTRAP_MEMBER, 'new', 'etcd-10.0.0.1=', 'etcd-cluster-0'],
  ['an original member when no member answers', host, undefined, 'new', 'etcd-10.0.0.1=', 'etcd-cluster-0'],
  [
    'an original member whose unit has the state existing',
    withUnit(existing),
    BOOTSTRAP_MEMBER,
    'existing',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
  [
    'an added member whose unit has the state existing',
    withUnit(existing),
    JOINED,
    'existing',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
  [
    'an added member whose unit has the state new',
    host,
    JOINED,
    'existing',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
  [
    'an added member without a unit',
    withUnit(() => undefined),
    JOINED,
    'existing',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
  [
    'a cluster that was bootstrapped with other values',
    withUnit(old),
    undefined,
    'new',
    'old=https://10.9.9.9:2380',
    'old-token',
  ],
  [
    'a host with a unit but no data',
    { ...withUnit((text) => existing(old(text))), hasMemberData: false },
    undefined,
    'new',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
  [
    'a unit without ExecStart',
    withUnit(() => '[Service]\n'),
    undefined,
    'new',
    'etcd-10.0.0.1=',
    'etcd-cluster-0',
  ],
]

describe('the unit for an existing member', () => {
  it.each(CASES)('has the right initial-cluster flags for %s', (_, observed, cluster, state, list, token) => {
    const text = unitForExistingMember(w.desired, member, observed, cluster)
    const flags = parseFlags(parseExecStart(text)!)
    expect(flags.get('--initial-cluster-state')).toEqual([state])
    expect(flags.get('--initial-cluster')?.[0]?.startsWith(list)).toBe(true)
    expect(flags.get('--initial-cluster-token')).toEqual([token])
    expect(text).toContain('\nAssertPathExists=/var/lib/etcd/member/wal\n')
    // All other lines match the inputs.
    const rest = (unit: string) => unit.split('\n').filter((line) => !line.includes('--initial-'))
    expect(rest(text)).toEqual(rest(wanted))
  })
})
