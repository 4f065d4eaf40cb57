import { Failure, type FailureFacts, sentenceOf, withoutStop } from '../failure.js'
import type { RollTask, RollResult } from './port.js'
import { leftOf, type EngineState } from './work.js'

/** How sentences speak of what is done to members, and of the whole of it. */
export interface RollWords {
  /** "after etcd-1 was ..." */
  readonly done: string
  /** "...: etcd-1, etcd-2" */
  readonly finished: string
  readonly none: string
  /** "the run was cancelled before ..." */
  readonly began: string
  readonly cannot: string
  /** Nobody may go. */
  readonly blocked: string
  /** "before its ..." */
  readonly act: string
  /** What stops writes where there are one or two voters: "while one ..." */
  readonly meanwhile: string
}

const OF_ROLL: RollWords = {
  done: 'updated',
  finished: 'updated and confirmed',
  none: 'no member was updated',
  began: 'the rolling restart began',
  cannot: 'the rolling restart cannot begin',
  blocked: 'no member may be restarted while another one is unhealthy',
  act: 'restart',
  meanwhile: 'restarts',
}

const OF_RENEWAL: RollWords = {
  ...OF_ROLL,
  done: 'renewed',
  finished: 'renewed and confirmed',
  none: 'no certificate was replaced',
  began: 'the first certificate was replaced',
  cannot: 'no certificate can be replaced',
  blocked: 'no certificate may be replaced while another member is unhealthy',
}

const OF_DEFRAGMENTATION: RollWords = {
  done: 'defragmented',
  finished: 'defragmented and healthy',
  none: 'no member was defragmented',
  began: 'the first member was defragmented',
  cannot: 'no member can be defragmented',
  blocked: 'no member may be defragmented while another one is unhealthy',
  act: 'defragmentation',
  meanwhile: 'is defragmented',
}

const OF_JOINING: RollWords = {
  done: 'added',
  finished: 'added as voters',
  none: 'no member was added',
  began: 'a member was added',
  cannot: 'no member can be added',
  blocked: 'no member may be added while another one is unhealthy',
  act: 'addition',
  meanwhile: 'is added',
}

const OF_REMOVAL: RollWords = {
  done: 'removed',
  finished: 'removed',
  none: 'no member was removed',
  began: 'a member was removed',
  cannot: 'no member can be removed',
  blocked: 'no member may be removed while one that stays is unhealthy',
  act: 'removal',
  meanwhile: 'is removed',
}

const OF_MOVING: RollWords = {
  done: 'moved',
  finished: 'moved',
  none: 'no member was moved',
  began: 'a member was moved',
  cannot: 'no member can be moved',
  blocked: 'no member may be moved while another one is unhealthy',
  act: 'move',
  meanwhile: 'is moved',
}

const WORDS = {
  roll: OF_ROLL,
  renew: OF_RENEWAL,
  defragment: OF_DEFRAGMENTATION,
  join: OF_JOINING,
  remove: OF_REMOVAL,
  move: OF_MOVING,
} as const

export const wordsOf = ({ act = 'roll' }: Pick<RollTask, 'act'>): RollWords => WORDS[act]

/** A roll that stopped before its end, with how far it came. */
export class RollFailure extends Failure {
  readonly result: RollResult
  /** It stopped because the run was cancelled, and nothing else was wrong. */
  readonly cancelled: boolean

  constructor(facts: FailureFacts, result: RollResult, cancelled: boolean) {
    super({ ...facts, isTold: true })
    this.name = 'RollFailure'
    this.result = result
    this.cancelled = cancelled
  }

  override withFacts(more: Partial<FailureFacts>): RollFailure {
    return new RollFailure({ ...this.facts, ...more }, this.result, this.cancelled)
  }
}

export interface Stop {
  readonly what: string
  /** Member concerned, in the messages and for its journal. */
  readonly member?: string | undefined
  readonly why?: string | undefined
  /** Another member, which that reason is about: its journal tells more than that of the one concerned. */
  readonly blames?: string | undefined
  /** What became of that member, one clause. */
  readonly state?: string | undefined
  /** It was touched, and is not confirmed. */
  readonly inHand?: boolean
  /** Another member that an earlier run left in hand, and this one too. */
  readonly unsettled?: string
  /** What its process said was shown already: the log needs no more of it. */
  readonly shown?: boolean
  /** It was reverted. */
  readonly reverted?: boolean
  readonly next?: string | undefined
  readonly cancelled?: boolean
  readonly cause?: unknown
}

const RUN_AGAIN = 'fix this problem and run again: the next run continues from here'
const GO_ON = 'run again: the next run continues from here'

/** The failure to throw, saying also which members were rolled and which were not touched. */
export const stopped = (work: EngineState, stop: Stop): RollFailure => {
  const { what, member, why, state, inHand = false, reverted = false, cancelled = false, cause } = stop
  const words = wordsOf(work.task)
  const touched = [...work.undone, stop.unsettled, ...(inHand ? [member] : [])]
  const left = work.task.members.filter(({ name }) => leftOf(work).includes(name) && !touched.includes(name))
  const names = (unconfirmed: boolean): readonly string[] =>
    left.filter((member) => (member.unconfirmed ?? false) === unconfirmed).map(({ name }) => name)
  // Its host may have reverted it meanwhile: nobody can say that it was not touched.
  const [unsettled, untouched] = [names(true), names(false)]
  const states = [
    state,
    work.rolled.length > 0 ? `${words.finished}: ${work.rolled.join(', ')}` : words.none,
    work.undone.length > 0
      ? `reverted because an earlier run left it unconfirmed: ${work.undone.join(', ')}`
      : undefined,
    unsettled.length > 0 ? `still unconfirmed from an earlier run: ${unsettled.join(', ')}` : undefined,
    untouched.length > 0 ? `not touched: ${untouched.join(', ')}` : undefined,
  ].filter((clause) => clause !== undefined)
  return new RollFailure(
    {
      what,
      where: member,
      why: why && withoutStop(why),
      state: states.join(', '),
      cause,
      member: stop.blames ?? (stop.shown ? undefined : member),
      next: stop.next ?? (cancelled ? GO_ON : RUN_AGAIN),
    },
    { rolled: [...work.rolled], reverted: reverted ? member : undefined, untouched },
    cancelled,
  )
}

export const cancelledBefore = (work: EngineState, what: string): RollFailure =>
  stopped(work, { what: `the run was cancelled before ${what}`, cancelled: true })

/** Advice on what stands in the way, with what to do once it is gone. */
export const thenAgain = (next: string): string => `${next}, then ${GO_ON}`

/** Why something failed within a step, and what state that left things in, without naming step and member once more. */
export const within = (cause: unknown): Pick<Stop, 'state' | 'next'> & { readonly why: string } => {
  const { why, next, state } = cause instanceof Failure ? cause.facts : {}
  if (why === undefined || next === undefined) return { why: sentenceOf(cause) }
  return { why, state, next: thenAgain(next) }
}
