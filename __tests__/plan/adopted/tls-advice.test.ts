import { describe, expect, test } from 'vitest'
import { RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import { withScheme } from '../../../src/cluster/member.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { deploy, readWith } from '../../inputs/setting.js'
import { findingsOf, readyOf } from '../acts.js'
import { advice, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import {
  afterRun,
  afterStep,
  firstMemberHas,
  type Made,
  options,
  planOf,
  situation,
} from './plain-cluster.js'

const SECURED = { clients: 'https', peers: 'https' } as const
const membersIn = (hosts: string) => readWith({ ...deploy, hosts }).desired.members

describe('members that all run and have no quorum', () => {
  const findings = (peers: 'http' | 'https', listedWith: readonly ('http' | 'https')[]) => {
    const etcd = { ...w.desired.etcd, args: [{ name: 'snapshot-count', value: '7' }] }
    const [asked, { cluster, ...observed }] = situation({ etcd }, peers === 'https' ? SECURED : {})
    const members = cluster!.members.map((row, at) => ({
      ...row,
      peerUrls: [withScheme(row.peerUrls[0]!, listedWith[at] ?? peers)],
    }))
    const offlineData = observed.hosts.map(({ member, dataIdentity }) => ({
      member,
      of: dataIdentity!,
      members,
    }))
    return findingsOf(makePlan(asked, { ...observed, cluster: undefined, offlineData }, options))
  }

  test.each([
    ['https', 'http'],
    ['http', 'https'],
  ] as const)('get advice if they listen for peers with %s but are listed with %s', (runs, listed) =>
    expect(findings(runs, [listed, listed, listed])).toEqual(
      w.names.map((name) => advice('peer-scheme-differs', name, `write ${listed}:// again`)),
    ),
  )

  test('get advice to check the journal if only one peer URL differs after an interrupted run', () =>
    expect(findings('http', ['https']).map(({ kind, next }) => [kind, next])).toEqual(
      w.names.map(() => ['no-quorum', mentioning('its service runs, so check its journal')]),
    ))
})

describe('local-http-listener with members that listen on every address', () => {
  const members = membersIn('a.example.com\nb.example.com\nc.example.com')
  const inputs = {
    unsetInputs: RETAINED_INPUTS.filter((input) => input !== 'local-http-listener'),
    etcd: { ...w.desired.etcd, localHttpListener: true },
  }

  test('is not refused before the hosts are known', () =>
    expect(
      readWith({ ...deploy, hosts: 'a.example.com', 'local-http-listener': 'true' }).desired.etcd,
    ).toMatchObject({ localHttpListener: true }))

  test("keeps an adopted cluster's plain HTTP listener on a separate port", () => {
    const more = { 'listen-client-urls': 'http://0.0.0.0:2379,http://127.0.0.1:4001' }
    const after = afterRun(situation({ ...inputs, tls: 'only' }, { members, more }))
    expect(firstMemberHas(after)['listen-client-urls']).toBe(
      'https://0.0.0.0:2379,http://127.0.0.1:4001,https://127.0.0.1:4001',
    )
  })

  test.each(['a.example.com', 'localhost', '10.0.0.1 listen=0.0.0.0'])(
    "is refused in this action's own layout for the hosts line %s",
    (line) => {
      const one = membersIn(line)
      const plan = makePlan(
        { ...w.desired, ...inputs, members: one },
        w.observedState(one.map(w.bareHost)),
        options,
      )
      expect(findingsOf(plan)).toEqual([finding('address-takes-loopback', one[0]!.name, '127.0.0.1:2379')])
    },
  )
})

describe('a single member with its peer URL on loopback', () => {
  const members = [{ ...w.members[0]!, peerUrl: 'https://localhost:2380' }]
  const roll = { ...w.desired.roll, allowDowntime: true }

  test("can move to this action's layout with the peer= option that the refusal advises", () => {
    const planFor = (hosts: string) =>
      planOf({ migrateLayout: true, roll, members: membersIn(hosts) }, { ...SECURED, members })
    expect(findingsOf(planFor('10.0.0.1'))).toEqual([
      advice('layout-with-urls', members[0]!.name, 'write peer=localhost '),
    ])
    expect(readyOf(planFor('10.0.0.1 peer=localhost')).summary).toContain('in a new layout')
  })

  test('gets a warning about its open peer port in the first plan with tls', () =>
    expect(
      readyOf(planOf({ tls: 'only', etcdUser: 'root', roll }, { members, form: 'variables' })).warnings,
    ).toContainEqual(mentioning('add --peer-cert-allowed-cn=etcd ')))
})

test('an adopted member is queried at its own address until it listens on all addresses', () => {
  const members = membersIn('10.0.0.1 listen=0.0.0.0')
  const detoursIf = (more: Record<string, string>) =>
    situation({ migrateLayout: true, members }, { members, more })[0].members[0]!.detours
  expect(detoursIf({})).toBeUndefined()
  expect(detoursIf({ 'listen-client-urls': 'http://0.0.0.0:2379' })).toEqual(members[0]!.detours)
})

test('a run without tls warns about an unfinished TLS migration', () => {
  const [{ tls, ...asked }, observed] = afterStep(situation({ tls: 'both' }))
  expect(readyOf(makePlan(asked, observed, options)).warnings).toContainEqual(
    mentioning('other members still reach it by plain HTTP, and tls: both ends that'),
  )
})

test('tls: both notes that it does not re-enable plain HTTP, but only if plain HTTP is off', () => {
  const notesAfter = (tls: 'both' | 'only') => {
    const [asked, observed] = afterRun(situation({ tls }))
    return readyOf(makePlan({ ...asked, tls: 'both' }, observed, options)).notes?.join() ?? ''
  }
  expect(notesAfter('only')).toContain('plain HTTP stays off')
  expect(notesAfter('both')).not.toContain('plain HTTP stays off')
})

test.each<[string, Made]>([
  ['tls-with-auto-tls', { clients: 'https', more: { 'cert-file': '', 'key-file': '', 'auto-tls': 'true' } }],
  ['tls-with-http-port', { more: { 'listen-client-http-urls': 'http://ADDRESS:2378' } }],
  ['tls-with-unused-setting', { more: { 'client-cert-auth': 'true' } }],
  ['tls-with-unused-setting', { more: { 'cert-file': '/tls/b.crt', 'key-file': '/tls/b.key' } }],
  ['tls-with-unused-setting', { more: { 'peer-cert-file': '/tls/a.crt', 'peer-key-file': '/tls/a.key' } }],
])('enabling TLS is refused with the problem kind %s (%#)', (kind, made) =>
  expect(findingsOf(planOf({ tls: 'only' }, made))).toEqual(w.names.map((name) => finding(kind, name))),
)
