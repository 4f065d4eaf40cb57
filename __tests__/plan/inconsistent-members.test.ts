/** Adopted members may differ in every setting, so a plan must use each member's own values. */
import { expect, test } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { checkQuorum } from '../../src/plan/change/quorum.js'
import { quotaFindings } from '../../src/plan/checks/checks.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { findingsOf } from './acts.js'
import { changed, cluster, down, statuses } from './change/fixtures.js'
import * as w from './fixtures.js'

const layouts = Object.fromEntries(
  w.names.map((name, index) => [
    name,
    { ...w.desired.layout, serviceName: `kv${index}`, dataDir: `/srv/kv${index}` },
  ]),
)
const unlike: Desired = { ...w.desired, layout: layouts[w.names[0]!]!, adoptedLayouts: layouts }

test("defrag reports the directory of the member that lacks space, not the first member's", () => {
  const airy = statuses(0).map((status) => ({ ...status, dbSize: 5e8, dbSizeInUse: 1e8 }))
  const observed = changed(
    { 1: ({ dataDir }) => ({ dataDir: { ...dataDir, availableBytes: 0 } }) },
    { cluster: { ...cluster, statuses: airy } },
  )
  const [found] = findingsOf(makePlan({ ...unlike, operation: 'defrag' }, observed, { now: w.now }))
  expect(found?.problem).toMatch(/^\/srv\/kv1 has/)
})

test('the advice to start members uses the service name of each', () => {
  const observed = changed({ 1: down, 2: down })
  const changes = observed.hosts.map((host, index) => ({
    member: w.members[index],
    host,
    down: index > 0,
    renewalReasons: [],
  }))
  const { findings } = checkQuorum(unlike, observed, changes as never, [])
  expect(findings.map(({ next }) => /systemctl start (\w+)/.exec(next)?.[1])).toEqual(['kv1', 'kv2'])
})

test('each database is compared with the quota of its own member', () => {
  const quotas = ['8000', '2000', '2000']
  const withQuotas = Object.fromEntries(
    w.names.map((name, index) => [name, { ...w.desired.layout, adopted: { quotaBytes: quotas[index] } }]),
  ) as Desired['adoptedLayouts'] & object
  const sized = statuses(0).map((status, index) => ({ ...status, dbSize: [5000, 100, 1900][index]! }))
  const desired = { ...w.desired, layout: withQuotas[w.names[0]!]!, adoptedLayouts: withQuotas }
  expect(quotaFindings(desired, { ...cluster, statuses: sized }).map(({ problem }) => problem)).toEqual([
    'its database holds 1.9 KiB, 80 % or more of the quota of 2 KiB',
  ])
})
