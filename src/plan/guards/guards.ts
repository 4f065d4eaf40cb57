/** The guards, which check the cluster's identity and any unfinished work before an operation is planned. */
import type { Desired } from '../../cluster/desired.js'
import type { Operation } from '../../cluster/operations.js'
import type { BlockedPlan } from '../plan.js'
import { refusalOfOtherCluster, refusalOfForeignWork } from './identity.js'
import type { GuardedState } from './state.js'
import { type BlockingWork, refusalOfUnfinishedWork, type UnfinishedWork } from './unfinished-work.js'

/**
 * Where an operation enforces `expect-cluster-id`.
 * - `guard`: here, before planning.
 * - `health`: in the health check, which also works without hosts, and reports it with all other problems.
 * - `restore`: together with `confirm`, because a restore changes the ID (restore/old-cluster.ts).
 * - `nowhere`: the operation only lists files, each with its cluster ID. That list is needed most when the
 *   expected cluster is gone.
 */
type IdentityCheck = 'guard' | 'health' | 'restore' | 'nowhere'

/**
 * What an operation does about work that an interrupted run has left. With `finish`, its plan completes or
 * undoes that work. With `proceed`, it leaves the work to a later run.
 */
type WorkPolicy = {
  readonly [Work in UnfinishedWork]: 'finish' | 'proceed' | (Work extends BlockingWork ? 'refuse' : never)
}

/** An operation that takes no member out of service must stay available during an incident. */
const NON_DISRUPTIVE: WorkPolicy = {
  restore: 'proceed',
  'data-move': 'proceed',
  'member-change': 'proceed',
  'authentication-switch': 'proceed',
  bootstrap: 'proceed',
  downgrade: 'proceed',
  'user-change': 'proceed',
  'stopped-dependents': 'proceed',
}

/** An operation that takes members out of service needs the others to stay up, and each one to come back. */
const DISRUPTIVE: WorkPolicy = {
  restore: 'refuse',
  'data-move': 'refuse',
  'member-change': 'refuse',
  // The timer that rolls back the authentication change needs its member to answer, and does not survive a
  // reboot.
  'authentication-switch': 'refuse',
  bootstrap: 'proceed',
  downgrade: 'proceed',
  'user-change': 'proceed',
  'stopped-dependents': 'proceed',
}

export const GUARDS: Readonly<
  Record<Operation, { readonly identity: IdentityCheck; readonly work: WorkPolicy }>
> = {
  deploy: {
    identity: 'guard',
    work: {
      // Only with `cancel-restore` (restore/cancel.ts).
      restore: 'finish',
      'data-move': 'finish',
      'member-change': 'finish',
      'authentication-switch': 'finish',
      bootstrap: 'finish',
      downgrade: 'finish',
      'user-change': 'finish',
      'stopped-dependents': 'finish',
    },
  },
  health: { identity: 'health', work: NON_DISRUPTIVE },
  status: { identity: 'health', work: NON_DISRUPTIVE },
  diagnose: { identity: 'guard', work: NON_DISRUPTIVE },
  snapshots: { identity: 'nowhere', work: NON_DISRUPTIVE },
  backup: { identity: 'guard', work: NON_DISRUPTIVE },
  'restore-keys': { identity: 'guard', work: NON_DISRUPTIVE },
  defrag: { identity: 'guard', work: DISRUPTIVE },
  restart: { identity: 'guard', work: { ...DISRUPTIVE, downgrade: 'finish' } },
  reboot: { identity: 'guard', work: { ...DISRUPTIVE, downgrade: 'finish' } },
  // Restore and destroy replace or remove the cluster, and must work even if no deploy can repair it.
  restore: {
    identity: 'restore',
    work: { ...DISRUPTIVE, restore: 'finish', 'authentication-switch': 'proceed' },
  },
  destroy: {
    identity: 'guard',
    work: {
      ...DISRUPTIVE,
      restore: 'proceed',
      'member-change': 'proceed',
      'authentication-switch': 'proceed',
    },
  },
}

export const refusalByGuards = (desired: Desired, state: GuardedState): BlockedPlan | undefined => {
  const { identity, work } = GUARDS[desired.operation]
  return (
    (identity === 'guard' ? refusalOfOtherCluster(desired, state) : undefined) ??
    refusalOfForeignWork(desired, state, (kind) => work[kind] === 'finish') ??
    refusalOfUnfinishedWork(desired.operation, state, (kind) => work[kind] === 'refuse')
  )
}
