import { expect, it } from 'vitest'
import { deploy, problemsIn } from './setting.js'

const problemsWith = (args: string, version = '3.6.14', operation = 'plan') =>
  problemsIn({ ...deploy, 'ca-key': '', operation, version, 'etcd-args': args.replaceAll(' ', '\n') })

it.each([
  ['--quota-backend-bytes=8GB', 'is not a whole number of bytes; use 8589934592'],
  ['--max-request-bytes=1.5Mi', 'is not a whole number of bytes; use 1572864'],
  ['--bootstrap-defrag-threshold-megabytes=1G', 'is not a whole number of megabytes; use 1024'],
  ['--election-timeout=2.5s', 'is not a whole number of milliseconds; use 2500'],
  ['--election-timeout=1m', 'is not a whole number of milliseconds; use a number from 5 to 50000'],
  ['--auth-token-ttl=5m', 'is not a whole number of seconds; use 300'],
  ['--snapshot-count=10,000', 'is not a whole number; use 10000'],
  ['--snapshot-count=', 'is not a whole number; use only digits'],
  ['--max-wals=09', 'starts with 0, so etcd reads it as an invalid octal number; use 9'],
  ["--max-wals='5'", 'has quotes, which etcd reads as part of the value; remove the quotes'],
  ['--heartbeat-interval=0', 'is out of range; use a number from 1 to 10000'],
  ['--pre-vote=yes', 'is not a boolean; use true'],
  ['--corrupt-check-time=30', 'is not a duration; add a unit, as in 30ms, 30s or 30m'],
  ['--corrupt-check-time=5min', 'is not a duration; use 5m'],
  ['--auto-compaction-retention=3d', 'is not a duration, or a number of hours or revisions; use 72h'],
  ['--auto-compaction-mode=daily', 'is not a supported value; use one of: periodic, revision'],
  ['--tls-min-version=TLSv1.3', 'is not a supported value; use TLS1.3'],
  ['--feature-gates=AllBeta', 'has no boolean for AllBeta; use AllBeta=true or AllBeta=false'],
  [
    '--cipher-suites=ECDHE-RSA-AES128-GCM-SHA256',
    'has the unknown cipher suite ECDHE-RSA-AES128-GCM-SHA256; use TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
  ],
  [
    '--cors=https://ui.test/',
    'is not * or a list of URLs with a port and no path; write each origin like https://ui.test:443',
  ],
])('etcd-args rejects %s with or without a version, and suggests a value', (flag, message) => {
  for (const version of ['3.6.14', ''])
    expect(problemsWith(flag, version)).toEqual([`etcd-args "${flag}" ${message}`])
})

it('all invalid values and conflicts in etcd-args are reported together', () =>
  expect(problemsWith('--max-wals=x --heartbeat-interval=500 --election-timeout=2000')).toEqual([
    expect.stringContaining('--max-wals=x'),
    'etcd-args "--heartbeat-interval=500" is more than a fifth of the election timeout of 2000 ms; set --election-timeout to at least 2500, or --heartbeat-interval to at most 400',
  ]))

it.each(['--heartbeat-interval=500', '--enable-log-rotation', '--feature-gates=LeaseCheckpointPersist=true'])(
  'etcd-args accepts %s alone, because the members may already have the flag that it depends on',
  (flag) => expect(problemsWith(flag)).toEqual([]),
)

it.each([
  ['--log-level=WARN', '3.4.23', '3.5.33'],
  ['--feature-gates=PriorityRequest=true', '3.6.14', '3.7.1'],
  ['--feature-gates=Future=true', '3.7.1', '3.7.99'],
])('etcd-args rejects %s for etcd %s, but not for %s or an unknown release', (flag, strict, lenient) =>
  expect([strict, lenient, ''].map((version) => problemsWith(flag, version).length)).toEqual([1, 0, 0]),
)

it('an invalid --auth-token in etcd-args is not printed', () =>
  expect(problemsWith('--auth-token=hunter2')).toEqual([expect.not.stringContaining('hunter2')]))

it.each(['health', 'status', 'backup'])(
  'the %s operation does not check the flag values in etcd-args',
  (operation) => expect(problemsWith('--quota-backend-bytes=8GB', '', operation)).toEqual([]),
)
