import { describe, expect, it, vi } from 'vitest'
import { confirmedRegressions } from '../../bench/comparisons.js'
import type { Measured, Result } from '../../bench/result.js'
import { tablesOf } from '../../bench/tables.js'
import { withBenchmarks, withHeadline, withPerformance } from '../../script/generators/performance-page.js'
import { textOf } from '../docs/pages.js'
import { CLIENT, upgrade } from './upgrade.fixture.js'

const one = (more: Partial<Measured>): Measured => ({
  case: 'nothing',
  members: 3,
  ours: [1000, 1200, 900],
  against: [],
  floor: [],
  gaps: [],
  ...more,
})
const result: Result = {
  date: '2026-01-02',
  machine: { processor: 'Xeon', disk: 'NVMe, ext4', cores: 2, memoryGib: 8, load: 0.2, node: '20.1.0' },
  versions: ['3.5.16', '3.5.30'],
  rounds: 3,
  measured: [
    one({ floor: [500, 600, 900] }),
    one({
      case: 'roll',
      gaps: [40, 50, 45],
      against: [500, 600, 450],
      againstGaps: [60, 70, 80],
      peakMib: { ours: [100, 104, 102], against: [120, 118, 119] },
    }),
    one({ case: 'roll', members: 1, gaps: [400, 500, 450] }),
    one({ rttMs: 0, ours: [700] }),
    one({ rttMs: 100, ours: [2700] }),
  ],
  upgrades: [
    upgrade('ours', 900, { gapMs: 60 }),
    upgrade('against', 9000, { gapMs: 700 }),
    upgrade('ours', 1300, { gapMs: 80 }),
    { ...upgrade('ours', 6000), databaseMb: 500 },
  ],
  changes: [{ change: 'add', ours: [6000, 8000], floor: [3000, 4000], gaps: [40, 60], floorGaps: [30] }],
}
const tables = tablesOf(result)
const rowsOf = (text: string): readonly string[] => text.split('\n').slice(2)

describe('the benchmark tables', () => {
  it("show the action's duration relative to the bare tools, computed per round", () => {
    expect(rowsOf(tables.floor)).toEqual([
      '| run with nothing to change | 3 | 1.00 (0.90-1.20) | 0.60 (0.50-0.90) | 2.00 (1.00-2.00) |',
    ])
  })

  it('have a row for each cluster size, without the delayed runs', () => {
    expect(rowsOf(tables.members)).toEqual([
      '| 3 | – | 1.00 (0.90-1.20) | – | 1.00 (0.90-1.20) | 45 (40-50) |',
      '| 1 | – | – | – | 1.00 (0.90-1.20) | downtime |',
    ])
  })

  it('derive the number of round trips from how the duration grows with network delay', () => {
    expect(rowsOf(tables.delay)).toEqual(['| run with nothing to change | 2.00 | 20 |'])
  })

  it('compare each membership change with the manual procedure', () => {
    expect(rowsOf(tables.changes)).toEqual([
      '| add a member | 7.00 (6.00-8.00) | 3.50 (3.00-4.00) | 2.00 (2.00-2.00) | 50 (40-60) | 30 |',
    ])
  })

  it('compare with another build of the action if one was measured', () => {
    expect(rowsOf(tables.against)).toEqual([
      '| rolling upgrade, soak 0, 3 members | 1.00 (0.90-1.20) | 0.50 (0.45-0.60) | 2.00 (2.00-2.00) | too few rounds | 102 / 119 | 45 / 70 |',
      '| patch upgrade, small database, with clients | 20.00 (20.00-20.00) | 20.00 | 1.00 | too few rounds | – | 70 / 700 |',
    ])
  })
})

describe('the regression gate of the benchmark', () => {
  const [fast, slow] = [
    [100, 101, 102, 103, 104],
    [130, 128, 135, 131, 133],
  ]
  const runWith = (nothing: number[], roll: number[], add: number[]): Result => ({
    ...result,
    measured: [
      one({ ours: nothing, against: fast }),
      one({ case: 'roll', rttMs: 100, ours: roll, against: fast }),
    ],
    changes: [{ ...result.changes![0]!, ours: add, against: fast }],
  })

  it('measures the slower parts again in more rounds, and lists only the cases that are slower in both runs', async () => {
    const again = vi.fn(() => Promise.resolve(runWith(slow, slow, fast)))
    expect(await confirmedRegressions(runWith(slow, fast, slow), again)).toEqual([
      'run with nothing to change, 3 members',
    ])
    expect(again.mock.calls).toEqual([[['3 members', 'membership changes'], 15]])
  })

  it("also lists a higher peak memory and a member's longer time unavailable", async () => {
    const worse: Result = {
      ...result,
      measured: [one({ ours: fast, against: fast, peakMib: { ours: slow, against: fast } })],
      upgrades: fast.flatMap(() => [upgrade('ours', 1200), upgrade('against', 1000)]),
    }
    expect(await confirmedRegressions(worse, () => Promise.resolve(worse))).toEqual([
      'run with nothing to change, 3 members: peak memory',
      'patch upgrade, small database, with clients: member unavailable',
    ])
  })

  it('measures nothing again if no case is slower', async () =>
    expect(await confirmedRegressions(runWith(fast, fast, fast), () => expect.unreachable())).toEqual([]))
})

