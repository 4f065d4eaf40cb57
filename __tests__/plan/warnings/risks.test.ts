import { describe, expect, it } from 'vitest'
import type { EnvironmentRow } from '../../../src/cluster/facts/service.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { membersNearQuota } from '../../../src/plan/warnings/risks.js'
import { findingsOf, readyOf } from '../acts.js'
import { changed, planOf } from '../change/fixtures.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'

const DROP_IN = '/etc/systemd/system/etcd.service.d/10.conf'
const [, second] = w.names

const runningWith =
  (...flags: readonly string[]) =>
  (host: HostObserved): Partial<HostObserved> => ({
    process: { ...host.process!, argv: [...host.process!.argv, ...flags] },
  })

const given =
  (text: string, kind: EnvironmentRow['kind'] = 'unit') =>
  (): Partial<HostObserved> => ({
    environment: {
      given: kind === 'process' ? [] : [{ kind, text, hidden: false, file: DROP_IN, line: 2, by: DROP_IN }],
      process: kind === 'process' ? [{ kind, text, hidden: false }] : [],
    },
  })

const warnings = (change: (host: HostObserved) => Partial<HostObserved>): readonly string[] =>
  (readyOf(planOf(changed({ 1: change }))).warnings ?? []).filter(
    (line) => !line.includes('do not run with the same'),
  )

describe('a risky setting that was added to a member by hand', () => {
  it.each([
    ['--listen-client-http-urls=http://0.0.0.0:2400', 'opens another port to all data'],
    ['--unsafe-no-fsync', 'loses writes'],
    ['--experimental-peer-skip-client-san-verification=true', 'from any address'],
    ['--peer-client-cert-auth=false', 'without a certificate'],
    ['--auto-tls', 'creates itself'],
  ])('%s causes a warning and is removed', (flag, says) => {
    const plan = planOf(changed({ 1: runningWith(flag) }))
    expect(planKind(plan)).toBe('change')
    const [warning] = warnings(runningWith(flag))
    expect(warning).toMatch(new RegExp(`^${second}: its etcd runs with ${flag}`))
    expect(warning).toContain(says)
    expect(warning).toMatch(/; to remove it, deploy with etcd-args set to your other flags, or to none$/)
  })

  it.each([
    ['ETCD_LISTEN_CLIENT_HTTP_URLS=http://0.0.0.0:2400', 'unit'],
    ['ETCD_UNSAFE_NO_FSYNC=true', 'file'],
    ['ETCD_STRICT_RECONFIG_CHECK=false', 'process'],
    ['ETCD_PEER_AUTO_TLS=1', 'manager'],
  ] as const)('%s in the environment causes a warning but no refusal', (text, kind) => {
    const plan = planOf(changed({ 1: given(text, kind) }))
    expect(planKind(plan)).toBe('none')
    expect(warnings(given(text, kind))).toEqual([
      expect.stringMatching(new RegExp(`^${second}: ${text} \\(.*; unset it there, then`)),
    ])
  })

  it.each([
    '--listen-client-http-urls=',
    '--unsafe-no-fsync=false',
    '--auto-tls=false',
    '--log-outputs=/x',
    '--enable-pprof',
  ])('%s is harmless and causes no warning', (flag) => expect(warnings(runningWith(flag))).toEqual([]))

  it('causes a warning before a bootstrap too', () => {
    const host = { ...w.readyHost(w.members[1]!), ...given('ETCD_UNSAFE_NO_FSYNC=true')() }
    const observed = w.observedState([w.readyHost(w.members[0]!), host, w.readyHost(w.members[2]!)])
    const plan = makePlan(w.desired, observed, { now: w.now })
    expect(planKind(plan)).toBe('bootstrap')
    expect(readyOf(plan).warnings?.join('\n')).toContain(
      `${second}: ETCD_UNSAFE_NO_FSYNC=true (${DROP_IN}, line 2) loses`,
    )
  })
})

describe('a flag that the release does not know, with version omitted', () => {
  const asking = (name: string) => ({
    ...w.desired,
    release: { ...w.desired.release, version: '' },
    etcd: { ...w.desired.etcd, args: [{ name, value: '1' }] },
  })
  it.each([
    ['a bootstrap', w.freshState],
    ['a change', changed({})],
  ])('blocks %s', (_, observed) => {
    const plan = makePlan(asking('enable-v2'), observed, { now: w.now })
    expect(planKind(plan)).toBe('blocked')
    expect(plan.summary).toMatch(/^etcd 3\.6\.\d+ would not start with etcd-args$/)
    expect(findingsOf(plan)[0]).toEqual(
      finding('flag-unknown-to-release', 'etcd-args', '--enable-v2', 'removed in 3.6'),
    )
    expect(planKind(makePlan(asking('max-wals'), observed, { now: w.now }))).not.toBe('blocked')
  })
})

const GIB = 1024 ** 3

const fullOf = (dbSize: number, ...flags: readonly string[]): readonly string[] =>
  membersNearQuota({
    hosts: [{ member: 'a', process: { argv: ['etcd', ...flags] } } as unknown as HostObserved],
    cluster: { statuses: [{ member: 'a', dbSize }] } as unknown as Observed['cluster'],
  })

it.each([
  ['reports a database near the given quota', 0.9 * GIB, ['--quota-backend-bytes', `${GIB}`], true],
  [
    'uses the last quota flag',
    0.9 * GIB,
    [`--quota-backend-bytes=${GIB}`, '--quota-backend-bytes=9999999999'],
    false,
  ],
  ['reports a database near the default quota', 1.7 * GIB, [], true],
  ['ignores a database far below the default quota', GIB, [], false],
  ['treats a quota of 0 as the default', 1.7 * GIB, ['--quota-backend-bytes=0'], true],
  ['ignores a database without a quota', 99 * GIB, ['--quota-backend-bytes=-1'], false],
])('the check for nearly full databases %s', (_, dbSize, flags, full) => {
  expect(fullOf(dbSize, ...flags)).toEqual(full ? ['a'] : [])
})

it('the check for nearly full databases uses a quota that is set by a variable', () => {
  const text = `ETCD_QUOTA_BACKEND_BYTES=${GIB}`
  const environment = { given: [], process: [{ kind: 'process', text, hidden: false }] }
  const hosts = [{ member: 'a', process: { argv: ['etcd'] }, environment } as unknown as HostObserved]
  const statuses = [{ member: 'a', dbSize: 0.9 * GIB }]
  expect(membersNearQuota({ hosts, cluster: { statuses } as unknown as Observed['cluster'] })).toEqual(['a'])
})
