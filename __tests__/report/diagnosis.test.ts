import { expect, it } from 'vitest'
import { findCauses } from '../../src/health/causes.js'
import { diagnosisLines } from '../../src/report/diagnosis.js'
import { reportDocument } from '../../src/report/json.js'
import { headline } from '../../src/report/lines.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { renderSummary } from '../../src/report/summary.js'
import { examined, holding, type Illness } from '../cluster/examination.fixture.js'
import { diagnosisOn } from '../health/diagnosis.fixture.js'
import { expectHarmless } from './harmless.js'
import { outcome } from './samples.js'
import { schemaFaults } from './schema.js'

const diagnosed = (illness: Illness) =>
  outcome({
    operation: 'diagnose',
    verdict: undefined,
    plan: undefined,
    diagnosis: diagnosisOn(examined(illness)),
  })
const printed = (illness: Illness): readonly string[] =>
  diagnosisLines(diagnosed(illness)).map((pieces) => pieces.map(({ text }) => text).join(''))

const ILL = { database: holding(100, 500) }

it('a diagnosis prints the measurements, and ends with the findings', () =>
  expect(printed(ILL).join('\n')).toMatchInlineSnapshot(`
    "
    █ live ░ history         Live  History   Keys  Prefix
    ███░░░░░░░░░░░░░░░░░  100 MiB  500 MiB  1,000  /jobs/

    Revisions   In all  Most often rewritten
        8,000  500 MiB  /jobs/hot

      Size  Largest values
    88 KiB  /jobs/large

    Member              a             b             c             Limit
    Role                leader        follower      follower
    Version             3.6.15        3.6.15        3.6.15
    Running for         10 d          10 d          10 d
    Database file       602 MiB       602 MiB       602 MiB
    … in use            601 MiB       601 MiB       601 MiB
    … quota             2 GiB         2 GiB         2 GiB
    Free disk           8.8 GiB       8.8 GiB       8.8 GiB
    Heartbeat           100 ms        100 ms        100 ms
    Election timeout    1000 ms       1000 ms       1000 ms
    Log sync, now       ≤ 8 ms (500)  ≤ 8 ms (500)  ≤ 8 ms (500)  10 ms
    … since start       ≤ 8 ms (500)  ≤ 8 ms (500)  ≤ 8 ms (500)  10 ms
    Commit, now         ≤ 8 ms (500)  ≤ 8 ms (500)  ≤ 8 ms (500)  25 ms
    … since start       ≤ 8 ms (500)  ≤ 8 ms (500)  ≤ 8 ms (500)  25 ms
    Round trip, now     0.4 ms        0.4 ms        0.4 ms        100 ms
    Probes since start  ≤ 8 ms (500)  ≤ 8 ms (500)  ≤ 8 ms (500)  100 ms
    New leaders, now    0             0             0
    … since start       0             0             0
    Slow applies, now   0             0             0
    … since start       200           200           200

    Database         b has 100 MiB live in 1,000 keys, 500 MiB of history, 1 MiB
                       free, 1 MiB of overhead
    Compaction       auto-compaction is off, and there has been no compaction
    Leases           3, 1 without keys; the longest lasts 30 s
    Note             Now is a window of 5 s. A time with ≤ is the p99 of one of
                       etcd's histograms, with the number of samples. Of round
                       trips, the slowest is shown.
    Note             The JSON report contains key names, but no values. Key names
                       can be sensitive, so review the report before you share it.

    Cause            old revisions fill the database, because nothing compacts them
    Evidence         500 MiB are history and 100 MiB are live; 500 MiB of the
                       history are under /jobs/; /jobs/hot has 8,000 revisions;
                       auto-compaction is off, and there has been no compaction
    Next             run
                       etcd-deploy etcdctl -- compact 9000 --physical --command-timeout 10m
                       to delete the history, and then
                       etcd-deploy defrag --defrag-threshold '10% 1MiB'; to keep it
                       small, deploy with --auto-compaction-retention=1h in
                       etcd-args
    "
  `))

it('a diagnosis with long member names fits into 80 columns', () => {
  const lines = printed({ all: { name: 'etcd-192.168.100.101' } })
  expect(lines.filter(({ length }) => length > 80)).toEqual([])
  expect(lines.filter((line) => line.startsWith('Member '))).toHaveLength(2)
})

it.each<[Illness, string]>([
  [{}, 'nothing is wrong'],
  [{ unchecked: ['the speed of c'] }, 'nothing is wrong in what could be checked, 1 check skipped'],
  [{ ...ILL, one: { role: 'down' } }, 'there is no answer from c; 1 more finding'],
])(
  'the headline of a diagnosis states the first finding, or that nothing is wrong (case %#)',
  (illness, expected) => expect(headline(diagnosed(illness))).toBe(expected),
)

it('the summary page of a diagnosis escapes key names', () => {
  const page = renderSummary(diagnosed({ database: holding(500, 100, '|<img src=x>[a](http://b)`**\n# /') }))
  expectHarmless(page)
  expect(page).toMatch(/^## ⚠️ etcd diagnose: the keys under /)
  expect(page).toContain('| █████████████████░░░ | 500 MiB | 100 MiB | 1,000 |')
  expect(page).toContain('| Member | a | b | c | Limit |')
  expect(page).toContain('Key names can be sensitive')
})

it('a diagnosis appears in the report and in the diagnosis output', () => {
  expect(schemaFaults(reportDocument(diagnosed(ILL)))).toEqual([])
  expect(JSON.parse(renderOutputs(diagnosed(ILL)).diagnosis)).toMatchObject({
    findings: [{ kind: 'no-compaction' }],
    prefixes: [{ prefix: '/jobs/', keys: 1000, liveBytes: 104_857_600, historyBytes: 524_288_000 }],
  })
})

it('a diagnosis sets the findings output, and omits the labels of empty fields', () => {
  const findings = [
    { kind: 'settings', severity: 'warning', members: ['c'], cause: 'c: no TLS', next: '' },
  ] as const
  const result = { ...diagnosed({}), diagnosis: findCauses(examined(), findings), findings }
  expect(JSON.parse(renderOutputs(result).findings)).toEqual([
    { kind: 'settings', severity: 'warning', member: 'c', message: 'c: no TLS' },
  ])
  expect(JSON.stringify(diagnosisLines(result))).not.toMatch(/Evidence|Next/)
  expect(schemaFaults(reportDocument(result))).toEqual([])
})
