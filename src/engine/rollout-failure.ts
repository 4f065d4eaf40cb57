// Builds the error of a rollout that stops early: what failed, the state of every member, and the next step.
// A change is unconfirmed while a timer on the member's host may still roll it back.

import { describeUnfinishedTurn } from '../cluster/roll/turn.js'
import {
  andThen,
  Failure,
  type FailureFacts,
  errorSentence,
  RUN_AGAIN,
  withoutPeriod,
  type NextStep,
  RESUME,
  advisedRun,
  replaceFacts,
  joinSteps,
  nextStepOf,
} from '../failure.js'
import { describeAbort } from '../time/abort.js'
import type { RolloutTask, RolloutResult } from './driver.js'
import { remainingMembers, type EngineState } from './state.js'

/** The phrases that messages use for one kind of change. */
export interface RolloutWording {
  /** Completes "after etcd-1 was ...". */
  readonly pastTense: string
  /** Precedes the list of finished members. */
  readonly finished: string
  readonly none: string
  /** Completes "the run was cancelled before ...". */
  readonly began: string
  readonly cannot: string
  /** The message when an unhealthy member blocks the change. */
  readonly blocked: string
  /** Completes "before its ...". */
  readonly noun: string
  /** Completes "accepts no writes while one ...". */
  readonly during: string
}

const UPDATE_WORDING: RolloutWording = {
  pastTense: 'updated',
  finished: 'updated and confirmed',
  none: 'no member was updated',
  began: 'the rolling restart began',
  cannot: 'the rolling restart cannot begin',
  blocked: 'no member may be restarted while another one is unhealthy',
  noun: 'restart',
  during: 'restarts',
}

const RENEWAL_WORDING: RolloutWording = {
  ...UPDATE_WORDING,
  pastTense: 'renewed',
  finished: 'renewed and confirmed',
  none: 'no certificate was replaced',
  began: 'the first certificate was replaced',
  cannot: 'no certificate can be replaced',
  blocked: 'no certificate may be replaced while another member is unhealthy',
}

const RESTART_WORDING: RolloutWording = {
  ...UPDATE_WORDING,
  pastTense: 'restarted',
  finished: 'done and healthy',
  none: 'this run has finished no member',
}

const REBOOT_WORDING: RolloutWording = {
  ...RESTART_WORDING,
  pastTense: 'rebooted',
  began: 'the first host was rebooted',
  cannot: 'no host can be rebooted',
  blocked: 'no host may be rebooted while a member is unhealthy',
  noun: 'reboot',
  during: 'reboots',
}

const DEFRAGMENT_WORDING: RolloutWording = {
  pastTense: 'defragmented',
  finished: 'defragmented and healthy',
  none: 'no member was defragmented',
  began: 'the first member was defragmented',
  cannot: 'no member can be defragmented',
  blocked: 'no member may be defragmented while another one is unhealthy',
  noun: 'defragmentation',
  during: 'is defragmented',
}

const JOIN_WORDING: RolloutWording = {
  pastTense: 'added',
  finished: 'added as voters',
  none: 'no member was added',
  began: 'a member was added',
  cannot: 'no member can be added',
  blocked: 'no member may be added while another one is unhealthy',
  noun: 'addition',
  during: 'is added',
}

const REMOVE_WORDING: RolloutWording = {
  pastTense: 'removed',
  finished: 'removed',
  none: 'no member was removed',
  began: 'a member was removed',
  cannot: 'no member can be removed',
  blocked: 'no member may be removed while one that stays is unhealthy',
  noun: 'removal',
  during: 'is removed',
}

const MOVE_WORDING: RolloutWording = {
  pastTense: 'moved',
  finished: 'moved',
  none: 'no member was moved',
  began: 'a member was moved',
  cannot: 'no member can be moved',
  blocked: 'no member may be moved while another one is unhealthy',
  noun: 'move',
  during: 'is moved',
}

const WORDING = {
  roll: UPDATE_WORDING,
  renew: RENEWAL_WORDING,
  restart: RESTART_WORDING,
  reboot: REBOOT_WORDING,
  defragment: DEFRAGMENT_WORDING,
  join: JOIN_WORDING,
  remove: REMOVE_WORDING,
  move: MOVE_WORDING,
} as const

export const wordingFor = ({ kind = 'roll' }: Pick<RolloutTask, 'kind'>): RolloutWording => WORDING[kind]

/** The failure of a rollout that stopped early, with its progress. */
export class RolloutFailure extends Failure {
  readonly result: RolloutResult
  /** True if a cancel was the only reason to stop. */
  readonly cancelled: boolean

  constructor(facts: FailureFacts, result: RolloutResult, cancelled: boolean) {
    super({ ...facts, isDiagnosed: true })
    this.name = 'RolloutFailure'
    this.result = result
    this.cancelled = cancelled
  }

  override withFacts(more: Partial<FailureFacts>): RolloutFailure {
    return new RolloutFailure(replaceFacts(this.facts, more), this.result, this.cancelled)
  }
}

