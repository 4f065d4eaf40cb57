import { describe, expect, it } from 'vitest'
import type { EnvironmentRow } from '../../../src/cluster/facts/service.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { variableForFlag } from '../../../src/etcd/settings/environment.js'
import { renderMessage } from '../../../src/message.js'
import { environmentFindings, environmentNotesAndWarnings } from '../../../src/plan/checks/environment.js'
import { flagChanges, wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { makeCa } from '../../pki/openssl.js'
import { findingsOf, readyOf } from '../acts.js'
import { changed, planOf, unit } from '../change/fixtures.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const DROP_IN = '/etc/systemd/system/etcd.service.d/10.conf'
const UNIT = '/etc/systemd/system/etcd.service'
const row = (
  kind: EnvironmentRow['kind'],
  text: string,
  more: Partial<EnvironmentRow> = {},
): EnvironmentRow => ({
  kind,
  text,
  hidden: false,
  ...(kind === 'manager' || kind === 'process' ? {} : { file: DROP_IN, line: 2, by: DROP_IN }),
  ...more,
})
const having = (...rows: readonly EnvironmentRow[]): Pick<HostObserved, 'environment'> => ({
  environment: {
    given: rows.filter(({ kind }) => kind !== 'process'),
    process: rows.filter(({ kind }) => kind === 'process'),
  },
})
const large = makeCa({ key: 'P-384', subject: '/CN=large' }).certPem
const rolls = unit('--snapshot-count=50000', '--snapshot-count=1')

const CONFLICT = 'variable-conflicts-with-flag'
const FATAL: readonly [name: string, row: EnvironmentRow, kind: string, ...facts: string[]][] = [
  [
    'a variable that duplicates a flag',
    row('unit', 'ETCD_DATA_DIR=/x'),
    CONFLICT,
    'ETCD_DATA_DIR=/x',
    '10.conf, line 2',
    '--data-dir',
  ],
  [
    'a variable that duplicates a flag with the same value',
    row('unit', 'ETCD_CLIENT_CERT_AUTH=true'),
    CONFLICT,
    '--client-cert-auth',
  ],
  ['an empty variable that duplicates a flag', row('unit', 'ETCD_WAL_DIR='), CONFLICT, '--wal-dir'],
  [
    "a conflicting variable in systemd's own environment",
    row('manager', 'ETCD_NAME=a'),
    CONFLICT,
    'ETCD_NAME=a',
    'environment of systemd',
  ],
  [
    'a conflicting variable in an environment file',
    row('file', 'ETCD_NAME=a', { file: '/etc/default/etcd' }),
    CONFLICT,
    '/etc/default/etcd, line 2',
  ],
  [
    'a conflicting variable from PassEnvironment',
    row('passed', 'ETCD_NAME=a'),
    CONFLICT,
    '10.conf, line 2 (PassEnvironment=)',
  ],
  [
    'a conflicting token variable, whose value is hidden',
    row('unit', 'ETCD_INITIAL_CLUSTER_TOKEN=', { hidden: true }),
    CONFLICT,
    'ETCD_INITIAL_CLUSTER_TOKEN ',
  ],
  ['ETCD_CONFIG_FILE', row('unit', 'ETCD_CONFIG_FILE=/etc/e.yml'), 'config-file-variable', '/etc/e.yml'],
  [
    'a drop-in that replaces the command',
    row('start', '/usr/bin/etcd --name=x'),
    'drop-in-replaces-command',
    '10.conf, line 2',
  ],
  [
    'a missing environment file',
    row('missing', '', { file: '/etc/gone' }),
    'environment-file-missing',
    '/etc/gone',
    '10.conf, line 2',
  ],
]

describe('the check for an environment in which etcd would not start', () => {
  it.each(FATAL)(
    'blocks a restart for %s, and warns if no restart is planned',
    (_name, one, kind, ...facts) => {
      const plan = planOf(changed({ 1: (host) => ({ ...rolls(host), ...having(one) }) }))
      expect(planKind(plan)).toBe('blocked')
      expect(findingsOf(plan)).toEqual([finding(kind, 'etcd-10.0.0.2', ...facts)])

      const idle = planOf(changed({ 1: () => having(one) }))
      expect(planKind(idle)).toBe('none')
      expect(readyOf(idle).warnings?.[0]).toMatch(
        /^etcd-10.0.0.2 would not come back from its next restart: /,
      )
      expect(readyOf(idle).warnings?.[0]).toContain(findingsOf(plan)[0]!.problem)
    },
  )

  it.each(FATAL)('blocks a bootstrap for %s', (_name, one, kind, ...facts) => {
    const plan = makePlan(
      w.desired,
      w.observedState(w.hostsOf(w.bareHost, w.but(w.bareHost, having(one)), w.bareHost)),
      {
        now: w.now,
      },
    )
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual([finding(kind, 'etcd-10.0.0.2', ...facts)])
  })

  it.each<[string, readonly EnvironmentRow[]]>([
    ['a variable for a flag that the unit does not set', [row('unit', 'ETCD_HEARTBEAT_INTERVAL=200')]],
    ['a variable that is unset again', [row('manager', 'ETCD_NAME=a'), row('unset', 'ETCD_NAME')]],
    [
      'a variable in a unit that is about to be replaced',
      [row('unit', 'ETCD_NAME=a', { file: UNIT, by: UNIT })],
    ],
    [
      'a missing environment file in a unit that is about to be replaced',
      [row('missing', '', { file: '/etc/gone', by: UNIT })],
    ],
    ['a proxy variable, which the unit unsets', [row('manager', 'HTTPS_PROXY=http://p:1')]],
  ])('accepts %s', (_name, rows) => {
    const host = { ...w.bareHost(w.members[0]!), ...having(...rows) }
    expect(environmentFindings(w.desired, w.members[0]!, host)).toEqual([])
  })

  it('has the expected wording for its refusals', () => {
    const member = w.members[0]!
    return expectWording(
      'environment',
      FATAL.flatMap(([, one]) =>
        environmentFindings(w.desired, member, { ...w.bareHost(member), ...having(one) }),
      ),
    )
  })

  it('accepts a drop-in that repeats the same command', () => {
    const member = w.members[0]!
    const argv = w.runningHost(member).process!.argv
    const same = row('start', argv.map((word) => `"${word}"`).join(' '))
    expect(environmentFindings(w.desired, member, { ...w.bareHost(member), ...having(same) })).toEqual([])
  })

  it('reports an effective variable that the next release ignores', async () => {
    const check = 'ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK'
    const to = (version: string) => ({ ...w.desired, release: { ...w.desired.release, version } })
    const host = (value: string) => ({
      ...w.runningHost(w.members[0]!),
      ...having(row('file', `${check}=${value}`), row('process', `${check}=${value}`)),
    })
    const [lost] = environmentFindings(to('3.7.1'), w.members[0]!, host('True'))
    expect(lost).toMatchObject({
      kind: 'variable-dropped',
      problem: mentioning(check, '3.7.1', 'removed in 3.7', '--feature-gates'),
    })
    await expectWording('environment-dropped', [lost!])
    expect(environmentFindings(to('3.7.1'), w.members[0]!, host('false'))).toEqual([])
    expect(environmentFindings(to('3.6.14'), w.members[0]!, host('True'))).toEqual([])
  })
})

describe('the environment variables of members', () => {
  const said = (...hosts: readonly Pick<HostObserved, 'environment'>[]) => {
    const { notes, warnings } = environmentNotesAndWarnings(
      w.desired,
      changed(Object.fromEntries(hosts.map((host, index) => [index, () => host]))),
    )
    return { notes: notes.map(renderMessage), warnings: warnings.map(renderMessage) }
  }
  const both = (text: string) => having(row('unit', text), row('process', text))

  it('cause a warning if they differ between members', () => {
    expect(said(having(), both('ETCD_HEARTBEAT_INTERVAL=200'), having()).warnings).toEqual([
      'the members do not run with the same ETCD_HEARTBEAT_INTERVAL: etcd-10.0.0.1 without it, ' +
        'etcd-10.0.0.2 200 (the environment of its process), etcd-10.0.0.3 without it; set it for all members in etcd-args, ' +
        'and remove the variable',
    ])
  })

  it("get the advice to use systemd-settings if they are not etcd's", () => {
    expect(said(both('GOMEMLIMIT=1GiB'), both('GOMEMLIMIT=1GiB'), having()).warnings).toEqual([
      expect.stringMatching(
        /; set it for all members with Environment= in systemd-settings, and remove it elsewhere$/,
      ),
    ])
  })

  it.each(['GODEBUG=http2server=0', 'ETCD_QUOTA_BACKEND_BYTES=5', 'GOMAXPROCS=1'])(
    'cause a warning if only one member has %s',
    (text) => {
      expect(said(both(text), having(), having()).warnings).toHaveLength(1)
    },
  )

  it.each([
    [
      'tlsauth=no256ecc',
      'ecdsa-p256',
      /^etcd-10.0.0.1: .* reject members' certificates .* ecdsa-p256; set certificate-key to ecdsa-p384/,
    ],
    ['http2server=0,tlsauth=all,tlsauth=no256ecc', 'ecdsa-p256', /10\.conf, line 2/],
    ['tlsauth=no256ecc', 'ecdsa-p384', undefined],
    ['tlsauth=no256ecc', 'rsa-2048', undefined],
    ['tlsauth=no256ecc,tlsauth=all', 'ecdsa-p256', undefined],
    ['tlskex=no256ecc', 'ecdsa-p256', undefined],
    ['tlsauth=pq', 'rsa-2048', /tlsauth=pq .* do not start/],
    ['tlskex=p521', 'rsa-2048', /tlskex=p521 .* do not start/],
  ] as const)('are checked against the certificate key type: GODEBUG=%s and %s', (text, key, warning) => {
    const desired = { ...w.desired, certificates: { ...w.desired.certificates, key, issuerPem: large } }
    const host = () => both(`GODEBUG=${text}`)
    const { warnings } = environmentNotesAndWarnings(desired, changed({ 0: host, 1: host, 2: host }))
    expect(warnings).toHaveLength(warning === undefined ? 0 : 3)
    if (warning) expect(renderMessage(warnings[0]!)).toMatch(warning)
  })

  it('are checked against the key type of the CA', () => {
    const host = () => both('GODEBUG=tlsauth=no256ecc')
    const { warnings } = environmentNotesAndWarnings(w.desired, changed({ 0: host, 1: host, 2: host }))
    expect(renderMessage(warnings.at(-1)!)).toMatch(
      /^etcd-10.0.0.3: .* reject all certificates of a CA whose key is of type ecdsa-p256/,
    )
  })

  it('are listed in a note with their source', () => {
    const one = both('ETCD_LOG_LEVEL=debug')
    expect(said(one, one, one)).toEqual({
      warnings: [],
      notes: w.names.map(
        (name) => `${name}: ETCD_LOG_LEVEL=debug comes from ${DROP_IN}, line 2, and is in effect`,
      ),
    })
  })

  it('treat true and True as equal', () => {
    const [a, b] = [both('ETCD_STRICT_RECONFIG_CHECK=true'), both('ETCD_STRICT_RECONFIG_CHECK=True')]
    expect(said(a, b, a).warnings).toEqual([])
  })

  it('get a note if the next start changes them', () => {
    const host = having(row('unit', 'GOGC=50'), row('process', 'GOGC=100'))
    expect(said(host, host, host).notes).toContain(
      `etcd-10.0.0.1: its next start changes GOGC: 50 (${DROP_IN}, line 2)`,
    )
  })

  it('get a note if the release ignores them', () => {
    const host = both('ETCD_ENABLE_V2=true')
    expect(said(host, host, host).notes.at(-1)).toBe(
      `etcd-10.0.0.3: etcd 3.6.14 ignores ETCD_ENABLE_V2=true in ${DROP_IN}, line 2 (removed in 3.6: leave it out)`,
    )
  })

  it.each(['ETCD_INITIAL_CLUSTER_STATE=new', 'NO_PROXY=10.0.0.1', 'HTTPS_PROXY=http://p:1'])(
    'cause no note or warning for %s',
    (text) => {
      expect(said(both(text), having(), having())).toEqual({ notes: [], warnings: [] })
    },
  )
})

describe.each([
  ['heartbeat-interval', true],
  ['initial-election-tick-advance', true],
  ['experimental-initial-corrupt-check', true],
  ['initial-cluster', false],
  ['initial-cluster-state', false],
  ['initial-cluster-token', false],
  ['initial-advertise-peer-urls', false],
])('a leftover --%s, which is reported on a member with data: %s', (flag, matters) => {
  const member = w.members[0]!
  const host = w.runningHost(member)
  const argv = [...host.process!.argv, `--${flag}=0`]
  const dropIn = having(row('start', argv.map((word) => `"${word}"`).join(' ')))
  const reports = matters ? 1 : 0

  it('is checked on the command line of its process', () => {
    expect(flagChanges(argv, wantedUnit(w.desired, member), { isBootstrap: false })).toHaveLength(reports)
  })

  it('is checked in a drop-in', () => {
    expect(environmentFindings(w.desired, member, { ...host, ...dropIn })).toHaveLength(reports)
  })

  it('is checked as an environment variable', () => {
    const observed = changed({ 0: () => having(row('process', `${variableForFlag(flag)}=0`)) })
    expect(environmentNotesAndWarnings(w.desired, observed).warnings).toHaveLength(reports)
  })

  it('is always reported in a drop-in on a host without data', () => {
    expect(environmentFindings(w.desired, member, { ...w.bareHost(member), ...dropIn })).toHaveLength(1)
  })
})
