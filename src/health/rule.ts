/**
 * Builders for health rules. They pass only values to `evaluate`, and report each missing value as a gap (a
 * check that could not be made), so a rule cannot pass on a signal that was not read.
 */
import { groupBy } from '../cluster/group-by.js'
import type { FindingCause, HealthFinding, HealthStep } from './finding.js'
import type { HealthKind } from './kind.js'
import { expectedGap, type Gap, type Signal } from './signal.js'
import type { HealthSignals, MemberSignals, SignalSource } from './signals.js'
import type { ReportedState, EndpointHealth, Unchecked } from './verdict.js'

export interface CheckedMember extends MemberSignals {
  /** The member's name. With the `endpoints` input it is the URL, as a member that is down has no name. */
  readonly name: string
  readonly health: EndpointHealth
}

/** The signals, with the facts that several rules derive from them. */
export interface RuleInput extends Omit<HealthSignals, 'members'> {
  readonly state: ReportedState
  readonly members: readonly CheckedMember[]
}

/** What a rule could not evaluate. */
export interface RuleGap extends Unchecked {
  /** Set if the gap is unexpected. `members` is empty for a signal of the whole cluster. */
  readonly unexpected?: { readonly members: readonly CheckedMember[]; readonly reason: string }
}

export interface Evaluation {
  readonly findings: readonly HealthFinding[]
  readonly gaps: readonly RuleGap[]
  /** Replaces the rule's title. */
  readonly title?: string
}

/** One row of the table in rules.ts. Its functions are pure. */
export interface HealthRule {
  /** The `kind` of its findings, or of the most common ones. */
  readonly kind: HealthKind
  /** The condition that it checks, for the summary page. It must claim no more than the rule has tested. */
  readonly title: string
  /** Returns undefined if the run has not requested the rule's signal. */
  readonly check: (input: RuleInput) => Evaluation | undefined
}

interface RuleDefinition extends Pick<HealthRule, 'kind' | 'title'> {
  /** The text that follows "not checked:" if the signal is unavailable. */
  readonly subject: string
  /** Overrides `title` for signal sources that provide less evidence. */
  readonly narrowerTitles?: Partial<Record<SignalSource, string>>
}

interface ClusterRule<Value> extends RuleDefinition {
  readonly signal: (input: RuleInput) => Signal<Value> | undefined
  readonly evaluate: (value: Value, input: RuleInput) => readonly HealthFinding[]
  /** Returns the parts of the rule that the value is not sufficient to check. */
  readonly gaps?: (value: Value, input: RuleInput) => readonly RuleGap[]
}

/** Builds a rule on one signal of the whole cluster. */
export const clusterRule = <Value>(rule: ClusterRule<Value>): HealthRule => ({
  kind: rule.kind,
  title: rule.title,
  check: (input) => {
    const signal = rule.signal(input)
    if (signal === undefined) return undefined
    if (!signal.ok) return { findings: [], gaps: [ruleGap(rule, signal)] }
    return {
      title: rule.narrowerTitles?.[input.from] ?? rule.title,
      findings: rule.evaluate(signal.value, input),
      gaps: rule.gaps?.(signal.value, input) ?? [],
    }
  },
})

export interface MemberRule<Value> extends RuleDefinition {
  readonly signal: (member: CheckedMember, input: RuleInput) => Signal<Value> | undefined
  /** Gets only the members whose signal was read. */
  readonly evaluate: (
    members: readonly (CheckedMember & { readonly signal: Value })[],
    input: RuleInput,
  ) => readonly Omit<HealthFinding, 'kind'>[]
}

/** Builds a rule on one signal of each member. */
export const memberRule = <Value>(rule: MemberRule<Value>): HealthRule => ({
  kind: rule.kind,
  title: rule.title,
  check: (input) => {
    const signals = input.members.map((member) => rule.signal(member, input))
    if (signals.every((signal) => signal === undefined)) return undefined
    const read = input.members.flatMap((member, index) => {
      const signal = signals[index]
      return signal?.ok ? { ...member, signal: signal.value } : []
    })
    return {
      title: rule.narrowerTitles?.[input.from] ?? rule.title,
      findings: rule.evaluate(read, input).map((finding) => ({ kind: rule.kind, ...finding })),
      gaps: memberGaps(rule, input.members, signals),
    }
  },
})

type GapSubject = Pick<RuleDefinition, 'kind' | 'subject'>

export const ruleGap = (
  { kind, subject }: GapSubject,
  gap: Gap,
  { members = [], where = '' }: { readonly members?: readonly CheckedMember[]; readonly where?: string } = {},
): RuleGap => {
  const reason = `${where}${gap.reason}`
  const unexpected = gap.isUnexpected && { unexpected: { members, reason: gap.reason } }
  return { kind, text: `${subject} (${reason})`, subject, reason, ...unexpected }
}

/** Returns one gap for each reason why members lack their signal. `signals` are in the order of `all`. */
export const memberGaps = (
  rule: GapSubject,
  all: readonly CheckedMember[],
  signals: readonly (Signal<unknown> | undefined)[],
): readonly RuleGap[] => {
  const unread = signals.flatMap((gap, index) => (gap?.ok === false ? { member: all[index]!, gap } : []))
  return groupBy(unread, ({ gap }) => gap.reason).map((group) => {
    const members = group.map(({ member }) => member)
    const where = members.length < all.length ? `on ${members.map(({ name }) => name).join(', ')}, ` : ''
    return ruleGap(rule, group[0].gap, { members, where })
  })
}

export const clusterErrors = (
  kind: HealthKind,
  causes: readonly (string | FindingCause)[],
  step: HealthStep,
): readonly HealthFinding[] =>
  causes.map((cause) => ({
    kind,
    severity: 'error',
    members: [],
    ...(typeof cause === 'string' ? { cause } : cause),
    ...step,
  }))

export const gapWithoutRoot = (from: Exclude<SignalSource, 'hosts'>): Gap =>
  expectedGap(from === 'metrics' ? 'this needs root' : 'this needs a login to the hosts')

export const NOT_AT_METRICS_PORT = expectedGap('this needs root or endpoints')

/** Returns a gap if no member answers, so that a rule on the whole cluster does not pass without evidence. */
export const gapIfNoneAnswers = ({ state }: RuleInput): Gap | undefined =>
  state.endpoints.every(({ memberId }) => memberId === '')
    ? expectedGap('no member reports its status')
    : undefined
