import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { operationName } from '../../src/cluster/operations.js'
import { failureFacts } from '../../src/failure.js'
import { blockedFailure } from '../../src/plan/blocked.js'
import { planRun } from '../../src/plan/make-plan.js'
import { shownPlan } from '../../src/plan/plan.js'
import { recordFacts } from '../../src/plan/record.js'
import type { Outcome } from '../../src/report/outcome.js'
import { planContext } from '../../src/report/outlook.js'
import { changed, cluster, down, running, statuses, unit } from '../plan/change/fixtures.js'
import { digestFor } from '../plan/digest.fixture.js'
import { outcome } from './samples.js'
import * as w from '../plan/fixtures.js'

/** Returns the outcome of a run in `plan` mode for this observed state. */
export const planned = (observed: Observed, change: Partial<Desired> = {}): Outcome => {
  const asked: Desired = { ...w.desired, ...change, mode: 'plan' }
  const { plan, target: desired } = planRun(asked, observed, { now: w.now })
  return outcome({
    operation: operationName(asked),
    healthy: false,
    verdict: undefined,
    plan: shownPlan(plan),
    planContext: planContext(asked, observed),
    recorded: recordFacts(asked, observed, w.now),
    warnings: plan.kind === 'ready' ? (plan.warnings ?? []) : [],
    planDigest: digestFor(plan, { ...desired, etcd: asked.etcd }) || undefined,
    failure: plan.kind === 'blocked' ? failureFacts(blockedFailure(plan)) : undefined,
  })
}

/** Gives each status the raft position that a member reports while it sees a leader. */
export const withLeaderSeen = ({ cluster, ...observed }: Observed): Observed => ({
  ...observed,
  cluster: cluster && {
    ...cluster,
    statuses: (cluster.statuses ?? []).map((status) => ({ ...status, raft: { term: '2', index: '40' } })),
  },
})

const MIB = 1024 ** 2
const airy = changed(
  {},
  {
    cluster: {
      ...cluster,
      statuses: statuses(0).map((status, index) => ({
        ...status,
        dbSize: (500 + index) * MIB,
        dbSizeInUse: 100 * MIB,
        raft: { term: '2', index: '40' },
      })),
    },
  },
)
const older = running('3.5.30', '3.5.30', '3.5.30')
const otherUnit = unit('--snapshot-count=50000', '--snapshot-count=9')
const all = <T>(one: T) => ({ 0: one, 1: one, 2: one })
const sans = ['etcd.example.com']

/** One plan of each kind, for the members 10.0.0.1 (the leader) to 10.0.0.3. */
export const PLANS = {
  blocked: planned({
    ...older,
    hosts: older.hosts.map((host) => ({ ...host, binDir: { ...host.binDir, availableBytes: 0 } })),
  }),
  none: planned(changed({}, { cluster })),
  bootstrap: planned(w.freshState),
  roll: planned(changed(all(otherUnit), { cluster })),
  'one that differs': planned(changed({ 1: otherUnit }, { cluster })),
  'two minors': planned(running('3.4.23', '3.4.23', '3.4.23')),
  renewal: planned(changed({}, { cluster }), { certificates: { ...w.desired.certificates, sans } }),
  backup: planned(airy, { operation: 'backup' }),
  defrag: planned(airy, { operation: 'defrag' }),
  down: planned(changed({ 0: otherUnit, 1: down }, { cluster })),
} satisfies Readonly<Record<string, Outcome>>
