/** The kinds of work that an interrupted run can leave on a host, and the refusals that they cause. */
import type { Operation } from '../../cluster/operations.js'
import { blockedIfAny } from '../blocked.js'
import type { KindWithAdvisedRun } from '../finding-kind.js'
import { type FindingDetails, aboutMembers, type BlockedPlan, DEPLOY_FIRST_ADVICE } from '../plan.js'
import type { GuardedHost, GuardedState } from './state.js'
import { refusalOfUnfinishedRestore } from './unfinished-restore.js'

/** Work that a timer on its host rolls back unless a run confirms it. */
const TIMED_WORK = ['data-move', 'member-change', 'authentication-switch'] as const
type TimedWork = (typeof TIMED_WORK)[number]

/** Work that can stop a member, or keep it from starting or serving. */
export type BlockingWork = TimedWork | 'restore'

/**
 * Every kind of unfinished work that can affect another operation. Staged files have no effect, and the
 * markers of `restart`, `reboot` and `destroy` only tell the same operation where to continue.
 */
export type UnfinishedWork = BlockingWork | 'bootstrap' | 'downgrade' | 'user-change' | 'stopped-dependents'

/** Finding kinds are public, and `restore` and `destroy` report the second spelling. */
const unconfirmedKind = (operation: Operation): KindWithAdvisedRun =>
  operation !== 'restore' && operation !== 'destroy' ? 'unconfirmed-change' : 'change-unconfirmed'

const DETECTORS: Readonly<
  Record<
    TimedWork,
    (
      host: GuardedHost,
      operation: Operation,
    ) => (FindingDetails & { readonly kind: KindWithAdvisedRun }) | false | undefined
  >
> = {
  'data-move': ({ isMovingData }, operation) =>
    isMovingData && {
      kind: unconfirmedKind(operation),
      problem: 'its data is being moved, and may not be where its unit says',
      next: 'run deploy, which finishes the move or rolls it back, or wait until its host has done so',
    },
  'member-change': ({ unconfirmed, isMovingData }, operation) =>
    unconfirmed &&
    !isMovingData && {
      kind: unconfirmedKind(operation),
      problem: 'an earlier run left an unconfirmed change on it',
      next: 'run deploy, which confirms the change or rolls it back, or wait a few minutes until its host rolls it back',
    },
  'authentication-switch': ({ unverifiedAuthClusterId }) =>
    unverifiedAuthClusterId !== undefined && {
      kind: 'switch-unproven',
      problem: 'an earlier run enabled authentication there, and ended before it had verified the logins',
      next: 'run deploy first, which finishes the change or rolls it back',
    },
}

export const refusalOfUnfinishedWork = (
  operation: Operation,
  { hosts }: GuardedState,
  isRefused: (kind: BlockingWork) => boolean,
): BlockedPlan | undefined => {
  const findings = hosts.flatMap((host) =>
    TIMED_WORK.filter(isRefused)
      .flatMap((kind) => DETECTORS[kind](host, operation) || [])
      .map((finding) => ({ ...finding, about: aboutMembers(host.member), advice: DEPLOY_FIRST_ADVICE })),
  )
  // A restore comes first, because it also blocks the deploy that the other findings advise.
  return (
    (isRefused('restore') ? refusalOfUnfinishedRestore(hosts) : undefined) ??
    blockedIfAny(`${operation} cannot start while an earlier deploy is unfinished`, findings)
  )
}