export interface StopReason extends Omit<NextStep, 'next'> {
  readonly what: string
  /** The member that the message names and whose journal is shown. */
  readonly member?: string | undefined
  readonly why?: string | undefined
  /** Another member that caused the failure. Its journal is shown instead. */
  readonly blamedMember?: string | undefined
  /** The state of `member` now, as one clause. */
  readonly state?: string | undefined
  /** True if `member` was touched and is not confirmed. */
  readonly wasTouched?: boolean
  /** Another member that an earlier run left unconfirmed, and that still is. */
  readonly stillUnconfirmed?: string
  /** True to leave out the member's journal, because it is in the log already or would explain nothing. */
  readonly skipJournal?: boolean
  /** True if `member` was rolled back. */
  readonly reverted?: boolean
  readonly next?: string | undefined
  readonly kinds?: readonly string[]
  readonly cancelled?: boolean
  readonly cause?: unknown
}

// `nextRun: {}` advises repeating this run with the same inputs, and `nextRun: null` advises no command.
// `fixFirst` is the specific advice that precedes "run again", and is empty if there is none.
const FIX_AND_RESUME: NextStep = { next: `fix this problem and ${RUN_AGAIN}`, nextRun: {}, fixFirst: '' }

/** Builds the failure to throw, which also lists the members that are done, rolled back and not touched. */
export const rolloutFailure = (engine: EngineState, stop: StopReason): RolloutFailure => {
  const { what, member, why, state, wasTouched = false, reverted = false, cancelled = false, cause } = stop
  const wording = wordingFor(engine.task)
  const touched = [...engine.rolledBackUnconfirmed, stop.stillUnconfirmed, ...(wasTouched ? [member] : [])]
  const remaining = engine.task.members.filter(
    ({ name }) => remainingMembers(engine).includes(name) && !touched.includes(name),
  )
  const names = (unconfirmed: boolean): readonly string[] =>
    remaining.filter((member) => (member.unconfirmed ?? false) === unconfirmed).map(({ name }) => name)
  // An unconfirmed member does not count as untouched: its host may have rolled it back by now.
  const [leftUnconfirmed, untouched] = [names(true), names(false)]
  const states = [
    state,
    engine.finishedMembers.length > 0
      ? `${wording.finished}: ${engine.finishedMembers.join(', ')}`
      : wording.none,
    engine.rolledBackUnconfirmed.length > 0
      ? `rolled back because an earlier run left it unconfirmed: ${engine.rolledBackUnconfirmed.join(', ')}`
      : undefined,
    leftUnconfirmed.length > 0
      ? `still unconfirmed from an earlier run: ${leftUnconfirmed.join(', ')}`
      : undefined,
    untouched.length > 0 ? `not touched: ${untouched.join(', ')}` : undefined,
    ...[...engine.driver.turnMarkers.unfinished.values()].map(describeUnfinishedTurn),
  ].filter((clause) => clause !== undefined)
  return new RolloutFailure(
    {
      what,
      where: member,
      why: why && withoutPeriod(why),
      state: states.join('; '),
      cause,
      kinds: stop.kinds,
      member: stop.blamedMember ?? (stop.skipJournal ? undefined : member),
      ...nextStepAfter(engine, stop),
    },
    { rolled: [...engine.finishedMembers], reverted: reverted ? member : undefined, untouched },
    cancelled,
  )
}

const nextStepAfter = ({ slowMember, startingMember }: EngineState, stop: StopReason): NextStep => {
  if (stop.cancelled) return nextStepOf(stop) ?? RESUME
  const step = nextStepOf(stop) ?? FIX_AND_RESUME
  if (startingMember !== undefined) {
    const longer = waitLongerAdvice(`${startingMember} was still starting and had not exited`)
    return { ...longer, next: `${longer.next}; otherwise ${step.next}` }
  }
  return slowMember === undefined ? step : joinSteps([diagnoseSlowMember(slowMember), step])
}

/** Suggests no command, because only the user knows how long the member needs. */
export const waitLongerAdvice = (situation: string): NextStep => ({
  next: `${situation}: if it only needs more time, as with a large database, run again with a larger health-timeout, which does not change the plan digest`,
  nextRun: null,
})

const diagnoseSlowMember = (member: string): NextStep => ({
  next: `${member} answers but does not keep up, and the diagnose operation shows whether its disk or a link is slow`,
  nextRun: advisedRun('diagnose'),
})

export const cancelledBefore = (engine: EngineState, what: string): RolloutFailure =>
  rolloutFailure(engine, { what: `${describeAbort(engine.signal)} before ${what}`, cancelled: true })

/**
 * Returns the advice ending in "run again: the next run continues from here", without saying "run again"
 * twice.
 */
export const thenRunAgain = ({ next, nextRun = {}, fixFirst = next }: NextStep): NextStep => ({
  next: fixFirst === '' ? RUN_AGAIN : andThen(fixFirst, RUN_AGAIN),
  nextRun,
  fixFirst,
})

/**
 * Extracts reason, state and advice from the error of a step, as fields for `rolloutFailure`. Unless it is a
 * Failure with both reason and advice, its whole message becomes the reason.
 */
export const causeFacts = (
  cause: unknown,
): Pick<StopReason, 'state' | keyof NextStep> & { readonly why: string } => {
  const { why, state } = cause instanceof Failure ? cause.facts : {}
  const step = cause instanceof Failure ? nextStepOf(cause.facts) : undefined
  if (why === undefined || step === undefined) return { why: errorSentence(cause) }
  return { why, state, ...thenRunAgain(step) }
}