it('the README headline requires a benchmark with three members', () => {
  const page = textOf('README.md')
  expect(() => withHeadline(page, { ...result, measured: [] }, 'en')).toThrow('with three members')
})

it("the README headline shows the current build's worst round with clients, and requires one", () => {
  const complete = { ...result, measured: [one({}), one({ case: 'fresh' })] }
  const page = textOf('README.md')
  expect(withHeadline(page, complete, 'en')).toMatch(/unavailable for at most 1\.3 s, .* at most 80 ms/)
  expect(() => withHeadline(page, { ...complete, upgrades: [] }, 'en')).toThrow('no upgrade with clients')
})

it('the README headline includes the failed writes, and a large database if one was measured', () => {
  const small = [upgrade('ours', 900, { failed: 2 }), upgrade('against', 900, { failed: 5 })]
  const headline = (upgrades: Result['upgrades']): string =>
    withHeadline(
      textOf('README.md'),
      { ...result, measured: [one({}), one({ case: 'fresh' })], upgrades },
      'en',
    )
  expect(headline(small)).toContain("2 of that client's 12 writes failed")
  expect(headline(small)).not.toContain('MB database')
  expect(headline(result.upgrades)).toContain(
    'With a 500 MB database, a member was unavailable for up to 6.0 s.',
  )
})

describe('the performance page', () => {
  const page = withPerformance(textOf('docs/performance.md'), result)

  it('lists the median duration for each cluster size, without the delayed runs', () => {
    expect(page).toContain('| Operation | 3 members | 1 member |\n')
    expect(page).toContain('| run with nothing to change | 1.0 s | – |\n')
  })

  it('lists what clients noticed at each database size', () => {
    expect(page).toContain('| Member unavailable | 1.1 s | 1.3 s | 6.0 s | 6.0 s |\n')
  })

  it("shows a minor upgrade in its own table, and the fast client's failures", () => {
    const fast = { ...CLIENT, failed: 2, hung: 1 }
    const upgrades = [...result.upgrades, { ...upgrade('ours', 7000), minor: true as const, fast }]
    const both = withPerformance(page, { ...result, upgrades, minorVersions: ['3.5.30', '3.6.15'] })
    expect(both).toContain('| Member unavailable | 1.1 s | 1.3 s | 6.0 s | 6.0 s |\n')
    expect(both).toMatch(/3\.5\.30 to 3\.6\.15 \|[^]*\| Member unavailable \| 7\.0 s \| 7\.0 s \|\n/)
    expect(both).toContain('2 of its 12 writes failed, 1 of them after hanging')
  })

  it('gives failed writes and expired leases with their totals', () => {
    const upgrades = [
      upgrade('ours', 900, { failed: 2, lostLeases: 1 }),
      upgrade('floor', 900, { failed: 9 }),
    ]
    expect(withPerformance(page, { ...result, upgrades })).toContain(
      "In 1 upgrade, 2 of the 12 writes of the client with all endpoints failed, and 1 of the clients' 3 leases expired.",
    )
  })

  it('states that no data was lost only if the measurements show that', () => {
    expect(page).toContain('No acknowledged write or watch event was lost.')
    const withLoss = withPerformance(page, {
      ...result,
      upgrades: [upgrade('ours', 900, { missedEvents: 1 })],
    })
    expect(withLoss).toContain('Clients lost 0 acknowledged writes and 1 watch event.')
    expect(withLoss).not.toContain('No acknowledged write')
    expect(withPerformance(page, { ...result, upgrades: [] })).not.toContain('No acknowledged write')
  })

  it("contains each figure of the README's headline", () => {
    const [headline = ''] = /<!-- figures:[^]*<!-- \/figures/.exec(textOf('README.md')) ?? []
    const figures = headline.match(/[\d.]+ m?s\b/g) ?? []
    expect(figures).toHaveLength(5)
    for (const figure of figures) expect(textOf('docs/performance.md')).toContain(`| ${figure} |`)
  })
})

describe('the benchmarks page', () => {
  const page = textOf('docs/develop/benchmarks.md')

  it("lists the current build's gaps between writes, with their conditions", () => {
    const delayed = [0, 50].map((rttMs) => one({ case: 'roll', rttMs, gaps: [200, 230, 210] }))
    expect(withBenchmarks(page, { ...result, measured: [...result.measured, ...delayed] })).toContain(
      [
        '| 3 members | 45 ms | 50 ms |',
        '| 1 member | 450 ms | 500 ms |',
        '| 3 members, 50 ms round trip from the runner | 210 ms | 230 ms |',
      ].join('\n'),
    )
  })

  it('compares each operation with the baseline', () => {
    expect(withBenchmarks(page, result)).toContain(
      '| run with nothing to change | 600 ms | 2.00 (1.00-2.00) |',
    )
  })

  it('compares the upgrade with clients with the baseline', () => {
    const upgrades = [upgrade('ours', 900), upgrade('floor', 9000)]
    expect(withBenchmarks(page, { ...result, upgrades })).toContain('| Member unavailable | 9.0 s | 0.10 |')
  })
})
