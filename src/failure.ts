/** `Failure`, the error type for expected failures, and the structured advice that it carries. */
import { endsWithCommand, punctuate } from './advised-command.js'

// A run is one invocation of etcd-deploy. An `AdvisedRun` is the next one that a failure recommends, in
// machine-readable form: the inputs of the failed run, with the changes that these fields describe.
/** A run that a refusal advises, for programs. Its inputs are those of the refused run, but for these. */
export interface AdvisedRun {
  /** Inputs with their new values. An empty one is left out. */
  readonly set?: Readonly<Record<string, string>>
  /** Inputs that get the values of an earlier run, which only its workflow knows. */
  readonly asBefore?: readonly string[] // Only their names, because this run does not know the old values.
  /** The addresses whose lines stay in `hosts`, without `leave`. */
  readonly onlyHosts?: readonly string[]
  /** True if it only clears the way, so that the refused run is repeated after it. */
  readonly isFirst?: true
}

/** What the user should do after a failure. Only `next`, the advice as a sentence, appears in reports. */
export interface NextStep {
  readonly next: string
  /**
   * The run that the CLI prints as a command; `{}` repeats this run. Null forbids a command, even if a caller
   * appends "run again": the step needs other inputs, or warns against a run.
   */
  readonly nextRun?: AdvisedRun | null | undefined
  /** If `next` ends with "run again", the text before that, which may be empty. */
  readonly fixFirst?: string | undefined
}

/**
 * The parts of an error message. Every text is a clause without a full stop. The fields up to `member` are
 * reported, except `stateClauses`. The later ones are internal, and help to lay out the message in the log.
 */
export interface FailureFacts extends Omit<NextStep, 'next'> {
  /** The thing that failed: "cannot connect over SSH". */
  readonly what: string
  /** The host, member or endpoint concerned: "etcd-10.0.0.1 (10.0.0.1:22)". */
  readonly where?: string | undefined
  /** The reason, if known: "connection refused". */
  readonly why?: string | undefined
  /** The current state: "nothing was changed on any host". */
  readonly state?: string | undefined
  /** The clauses that `state` joins, so that one of them can be corrected. Absent if it is plain text. */
  readonly stateClauses?: readonly StateClause[] | undefined
  /** The advice: "start sshd there, or open port 22 to the runner". */
  readonly next?: string | undefined
  /** The items, if several things failed. Each gets its own line. */
  readonly each?: readonly string[] | undefined
  /** The kinds of the findings or health problems behind it, each once. They stay when sentences change. */
  readonly kinds?: readonly string[] | undefined
  /** The runs that the advice asks for, each once. Absent if it asks for none, or takes a person. */
  readonly advice?: readonly AdvisedRun[] | undefined
  /** Name of the member whose service status and journal help to understand it. */
  readonly member?: string | undefined
  /** True if the failure already describes the whole cluster, so that no diagnosis needs to be added. */
  readonly isDiagnosed?: boolean
  /** The independent reasons that `why` joins with semicolons. The log gives each its own line. */
  readonly causes?: readonly Cause[] | undefined
  /** The structured form of the items in `each`, keyed by their text. */
  readonly problems?: ReadonlyMap<string, Problem> | undefined
  /** The hosts in `where` or in the subjects of `causes`. The log merges problems that they share. */
  readonly hosts?: readonly NamedHost[] | undefined
  /** Set if `what` is one sentence, as reports have it, made of a headline, the state and a list. */
  readonly whatInParts?:
    | { readonly what: string; readonly state: string; readonly items: readonly string[] }
    | undefined
  readonly cause?: unknown // The underlying error, which becomes `Error.cause`.
}

export interface StateClause {
  readonly text: string
  readonly claimsNoChange?: true
}

export type StateFacts = Pick<FailureFacts, 'stateClauses'> & { readonly state: string }

export const stateFromClauses = (stateClauses: readonly StateClause[]): StateFacts => ({
  state: stateClauses.map(({ text }) => text).join(', '),
  stateClauses,
})

