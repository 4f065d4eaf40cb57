import { describe, expect, it } from 'vitest'
import { minorOf } from '../../src/cluster/version.js'
import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import {
  findRemoval,
  checkFlag,
  KNOWN_FLAGS,
  KNOWN_RELEASES,
  whyFlagUnknown,
  whyFlagNotInTable,
} from '../../src/etcd/flags/check-flag.js'
import { BEST_PATCH } from '../../src/etcd/releases/upgrade-rules.js'

const sorted = (names: Iterable<string>): readonly string[] => [...names].sort()

describe('the catalog of etcd flags', () => {
  it('classifies every flag of every minor version once, and no nonexistent flag', () =>
    expect(sorted(FLAG_CATALOGUE.keys())).toEqual(
      // The last flag exists only in 3.4 patch releases that are newer than the table.
      sorted([...KNOWN_FLAGS, 'next-cluster-version-compatible']),
    ))

  it('repeats no removal that the binaries already show, and has replacements only for removed flags', () => {
    for (const [name, { removed, instead }] of FLAG_CATALOGUE) {
      if (instead !== undefined) expect(findRemoval(name), name).toMatchObject({ instead })
      if (removed !== undefined && KNOWN_FLAGS.includes(name))
        expect(whyFlagNotInTable(KNOWN_RELEASES.at(-1)!, name), name).toBeUndefined()
    }
  })

  it('was generated from a release of each supported minor version', () =>
    expect([...new Set(KNOWN_RELEASES.map(minorOf))]).toEqual(Object.keys(BEST_PATCH)))

  it('suggests only replacement flags that exist', () => {
    const instead = KNOWN_FLAGS.flatMap((name) => {
      const { since = '', instead: text = '' } = findRemoval(name) ?? {}
      const [, flag] = /^--([a-z0-9-]+)/.exec(text) ?? []
      return flag === undefined || since === '3.8' ? [] : [[name, BEST_PATCH[since] ?? '', flag] as const]
    })
    expect(instead.length).toBeGreaterThan(8)
    for (const [name, release, flag] of instead)
      expect(whyFlagNotInTable(release, flag), name).toBeUndefined()
    const renamed = KNOWN_FLAGS.filter((name) => name.startsWith('experimental-'))
    for (const name of renamed)
      expect(whyFlagUnknown('3.7.1', { name, value: '1' }), name).toMatch(/: (use --|leave)/)
  })
})

