/** The contract between the list of phases (../phases.ts) and each phase. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { hasOldAddress, movedWithoutCertificate, withNewAddresses } from '../members/new-address.js'
import { isLayoutPending } from '../new-layout/new-layout.js'
import type { Plan, PlanOptions } from '../plan.js'
import { findMovedMembers, type Moved } from '../state/moved-members.js'
import { interimStep, type PlanFor } from '../step.js'
import { withBegunToken, withKeptFlags } from '../unset-inputs/release-and-token.js'
import { inCurrentLayout, type Part, withOnly } from './parts.js'

export interface Phase {
  /** Returns the next step or a refusal; undefined if the phase has nothing to do. */
  readonly plan: PhasePlanner
  readonly owns?: readonly Part[]
}

export type PhasePlanner = (input: PhaseInput) => PlanFor | undefined

/** What all phases know. */
export interface RunState extends PlanOptions {
  /** The whole request, with a cluster token. */
  readonly request: Desired
  /** The input `cluster-token`; empty if it is not set. */
  readonly givenToken: string
  /**
   * The request without what has to wait for a new layout. Undefined if the members' current layout cannot be
   * a target, so that nothing may be written to them before they have the new one.
   */
  readonly applicable: Desired | undefined
  readonly observed: Observed
  /** The members whose requested address differs from the member list. */
  readonly moved: readonly Moved[]
}

export interface PhaseInput extends RunState {
  /**
   * The current state, with the requested values for the parts that the phase owns. A phase without `owns`
   * gets all that is applicable, so that the approval of a repair also covers what was requested.
   */
  readonly target: TargetState
  /** The members to which this phase gives their new addresses. `observed` already lists them there. */
  readonly moving: readonly Moved[]
}

export const runState = (asked: Desired, observed: Observed, options: PlanOptions): RunState => {
  const request = withBegunToken(asked, observed)
  const applicable = isLayoutPending(request, observed) ? inCurrentLayout(request, observed) : request
  const moved = findMovedMembers(applicable ?? request, observed)
  return { ...options, request, givenToken: asked.etcd.clusterToken, applicable, observed, moved }
}

export const inputFor = ({ owns }: Phase, state: RunState): PhaseInput => {
  const { request, applicable = request, observed, moved } = state
  if (owns === undefined) return { ...state, target: applicable, moving: [] }
  const moves = owns.includes('addresses')
    ? movedWithoutCertificate(observed, moved).length === 0
    : // A member whose host has lost its old address can start only at the new one.
      !moved.every((one) => hasOldAddress(observed, one))
  const parts: readonly Part[] = moves ? [...owns, 'addresses'] : owns.filter((part) => part !== 'addresses')
  const moving = moves ? moved : []
  const seen = withNewAddresses(observed, moving)
  const target = withOnly(parts, owns.includes('layout') ? request : applicable, seen)
  return { ...state, target, observed: seen, moving }
}

/** Returns a target with the token and tuning flags that members keep when their units are written. */
export const withFlagsKept = (target: Desired, { givenToken, observed }: RunState): TargetState =>
  withKeptFlags(target, { etcd: { ...target.etcd, clusterToken: givenToken } }, observed)

/** Turns a planner's result into a step after which the run goes on. Passes undefined through. */
export const stepFor = (plan: Plan | undefined, target: TargetState): PlanFor | undefined =>
  plan && interimStep(plan, target)

/** The same, for a planner that refines the target. */
export const stepOf = (
  planned: { readonly plan: Plan; readonly desired: TargetState } | undefined,
): PlanFor | undefined => planned && interimStep(planned.plan, planned.desired)