const clausesOfState = ({ state, stateClauses }: FailureFacts | StateFacts): readonly StateClause[] =>
  stateClauses ?? (state ? [{ text: state }] : [])

/** The state after a failed check. If the run has made changes before, `withChangesOfRun` corrects it. */
export const NOTHING_CHANGED: StateFacts = stateFromClauses([
  { text: 'nothing was changed on any host', claimsNoChange: true },
])

export interface Cause {
  readonly text: string
  /** The host with which `text` begins, if any. The log merges causes that differ only in it. */
  readonly subject?: string | undefined
}

export interface NamedHost {
  /** How the message names it: "etcd-1 (root@10.0.0.1:22)". */
  readonly where: string
  readonly name: string
  readonly address: string
}

/** One of several things that have failed. */
export type Problem = Pick<FailureFacts, 'what' | 'where' | 'why' | 'state' | 'next' | 'nextRun' | 'advice'>

/** The next step of a failure whose items each have their own. */
export const FIX_LISTED_PROBLEMS = 'fix the problems listed here, then run again'

/** Returns an error and everything that caused it, including each error of an AggregateError. */
export const errorChain = (error: unknown): readonly Error[] =>
  error instanceof Error
    ? [error, ...(error instanceof AggregateError ? error.errors : [error.cause]).flatMap(errorChain)]
    : []

/** The next step after an interrupted run. */
export const RUN_AGAIN = 'run again: the next run continues from here'

export const RESUME: NextStep = { next: RUN_AGAIN, nextRun: {}, fixFirst: '' }

export const RETRY: NextStep = { next: 'run again', nextRun: {}, fixFirst: '' }

/** Joins two steps. After a command, a comma would become part of its last argument. */
export const andThen = (first: string, second: string): string =>
  `${first}${endsWithCommand(first) ? ';' : ','} then ${second}`

export const retryAfter = (fix: string): NextStep => ({
  next: andThen(fix, 'run again'),
  nextRun: {},
  fixFirst: fix,
})

/** Advises another run without suggesting a command, because only the user can choose the new values. */
export const retryWithOtherInputs = (change: string): NextStep => ({ ...retryAfter(change), nextRun: null })

export const advisedRun = (operation: string, inputs?: AdvisedRun['set']): AdvisedRun => ({
  set: { operation, ...inputs },
})

export const nextStepOf = ({
  next,
  nextRun,
  fixFirst,
}: Partial<NextStep> | FailureFacts): NextStep | undefined =>
  next === undefined ? undefined : { next, nextRun, fixFirst }

/** Joins distinct steps. The first step that has a run, or rules one out, determines the command. */
export const joinSteps = (steps: readonly NextStep[]): NextStep => ({
  next: [...new Set(steps.map(({ next }) => next))].join('; '),
  nextRun: steps.find(({ nextRun }) => nextRun !== undefined)?.nextRun,
})

/** Replaces some facts, and drops the data that belonged to a replaced sentence. */
export const replaceFacts = (facts: FailureFacts, more: Partial<FailureFacts> = {}): FailureFacts => ({
  ...facts,
  ...('next' in more && { nextRun: undefined, fixFirst: undefined }),
  ...('what' in more && { whatInParts: undefined }),
  ...('why' in more && { causes: undefined }),
  ...('state' in more && { stateClauses: undefined }),
  ...more,
})

/** An expected failure, carrying its facts; its message is one readable sentence. Never holds a secret. */
export class Failure extends Error {
  readonly facts: FailureFacts

  constructor(facts: FailureFacts) {
    super(failureText(facts), facts.cause === undefined ? undefined : { cause: facts.cause })
    this.name = 'Failure'
    this.facts = facts
  }

  /** Returns a copy with some facts replaced, such as a cause that was found later. */
  withFacts(more: Partial<FailureFacts>): Failure {
    return new Failure(replaceFacts(this.facts, more))
  }