describe('a flag in etcd-args', () => {
  const say = (version: string, text: string): string => {
    const [name = '', ...rest] = text.split('=')
    const judgement = checkFlag(version, { name, value: text.includes('=') ? rest.join('=') : 'true' })
    return judgement === undefined ? 'free' : `${judgement.verdict}: ${judgement.clause}`
  }
  it.each([
    // Flags that expose a member, or let someone else control it.
    'listen-client-http-urls=http://0.0.0.0:2400',
    'listen-client-http-urls=https://0.0.0.0:2400',
    'client-cert-auth=false',
    'client-cert-auth=0',
    'peer-client-cert-auth=F',
    'auto-tls',
    'peer-auto-tls=true',
    'listen-metrics-urls=http://0.0.0.0:2381',
    'listen-client-urls=http://0.0.0.0:2379',
    'discovery=https://discovery.etcd.io/abc',
    'discovery-srv=example.com',
    // Flags that lose data, or keep etcd from running as configured.
    'force-new-cluster',
    'config-file=/etc/etcd.yml',
    'proxy=on',
    'h',
    'help',
    'version',
    // Values that make etcd fail to start.
    'log-outputs=default,/var/log/etcd.log',
    'log-outputs=stderr,systemd/journal',
  ])('--%s is refused for every release', (flag) => {
    expect(say('', flag)).toMatch(/^refused: /)
    for (const release of KNOWN_RELEASES) expect(say(release, flag)).toMatch(/^refused: /)
  })

  it.each([
    'peer-skip-client-san-verification',
    'experimental-peer-skip-client-san-verification=true',
    'self-signed-cert-validity=2',
    'client-cert-file=/x',
    'peer-client-key-file=/x',
    'discovery-password=geheim',
    'unsafe-no-fsync',
    'strict-reconfig-check=false',
    'proxy-dial-timeout=100',
    'log-outputs=/var/log/etcd.log',
    'log-output=/dev/null',
  ])('--%s is kept on members that already use it, and is not added to others', (flag) =>
    expect(say('', flag)).toMatch(/^refused-if-new: /),
  )

  it.each([
    'auth-token=simple',
    'enable-pprof',
    'cors=*',
    'log-level=debug',
    'cipher-suites=TLS_RSA_WITH_AES_128_GCM_SHA256',
    'cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA',
    'bcrypt-cost=4',
    'max-wals=0',
    'quota-backend-bytes=-1',
    'pre-vote=false',
    'feature-gates=InitialCorruptCheck=true,AllAlpha=true',
    'peer-cert-allowed-hostname=etcd',
    'client-crl-file=/x',
  ])('--%s causes a warning', (flag) => expect(say('', flag)).toMatch(/^warned: /))

  it.each([
    'heartbeat-interval=200',
    'log-outputs=stderr',
    'log-outputs=stderr,/var/log/etcd.log',
    'log-outputs=/var/log/etcd.log,stdout',
    'log-outputs=systemd/journal',
    'log-rotation-config-json={}',
    'enable-log-rotation=false',
    'proxy=off',
    'unsafe-no-fsync=false',
    'strict-reconfig-check',
    'log-level=warn',
    'auth-token=jwt,pub-key=/x',
    'cors=',
    'cipher-suites=TLS_AES_128_GCM_SHA256',
    'max-wals=5',
    'feature-gates=InitialCorruptCheck=true',
    'constructor=1',
    'no-such-flag=1',
  ])('--%s is allowed if no release is specified', (flag) => expect(say('', flag)).toBe('free'))

  it.each([
    [
      '3.6.14',
      'no-such-flag=1',
      'refused: is not a flag of etcd 3.6, nor of any other minor that this action knows',
    ],
    [
      '3.6.14',
      'constructor=1',
      'refused: is not a flag of etcd 3.6, nor of any other minor that this action knows',
    ],
    ['3.6.14', 'enable-v2', 'refused: is not known to etcd 3.6.14 (removed in 3.6): leave it out'],
    ['3.5.33', 'debug', 'refused: is not known to etcd 3.5.33 (removed in 3.5): use --log-level=debug'],
    ['3.5.33', 'max-learners=2', 'refused: is not known to etcd 3.5.33 (it was added in 3.6)'],
    [
      '3.5.33',
      'corrupt-check-time=1h',
      'refused: is not a flag of etcd 3.5 (it exists in 3.6, 3.7): use --experimental-corrupt-check-time',
    ],
    ['3.4.23', 'tls-min-version=TLS1.2', 'refused: is not a flag of etcd 3.4 (it exists in 3.5, 3.6, 3.7)'],
    [
      '3.7.1',
      'experimental-corrupt-check-time=1h',
      'refused: is not known to etcd 3.7.1 (removed in 3.7): use --corrupt-check-time',
    ],
    [
      '3.6.14',
      'experimental-corrupt-check-time=1h',
      'warned: was removed in 3.7: use --corrupt-check-time instead',
    ],
    [
      '3.6.14',
      'experimental-initial-corrupt-check',
      'warned: was removed in 3.7: use --feature-gates=InitialCorruptCheck=true instead',
    ],
    // 3.5 has no replacement for this flag yet.
    ['3.5.33', 'experimental-initial-corrupt-check', 'free'],
    // Patch releases newer than the table, and unknown minor versions, may have the flag.
    ['3.4.45', 'tls-min-version=TLS1.2', 'free'],
    ['3.6.99', 'brand-new=1', 'free'],
    ['3.9.0', 'brand-new=1', 'free'],
    ['3.5.10', 'max-concurrent-streams=9', 'free'],
  ])('for etcd %s, --%s is %s', (version, flag, said) => expect(say(version, flag)).toBe(said))

  it('has explanations that start in lowercase and end without a period', () => {
    for (const [name, { rules = [] }] of FLAG_CATALOGUE)
      for (const { clause } of rules) expect(clause, name).toMatch(/^[a-z].*[^.]$/)
  })
})
