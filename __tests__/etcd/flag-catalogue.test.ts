import { describe, expect, it } from 'vitest'
import { minorOf } from '../../src/cluster/version.js'
import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import {
  findRemoval,
  judgeFlag,
  TABLED_FLAGS,
  TABLED_RELEASES,
  whyFlagUnknown,
  whyNoFlag,
} from '../../src/etcd/flags/check-flag.js'
import { BEST_PATCH } from '../../src/etcd/releases/upgrade-rules.js'

const sorted = (names: Iterable<string>): readonly string[] => [...names].sort()

describe('the table of flags', () => {
  it('has every flag of every minor judged, once, and judges none that no release has', () =>
    expect(sorted(FLAG_CATALOGUE.keys())).toEqual(
      // Only patches of 3.4 that are newer than the table have the last one.
      sorted([...TABLED_FLAGS, 'next-cluster-version-compatible']),
    ))

  it('states no removal that the binaries show, and no replacement for a flag that stays', () => {
    for (const [name, { removed, instead }] of FLAG_CATALOGUE) {
      if (instead !== undefined) expect(findRemoval(name), name).toMatchObject({ instead })
      if (removed !== undefined && TABLED_FLAGS.includes(name))
        expect(whyNoFlag(TABLED_RELEASES.at(-1)!, name), name).toBeUndefined()
    }
  })

  it('was made from a release of each minor that is deployed', () =>
    expect([...new Set(TABLED_RELEASES.map(minorOf))]).toEqual(Object.keys(BEST_PATCH)))

  it('knows each flag that is to be written instead of one that is gone', () => {
    const instead = TABLED_FLAGS.flatMap((name) => {
      const { since = '', instead: text = '' } = findRemoval(name) ?? {}
      const [, flag] = /^--([a-z0-9-]+)/.exec(text) ?? []
      return flag === undefined || since === '3.8' ? [] : [[name, BEST_PATCH[since] ?? '', flag] as const]
    })
    expect(instead.length).toBeGreaterThan(8)
    for (const [name, release, flag] of instead) expect(whyNoFlag(release, flag), name).toBeUndefined()
    const renamed = TABLED_FLAGS.filter((name) => name.startsWith('experimental-'))
    for (const name of renamed)
      expect(whyFlagUnknown('3.7.1', { name, value: '1' }), name).toMatch(/: (use --|leave)/)
  })
})

describe('a flag of the user', () => {
  const say = (version: string, text: string): string => {
    const [name = '', ...rest] = text.split('=')
    const judgement = judgeFlag(version, { name, value: text.includes('=') ? rest.join('=') : 'true' })
    return judgement === undefined ? 'free' : `${judgement.verdict}: ${judgement.clause}`
  }
  it.each([
    // What opens a member, or hands it to somebody.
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
    // What loses data, or keeps etcd from being what it is asked to be.
    'force-new-cluster',
    'config-file=/etc/etcd.yml',
    'proxy=on',
    'h',
    'help',
    'version',
    // What etcd does not start with.
    'log-outputs=default,/var/log/etcd.log',
    'log-outputs=stderr,systemd/journal',
  ])('--%s is refused, of whatever release', (flag) => {
    expect(say('', flag)).toMatch(/^refused: /)
    for (const release of TABLED_RELEASES) expect(say(release, flag)).toMatch(/^refused: /)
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
  ])('--%s stays with members that run with it, and no other gets it', (flag) =>
    expect(say('', flag)).toMatch(/^kept: /),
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
  ])('--%s is warned of', (flag) => expect(say('', flag)).toMatch(/^warned: /))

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
  ])('--%s is free as far as it goes by itself', (flag) => expect(say('', flag)).toBe('free'))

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
    // 3.5 has no other name for it yet.
    ['3.5.33', 'experimental-initial-corrupt-check', 'free'],
    // Patches after the last one that was asked may have it, and so may minors that nobody knows.
    ['3.4.45', 'tls-min-version=TLS1.2', 'free'],
    ['3.6.99', 'brand-new=1', 'free'],
    ['3.9.0', 'brand-new=1', 'free'],
    ['3.5.10', 'max-concurrent-streams=9', 'free'],
  ])('of %s --%s: %s', (version, flag, said) => expect(say(version, flag)).toBe(said))

  it('is followed by its sentences, which are clauses', () => {
    for (const [name, { rules = [] }] of FLAG_CATALOGUE)
      for (const { clause } of rules) expect(clause, name).toMatch(/^[a-z].*[^.]$/)
  })
})