  /** Returns a copy with a state that only the caller knows, appended to any existing one. */
  withState(more: string | StateFacts): Failure {
    const added = typeof more === 'string' ? [{ text: more }] : clausesOfState(more)
    return this.withFacts(stateFromClauses([...clausesOfState(this.facts), ...added]))
  }
}

/** A request timed out without a reply. */
export class NoAnswer extends Error {}

export const kindsOf = (findings: readonly { readonly kind: string }[]): readonly string[] => [
  ...new Set(findings.map(({ kind }) => kind)),
]

/** Returns the distinct `kinds` and, if there is any, `advice` for a failure that these findings cause. */
export const kindsAndAdviceOf = (
  findings: readonly { readonly kind: string; readonly advice?: AdvisedRun }[],
): Pick<FailureFacts, 'kinds' | 'advice'> => {
  const runs = new Map(findings.flatMap(({ advice }) => (advice ? [[JSON.stringify(advice), advice]] : [])))
  return { kinds: kindsOf(findings), ...(runs.size > 0 && { advice: [...runs.values()] }) }
}

export interface ProblemList {
  readonly each: readonly string[]
  readonly problems: ReadonlyMap<string, Problem>
}

/** Lists the problems of several members or hosts, as the fields `each` and `problems` of a failure. */
export const listOfProblems = (
  items: readonly { readonly where: string; readonly what: string }[],
): ProblemList => {
  const entries = items.map(
    ({ where, what }) => [`${where}: ${what}`, { where, what: withoutPeriod(what) }] as const,
  )
  return { each: entries.map(([text]) => text), problems: new Map(entries) }
}

export const errorSentence = (error: unknown): string =>
  error instanceof Error ? error.message : `unexpected failure: ${String(error)}`

/** Removes the final full stop, so that a sentence can be part of another. */
export const withoutPeriod = (sentence: string): string =>
  endsWithCommand(sentence) ? sentence : sentence.replace(/\.$/, '')

/** Returns "WHAT: WHY" of a Failure, or another error's message, for quoting in another failure. */
export const errorClause = (error: unknown): string => {
  if (!(error instanceof Failure)) return withoutPeriod(errorSentence(error))
  const { what, why } = error.facts
  return `${what}${why ? `: ${why}` : ''}`
}

/** The facts of a failure that are shown and reported. */
export type ReportedFailure = Omit<
  FailureFacts,
  | 'cause'
  | 'causes'
  | 'problems'
  | 'hosts'
  | 'isDiagnosed'
  | 'nextRun'
  | 'fixFirst'
  | 'whatInParts'
  | 'stateClauses'
>

export const failureFacts = (error: unknown): ReportedFailure => {
  if (!(error instanceof Failure)) return { what: withoutPeriod(errorSentence(error)) }
  const { what, where, why, state, next, each, kinds, advice, member } = error.facts
  return { what, where, why, state, next, each, kinds, advice, member }
}

/** Returns "WHERE: WHAT", or only `what` if it has `where` as its subject. */
export const failureTitle = ({ what, where }: Pick<FailureFacts, 'what' | 'where'>): string =>
  where && !what.startsWith(`${where} `) ? `${where}: ${what}` : what

/** Returns a failure's sentence without the advice and the full stop. */
export const failureHead = ({ what, where, why, state }: ReportedFailure): string =>
  `${failureTitle({ what, where })}${why ? `: ${why}` : ''}${state ? `; ${state}` : ''}`

export const failureItems = ({ each = [] }: ReportedFailure): readonly string[] =>
  each.map((text) => text.replaceAll('\n', '\n  '))

/** Returns a failure's whole sentence, followed by a line for each item. */
export const failureLines = (failure: ReportedFailure): readonly string[] => {
  const items = failureItems(failure)
  const { next } = failure
  const sentence = `${failureHead(failure)}${next ? `; ${next}` : ''}`
  return [
    punctuate(sentence, items.length > 0 ? ':' : sentence.endsWith('?') ? '' : '.'),
    ...items.map((text) => `- ${text}`),
  ]
}

export const failureText = (failure: ReportedFailure): string => failureLines(failure).join('\n')
